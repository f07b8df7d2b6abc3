/** Labels flows with their counts and arrows with their meaning, where a label covers nothing else. Pure. */

import { formatThousands } from "../../../shared/units.ts";
import { Board } from "../../geometry/board.ts";
import {
	areaOf,
	type Box,
	boxAround,
	boxOfPoints,
	centreOf,
	inflate,
	isWithin,
	overlapArea,
	polylineCrosses,
	reachAcross,
	type Size,
} from "../../geometry/boxes.ts";
import {
	distance,
	endOf,
	nearestOnPolyline,
	offsetFromLine,
	type Point,
	pointAlong,
	segmentLengths,
} from "../../geometry/points.ts";
import { drawingLabels } from "../../labels.ts";
import type { DrawingColour } from "../../palette.ts";
import { estimateWidth } from "../../text/fonts.ts";
import { firstNodeOf } from "../flow-view.ts";
import { notePx } from "../item-sizes.ts";
import { boundaryBoxes, touchesWall } from "../link-annotations.ts";
import { linkLines, worstState } from "../link-lines.ts";
import { nodeFrameOf } from "../node-frame.ts";
import type { Painter } from "../node-painter.ts";
import type { TopologyLayout } from "../topology-layout.ts";
import type { TopologyScene } from "../topology-scene.ts";
import { occupiedBoxes } from "../wiring-layout/placement.ts";
import { arrowStyles } from "./arrow-painter.ts";
import type { DrawnArrow } from "./arrow-routes.ts";
import { headLengthPx } from "./flow-painter.ts";
import { type DrawnFlow, envelopeRateMax, flowPhrases, isFading } from "./flow-scene.ts";

interface Wording {
	readonly lines: readonly string[];
	/** On the flow, with a background. Otherwise beside it. */
	readonly isPill: boolean;
}

interface Request extends Pick<DrawnFlow, "points" | "widthPx"> {
	/** The first that has room is used. */
	readonly wordings: readonly Wording[];
	/** Positions along the line, the preferred first. */
	readonly ratios: readonly number[];
	readonly colour: DrawingColour;
}

const lineEm = 1.2;
const pillPadding = { width: 13, height: 5 };
const besideGapPx = 5;
/** A label that is nearer above a queue reads as a part of its heading. */
const queueGapPx = 16;
const labelGapPx = 8;
const nearMiddle = [0.5, 0.6, 0.4, 0.7, 0.3, 0.8, 0.2];
const nearEnd = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4, 0.3, 0.2];
/** The flows of a larger fan show only their numbers. */
const wordedFanMax = 2;
const labelledFlowsMax = 24;
/** With this many requests for each of the others, a receiver does not go without by chance. */
const sharedRateMin = 3;

function requestFor(flow: DrawnFlow, flows: readonly DrawnFlow[]): Request {
	const { lane, count, failure } = flow;
	const outCount = flows.filter((other) => other.lane.from.id === lane.from.id).length;
	const inCount = flows.filter((other) => other.lane.to.id === lane.to.id).length;
	const phrases = flowPhrases(flow);
	const number = count > (failure === undefined ? 0 : 1) ? [formatThousands(count)] : [];
	const short = failure === undefined ? (phrases[1] ?? formatThousands(count)) : drawingLabels.flows.failures[failure];
	const full = [[phrases.join(", ")], phrases.join(",\n").split("\n")].map((lines) => ({ lines, isPill: false }));
	const isInFan = Math.max(outCount, inCount) > wordedFanMax;
	// A bare word would hide how the rate grows from one tier to the next.
	const counted =
		failure !== undefined && !flow.isUncertain && flow.failedCount > envelopeRateMax
			? [drawingLabels.flows.failedCount(flow.failedCount)]
			: [];
	const pills = [...new Set([...counted, short, ...number])].map((text) => ({ lines: [text], isPill: true }));
	const besides = number.map((text) => ({ lines: [text], isPill: false }));
	const wordings = isInFan && failure === undefined ? [...pills, ...besides] : [...full, ...pills, ...besides];
	const ratios = isInFan && outCount >= inCount ? nearEnd : nearMiddle;
	return { ...flow, wordings, ratios, colour: failure === undefined && flow.failedCount === 0 ? "message" : "bad" };
}

