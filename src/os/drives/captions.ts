/** Captions for a year of drive failures: the data that the coordinator knows to be lost. Pure. */

import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { drivesFacts, readDriveYear } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { readCounts, readTiles } from "./view/shelves.ts";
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
		const withoutLoss = incomplete > 0 ? labels.incomplete(incomplete) : labels.isIntact;
		const caption = isProblem ? bad(labels.lost(year.lostStripes)) : plain(labels.noLoss);
		return {
			byNode: captionEach(listMembers(props, "drives-coordinator"), () => caption),
			gauges: readGauges(props.plan, year),
			shelves: [readCounts(year)],
			tiles: readTiles(props),
			conclusion: { text: isProblem ? labels.areLost(year.lostStripes) : withoutLoss, isProblem },
		};
	},
};
