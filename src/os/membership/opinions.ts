/**
 * A member's opinion of another one, and which of two opinions replaces the other. Pure.
 *
 * All opinions about one member have a total order. So all members reach the same opinion, in whatever order and
 * however often they receive the news.
 *
 * @source Das, Gupta, Motivala: SWIM (DSN 2002), section 4.2, the order of Alive, Suspect and Confirm. Two differences,
 * as in real systems: the number of starts of a member counts first; and its own message with a higher incarnation
 * makes it alive again even after it was considered dead.
 */
import type { Opinion } from "./fact-names.ts";

export const memberStates: readonly Opinion["state"][] = ["alive", "suspected", "dead"];

export const neverHeardOf: Opinion = { state: "alive", life: 0, incarnation: 0 };

/** @returns whether `news` replaces `known` */
export function overrides(news: Opinion, known: Opinion): boolean {
	if (news.life !== known.life) return news.life > known.life;
	if (news.incarnation !== known.incarnation) return news.incarnation > known.incarnation;
	return memberStates.indexOf(news.state) > memberStates.indexOf(known.state);
}
