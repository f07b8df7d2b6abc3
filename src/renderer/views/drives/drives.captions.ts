/** Captions for a year of drive failures: the data that the coordinator's latest daily sample counts as lost. Pure. */

import { stateSampled } from "../../../os/drives/fact-names.ts";
import { captionStrings } from "../../strings/captions.ts";
import { bad, captionEach, plain } from "../parts/captions.ts";
import { listMembers } from "../parts/members.ts";
import type { CaptionSource } from "../view.ts";
import { readDriveYear } from "./model.ts";

const labels = captionStrings.drives;

export const captions: CaptionSource = {
	services: ["drives-coordinator"],
	factNames: [stateSampled],
	read(props) {
		const latest = readDriveYear(props.facts, props.nameOf)?.days.at(-1);
		if (latest === undefined) return { byNode: new Map() };
		const isProblem = latest.lostStripes > 0;
		const caption = isProblem ? bad(labels.lost(latest.lostStripes)) : plain(labels.noLoss);
		return {
			byNode: captionEach(listMembers(props, "drives-coordinator"), () => caption),
			conclusion: { text: labels.asOf(caption.text, latest.day), isProblem },
		};
	},
};
