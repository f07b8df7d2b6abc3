/** Captions for mutual exclusion: who is in the critical section, and who waits for whom. Pure. */

import type { CaptionProps, CaptionSource, ServiceConclusion } from "../../shared/view/view.ts";
import { captionContenders, isBlocked } from "./view/lesson-captions.ts";
import { type Contender, mutexFacts, readContenders } from "./view/model.ts";
import { drawPermissions, outline } from "./view/shelves.ts";
import { mutexCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = mutexCaptionStrings;

export const captions: CaptionSource = {
	services: ["mutual-exclusion"],
	factNames: mutexFacts,
	outline,
	readForTimeline(props) {
		const contenders = readContenders(props);
		const inside = contenders.filter(({ state }) => state === "inside").map(({ node }) => node);
		return {
			...captionContenders(contenders, labels.inside),
			fill: { nodes: inside, legend: [] },
			conclusion: conclude(contenders, props),
		};
	},
	read(props) {
		const contenders = readContenders(props);
		return {
			...captionContenders(contenders, labels.inside),
			...drawPermissions(props, contenders),
			conclusion: conclude(contenders, props),
		};
	},
};

function conclude(contenders: readonly Contender[], props: CaptionProps): ServiceConclusion | undefined {
	const insideCount = contenders.filter(({ state }) => state === "inside").length;
	if (insideCount > 1) return { text: labels.violated(insideCount), isProblem: true };
	return isBlocked(contenders, props.atUs) ? { text: labels.blocked, isProblem: true } : undefined;
}
