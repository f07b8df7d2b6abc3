/** Captions for a year of drive failures: the data that the coordinator knows to be lost. Pure. */

import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import { listMembers } from "../../shared/view/members.ts";
import type { CaptionProps, CaptionSource, Captions } from "../../shared/view/view.ts";
import { stateSampled } from "./fact-names.ts";
import { outlineForLesson } from "./view/lesson.ts";
import { type DriveYear, drivesFacts, readDriveYear } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { readCounts, readTiles } from "./view/shelves.ts";
import { drivesCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = drivesCaptionStrings;

function captionCoordinator(props: CaptionProps, { lostStripes }: DriveYear): Captions["byNode"] {
	const caption = lostStripes > 0 ? bad(labels.lost(lostStripes)) : plain(labels.noLoss);
	return captionEach(listMembers(props, "drives-coordinator"), () => caption);
}

export const captions: CaptionSource = {
	services: ["drives-coordinator"],
	factNames: drivesFacts,
	outline,
	outlineForLesson,
	readForTimeline(props) {
		// Of the daily samples, a lane needs only the latest.
		const latest = props.facts.findLast((entry) => props.nameOf(entry) === stateSampled);
		const facts = props.facts.filter((entry) => entry === latest || props.nameOf(entry) !== stateSampled);
		const year = readDriveYear(facts, props.nameOf);
		return { byNode: year === null ? new Map() : captionCoordinator(props, year) };
	},
	read(props) {
		const year = readDriveYear(props.facts, props.nameOf);
		if (year === null) return { byNode: new Map() };
		const isProblem = year.lostStripes > 0;
		// In a scenario, a year passes too fast to follow the repairs.
		const incomplete = props.plan.freePlay === undefined ? 0 : (year.days.at(-1)?.incompleteStripes ?? 0);
		const withoutLoss = incomplete > 0 ? labels.incomplete(incomplete) : labels.isIntact;
		return {
			byNode: captionCoordinator(props, year),
			gauges: readGauges(props.plan, year),
			shelves: [readCounts(year)],
			tiles: readTiles(props),
			conclusion: { text: isProblem ? labels.areLost(year.lostStripes) : withoutLoss, isProblem },
		};
	},
};
