/** Paints what there is time to read in slow motion: the labels of messages, and the nodes' timers. */

import { isLost, looksLikeReply } from "../../../../drawing/flights.ts";
import { areaOf, type Box, boxAround, centreOf, type Size } from "../../../../drawing/geometry/boxes.ts";
import { shapeForRole } from "../../../../drawing/node-state.ts";
import type { Lane } from "../../../../drawing/topology/flow-view.ts";
import type { MessageMark } from "../../../../drawing/topology/message-marks.ts";
import { isTroubled } from "../../../../drawing/topology/node-painter.ts";
import { badgeAt } from "../../../../drawing/topology/node-symbol.ts";
import { paintTimerRing } from "../../../../drawing/topology/small-symbols.ts";
import type { Tag } from "../../../../drawing/topology/story/walkthrough-layout.ts";
import { type Backdrop, layOutWalkthrough } from "../../../../drawing/topology/story/walkthrough-layout.ts";
import { paintWalkthrough } from "../../../../drawing/topology/story/walkthrough-painter.ts";
import type { TopologyLayout } from "../../../../drawing/topology/topology-layout.ts";
import type { NodeLook } from "../../../../drawing/topology/topology-scene.ts";
import { occupiedBoxes } from "../../../../drawing/topology/wiring-layout/placement.ts";
import { messageLabel } from "../../../../shared/events/program-messages.ts";
import { measureTextWidth, sansFont } from "../../../drawing/canvas.ts";
import { CanvasSurface } from "../../../drawing/canvas-surface.ts";
import type { FlightView } from "../../../state/contract-types.ts";
import { readPalette } from "../../../state/theme.ts";
import { strings } from "../../../strings.ts";
import type { NextTimer } from "../state/feeds/timer-feed.ts";
import { isPlaying, type RunState } from "../state/run-state.ts";
import type { TopologyGraph } from "./graph.ts";
import { placeLabels, shortName } from "./message-labels.ts";
import { timerTag } from "./timer-tag.ts";

const fontPx = 13;
const paddingPx = 4;
/** A label that is gone sooner would only flicker. */
const readingMsMin = 250;
/** In a lower drawing, such as one above the timeline, there is room only for the dials. */
const timerTextHeightPxMin = 420;

/** Just outside the corners of a square node. */
const timerRing = { radiusRatio: 1.24, gapPx: 2 };

export interface Annotations {
	readonly state: RunState;
	readonly graph: TopologyGraph;
	/** In the stage's pixels. */
	readonly messages: readonly MessageMark<FlightView>[];
	readonly size: Size;
	readonly symbolPx: number;
	/** The labels and marks of links, and the cut links, in the layout's coordinates. */
	readonly linkLabels: readonly Box[];
	/** Their flows have labels, so their messages need none. */
	readonly busyLanes: ReadonlySet<Lane>;
	readonly looks: readonly NodeLook[];
	readonly timers: readonly NextTimer[];
	readonly atUs: number;
}

function isReadable(flight: FlightView, state: RunState): boolean {
	if (!isPlaying(state)) return true;
	const { enteredUs, arrivesUs } = flight;
	return !isLost(flight) && (arrivesUs < 0 || arrivesUs - enteredUs >= readingMsMin * 1_000 * state.paceRatio);
}

/** The nodes, their names and the labels of links and of a partition, in the stage's pixels. */
function backdropOf({ graph, size, linkLabels }: Annotations): Backdrop {
	const toStage = ({ left, top, right, bottom }: Box): Box => {
		const [from, to] = [graph.toStage({ x: left, y: top }), graph.toStage({ x: right, y: bottom })];
		return { left: from.x, top: from.y, right: to.x, bottom: to.y };
	};
	const { items, boundary } = graph.layout;
	const bodies = new Set(items.map(({ body }) => body));
	const labels = [
		...occupiedBoxes(graph.layout).filter((box) => !bodies.has(box)),
		...(boundary ? [boundary.label] : []),
	];
	const nodes = new Map(items.map(({ vertices, body }) => [vertices[0], toStage(body)]));
	return { size, nodes, obstacles: [...labels, ...linkLabels].map(toStage), walls: [], fontPx };
}

const symbolBoxesOf = ({ messages, symbolPx }: Annotations): readonly Box[] =>
	messages.map(({ at }) => boxAround(at, { width: symbolPx * 2, height: symbolPx * 2 }));

/** Four boxes around the stage, which keep labels on it. */
const surroundingsOf = ({ width, height }: Size): readonly Box[] => [
	{ left: -width, right: 0, top: 0, bottom: height },
	{ left: width, right: width * 2, top: 0, bottom: height },
	{ left: 0, right: width, top: -height, bottom: 0 },
	{ left: 0, right: width, top: height, bottom: height * 2 },
];

