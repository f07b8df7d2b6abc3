/**
 * Draws the timeline's events: one mark each, groups of local events as a circle with a count, and vector clocks in
 * vector time. Pure.
 */

import { controlMarkOf } from "../../shared/command/control-marks.ts";
import { required } from "../../shared/errors.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { type Surface, textWithBackground } from "../surface.ts";
import { groupLocalEvents } from "./local-event-groups.ts";
import { drawHighlightRing, groupHighlight } from "./timeline-highlight.ts";
import { isLaneEvent, type TimelineLayout } from "./timeline-layout.ts";
import { type DrawnParts, type EventMark, isLaneVisible, isXVisible, type TimelineScene } from "./timeline-scene.ts";
import { drawMark, localRadiusPx, type MarkShape, type MarkSymbol, type TimelineSymbol } from "./timeline-symbols.ts";
import type { DiagramEvent } from "./timeline-types.ts";
import { vectorClockText, vectorSum } from "./vector-order.ts";

/** Local events closer than this are drawn as one group. */
const groupGapPx = 14;
/** Radius of a message mark. */
const markRadiusPx = 4;
/** Offset of local events above the marks that they would hide, if the lane is tall enough. */
const localRaisePx = 13;
const raisingLaneHeightPxMin = 40;
/** With more marks than this, only the selected event shows its vector clock. */
const labelledMarksMax = 160;
/** With more lanes, only the sum of a vector clock is shown. */
const fullClockLanesMax = 8;
const clockGapPx = 8;

export interface PlacedMark extends MarkShape {
	readonly node: number;
	/** The events that the mark stands for. */
	readonly indices: readonly number[];
}

/** The marks in view, in drawing order: local events, then messages, then faults, repairs and starts. */
export function placeMarks(scene: TimelineScene, layout: TimelineLayout): readonly PlacedMark[] {
	const localMarks: PlacedMark[] = [];
	const messageMarks: PlacedMark[] = [];
	const controlMarks: PlacedMark[] = [];
	// These were marked with knowledge of the earlier log.
	const faultMarks = new Map(scene.faults.map(({ index, mark }) => [index, mark]));
	for (const [node, events] of groupByLane(scene, layout)) {
		const y = scene.lanes.yOf(node);
		if (y === undefined || !isLaneVisible(scene, y)) continue;
		const localEvents: DiagramEvent[] = [];
		const takenXs: number[] = [];
		for (const event of events) {
			const symbol = faultMarks.get(event.index) ?? symbolOf(event, scene.plan, scene.divergence?.index);
			if (symbol === "local") {
				localEvents.push(event);
				continue;
			}
			const x = layout.xOfEvent(event);
			takenXs.push(x);
			const layer = event.kind.startsWith("message") ? messageMarks : controlMarks;
			layer.push({ symbol, node, x, y, count: 1, indices: [event.index] });
		}
		for (const group of splitAtCut(scene, layout, localEvents))
			localMarks.push(...placeLocalEvents(scene, layout, { events: group, y, takenXs }));
	}
	// A restart of a running node is a fault and a repair at once.
	controlMarks.sort((a, b) => Number(a.symbol === "fault") - Number(b.symbol === "fault"));
	return [...localMarks, ...messageMarks, ...controlMarks].filter(({ x }) => isXVisible(scene, x));
}

function symbolOf(event: DiagramEvent, plan: Plan, divergenceIndex = Number.POSITIVE_INFINITY): MarkSymbol {
	if (!event.kind.startsWith("message")) return controlMarkOf(event, plan) ?? "local";
	if (event.index >= divergenceIndex) return "differs";
	return event.kind === "messageSent" ? "sent" : "delivered";
}

