/** Captions for mutual exclusion: which nodes are in the critical section or waiting. Pure. */

import type { Caption, CaptionSource } from "../view.ts";
import { lessonMutexStrings as labels } from "./lesson-strings.ts";
import { mutexFacts, readContenders } from "./model.ts";

export const mutexCaptions: CaptionSource = {
	factNames: mutexFacts,
	read(props) {
		const contending = readContenders(props).filter(({ isAlive, state }) => isAlive && state !== "outside");
		const inside = contending.filter(({ state }) => state === "inside").length;
		const captionFor = (state: string): Caption =>
			state === "inside"
				? { text: labels.inside, tone: inside > 1 ? "bad" : "good" }
				: { text: labels.waiting, tone: "plain" };
		return { byNode: new Map(contending.map(({ node, state }): [number, Caption] => [node, captionFor(state)])) };
	},
};
