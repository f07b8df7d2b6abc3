/** Notes for a lesson's timeline: each text with the timestamp that it was given. Pure. */
import type { LaneNote } from "../../../application/drawing/timeline/lesson-timeline.ts";
import type { FactHistory } from "../../../shared/view/view.ts";
import { buildClocksModel } from "./drawing-model.ts";

export function listTimelineNotes({ plan, facts }: FactHistory): readonly LaneNote[] {
	return buildClocksModel({ plan, facts, isHidden: () => false }).writes.map(({ writer, atUs, text, timestamp }) => ({
		node: plan.nodes.findIndex(({ name }) => name === writer),
		atUs,
		label: `${text}: ${"time" in timestamp ? timestamp.time : timestamp.number}`,
	}));
}