export function drawEvents(surface: Surface, scene: TimelineScene, layout: TimelineLayout): DrawnParts {
	const { palette, selected } = scene;
	const marks: EventMark[] = [];
	const symbols = new Set<TimelineSymbol>();
	for (const mark of placeMarks(scene, layout)) {
		const { symbol, x, y, count, indices } = mark;
		const highlight = groupHighlight(scene, indices);
		drawMark({ surface, palette }, mark, highlight);
		drawHighlightRing(surface, x, y, highlight, palette, localRadiusPx(count));
		symbols.add(symbol);
		if (highlight === "past" || highlight === "future") symbols.add(highlight);
		// If a group contains the selected event, a click refers to that event.
		marks.push({
			x,
			y,
			count,
			index: indices.find((index) => index === selected) ?? required(indices[0], "the event of a mark"),
		});
	}
	if (layout.vectors.size > 0) drawVectorClocks(surface, scene, layout, marks);
	return { marks, symbols };
}

/** In logical time, splits events at the selected time, so that no group spans the cut. */
function splitAtCut(
	{ shownUs }: TimelineScene,
	layout: TimelineLayout,
	events: readonly DiagramEvent[],
): readonly (readonly DiagramEvent[])[] {
	if (shownUs === null || !layout.isLogicalTime) return [events];
	return [events.filter(({ atUs }) => atUs <= shownUs), events.filter(({ atUs }) => atUs > shownUs)];
}

function groupByLane({ events }: TimelineScene, layout: TimelineLayout): ReadonlyMap<number, readonly DiagramEvent[]> {
	const placed = events.filter((event) => isLaneEvent(event) && layout.hasPosition(event));
	return Map.groupBy(placed, ({ node }) => node);
}

interface LaneLocalEvents {
	readonly events: readonly DiagramEvent[];
	readonly y: number;
	/** Positions of the lane's other marks, ascending. */
	readonly takenXs: readonly number[];
}

function placeLocalEvents(
	{ lanes }: TimelineScene,
	layout: TimelineLayout,
	{ events, y: laneY, takenXs }: LaneLocalEvents,
): readonly PlacedMark[] {
	const raisePx = lanes.laneHeightPx >= raisingLaneHeightPxMin ? localRaisePx : 0;
	let nextMarkIndex = 0;
	const xs = events.map((event) => layout.xOfEvent(event));
	return groupLocalEvents(xs, groupGapPx).map(({ from, to, xPx, count }) => {
		const reachPx = localRadiusPx(count) + markRadiusPx;
		// Raise local events that would hide a message mark.
		while ((takenXs[nextMarkIndex] ?? Number.POSITIVE_INFINITY) < xPx - reachPx) nextMarkIndex++;
		const isCovering = (takenXs[nextMarkIndex] ?? Number.POSITIVE_INFINITY) < xPx + reachPx;
		return {
			// Around a message mark, the circle of a group would look like a highlight.
			symbol: count === 1 || (isCovering && raisePx === 0) ? "local" : "localGroup",
			node: required(events[from], "an event").node,
			x: xPx,
			y: isCovering ? laneY - raisePx : laneY,
			count,
			indices: events.slice(from, to + 1).map(({ index }) => index),
		};
	});
}

/** Labels the selected event with its vector clock, and other events where there is room. */
function drawVectorClocks(
	surface: Surface,
	{ lanes, palette, selected }: TimelineScene,
	{ vectors }: TimelineLayout,
	marks: readonly EventMark[],
): void {
	const isCrowded = marks.length > labelledMarksMax;
	const isAbbreviated = lanes.nodes.length > fullClockLanesMax;
	const nextFreeXByY = new Map<number, number>();
	for (const { x, y, index } of [...marks].sort((a, b) => a.x - b.x)) {
		const clock = vectors.get(index);
		const isSelected = index === selected;
		if (clock === undefined || (!isSelected && (isCrowded || x < (nextFreeXByY.get(y) ?? 0)))) continue;
		const text = isAbbreviated ? `Σ${vectorSum(clock)}` : vectorClockText(clock, lanes.nodes);
		const style = {
			x: x + 2,
			y: y + 18,
			sizePx: 11,
			weight: isSelected ? 700 : 550,
			isMono: true,
			fill: isSelected ? palette.ink : palette.soft,
		};
		nextFreeXByY.set(y, x + surface.widthOf(text, style) + clockGapPx);
		textWithBackground(surface, text, style, palette.surface, 0.85);
	}
}