/** The idle lanes of a sender that spreads its requests over most of its equal receivers. */
function starvedRequests(
	{ outline, laneOf }: TopologyLayout,
	scene: TopologyScene,
	flows: readonly DrawnFlow[],
): Request[] {
	const counts = new Map(flows.filter((flow) => !isFading(flow)).map(({ lane, count }) => [lane, count]));
	const lanes = (outline?.calls ?? []).flatMap(({ from, to }) => {
		const [sender, otherSender] = from;
		if (sender === undefined || otherSender !== undefined) return [];
		if (new Set(to.map((node) => scene.nodes[node]?.role)).size > 1) return [];
		const fan = [...new Set(to.flatMap((node) => laneOf(sender, node) ?? []))];
		const busyCount = fan.filter((lane) => (counts.get(lane) ?? 0) >= sharedRateMin).length;
		return busyCount > fan.length / 2 ? fan.filter((lane) => !counts.has(lane) && lane.routes.length > 0) : [];
	});
	const { none } = drawingLabels.flows;
	const wordings = [[none], none.split(" "), ["0"]].map((lines) => ({ lines, isPill: true }));
	return [...new Set(lanes)].map(({ points }) => ({ points, widthPx: 0, wordings, ratios: nearEnd, colour: "soft" }));
}

function* spotsFor({ points, widthPx, ratios }: Request, size: Size, isPill: boolean): Generator<Box> {
	const lengths = segmentLengths(points);
	const lengthPx = lengths.reduce((sum, length) => sum + length, 1);
	const headBox = inflate(boxOfPoints([endOf(points)]), headLengthPx(widthPx) + 2);
	const usableRatio = 1 - (headLengthPx(widthPx) + (isPill ? size.width / 2 + size.height / 2 : 0)) / lengthPx;
	for (const ratio of ratios) {
		const at = pointAlong(points, ratio * usableRatio, lengths);
		const ahead = pointAlong(points, ratio * usableRatio + 0.02, lengths);
		const reachPx = reachAcross(at, ahead, size) + widthPx / 2 + besideGapPx;
		const offsetsPx = isPill ? [0] : [reachPx, reachPx + widthPx / 2 + besideGapPx].flatMap((px) => [-px, px]);
		for (const offsetPx of offsetsPx) {
			const box = boxAround(offsetFromLine(at, ahead, at, offsetPx), size);
			if (overlapArea(box, headBox) === 0) yield box;
		}
	}
}

function paintLabel({ surface, palette, layout }: Painter, box: Box, { lines, isPill }: Wording, fill: string): void {
	const sizePx = notePx(layout.style);
	const { x, y } = centreOf(box);
	if (isPill) surface.rect(areaOf(box, (box.bottom - box.top) / 2), { fill: palette.raised, stroke: palette.line });
	for (const [row, line] of lines.entries()) {
		const baseline = y + sizePx * (0.35 + (row - (lines.length - 1) / 2) * lineEm);
		surface.text(line, { x, y: baseline, sizePx, weight: 600, anchor: "middle", fill });
	}
}

export interface FlowLabelSource {
	readonly scene: TopologyScene;
	readonly flows: readonly DrawnFlow[];
	readonly arrows: readonly DrawnArrow[];
	/** Other labels and marks. */
	readonly taken: readonly Box[];
}

