/**
 * The timeline as a textbook draws it: a few messages, with a service's own numbers at its events. The times are evenly
 * spaced in their order, so that a latency of milliseconds is as visible as a wait of seconds. Pure.
 */
import type { Plan } from "../../shared/plan/plan.ts";
import type { Size } from "../geometry/boxes.ts";
import type { Point } from "../geometry/points.ts";
import { orderedAxis } from "../ordered-axis.ts";
import type { DrawingPalette } from "../palette.ts";
import { type Surface, textWithBackground } from "../surface.ts";
import { emptyStrip } from "./band-strip.ts";
import { layOutLanes } from "./lanes.ts";
import { drawArrows } from "./timeline-arrows.ts";
import { drawLaneNames, drawLanes } from "./timeline-frame.ts";
import { TimelineLayout } from "./timeline-layout.ts";
import { drawEvents } from "./timeline-marks.ts";
import { axisPx, nameColumnPx, type TimelineScene } from "./timeline-scene.ts";
import type { DiagramArrow, DiagramEvent } from "./timeline-types.ts";

/** A text at an event of a node. */
export interface LaneNote {
	readonly node: number;
	readonly atUs: number;
	readonly label: string;
	/** The cut of a snapshot passes through this event. */
	readonly isOnCut?: boolean;
}

export interface LessonTimeline {
	readonly plan: Plan;
	readonly nodes: readonly number[];
	readonly arrows: readonly DiagramArrow[];
	/** Of several at one event, the last has its label drawn. */
	readonly notes: readonly LaneNote[];
	/** Later events are not drawn. */
	readonly shownUs: number;
	/** Further times that get their room, so that a diagram can grow without moving. */
	readonly reservedUs?: readonly number[];
}

const noteFont = { sizePx: 12, weight: 700, anchor: "middle" } as const;
/** The baselines of notes above and below their lane. */
const noteOffsetsPx = [-9, 18];
/** Room for half a note before the first time and after the last. */
const marginPx = 36;

function buildScene(timeline: LessonTimeline, { width, height }: Size, palette: DrawingPalette) {
	const { plan, nodes, notes, shownUs, reservedUs = [] } = timeline;
	const endsUs = timeline.arrows.flatMap(({ sentUs, endUs }) => [sentUs, endUs]);
	const eventsUs = [...endsUs, ...reservedUs, ...notes.map(({ atUs }) => atUs)];
	const { timesUs, rankOf } = orderedAxis(eventsUs.filter((atUs) => atUs >= 0));
	const arrows = timeline.arrows
		.filter(({ sentUs }) => sentUs <= shownUs)
		.map((arrow) => ({
			...arrow,
			...(arrow.endUs > shownUs && { fate: "underWay", reason: null }),
			sentUs: rankOf(arrow.sentUs),
			endUs: rankOf(arrow.endUs),
		}));
	const events = arrows.flatMap(({ from, to, sentIndex, sentUs, endIndex, endUs, fate }): readonly DiagramEvent[] => {
		const send = { kind: "messageSent", node: from, index: sentIndex, atUs: sentUs, lamport: 0 } as const;
		const delivery = { kind: "messageDelivered", node: to, index: endIndex, atUs: endUs, lamport: 0 } as const;
		return fate === "delivered" ? [send, delivery] : [send];
	});
	const widthPx = width - nameColumnPx;
	const margin = (marginPx * Math.max(1, timesUs.length - 1)) / (widthPx - 2 * marginPx);
	const scene: TimelineScene = {
		...{ plan, palette, arrows, events, timeBase: "true", strip: emptyStrip, bands: [], faults: [], pins: [] },
		...{ clocks: null, density: null, shownUs: null, selected: null, selectedNode: null, cone: null, matched: null },
		divergence: null,
		scale: { fromUs: 1 - margin, toUs: Math.max(2, timesUs.length) + margin, widthPx },
		lanes: layOutLanes({ order: nodes, hidden: new Set() }, { heightPx: height, topPx: 0 }),
		// A message in transit must point ahead, even if it was sent just now, and end inside the picture.
		headUs: rankOf(shownUs) + Math.min(0.5, margin / 2),
		// The order of the times has no axis.
		topPx: -axisPx,
		widthPx: width,
		bottomPx: height,
	};
	return { scene, rankOf };
}

/** Above the lane, or else below it. Those of the cut come first, and a note without room is left out. */
function placeNotes(surface: Surface, notes: readonly (LaneNote & Point)[], widthPx: number) {
	const placed: (Point & { readonly label: string; readonly halfPx: number })[] = [];
	const latest = [...new Map(notes.map((note) => [`${note.x} ${note.y}`, note])).values()];
	for (const note of latest.sort((a, b) => Number(b.isOnCut === true) - Number(a.isOnCut === true))) {
		const halfPx = surface.widthOf(note.label, noteFont) / 2 + 2;
		const x = Math.min(widthPx - halfPx, Math.max(nameColumnPx + halfPx, note.x));
		const isFree = (y: number): boolean =>
			placed.every((other) => other.y !== y || Math.abs(other.x - x) >= other.halfPx + halfPx);
		const y = noteOffsetsPx.map((offsetPx) => note.y + offsetPx).find(isFree);
		if (y !== undefined) placed.push({ label: note.label, x, y, halfPx });
	}
	return placed;
}

/** The position of a node's event in the diagram that `drawLessonTimeline` draws. */
export type EventLocator = (event: Pick<LaneNote, "node" | "atUs">) => Point;

export function createEventLocator(timeline: LessonTimeline, size: Size, palette: DrawingPalette): EventLocator {
	const { scene, rankOf } = buildScene(timeline, size, palette);
	const layout = new TimelineLayout(scene);
	return ({ node, atUs }) => ({ x: layout.xAt(node, rankOf(atUs)), y: scene.lanes.yOf(node) ?? 0 });
}

export function drawLessonTimeline(
	{ surface, palette }: { readonly surface: Surface; readonly palette: DrawingPalette },
	size: Size,
	timeline: LessonTimeline,
): void {
	const { scene } = buildScene(timeline, size, palette);
	const layout = new TimelineLayout(scene);
	const locate = createEventLocator(timeline, size, palette);
	const notes = timeline.notes
		.filter(({ node, atUs }) => atUs <= timeline.shownUs && timeline.nodes.includes(node))
		.map((note) => ({ ...note, ...locate(note) }))
		.sort((a, b) => a.y - b.y || a.x - b.x);
	drawLanes(surface, scene);
	drawLaneNames(surface, scene);
	const reachPx = scene.lanes.laneHeightPx / 4;
	const cut = notes.filter(({ isOnCut }) => isOnCut).flatMap(({ x, y }) => [x, y - reachPx, x, y + reachPx]);
	surface.lines([cut], { stroke: palette.select, widthPx: 4 });
	const labels = placeNotes(surface, notes, size.width);
	// The labels of arrows keep clear of marks, so a row of them reserves the room of each note.
	const reserved = labels.flatMap(({ x, y, halfPx }) =>
		[-1, -0.5, 0, 0.5, 1].map((side) => ({ x: x + side * (halfPx - 6), y: y - 4, index: -1, count: 0 })),
	);
	drawArrows(surface, scene, layout, () => {
		const { marks, symbols } = drawEvents(surface, scene, layout);
		return { marks: [...marks, ...reserved], symbols };
	});
	for (const { x, y } of notes) surface.circle(x, y, 3, { fill: palette.ink });
	for (const { label, x, y } of labels)
		textWithBackground(surface, label, { ...noteFont, x, y, fill: palette.ink }, palette.surface, 0.85);
}
