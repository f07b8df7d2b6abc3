/** What both variants publish about their computations. The invariants, the view and lessons read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** `box`: threads with one memory. `many`: nodes that send messages. */
const variant = is.literal("box", "many");
const work = is.literal("counter", "sum", "matrix");

/** A computation was started. `key` is the variant and the computation. */
export const workBegun = factName("coupling.begun", { key: is.string, world: variant, work, workers: is.number });

/** A part was computed, for the first time or again. */
export const partDone = factName("coupling.partDone", { world: variant, work, part: is.number, by: is.string });

/** The lead received no answer about a part in time. The worker may have computed it. */
export const partUnanswered = factName("coupling.unanswered", { work, part: is.number, worker: is.string });

/** A computation is finished. */
export const workDone = factName("coupling.result", {
	key: is.string,
	world: variant,
	work,
	expected: is.number,
	got: is.number,
	tookUs: is.number,
	/** Accesses to shared data: memory accesses, or messages. */
	touches: is.number,
});
