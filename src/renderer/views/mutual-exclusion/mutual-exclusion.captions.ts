/** Captions for mutual exclusion: who is in the critical section, and who waits for whom. Pure. */
import { captionStrings } from "../../strings/captions.ts";
import type { CaptionSource } from "../view.ts";
import { captionContenders } from "./captions.ts";
import { computeMessageCost, mutexFacts, readContenders } from "./model.ts";

const labels = captionStrings.mutex;

export const captions: CaptionSource = {
	services: ["mutual-exclusion"],
	factNames: mutexFacts,
	read(props) {
		const contenders = readContenders(props);
		const insideCount = contenders.filter(({ state }) => state === "inside").length;
		const { entryCount } = computeMessageCost(props, contenders);
		return {
			...captionContenders(contenders, labels.inside),
			conclusion:
				insideCount > 1
					? { text: labels.violated(insideCount), isProblem: true }
					: { text: labels.entries(entryCount) },
		};
	},
};
