/** What the drawings say about each node, and the lesson about its printer. Pure. */

import type { Caption, Captions } from "../../../shared/view/view.ts";
import { lessonMutexStrings as labels } from "./lesson-strings.ts";
import { type Contender, hasAgreed } from "./model.ts";

/** While messages arrive, the critical section passes to the next node within milliseconds. */
const blockedAfterUs = 1_000_000;

export function captionContenders(contenders: readonly Contender[], insideText: string = labels.inside): Captions {
	const stopped = new Set(contenders.filter(({ status }) => status !== "up").map(({ name }) => name));
	const insideCount = contenders.filter(({ state }) => state === "inside").length;
	const captionOf = ({ state, voters }: Contender): Caption => {
		if (state === "inside") return { text: insideText, tone: insideCount > 1 ? "bad" : "good" };
		const isStuck = voters.some((voter) => !hasAgreed(voter) && stopped.has(voter.name));
		return { text: labels.waiting, tone: isStuck ? "bad" : "plain" };
	};
	const contending = contenders.filter(({ state }) => state !== "outside");
	return { byNode: new Map(contending.map((contender) => [contender.node, captionOf(contender)])) };
}

export function captionPrinter(
	contenders: readonly Contender[],
	atUs: number,
): Caption & { readonly tone: "plain" | "good" | "bad" } {
	const [user, ...otherUsers] = contenders.filter(({ state }) => state === "inside");
	if (otherUsers.length > 0) return { text: labels.mixedUp(otherUsers.length + 1), tone: "bad" };
	if (user !== undefined) return { text: labels.usedBy(user.name), tone: "good" };
	return isBlocked(contenders, atUs) ? { text: labels.blocked, tone: "bad" } : { text: labels.idle, tone: "plain" };
}

export function isBlocked(contenders: readonly Contender[], atUs: number): boolean {
	const alive = contenders.filter(({ isAlive }) => isAlive);
	return (
		alive.length > 0 && alive.every(({ state, sinceUs }) => state === "waiting" && atUs - sinceUs >= blockedAfterUs)
	);
}
