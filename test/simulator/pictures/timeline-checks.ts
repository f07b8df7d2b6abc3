/**
 * Compares the timeline with the kernel: the arrows and bands that the window is given, and the lines of the SVG. The
 * SVG is read by its own tick labels and lane names.
 */
import type { Element } from "@xmldom/xmldom";
import { expect } from "vitest";
import type { Band } from "../../../src/drawing/bands.ts";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { palettes } from "../../../src/drawing/palette.ts";
import type { Arrow } from "../../../src/main/log-queries/messages.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Journey, type Moment, messageKey, type RunTruth } from "./kernel-truth.ts";
import { descendants, distancePx, labelsOf, type Outline, outlinesOf } from "./markup.ts";

export interface TimeRange {
	readonly fromUs: number;
	readonly toUs: number;
}

const overlaps = ({ sentUs, end }: Journey, { fromUs, toUs }: TimeRange): boolean =>
	sentUs <= toUs && (end === null || end.atUs >= fromUs);

export function checkArrows(arrows: readonly Arrow[], range: TimeRange, { journeys }: RunTruth): void {
	const listed = arrows.map((arrow): Journey => {
		const { from, to, sentUs, endUs, fate, reason } = arrow;
		const end = fate === "underWay" ? null : { atUs: endUs, outcome: reason ?? fate };
		return { key: messageKey(arrow), from, to, sentUs, end };
	});
	const byKey = (a: Journey, b: Journey): number => a.key.localeCompare(b.key);
	expect(listed.sort(byKey), "arrows").toEqual(journeys.filter((journey) => overlaps(journey, range)).sort(byKey));
}

/** At a moment, exactly the faults of the kernel have a band. */
export function checkBands(bands: readonly Band[], moment: Moment): void {
	const active = bands.filter(({ fromUs, toUs }) => fromUs <= moment.atUs && (toUs === null || toUs > moment.atUs));
	const nodesWith = (kind: Band["kind"]): readonly number[] =>
		active.flatMap((band) => (band.kind === kind ? [band.node] : [])).sort();
	const nodesIn = (...statuses: readonly string[]): readonly number[] =>
		moment.nodes.flatMap(({ status }, node) => (statuses.includes(status) ? [node] : []));
	const directionsWith = (kind: Band["kind"]): readonly number[] =>
		[...moment.directions.keys()].filter((direction) =>
			active.some(
				(band) =>
					band.kind === kind &&
					band.link === direction >> 1 &&
					band.direction !== (direction % 2 === 0 ? "backward" : "forward"),
			),
		);
	const directionsIn = (truth: "cut" | "held"): readonly number[] =>
		moment.directions.flatMap((truths, direction) => (truths.has(truth) ? [direction] : []));
	expect(nodesWith("down"), "bands of nodes that are down").toEqual(nodesIn("down", "booting"));
	expect(nodesWith("paused"), "bands of paused nodes").toEqual(nodesIn("paused"));
	expect(directionsWith("cut"), "bands of cut links").toEqual(directionsIn("cut"));
	expect(directionsWith("clogged"), "bands of holding links").toEqual(directionsIn("held"));
	expect(active.find(({ kind }) => kind === "partition")?.groups ?? [], "the partition").toEqual(moment.groups);
}

interface Axes {
	xOf(atUs: number): number;
	/** By node. */
	readonly laneYs: readonly number[];
}

interface DrawnArrow {
	readonly start: Point;
	readonly end: Point;
	readonly look: "delivered" | "lost" | "inTransit";
}

const usPerUnit: { readonly [unit: string]: number } = { s: 1_000_000, ms: 1_000, µs: 1 };
/** An arrow's tip stops at the edge of the delivery mark. */
const tipDistancePxMax = 5.5;
const tolerancePx = 0.5;

function readAxes(svg: Element, { plan }: RunTruth): Axes {
	const labels = labelsOf(svg);
	const ticks = labels.flatMap(({ text, x, y, anchor }) => {
		const [, number, unit = ""] = /^([\d.]+) (s|ms|µs)$/.exec(text) ?? [];
		return number === undefined || anchor !== "middle" ? [] : [{ x, y, atUs: Number(number) * (usPerUnit[unit] ?? 0) }];
	});
	const first = required(ticks[0], "a tick");
	const last = ticks.findLast(({ y }) => y === first.y) ?? first;
	const laneLineYs = outlinesOf(svg).flatMap(({ colour, polylines }) =>
		colour === palettes.light.line ? polylines.map(([start]) => start?.y ?? 0) : [],
	);
	const laneYs = plan.nodes.map(({ name }) => {
		const label = required(
			labels.find(({ text, anchor }) => text === name && anchor === "end"),
			`the lane of ${name}`,
		);
		return laneLineYs.toSorted((a, b) => Math.abs(a - label.y) - Math.abs(b - label.y))[0] as number;
	});
	return { laneYs, xOf: (atUs) => first.x + ((atUs - first.atUs) * (last.x - first.x)) / (last.atUs - first.atUs) };
}

