/** Captions for the file system: the replicas on each node's drives. Pure. */

import { bad, captionEach, plain } from "../../shared/view/captions.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { readDetails } from "./view/details.ts";
import { outlineForLesson } from "./view/lesson.ts";
import { filesFacts, isOnDisk, readMachines } from "./view/model.ts";
import { outline, planGrid } from "./view/outline.ts";
import { readShelves } from "./view/shelves.ts";
import { filesCaptionStrings } from "./view/strings.ts";
import { readForTimeline } from "./view/timeline-captions.ts";

export { profiles } from "./profile.ts";

const labels = filesCaptionStrings;

export const captions: CaptionSource = {
	services: ["files-blocks"],
	factNames: filesFacts,
	outline,
	outlineForLesson,
	readForTimeline,
	read(props) {
		const machines = readMachines(props);
		const detailsOf = (node: number) => readDetails(props, machines, node);
		const grid = planGrid(props.plan);
		if (grid !== undefined) return { byNode: new Map(), ...readShelves(props, machines, grid), detailsOf };
		const byNode = captionEach(machines, ({ replicas }) => {
			const { corrupted, incoming } = Object.groupBy(replicas, ({ state }) => state);
			if (corrupted !== undefined) return bad(labels.corrupted(corrupted.length));
			return plain(incoming ? labels.copying(incoming.length) : labels.replicas(replicas.filter(isOnDisk).length));
		});
		return { byNode, detailsOf };
	},
};