function paintLabels(surface: CanvasSurface, backdrop: Backdrop, annotations: Annotations): void {
	const { state, graph, messages, symbolPx, busyLanes } = annotations;
	const isOnBusyLane = ({ from, to }: FlightView): boolean => {
		const lane = graph.layout.laneOf(from, to);
		return lane !== undefined && busyLanes.has(lane);
	};
	const nodeBoxes = [...backdrop.nodes.values(), ...backdrop.obstacles];
	const symbolBoxes = symbolBoxesOf(annotations);
	const readable = messages
		.filter(
			({ flight, style }) =>
				isReadable(flight, state) && !isOnBusyLane(flight) && !(style.isRoutine && isPlaying(state)),
		)
		.toSorted((a, b) => a.flight.enteredUs - b.flight.enteredUs)
		.map(({ flight, at }) => {
			const name = shortName(messageLabel(flight, state.plan) ?? "");
			// The reply to a call has the name of its request.
			const isUnnamedReply = flight.isReply && !looksLikeReply({ ...flight, isReply: false }, state.plan);
			const text = isUnnamedReply ? strings.freePlay.replyTo(name) : (strings.freePlay.messages.get(name) ?? name);
			return { text, at, widthPx: measureTextWidth(text, `600 ${fontPx}px ${sansFont}`) + 2 * paddingPx };
		});
	const palette = readPalette();
	for (const { text, box } of placeLabels(
		readable,
		[...nodeBoxes, ...symbolBoxes, ...surroundingsOf(backdrop.size)],
		symbolPx + 2,
	)) {
		const { x, y } = centreOf(box);
		surface.rect(areaOf(box, paddingPx), { fill: palette.raised, stroke: palette.line, widthPx: 1 });
		surface.text(text, { x, y: y + fontPx * 0.35, sizePx: fontPx, weight: 600, anchor: "middle", fill: palette.ink });
	}
}

/** A ring round a balancer would cross its flows, and only time its health checks. */
export function hasTimerRing({ kind, vertices }: TopologyLayout, node: number): boolean {
	return kind !== "wiring" && shapeForRole(vertices[node]?.item.role ?? "") !== "diamond";
}

/** The node's badges are on the canvas below, so the ring leaves them out. */
function paintRing(context: CanvasRenderingContext2D, { node, timerRatio }: Tag, annotations: Annotations): void {
	const { graph, size, looks } = annotations;
	const [vertex, look] = [graph.layout.vertices[node], looks[node]];
	if (vertex === undefined || look === undefined || timerRatio === null || !hasTimerRing(graph.layout, node)) return;
	const symbol = { ...graph.toStage(vertex), radius: vertex.radius * graph.core.zoom(), role: look.role };
	const badges = [
		...(look.state === "up" ? [] : [badgeAt(symbol, "right")]),
		...(isTroubled(look) ? [badgeAt(symbol, "lowerRight")] : []),
	];
	context.save();
	for (const { x, y, radius } of badges) {
		context.beginPath();
		context.arc(x, y, radius + 1, 0, Math.PI * 2);
		context.rect(0, 0, size.width, size.height);
		context.clip("evenodd");
	}
	const radius = symbol.radius * timerRing.radiusRatio + timerRing.gapPx;
	paintTimerRing(new CanvasSurface(context, measureTextWidth), { ...symbol, radius }, timerRatio, readPalette());
	context.restore();
}

export function paintAnnotations(context: CanvasRenderingContext2D, annotations: Annotations): void {
	const { state, graph, timers, atUs, size } = annotations;
	const hasTexts = !isPlaying(state) && size.height >= timerTextHeightPxMin;
	const running = timers.flatMap((timer) => timerTag(timer, state, atUs) ?? []);
	const surface = new CanvasSurface(context, measureTextWidth);
	const hasRings = graph.layout.kind !== "wiring";
	for (const tag of running) paintRing(context, tag, annotations);
	// Beside its ring, only the selected node says how much time is left.
	const isSelected = ({ node }: Tag): boolean => state.selection?.kind === "node" && state.selection.node === node;
	const tags = running
		.filter((tag) => !hasRings || (hasTexts && isSelected(tag)))
		.map((tag) => (hasTexts ? tag : { ...tag, label: "" }));
	const backdrop = backdropOf(annotations);
	// A tag that avoided moving messages would jump about.
	const stillMessages = isPlaying(state) ? [] : symbolBoxesOf(annotations);
	const tagBackdrop = { ...backdrop, obstacles: [...backdrop.obstacles, ...stillMessages] };
	paintWalkthrough({ surface, palette: readPalette() }, tagBackdrop, { arrows: [], tags });
	const tagBoxes = layOutWalkthrough(tagBackdrop, { arrows: [], tags }).labels.map(({ box }) => box);
	paintLabels(surface, { ...backdrop, obstacles: [...backdrop.obstacles, ...tagBoxes] }, annotations);
}