/** Failing and busy flows choose first. @returns the room of the labels */
export function paintFlowLabels(painter: Painter, { scene, flows, arrows, taken }: FlowLabelSource): readonly Box[] {
	const { layout, palette } = painter;
	const sizePx = notePx(layout.style);
	const hiddenSwitches = new Set(layout.items.flatMap(({ kind, body }) => (kind === "switch" ? [body] : [])));
	const fixed = [
		...occupiedBoxes(layout).filter((box) => !hiddenSwitches.has(box)),
		...boundaryBoxes(layout),
		...taken,
	];
	const notableLines = linkLines(layout, scene).filter(
		(line) => line.problem !== undefined || !["up", "blocked"].includes(worstState(line)),
	);
	const board = new Board(fixed, 1);
	const placed: Box[] = [];
	const isOnFrame = (box: Box): boolean =>
		layout.frames.some((frame) => {
			const sharedPx2 = overlapArea(box, frame.box);
			return sharedPx2 > 0 && sharedPx2 < overlapArea(box, box) - 1;
		}) === true;
	const nodeFrames = (scene.framedNodes ?? []).flatMap((node) => layout.vertices[node] ?? []).map(nodeFrameOf);
	const isCutByNodeFrame = (box: Box): boolean =>
		nodeFrames.some((frame) => overlapArea(box, frame) > 0 && overlapArea(box, frame) < overlapArea(box, box) - 1);
	const isNearestTo = (points: readonly Point[], box: Box): boolean => {
		const gapTo = (line: readonly Point[]): number => distance(centreOf(box), nearestOnPolyline(centreOf(box), line));
		const ownPx = gapTo(points);
		return flows.every((flow) => gapTo(flow.points) >= ownPx);
	};
	const accepts = (box: Box, { points }: Request, isPill: boolean): boolean =>
		isWithin(box, layout.size) &&
		(isPill ||
			layout.items.every(
				({ queue }) => !queue || overlapArea(inflate(box, queueGapPx), queue) === 0 || box.bottom > queue.top + sizePx,
			)) &&
		!touchesWall(layout, box) &&
		!isCutByNodeFrame(box) &&
		// Transfers to one shelf share their line.
		arrows.every(
			(arrow) => arrow.points === points || arrow.kind === "transfer" || !polylineCrosses(arrow.points, box),
		) &&
		(isPill || placed.every((other) => overlapArea(inflate(box, labelGapPx), other) === 0)) &&
		(isPill || isNearestTo(points, box)) &&
		(isPill || !(isOnFrame(box) || notableLines.some((line) => polylineCrosses(line.points, box)))) &&
		flows.every(
			(flow) =>
				(isPill && (flow.points === points || isFading(flow))) ||
				!polylineCrosses(flow.points, inflate(box, flow.widthPx / 2)),
		);
	const place = (request: Request): boolean => {
		for (const wording of request.wordings) {
			const { lines, isPill } = wording;
			const padding = isPill ? pillPadding : { width: 0, height: 0 };
			const width = Math.max(...lines.map((line) => estimateWidth(line, sizePx))) + padding.width;
			const spots = spotsFor(request, { width, height: lines.length * sizePx * lineEm + padding.height }, isPill);
			const box = board.takeFirstFree(spots, (spot) => accepts(spot, request, isPill));
			if (box === undefined) continue;
			placed.push(box);
			paintLabel(painter, box, wording, palette[request.colour]);
			return true;
		}
		return false;
	};
	// A slow flow between peers needs no label, because its messages are drawn.
	const isBetweenPeers = ({ lane }: DrawnFlow): boolean =>
		[lane.from, lane.to].every((end) => layout.vertices[firstNodeOf(end)]?.item.isInRing);
	const ranked = flows
		.filter((flow) => !isFading(flow) && (flow.count > envelopeRateMax || !isBetweenPeers(flow)))
		.sort((a, b) => Number(a.failure === undefined) - Number(b.failure === undefined) || b.count - a.count);
	for (const flow of scene.hidesRates ? [] : ranked.slice(0, labelledFlowsMax)) place(requestFor(flow, flows));
	for (const request of starvedRequests(layout, scene, flows)) place(request);
	// One label explains all arrows of a kind. It would cover a switch, which only the key explains.
	const explained = new Set<string>();
	for (const { kind, legend, points } of arrows.filter((arrow) => arrow.kind !== "open")) {
		const wordings = [{ lines: [legend], isPill: true }];
		if (!explained.has(legend) && place({ ...arrowStyles[kind], points, wordings, ratios: nearMiddle }))
			explained.add(legend);
	}
	return placed;
}
