/** Captions for clocks: the correction that each node applies to its skewed clock, or its latest write. Pure. */

import { skewText } from "../../shared/time-text.ts";
import { bad, captionEach, plain, summarised } from "../../shared/view/captions.ts";
import { latestByNode, listMembers, selectMemoryFacts } from "../../shared/view/members.ts";
import type { CaptionSource } from "../../shared/view/view.ts";
import { clockSet } from "../time-sync/fact-names.ts";
import { outlineForLesson, readForLesson } from "./view/lesson.ts";
import { clockFacts, readLogicalClocks, readNoteWrites } from "./view/model.ts";
import { outline, readGauges } from "./view/outline.ts";
import { findKeptNotes, readShelves } from "./view/shelves.ts";
import { clocksCaptionStrings } from "./view/strings.ts";

export { profiles } from "./profile.ts";

const labels = clocksCaptionStrings;

export const captions: CaptionSource = {
	services: ["time-sync", "logical-clocks"],
	factNames: clockFacts,
	outline,
	outlineForLesson,
	readForLesson,
	needsMessages: true,
	// The arrows show who wrote what, so a lane shows which write has won.
	readForTimeline(props) {
		const byNode = new Map(captions.read(props).byNode);
		for (const [node, { text }] of findKeptNotes(props, readNoteWrites(props)))
			if (byNode.get(node)?.tone !== "bad") byNode.set(node, summarised(plain(labels.keeps(text)), labels.keepsNote));
		return { byNode };
	},
	read(props) {
		const adjustments = latestByNode(selectMemoryFacts(props, clockSet));
		const synced = captionEach(listMembers(props, "time-sync"), ({ node }, index) => {
			const correctionUs = adjustments.get(node)?.value.correctionUs;
			if (correctionUs !== undefined) return summarised(plain(labels.corrects(skewText(correctionUs))), labels.isSet);
			return plain(index === 0 ? labels.server : labels.notSet);
		});
		const writes = readNoteWrites(props);
		const writers = captionEach(readLogicalClocks(props, writes), ({ lastWrite }) => {
			if (lastWrite === null) return null;
			return lastWrite.lostTo.length > 0 ? bad(labels.lostWrite) : plain(labels.wrote(lastWrite.text));
		});
		return { byNode: new Map([...synced, ...writers]), gauges: readGauges(props), shelves: readShelves(props, writes) };
	},
};
