/**
 * A member's opinion of another one, and which of two opinions replaces the other. Pure.
 *
 * All opinions about one member have a total order. So all members reach the same opinion, in whatever order and
 * however often they receive the updates.
 *
 * @source Das, Gupta, Motivala: SWIM (DSN 2002), section 4.2, the order of Alive, Suspect and Confirm. Two differences,
 * as in real systems: the number of starts of a member counts first; and its own message with a higher incarnation
 * makes it alive again even after it was considered dead.
 */
import type { Opinion } from "./fact-names.ts";

export const memberStates: readonly Opinion["state"][] = ["alive", "suspected", "dead"];

export const neverHeardOf: Opinion = { state: "alive", life: 0, incarnation: 0 };

/** @returns whether `update` replaces `known` */
export function overrides(update: Opinion, known: Opinion): boolean {
	if (update.life !== known.life) return update.life > known.life;
	if (update.incarnation !== known.incarnation) return update.incarnation > known.incarnation;
	return memberStates.indexOf(update.state) > memberStates.indexOf(known.state);
}
