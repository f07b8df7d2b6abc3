/** Finds the rows, bands and arrows of a state timeline that the pointer and the arrow keys reach. Pure. */

import type { LaneRow } from "../../../../drawing/event-timeline/lanes.ts";
import { boxAround, centreOf, contains, inflate, segmentCrosses } from "../../../../drawing/geometry/boxes.ts";
import type { Point } from "../../../../drawing/geometry/points.ts";
import { stateTimelineStrings as labels } from "../../../../drawing/state-timeline/strings.ts";
import type { TimelineArrow } from "../../../../drawing/state-timeline/timeline-data.ts";
import type { StateTimelineLayout } from "../../../../drawing/state-timeline/timeline-layout.ts";
import type { NamedAction } from "../../../../drawing/state-timeline/user-actions.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import { formatTimeAmong, formatTimeRange } from "../../../../shared/time-text.ts";
import type { Selection } from "../state/run-state.ts";
import type { KeyStep, PointerTarget } from "./picture.ts";

/** Ascending, so that the nearest arrow is found first. */
const arrowHitSizesPx = [2, 6, 10];
const bandHitRadiusPx = 2;
const actionHitRadiusPx = 8;

/** The lanes, and below them the rows of work and checks, each of which has a name beside the plot. */
export function listRows({ lanes, marks, axis, axisTopPx }: StateTimelineLayout): readonly LaneRow[] {
	const names = { left: 0, right: axis.leftPx, top: lanes.at(-1)?.box.bottom ?? 0, bottom: axisTopPx };
	const lowerRows = marks.flatMap((mark) =>
		mark.kind === "text" && contains(names, centreOf(mark.box)) ? [{ nodes: [], box: mark.box }] : [],
	);
	return [...lanes, ...lowerRows];
}

function describeArrow({ from, to, label, sentUs, fate }: TimelineArrow, plan: Plan): string {
	const nameOf = (node: number): string => plan.nodes[node]?.name ?? "";
	const message = labels.message(label, { from: nameOf(from), to: nameOf(to) });
	return `${labels.moment(message, sentUs)}${labels.fates[fate]}`;
}

function arrowAt({ arrows }: StateTimelineLayout, point: Point): TimelineArrow | undefined {
	for (const sizePx of arrowHitSizesPx) {
		const box = boxAround(point, { width: sizePx, height: sizePx });
		const line = arrows.lines.find(({ from, to }) => segmentCrosses(from, to, box));
		if (line !== undefined) return line.arrow;
	}
	return undefined;
}

/** Also those whose labels have no room. */
export function describeActionsAt({ axis }: StateTimelineLayout, actions: readonly NamedAction[], x: number): string {
	const near = actions.filter(({ atUs }) => Math.abs(axis.xOf(atUs) - x) <= actionHitRadiusPx);
	return near.map(({ text, atUs }) => labels.moment(text, atUs)).join("\n");
}

/** @param point in the layout's coordinates */
export function stateTargetAt(layout: StateTimelineLayout, point: Point, plan: Plan): PointerTarget {
	const arrow = arrowAt(layout, point);
	if (arrow !== undefined) return { hint: describeArrow(arrow, plan), click: { kind: "event", index: arrow.index } };
	const lane = layout.lanes.find(({ box }) => point.y >= box.top && point.y <= box.bottom);
	const nearBands = lane?.bands.filter(({ box }) => contains(inflate(box, bandHitRadiusPx), point)) ?? [];
	// The narrowest wins: it is the hardest to hit, and has no room for its name.
	const [band] = nearBands.sort((a, b) => a.toUs - a.fromUs - (b.toUs - b.fromUs));
	const hint = lane === undefined || band === undefined ? "" : `${lane.name}: ${band.text} (${formatTimeRange(band)})`;
	return { hint, click: "seek", node: lane?.nodes.length === 1 ? lane.nodes[0] : undefined };
}

/** Moves the clock to the nearest start of a band. */
export function stepToChange({ lanes }: StateTimelineLayout, atUs: number, direction: 1 | -1): KeyStep | undefined {
	const changes = lanes
		.flatMap(({ name, bands }) => bands.map(({ fromUs, text }) => ({ fromUs: Math.ceil(fromUs), name, text })))
		.filter(({ fromUs }) => (fromUs - atUs) * direction > 0)
		.sort((a, b) => (a.fromUs - b.fromUs) * direction);
	const seekUs = changes[0]?.fromUs;
	if (seekUs === undefined) return undefined;
	const states = changes.filter(({ fromUs }) => fromUs === seekUs).map(({ name, text }) => `${name}: ${text}`);
	return { seekUs, announcement: `${formatTimeAmong(seekUs, [atUs])}. ${states.join("; ")}` };
}

/** @param position -1 starts from either end */
function neighbourOf<Item>(items: readonly Item[], position: number, direction: 1 | -1): Item | undefined {
	return position < 0 && direction < 0 ? items.at(-1) : items[position + direction];
}

/** Selects the next or previous message or, if none is drawn, lane. */
export function stepSelection(
	layout: StateTimelineLayout,
	{ selection, plan }: { readonly selection: Selection; readonly plan: Plan },
	direction: 1 | -1,
): KeyStep | undefined {
	const arrows = layout.arrows.lines.map(({ arrow }) => arrow).sort((a, b) => a.index - b.index);
	if (arrows.length > 0) {
		const position = arrows.findIndex(({ index }) => selection?.kind === "event" && index === selection.index);
		const arrow = neighbourOf(arrows, position, direction);
		return arrow && { selection: { kind: "event", index: arrow.index }, announcement: describeArrow(arrow, plan) };
	}
	const lanes = layout.lanes.filter(({ nodes }) => nodes.length > 0);
	const position = lanes.findIndex(({ nodes }) => selection?.kind === "node" && nodes.includes(selection.node));
	const lane = neighbourOf(lanes, position, direction);
	const node = lane?.nodes[0];
	if (lane === undefined || node === undefined) return undefined;
	return { selection: { kind: "node", node }, announcement: lane.name };
}
