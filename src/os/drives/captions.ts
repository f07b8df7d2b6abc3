/** Captions for a year of drive failures: the data that the coordinator knows to be lost. Pure. */

import { bad, captionEach, plain, warning } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { drivesFacts, readDriveYear } from "./view/model.ts";
import { outline } from "./view/outline.ts";
import { drivesCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = drivesCaptionStrings;

export const captions: CaptionSource = {
	services: ["drives-coordinator"],
	factNames: drivesFacts,
	outline,
	read(props) {
		const year = readDriveYear(props.facts, props.nameOf);
		if (year === null) return { byNode: new Map() };
		const isProblem = year.lostStripes > 0;
		// In a scenario, a year passes too fast to follow the repairs.
		const incomplete = props.plan.freePlay === undefined ? 0 : (year.days.at(-1)?.incompleteStripes ?? 0);
		const withoutLoss = incomplete > 0 ? warning(labels.incomplete(incomplete)) : plain(labels.noLoss);
		const caption = isProblem ? bad(labels.lost(year.lostStripes)) : withoutLoss;
		return {
			byNode: captionEach(listMembers(props, "drives-coordinator"), () => caption),
			conclusion: { text: caption.text, isProblem },
		};
	},
};
