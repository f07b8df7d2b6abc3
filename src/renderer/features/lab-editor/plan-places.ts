/**
 * Converts between a lab's positions and points on the plan, and finds points for the symbols that have no position of
 * their own. Pure.
 */

import { type Box, boxAround, contains, inflate, type Size } from "../../../drawing/geometry/boxes.ts";
import { distance, type Point } from "../../../drawing/geometry/points.ts";
import { toCanvas, toUnit } from "../../../drawing/topology/topology-layout.ts";
import { centroid } from "../../../drawing/topology/topology-model.ts";
import { circlePoints, type Ring } from "../../../drawing/topology/wiring-layout/rings.ts";
import type { OutlineEdge, OutlineVertex, Point as Position } from "../../../lab-editor/model.ts";

/** One vertex, or in a large lab the members of a group that share a region. */
export type Members = readonly [OutlineVertex, ...OutlineVertex[]];

/** Positions keep this share of the width free on each side, for the labels of the outer nodes. */
const sideMarginRatio = 0.05;
/** Symbols that are closer than this hide each other. */
export const symbolDistancePxMin = 46;
/** Leaves room for a name between two symbols. */
const roomyDistancePx = 84;
const sparse = { symbolsMax: 8, distancePx: 120 };
const regionDistancePx = 150;
const ring = { radiusPxMin: 62, radiusPxPerMember: 18, clearanceRatio: 1.7 };
const ovalPxPerMember = { x: 25, y: 8 };
const regionFrame = { sidePx: 190, canvasRatioMax: 0.45, switchInsetPx: 26 };
const spotStepPx = 12;
/** With more links, they are everywhere, and avoiding them only takes time. */
const avoidedLinksMax = 40;

export function toPoint([x, y]: Position, size: Size): Point {
	return toCanvas({ x: sideMarginRatio + x * (1 - 2 * sideMarginRatio), y }, size);
}

/** The inverse of `toPoint`, for the nearest point that a position can describe. */
export function toPosition(point: Point, size: Size): Position {
	const { x, y } = toUnit(point, size);
	return [Math.min(1, Math.max(0, (x - sideMarginRatio) / (1 - 2 * sideMarginRatio))), y];
}

export const plus = (a: Point, b: Point): Point => ({ x: a.x + b.x, y: a.y + b.y });
export const minus = (a: Point, b: Point): Point => ({ x: a.x - b.x, y: a.y - b.y });

const frameSize = ({ width, height }: Size): Size => ({
	width: Math.min(regionFrame.sidePx, width * regionFrame.canvasRatioMax),
	height: Math.min(regionFrame.sidePx, height * regionFrame.canvasRatioMax),
});

/** A region's position is the middle of its smallest frame. Its switch is at the top, which leaves room for nodes. */
export const switchOffset = (size: Size): Point => ({
	x: 0,
	y: regionFrame.switchInsetPx - frameSize(size).height / 2,
});

export const smallestFrame = (switchPoint: Point, size: Size): Box =>
	boxAround(minus(switchPoint, switchOffset(size)), frameSize(size));

interface Surroundings {
	readonly size: Size;
	readonly symbols: readonly Point[];
	/** The frames of other regions. */
	readonly avoided: readonly Box[];
	readonly distancePx?: number;
}

/** The point near `wanted` that best keeps its distance from the other symbols and frames. */
export function freePoint(
	wanted: Point,
	{ size, symbols, avoided, distancePx = roomyDistancePx }: Surroundings,
): Point {
	const crowdingWeight = 4;
	const frames = avoided.map((frame) => inflate(frame, distancePx / 2));
	const costOf = (point: Point): number => {
		const clearance = Math.min(distancePx, ...symbols.map((symbol) => distance(symbol, point)));
		const trespass = frames.some((frame) => contains(frame, point)) ? distancePx : 0;
		return distance(point, wanted) + (distancePx - clearance + trespass) * crowdingWeight;
	};
	const first = toPoint([0, 0], size);
	const last = toPoint([1, 1], size);
	let best = toPoint(toPosition(wanted, size), size);
	let bestCost = costOf(best);
	for (let y = first.y; y <= last.y; y += spotStepPx)
		for (let x = first.x; x <= last.x; x += spotStepPx) {
			const cost = costOf({ x, y });
			if (cost >= bestCost) continue;
			best = { x, y };
			bestCost = cost;
		}
	return best;
}

