/** The coordinator's latest counts of incomplete stripes, and the nodes on which drives have failed. Pure. */

import { nodesWith } from "../../../shared/view/plan-nodes.ts";
import type { Shelf, ShelfPlace, Token } from "../../../shared/view/shelves.ts";
import type { CaptionProps, Captions } from "../../../shared/view/view.ts";
import type { DriveYear } from "./model.ts";
import { drivesStrings, drivesShelfStrings as labels } from "./strings.ts";

export const countsPlace: ShelfPlace = {
	id: "stripe-counts",
	owner: "lab",
	nodes: [],
	slots: 5,
	sample: "9999",
	title: labels.title,
	hasNote: true,
	noun: labels.noun,
	countsMissing: true,
};

/** Only the counts that differ from the one before, so that a repair stays visible after it has ended. */
export function readCounts({ days }: DriveYear): Shelf {
	const changes = days.filter(
		({ incompleteStripes, lostStripes }, index) =>
			incompleteStripes !== days[index - 1]?.incompleteStripes || lostStripes !== days[index - 1]?.lostStripes,
	);
	const tokens = changes
		.slice(-countsPlace.slots)
		.map(({ incompleteStripes, lostStripes, atUs, eventIndex }, slot): Token => {
			const state = lostStripes > 0 ? "bad" : incompleteStripes > 0 ? "missing" : "held";
			const description = drivesStrings.incomplete(incompleteStripes, drivesStrings.atTime(atUs));
			return {
				slot,
				text: String(incompleteStripes),
				state,
				hue: 2,
				legend: labels.legend[state],
				description,
				event: eventIndex,
			};
		});
	const gigabytes = days.reduce((sum, { repairGigabytes }) => sum + repairGigabytes, 0);
	const texts = labels.copied(drivesStrings.terabytes(gigabytes));
	return { place: countsPlace.id, tokens, note: gigabytes === 0 ? undefined : { texts, tone: "plain" } };
}

export function readTiles({ plan, cluster }: CaptionProps): Captions["tiles"] {
	return new Map(
		nodesWith(plan, "drives").map((node) => {
			const hasFailed = (cluster?.nodes[node]?.hardware?.failedDrives ?? 0) > 0;
			return [node, { state: "held", ...(hasFailed ? { hue: 1, legend: labels.failed } : { legend: labels.intact }) }];
		}),
	);
}
