/**
 * Detects numbered name series such as `web-1` to `web-50`. Where names do not fit, the nodes show only their numbers under one
 * heading. Pure.
 */
import { type Box, boundingBox, overlapArea, type Size } from "../boxes.ts";
import type { VertexCircle } from "./label-placement.ts";

export interface NameSeries {
	/** Such as `web-1 … 50`. */
	readonly heading: string;
	/** Indices into the names. */
	readonly members: readonly number[];
	/** Parallel to `members`. */
	readonly numbers: readonly string[];
}

/** Smaller series get no heading. */
const membersMin = 3;

export function findNameSeries(names: readonly string[]): readonly NameSeries[] {
	const seriesByPrefix = new Map<string, { readonly members: number[]; readonly numbers: string[] }>();
	names.forEach((name, index) => {
		const [, prefix = "", digits = ""] = /^(.*\D)(\d{1,9})$/.exec(name) ?? [];
		if (prefix === "") return;
		const series = seriesByPrefix.get(prefix) ?? { members: [], numbers: [] };
		series.members.push(index);
		series.numbers.push(digits);
		seriesByPrefix.set(prefix, series);
	});
	return [...seriesByPrefix].flatMap(([prefix, { members, numbers }]): NameSeries[] => {
		if (members.length < membersMin) return [];
		const sorted = [...numbers].sort((a, b) => Number(a) - Number(b));
		return [{ heading: `${prefix}${sorted[0]} … ${sorted.at(-1)}`, members, numbers }];
	});
}

export interface PlacedHeading {
	readonly text: string;
	readonly sizePx: number;
	readonly box: Box;
}

/** Cost of lying under an overlay, relative to overlapping something in the drawing. */
const overlayWeight = 20;

/**
 * Centres a heading above its nodes, or picks the candidate with the least overlap, inside the viewport.
 * @param overlays boxes that cover the drawing, such as buttons
 */
export function placeHeading(
	circles: readonly VertexCircle[],
	{ width, height }: Size,
	obstacles: readonly Box[],
	viewport?: Box,
	overlays: readonly Box[] = [],
): Box | undefined {
	const bounds = boundingBox(circles.map(({ x, y, radius }) => ({ left: x - radius, right: x + radius, top: y - radius, bottom: y + radius })));
	if (bounds === undefined) return undefined;
	const gap = 6;
	const middle = (bounds.left + bounds.right - width) / 2;
	const lefts = [middle, (middle + bounds.left) / 2, (middle + bounds.right - width) / 2, bounds.right - width, bounds.left];
	const tops = [bounds.top - gap - height, bounds.bottom + gap, bounds.bottom + gap + height];
	let best: Box | undefined;
	let bestCost = Number.POSITIVE_INFINITY;
	for (const candidateTop of tops)
		for (const candidateLeft of lefts) {
			const left = viewport === undefined ? candidateLeft : Math.max(viewport.left, Math.min(viewport.right - width, candidateLeft));
			const top = viewport === undefined ? candidateTop : Math.max(viewport.top, Math.min(viewport.bottom - height, candidateTop));
			const box = { left, top, right: left + width, bottom: top + height };
			let cost = 0;
			for (const other of obstacles) cost += overlapArea(other, box);
			for (const other of overlays) cost += overlapArea(other, box) * overlayWeight;
			if (cost < bestCost) [best, bestCost] = [box, cost];
		}
	return best;
}
