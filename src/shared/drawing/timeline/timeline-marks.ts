/**
 * Draws the timeline's events: one mark each, groups of local events as a circle with a count, and vector clocks in
 * vector time. With too many events, draws a density histogram instead. Pure.
 */
import { eventSchema } from "../../events/event-schema.ts";
import { withOpacity } from "../palette.ts";
import { crossStrokes, diamond, type Surface, textWithBackground, triangle } from "../surface.ts";
import { stripHeightPx } from "./band-strip.ts";
import { groupLocalEvents } from "./local-event-groups.ts";
import { drawHighlightRing, eventHighlight, groupHighlight, highlightColour } from "./timeline-highlight.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { axisPx, type EventMark, isLaneVisible, type TimelineScene } from "./timeline-scene.ts";
import type { DiagramEvent } from "./timeline-types.ts";
import { vectorClockText, vectorSum } from "./vector-order.ts";

/** Local events closer than this are drawn as one group. */
const groupGapPx = 9;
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
/** In the density view, faults closer than this share one marker. */
const faultGapPx = 6;

const repairKindPattern = /Booted|Restarting|Healed|Resumed/;

/** Draws the event marks and returns their positions. */
export function drawEvents(surface: Surface, scene: TimelineScene, layout: TimelineLayout): readonly EventMark[] {
	const marks: EventMark[] = [];
	for (const [node, events] of groupByLane(scene, layout)) {
		const y = scene.lanes.yOf(node);
		if (y === undefined || !isLaneVisible(scene, y)) continue;
		const localEvents: DiagramEvent[] = [];
		const takenXs: number[] = [];
		for (const event of events) {
			if (!event.kind.startsWith("message") && eventSchema[event.kind].class !== "control") {
				localEvents.push(event);
				continue;
			}
			const x = layout.xOfEvent(event);
			takenXs.push(x);
			drawEvent(surface, scene, event, { x, y }, marks);
		}
		for (const group of splitAtCut(scene, layout, localEvents))
			drawLocalEvents(surface, scene, layout, { events: group, y, takenXs }, marks);
	}
	if (layout.vectors.size > 0) drawVectorClocks(surface, scene, layout, marks);
	return marks;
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
	const lanes = new Map<number, DiagramEvent[]>();
	for (const event of events) {
		if (!layout.hasPosition(event)) continue;
		const lane = lanes.get(event.node);
		if (lane === undefined) lanes.set(event.node, [event]);
		else lane.push(event);
	}
	return lanes;
}

interface Position {
	readonly x: number;
	readonly y: number;
}

function drawEvent(
	surface: Surface,
	scene: TimelineScene,
	{ kind, index }: DiagramEvent,
	{ x, y }: Position,
	marks: EventMark[],
): void {
	const { palette, divergence } = scene;
	const highlight = eventHighlight(scene, index);
	marks.push({ x, y, index, count: 1 });
	if (eventSchema[kind].class === "control") {
		// Faults point up and repairs down, so that they differ by more than colour.
		const isRepair = repairKindPattern.test(kind);
		const { colour, opacity } = highlightColour(highlight, isRepair ? palette.good : palette.bad, palette);
		triangle(surface, x, y, { fill: colour, fillOpacity: opacity }, isRepair ? -1 : 1);
	} else if (kind !== "messageDropped") {
		const { colour, opacity } = highlightColour(highlight, palette.message, palette);
		const isArrival = kind === "messageDelivered";
		const style = isArrival
			? { fill: palette.surface, stroke: colour, strokeOpacity: opacity, widthPx: 2 }
			: { fill: colour, fillOpacity: opacity };
		const radiusPx = highlight === "self" ? 5 : 4;
		// Events from the divergence onwards are diamonds.
		if (divergence !== null && index >= divergence.index) diamond(surface, x, y, radiusPx * 1.45, style);
		else surface.circle(x, y, radiusPx, style);
	}
	drawHighlightRing(surface, x, y, highlight, palette);
}

interface LaneLocalEvents {
	readonly events: readonly DiagramEvent[];
	readonly y: number;
	/** Positions of the lane's other marks, ascending. */
	readonly takenXs: readonly number[];
}

