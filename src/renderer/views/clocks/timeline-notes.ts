/** Notes for a lesson's timeline: each text with the timestamp that it was given. Pure. */
import type { LaneNote } from "../../../drawing/event-timeline/lesson-timeline.ts";
import { noteWritten } from "../../../os/logical-clocks/fact-names.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { FactHistory } from "../../../shared/view/view.ts";
import { listWrites } from "./drawing-model.ts";
import { vectorsStrings as labels } from "./lesson-strings.ts";

export function listTimelineNotes({ plan, facts }: FactHistory): readonly LaneNote[] {
	return listWrites({ plan, facts, isHidden: () => false }).map(({ writer, atUs, text, timestamp }) => ({
		node: plan.nodes.findIndex(({ name }) => name === writer),
		atUs,
		label: `${text}: ${"time" in timestamp ? timestamp.time : timestamp.number}`,
	}));
}

/** A write with the labels of its two logical timestamps. */
export interface StampedWrite extends Pick<LaneNote, "node" | "atUs"> {
	/** Of its event. */
	readonly index: number;
	readonly text: string;
	readonly lamport: string;
	readonly vector: string;
}

/** The labels of more writes would overlap. */
const stampedWritesMax = 6;

/** The latest writes, oldest first. */
export function listStampedWrites(history: FactHistory): readonly StampedWrite[] {
	return selectFacts(history, noteWritten)
		.slice(-stampedWritesMax)
		.map(({ node, atUs, index, value }) => ({
			node,
			atUs,
			index,
			text: value.text,
			lamport: labels.lamport(value.lamport),
			vector: labels.vector(value.vector),
		}));
}