const middleOf = (points: readonly Point[]): Point => ({
	x: points.reduce((sum, { x }) => sum + x, 0) / points.length,
	y: points.reduce((sum, { y }) => sum + y, 0) / points.length,
});

/** A duplicate is a double line. */
function readArrow({ polylines, colour, dash, widthPx }: Outline): readonly DrawnArrow[] {
	const isLost = colour === palettes.light.bad && dash !== "";
	if (widthPx !== 1.5 || !(isLost || colour === palettes.light.message)) return [];
	const lines = polylines.filter((points) => points.length === 2);
	return [
		{
			start: middleOf(lines.map(([start]) => start as Point)),
			end: middleOf(lines.map(([, end]) => end as Point)),
			look: isLost ? "lost" : dash === "" ? "delivered" : "inTransit",
		},
	];
}

function isArrowOf(
	{ start, end, look }: DrawnArrow,
	journey: Journey,
	{ xOf, laneYs }: Axes,
	range: TimeRange,
): boolean {
	const senderY = laneYs[journey.from] as number;
	const receiverY = laneYs[journey.to] as number;
	const outcome = journey.end?.outcome;
	if (look !== (outcome === undefined ? "inTransit" : outcome === "delivered" ? "delivered" : "lost")) return false;
	if (journey.sentUs >= range.fromUs && distancePx(start, { x: xOf(journey.sentUs), y: senderY }) > tolerancePx)
		return false;
	// A line that leaves the diagram still heads for its receiver.
	if (journey.end === null || journey.end.atUs > range.toUs) return (end.y - start.y) * (receiverY - senderY) >= 0;
	const arrival = { x: xOf(journey.end.atUs), y: receiverY };
	if (outcome === "delivered") return distancePx(end, arrival) <= tipDistancePxMax;
	if (outcome === "nodeDown") return distancePx(end, arrival) <= tolerancePx;
	// It was lost on the way: the cross is off the receiver's lane, but nearer to it than to any other.
	const shortfallPx = Math.abs(end.y - receiverY);
	const isNearest = laneYs.every((y) => Math.abs(end.y - y) >= shortfallPx);
	return Math.abs(end.x - arrival.x) <= tolerancePx && shortfallPx > tipDistancePxMax && isNearest;
}

export function checkTimelineSvg(svg: Element, range: TimeRange, truth: RunTruth): void {
	const axes = readAxes(svg, truth);
	const diagram = required(
		descendants(svg, "g").find((group) => group.hasAttribute("clip-path")),
		"the diagram",
	);
	const outlines = outlinesOf(diagram);
	const arrows = outlines.flatMap(readArrow);
	const isInRange = (atUs: number | undefined): boolean =>
		atUs !== undefined && atUs >= range.fromUs && atUs <= range.toUs;
	const journeys = truth.journeys.filter((journey) => overlaps(journey, range));
	const visible = journeys.filter(({ sentUs, end }) => isInRange(sentUs) || isInRange(end?.atUs));
	expect(
		visible.filter((journey) => !arrows.some((arrow) => isArrowOf(arrow, journey, axes, range))),
		"messages without an arrow",
	).toEqual([]);
	expect(
		arrows.filter((arrow) => !journeys.some((journey) => isArrowOf(arrow, journey, axes, range))),
		"arrows without a message",
	).toEqual([]);
	expect(arrows.length, "arrows").toBeGreaterThanOrEqual(visible.length);
	expect(arrows.length, "arrows").toBeLessThanOrEqual(journeys.length);

	const crosses = outlines
		.filter(
			({ colour, polylines, widthPx }) => colour === palettes.light.bad && polylines.length === 2 && widthPx > 1.5,
		)
		.map(({ polylines }) => middleOf(polylines.flat()));
	const lossEnds = arrows.flatMap(({ look, end }) => (look === "lost" ? [end] : []));
	const isNear = (points: readonly Point[], at: Point): boolean =>
		points.some((point) => distancePx(point, at) <= tolerancePx);
	expect(
		crosses.filter((cross) => !isNear(lossEnds, cross)),
		"crosses without a loss",
	).toEqual([]);
	expect(
		lossEnds.filter((end) => end.x < axes.xOf(range.toUs) && !isNear(crosses, end)),
		"losses without a cross",
	).toEqual([]);
}