export interface SymbolPlace extends Point {
	/** A `shape`, such as a ring, stands in for the line of the symbol's group. `free` is a point for a symbol without a position. */
	readonly source: "position" | "shape" | "free";
}

function ownPlace(members: Members, size: Size): SymbolPlace | undefined {
	const points = members.flatMap(({ position }) => (position === undefined ? [] : [toPoint(position, size)]));
	if (points.length === 0) return undefined;
	const point = members[0].kind === "region" ? plus(centroid(points), switchOffset(size)) : centroid(points);
	return { ...toCanvas(toUnit(point, size), size), source: "position" };
}

/** Evenly spaced points around the middle of a line, shifted as a whole into the plan. */
function shapeAround(line: readonly Point[], offsetAt: (index: number) => Point, size: Size): readonly SymbolPlace[] {
	const points = line.map((_, index) => plus(centroid(line), offsetAt(index)));
	const shift = (axis: "x" | "y"): number => {
		const coordinates = points.map((point) => point[axis]);
		return (
			Math.max(0, toPoint([0, 0], size)[axis] - Math.min(...coordinates)) -
			Math.max(0, Math.max(...coordinates) - toPoint([1, 1], size)[axis])
		);
	};
	const offset = { x: shift("x"), y: shift("y") };
	return points.map((point) => ({ ...plus(point, offset), source: "shape" }));
}

/** The ring that a run shows, as large as the plan and the other nodes allow. */
function ringAround(
	line: readonly Point[],
	{ offsets }: Ring,
	others: readonly Point[],
	size: Size,
): readonly SymbolPlace[] {
	const span = minus(toPoint([1, 1], size), toPoint([0, 0], size));
	const wantedPx = Math.max(line.length * ring.radiusPxPerMember, distance(line[0] as Point, line.at(-1) as Point) / 2);
	const freePx = Math.min(...others.map((other) => distance(other, centroid(line)) / ring.clearanceRatio));
	const radiusPx = Math.min(span.x / 2, span.y / 2, Math.max(ring.radiusPxMin, Math.min(wantedPx, freePx)));
	const offsetAt = (index: number): Point => {
		const { x, y } = offsets[index] as Point;
		return { x: x * radiusPx, y: y * radiusPx };
	};
	return shapeAround(line, offsetAt, size);
}

/** A crowded line as a column or, if the plan is too low for one, as a flat oval. */
function spreadLine(line: readonly Point[], size: Size): readonly SymbolPlace[] {
	const span = minus(toPoint([1, 1], size), toPoint([0, 0], size));
	const middle = (line.length - 1) / 2;
	if (middle * 2 * symbolDistancePxMin <= span.y)
		return shapeAround(line, (index) => ({ x: 0, y: (index - middle) * symbolDistancePxMin }), size);
	const radii = {
		x: Math.min(span.x / 2, line.length * ovalPxPerMember.x),
		y: Math.min(span.y / 2, line.length * ovalPxPerMember.y),
	};
	const offsets = circlePoints(line.length).map(({ x, y }) => ({ x: x * radii.x, y: y * radii.y }));
	return shapeAround(line, (index) => offsets[index] as Point, size);
}

