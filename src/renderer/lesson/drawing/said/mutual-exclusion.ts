/** Captions for mutual exclusion: which nodes are in the critical section or waiting. Pure. */
import { lessonMutexStrings as labels } from "../../../strings/views/lesson-drawings.ts";
import { contendersOf, mutexFacts } from "../../../views/mutual-exclusion/model.ts";
import type { SaidLine, SaidSource } from "../said-types.ts";

export const mutexSaid: SaidSource = {
	facts: mutexFacts,
	read(props) {
		const contending = contendersOf(props).filter(({ isThere, state }) => isThere && state !== "outside");
		const inside = contending.filter(({ state }) => state === "inside").length;
		const captionFor = (state: string): SaidLine =>
			state === "inside" ? { text: labels.inside, tone: inside > 1 ? "bad" : "good" } : { text: labels.waits, tone: "plain" };
		return { lines: new Map(contending.map(({ node, state }): [number, SaidLine] => [node, captionFor(state)])) };
	},
};
