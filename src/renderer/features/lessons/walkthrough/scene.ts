/** The arrows and tags that are drawn at one moment of a walkthrough. Pure. */

import type { Arrow, Tag, WalkthroughScene } from "../../../../drawing/topology/story/walkthrough-layout.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { Mark, Moment } from "../../../../teaching/lesson/walkthrough/walkthrough.ts";
import { walkthroughStrings as labels } from "../strings/walkthrough.ts";

/** A mark with its latest label. */
interface ShownMark {
	readonly mark: Mark;
	/** The time of the first moment that has it. */
	readonly firstUs: number;
	readonly isEarlier: boolean;
}

function toArrow({ mark, isEarlier }: ShownMark, atUs: number, wasted: ReadonlySet<number>): readonly Arrow[] {
	if (mark.kind !== "message") return [];
	const { node: from, to, label, isReply, endUs, isLost, isCutOff = false } = mark;
	const state = endUs === null || endUs > atUs ? "inTransit" : isLost ? "lost" : "delivered";
	const isWasted = state === "delivered" && wasted.has(mark.id);
	// A message that is still on its way matters to every sentence until it arrives, unless it never does.
	const isFaded = isEarlier && (state !== "inTransit" || endUs === null);
	return [{ from, to, label, isReply, state, isWasted, isCutOff, isEarlier: isFaded }];
}

function toTag({ mark, firstUs, isEarlier }: ShownMark, atUs: number): readonly Tag[] {
	const { node, label } = mark;
	if (mark.kind === "timer" && mark.firesUs > atUs) {
		const leftUs = mark.firesUs - atUs;
		return [{ node, label: labels.timerLeft(label, leftUs), timerRatio: leftUs / (mark.firesUs - firstUs) }];
	}
	if (mark.kind === "message" || isEarlier) return [];
	return [{ node, label, timerRatio: mark.kind === "timer" ? 0 : null }];
}

/** @param wasted ids of the messages that told their receivers nothing new */
export function describeMoment(
	moments: readonly Moment[],
	index: number,
	wasted: ReadonlySet<number> = new Set(),
): WalkthroughScene {
	const byId = new Map<number, ShownMark>();
	for (const [position, { atUs, marks }] of moments.slice(0, index + 1).entries())
		for (const mark of marks)
			byId.set(mark.id, { mark, firstUs: byId.get(mark.id)?.firstUs ?? atUs, isEarlier: position < index });
	if (index < 0) return { arrows: [], tags: [] };
	const { atUs } = moments[index] as Moment;
	const shown = [...byId.values()];
	return {
		arrows: shown.flatMap((mark) => toArrow(mark, atUs, wasted)),
		tags: shown.flatMap((mark) => toTag(mark, atUs)),
	};
}

/** The nodes that take part in no event of the walkthrough. */
export function uninvolvedNames({ nodes }: Pick<Plan, "nodes">, moments: readonly Moment[]): readonly string[] {
	const marks = moments.flatMap((moment) => moment.marks);
	const involved = new Set(marks.flatMap((mark) => (mark.kind === "message" ? [mark.node, mark.to] : [mark.node])));
	return nodes.flatMap(({ name }, node) => (involved.has(node) ? [] : [name]));
}

export function listMessageEnds(moments: readonly Moment[]): readonly (readonly [from: number, to: number])[] {
	const marks = moments.flatMap((moment) => moment.marks);
	return marks.filter((mark) => mark.kind === "message").map(({ node, to }) => [node, to]);
}
