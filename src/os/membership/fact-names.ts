/** What members publish. The invariants of membership, its view and the drawings read it. */
import { is, type SchemaType } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** What a member thinks of another one. */
export type Opinion = SchemaType<typeof opinion>;
const opinion = {
	state: is.literal("alive", "suspected", "dead"),
	/** Number of times the other has started, as far as known; 0: no message from it yet. */
	life: is.number,
	/**
	 * Only the other itself increases it: its messages with a higher number are newer. With heartbeats, the number of the
	 * last one.
	 */
	incarnation: is.number,
};

/** An opinion has changed. `key` is the member that it is about. */
export const opinionChanged = factName("membership.state", { ...opinion, key: is.string });
