/** Draws the timeline of a range with too many events: a histogram on each lane, with losses and faults. Pure. */

import { required } from "../../shared/errors.ts";
import type { Surface } from "../surface.ts";
import type { TimelineLayout } from "./timeline-layout.ts";
import { isLaneVisible, isXVisible, type TimelineScene } from "./timeline-scene.ts";
import { drawDensityBars, drawDensityCrosses, drawMark, type TimelineSymbol } from "./timeline-symbols.ts";
import type { DiagramDensity } from "./timeline-types.ts";

/** Height of the tallest bar, as a share of the lane height. */
const barHeightRatio = 0.56;
/** Distance of the crosses above their lane, as a share of the lane height. */
const crossRiseRatio = 0.36;
/** Losses closer than this share one cross. */
const crossGapPx = 7;
/** Faults closer than this share one mark. */
const faultGapPx = 6;

/** Bar height, 0..1. The square-root scale and its minimum keep a single event visible. */
export function densityBarRatio(count: number, countMax: number): number {
	return count <= 0 ? 0 : 0.18 + 0.82 * Math.sqrt(count / Math.max(count, countMax, 1));
}

/** @returns the symbols that were drawn */
export function drawDensity(
	surface: Surface,
	scene: TimelineScene,
	layout: TimelineLayout,
	{ nodes, counts, lost, buckets, bucketUs, fromUs }: DiagramDensity,
): ReadonlySet<TimelineSymbol> {
	const { lanes, palette, headUs } = scene;
	const pen = { surface, palette };
	const symbols = new Set<TimelineSymbol>();
	let countMax = 1;
	for (let i = 0; i < counts.length; i++) countMax = Math.max(countMax, required(counts[i], "a count"));
	/** The x of each bucket's start, and of the last one's end. */
	const edgesOf = (node: number): Float64Array =>
		new Float64Array(buckets + 1).map((_, bucket) => layout.xAt(node, Math.min(headUs, fromUs + bucket * bucketUs)));
	// Only node clocks give each lane its own axis.
	const sharedEdges = scene.timeBase === "local" ? null : edgesOf(-1);
	nodes.forEach((node, row) => {
		const y = lanes.yOf(node);
		if (y === undefined || !isLaneVisible(scene, y)) return;
		const edges = sharedEdges ?? edgesOf(node);
		const bars: number[] = [];
		const crossXs: number[] = [];
		for (let bucket = 0; bucket < buckets; bucket++) {
			const count = required(counts[row * buckets + bucket], "a count");
			const lostCount = required(lost[row * buckets + bucket], "a count of losses");
			if ((count === 0 && lostCount === 0) || fromUs + bucket * bucketUs > headUs) continue;
			const left = required(edges[bucket], "the edge of a bucket");
			const right = required(edges[bucket + 1], "the edge of a bucket");
			if (!isXVisible(scene, left) && !isXVisible(scene, right)) continue;
			const barHeight = lanes.laneHeightPx * barHeightRatio * densityBarRatio(count, countMax);
			if (count > 0) bars.push(left, y - barHeight / 2, Math.max(0.8, right - left - 0.4), barHeight);
			if (lostCount === 0) continue;
			const middle = (left + right) / 2;
			if (Math.abs(middle - (crossXs.at(-1) ?? Number.NEGATIVE_INFINITY)) >= crossGapPx) crossXs.push(middle);
		}
		drawDensityBars(pen, bars);
		drawDensityCrosses(pen, crossXs, y - lanes.laneHeightPx * crossRiseRatio);
		if (bars.length > 0) symbols.add("density");
		if (crossXs.length > 0) symbols.add("densityLoss");
	});
	return new Set([...symbols, ...drawFaults(surface, scene, layout)]);
}

/** Draws the faults, repairs and starts of nodes, so that they are visible at any zoom level. */
function drawFaults(surface: Surface, scene: TimelineScene, layout: TimelineLayout): ReadonlySet<TimelineSymbol> {
	const { faults, lanes, palette } = scene;
	const symbols = new Set<TimelineSymbol>();
	const lastXByRow = new Map<string, number>();
	const faultsOnTop = faults.toSorted((a, b) => Number(a.mark === "fault") - Number(b.mark === "fault"));
	for (const { mark, node, atUs } of faultsOnTop) {
		const y = lanes.yOf(node);
		if (mark === null || y === undefined || !isLaneVisible(scene, y)) continue;
		const x = layout.xAt(node, atUs);
		const row = `${node} ${mark}`;
		if (!isXVisible(scene, x) || Math.abs(x - (lastXByRow.get(row) ?? Number.NEGATIVE_INFINITY)) < faultGapPx) continue;
		lastXByRow.set(row, x);
		drawMark({ surface, palette }, { symbol: mark, x, y, count: 1 }, "plain");
		symbols.add(mark);
	}
	return symbols;
}