function drawLocalEvents(
	surface: Surface,
	scene: TimelineScene,
	layout: TimelineLayout,
	{ events, y: laneY, takenXs }: LaneLocalEvents,
	marks: EventMark[],
): void {
	const { palette } = scene;
	const raisePx = scene.lanes.laneHeightPx >= raisingLaneHeightPxMin ? localRaisePx : 0;
	let nextMarkIndex = 0;
	const xs = events.map((event) => layout.xOfEvent(event));
	for (const { from, to, xPx, count } of groupLocalEvents(xs, groupGapPx)) {
		const first = events[from] as DiagramEvent;
		const indices = count === 1 ? [first.index] : events.slice(from, to + 1).map(({ index }) => index);
		const highlight = groupHighlight(scene, indices);
		const { colour, opacity } = highlightColour(highlight, palette.soft, palette);
		const radiusPx = count === 1 ? 3 : count < 10 ? 6.5 : count < 100 ? 8 : 10;
		// Raise local events that would hide a message mark.
		while (nextMarkIndex < takenXs.length && (takenXs[nextMarkIndex] as number) < xPx - radiusPx - markRadiusPx)
			nextMarkIndex++;
		const y =
			(takenXs[nextMarkIndex] ?? Number.POSITIVE_INFINITY) < xPx + radiusPx + markRadiusPx ? laneY - raisePx : laneY;
		surface.circle(xPx, y, radiusPx, {
			fill: count === 1 ? colour : palette.surface,
			...(count === 1 ? { fillOpacity: opacity } : {}),
			stroke: colour,
			strokeOpacity: opacity,
			widthPx: 1.5,
		});
		// If the group contains the selected event, a click refers to that event.
		const index = indices.find((candidate) => candidate === scene.selected) ?? first.index;
		if (count > 1)
			surface.text(count > 99 ? "99+" : String(count), {
				x: xPx,
				y: y + 3.3,
				sizePx: 9.5,
				weight: 650,
				anchor: "middle",
				fill: opacity < 1 ? withOpacity(colour, opacity * 2) : colour,
			});
		drawHighlightRing(surface, xPx, y, highlight, palette, radiusPx);
		marks.push({ x: xPx, y, index, count });
	}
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
			sizePx: 10.5,
			weight: isSelected ? 700 : 550,
			isMono: true,
			fill: isSelected ? palette.ink : palette.soft,
		};
		nextFreeXByY.set(y, x + surface.widthOf(text, style) + clockGapPx);
		textWithBackground(surface, text, style, palette.surface, 0.85);
	}
}

/** Bar height, 0..1. The square-root scale and its minimum keep a single event visible. */
export function densityBarRatio(count: number, countMax: number): number {
	return count <= 0 ? 0 : 0.18 + 0.82 * Math.sqrt(count / Math.max(count, countMax, 1));
}

export function drawDensity(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { density, lanes, palette, topPx, strip } = scene;
	if (density === null) return;
	const { nodes, counts, lost, buckets, bucketUs, fromUs } = density;
	const heightPx = lanes.laneHeightPx * 0.7;
	let countMax = 1;
	for (let i = 0; i < counts.length; i++) countMax = Math.max(countMax, counts[i] as number);
	nodes.forEach((node, row) => {
		const y = lanes.yOf(node);
		if (y === undefined || !isLaneVisible(scene, y)) return;
		const bars: number[] = [];
		for (let bucket = 0; bucket < buckets; bucket++) {
			const count = counts[row * buckets + bucket] as number;
			if (!(count > 0)) continue;
			const left = layout.xAt(node, fromUs + bucket * bucketUs);
			const width = Math.max(0.8, layout.xAt(node, fromUs + (bucket + 1) * bucketUs) - left - 0.4);
			const barHeight = heightPx * densityBarRatio(count, countMax);
			bars.push(left, y - barHeight / 2, width, barHeight);
		}
		surface.bars(bars, { fill: palette.message, fillOpacity: 0.7 });
	});
	const crosses = [];
	const y = topPx + axisPx + stripHeightPx(strip) + 5;
	for (let bucket = 0; bucket < buckets; bucket++) {
		if ((lost[bucket] as number) > 0)
			crosses.push(...crossStrokes(layout.xAt(-1, fromUs + (bucket + 0.5) * bucketUs), y, 3));
	}
	surface.lines(crosses, { stroke: palette.bad, widthPx: 1.6 });
	drawFaults(surface, scene, layout);
}

/** Draws node faults and repairs in the density view, so that they are visible at any zoom level. */
function drawFaults(surface: Surface, scene: TimelineScene, layout: TimelineLayout): void {
	const { faults, lanes, palette } = scene;
	const lastXByRow = new Map<number, number>();
	for (const { kind, node, atUs } of faults) {
		const y = node < 0 || kind.startsWith("command") ? undefined : lanes.yOf(node);
		if (y === undefined || !isLaneVisible(scene, y)) continue;
		const x = layout.xAt(node, atUs);
		const isRepair = repairKindPattern.test(kind);
		const row = node * 2 + (isRepair ? 1 : 0);
		if (x - (lastXByRow.get(row) ?? Number.NEGATIVE_INFINITY) < faultGapPx) continue;
		lastXByRow.set(row, x);
		triangle(
			surface,
			x,
			y,
			{ fill: isRepair ? palette.good : palette.bad, stroke: palette.surface, widthPx: 1 },
			isRepair ? -1 : 1,
		);
	}
}
