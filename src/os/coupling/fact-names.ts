/** What both variants publish about their computations. The invariants, the view and lessons read it. */
import { factName } from "../../shared/fact.ts";

/** `box`: threads with one memory. `many`: nodes that send messages. */
type Variant = "box" | "many";
type Work = "counter" | "sum" | "matrix";

/** A computation was started. `key` is the variant and the computation. */
export const workBegun = factName<{
	readonly key: string;
	readonly world: Variant;
	readonly work: Work;
	readonly workers: number;
}>("coupling.begun");

/** A part was computed, for the first time or again. */
export const partDone = factName<{
	readonly world: Variant;
	readonly work: Work;
	readonly part: number;
	readonly by: string;
}>("coupling.partDone");

/** The lead received no answer about a part in time. The worker may have computed it. */
export const partUnanswered = factName<{ readonly work: Work; readonly part: number; readonly worker: string }>(
	"coupling.unanswered",
);

/** A computation is finished. */
export const workDone = factName<{
	readonly key: string;
	readonly world: Variant;
	readonly work: Work;
	readonly expected: number;
	readonly got: number;
	readonly tookUs: number;
	/** Accesses to shared data: memory accesses, or messages. */
	readonly touches: number;
}>("coupling.result");
