/** What members publish. The invariants of membership, its view and the drawings read it. */
import { factName } from "../../shared/fact.ts";

/** What a member thinks of another one. */
export type Opinion = {
	readonly state: "alive" | "suspected" | "dead";
	/** Number of times the other has started, as far as known; 0: no message from it yet. */
	readonly life: number;
	/**
	 * Only the other itself increases it: its messages with a higher number are newer. With heartbeats, the number of the
	 * last one.
	 */
	readonly incarnation: number;
};

/** An opinion has changed. `key` is the member that it is about. */
export const opinionChanged = factName<Opinion & { readonly key: string }>("membership.state");