/** Gives a group another shape if its line would hide members, or the links between them. */
function reshapeLines(
	symbols: readonly Members[],
	rings: readonly Ring[],
	places: (SymbolPlace | undefined)[],
	size: Size,
): void {
	const reshape = (group: readonly number[], shape: readonly SymbolPlace[]): void => {
		for (const [member, place] of shape.entries()) places[group[member] as number] = place;
	};
	for (const found of rings) {
		const { members, hub } = found;
		const line = members.flatMap((index) => places[hub ?? index] ?? places[index] ?? []);
		const isOther = (index: number): boolean => symbols[index]?.[0].kind === "node" && !members.includes(index);
		const others = places.flatMap((place, index) => (place !== undefined && isOther(index) ? [place] : []));
		if (line.length > 0) reshape(members, ringAround(line, found, others, size));
	}
	const onLines = [...symbols.keys()].filter(
		(index) => symbols[index]?.[0].hasGroupPosition && places[index]?.source === "position",
	);
	for (const group of Map.groupBy(onLines, (index) => symbols[index]?.[0].entry).values()) {
		const line = group.map((index) => places[index] as Point);
		if (line.length < 2 || distance(line[0] as Point, line[1] as Point) >= symbolDistancePxMin) continue;
		reshape(group, spreadLine(line, size));
	}
}

/** Puts each symbol without a place into its region, or else near the symbols that it belongs with. */
function fillGaps(
	symbols: readonly Members[],
	edges: readonly OutlineEdge[],
	places: (SymbolPlace | undefined)[],
	size: Size,
): void {
	const placesOf = (isWanted: (vertex: OutlineVertex) => boolean): readonly SymbolPlace[] =>
		symbols.flatMap(([vertex], index) => (isWanted(vertex) ? (places[index] ?? []) : []));
	const linkMiddles = (): readonly Point[] =>
		(edges.length > avoidedLinksMax ? [] : edges).flatMap(({ between }) => {
			const ends = placesOf(({ name }) => between.includes(name));
			return ends.length === 2 ? [centroid(ends)] : [];
		});
	for (const [index, [{ name, kind, region, entry }]] of symbols.entries()) {
		if (places[index] !== undefined) continue;
		const linked = new Set(edges.flatMap(({ between }) => (between.includes(name) ? between : [])));
		const anchors = [
			placesOf((other) => other.kind === "region" && other.name === region).map((place) =>
				minus(place, switchOffset(size)),
			),
			placesOf((other) => region !== undefined && other.region === region),
			placesOf((other) => other.entry === entry || linked.has(other.name)),
		].find((points) => points.length > 0);
		const isEmptyRegion = kind === "region" && placesOf((other) => other.region === name).length === 0;
		const point = freePoint(centroid(anchors ?? [toPoint([0.5, 0.5], size)]), {
			size,
			// Within a region, the links to its switch leave no such room.
			symbols: [...placesOf(() => true), ...(region === undefined || isEmptyRegion ? linkMiddles() : [])],
			avoided: placesOf(
				(other) => other.kind === "region" && other.name !== region && (other.position !== undefined || isEmptyRegion),
			).map((place) => smallestFrame(place, size)),
			distancePx: isEmptyRegion
				? regionDistancePx
				: symbols.length > sparse.symbolsMax
					? roomyDistancePx
					: sparse.distancePx,
		});
		places[index] = { ...(isEmptyRegion ? plus(point, switchOffset(size)) : point), source: "free" };
	}
}

/** Searching a point for each symbol takes too long above this number. */
const filledSymbolsMax = 48;
const symbolsPerPositionMax = 3;

/** @returns by symbol; all undefined if the lab has few positions or none, so that the shared layout arranges it */
export function placeSymbols(
	symbols: readonly Members[],
	{ edges, rings }: { readonly edges: readonly OutlineEdge[]; readonly rings: readonly Ring[] },
	size: Size,
): readonly (SymbolPlace | undefined)[] {
	const places = symbols.map((members) => ownPlace(members, size));
	const placed = symbols.filter((_, index) => places[index] !== undefined);
	const isMostlyUnplaced =
		symbols.length > (placed.length + 1) * symbolsPerPositionMax && placed.every(([{ kind }]) => kind === "node");
	if (placed.length === 0 || isMostlyUnplaced) return places.map(() => undefined);
	reshapeLines(symbols, rings, places, size);
	if (symbols.length <= filledSymbolsMax) fillGaps(symbols, edges, places, size);
	return places;
}
