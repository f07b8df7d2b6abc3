/**
 * Converts between a lab's positions and points on the plan, and finds points for the symbols that have no position of
 * their own. Pure.
 */
import { type Box, boxAround, contains, inflate, type Size } from "../../../application/drawing/boxes.ts";
import { distance, type Point } from "../../../application/drawing/message-path.ts";
import { toCanvas, toUnit } from "../../../application/drawing/topology/topology-layout.ts";
import { centroid } from "../../../application/drawing/topology/topology-model.ts";
import type { OutlineEdge, OutlineVertex, Point as Position } from "../../../application/lab-editor/model.ts";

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
const ring = { radiusPxMin: 62, radiusPxPerMember: 18, clearancePxMax: 120 };
/** Of the width and the height. The flat ones fit into the band of a part that shares the plan with others. */
const ringRatios = [
	[1, 1],
	[0.75, 1],
	[0.5, 1],
	[1.4, 0.55],
	[1.6, 0.3],
] as const;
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

/** Circles and ovals, each with the first member at the top, the right, the bottom and the left. */
function ringsAround(line: readonly Point[], size: Size): readonly (readonly SymbolPlace[])[] {
	const radiusPx = Math.max(
		ring.radiusPxMin,
		line.length * ring.radiusPxPerMember,
		distance(line[0] as Point, line.at(-1) as Point) / 2,
	);
	const span = minus(toPoint([1, 1], size), toPoint([0, 0], size));
	return ringRatios.flatMap(([widthRatio, heightRatio]) =>
		[0, 1, 2, 3].map((quarters) => {
			const offsetAt = (index: number): Point => {
				const angle = 2 * Math.PI * (index / line.length + quarters / 4);
				return {
					x: Math.min(radiusPx * widthRatio, span.x / 2) * Math.sin(angle),
					y: -Math.min(radiusPx * heightRatio, span.y / 2) * Math.cos(angle),
				};
			};
			return shapeAround(line, offsetAt, size);
		}),
	);
}

/** The line as a roomy and as a tight column; none if the plan is too low. */
function columnsAround(line: readonly Point[], size: Size): readonly (readonly SymbolPlace[])[] {
	const stepPx = Math.min(roomyDistancePx, (toPoint([1, 1], size).y - toPoint([0, 0], size).y) / (line.length - 1));
	const column = (px: number): readonly SymbolPlace[] =>
		shapeAround(line, (index) => ({ x: 0, y: (index - (line.length - 1) / 2) * px }), size);
	return stepPx < symbolDistancePxMin ? [] : [column(stepPx), column(symbolDistancePxMin)];
}

/** Gives a group another shape if its line would hide members, or the links between them. */
function reshapeLines(
	symbols: readonly Members[],
	edges: readonly OutlineEdge[],
	places: (SymbolPlace | undefined)[],
	size: Size,
): void {
	const onLines = [...symbols.keys()].filter((index) => symbols[index]?.[0].hasGroupPosition);
	for (const group of Map.groupBy(onLines, (index) => symbols[index]?.[0].entry).values()) {
		const line = group.map((index) => places[index] as Point);
		const names = new Set(group.map((index) => symbols[index]?.[0].name));
		const isMeshed = line.length > 2 && edges.some(({ between }) => between.every((name) => names.has(name)));
		const isCrowded = line.length > 1 && distance(line[0] as Point, line[1] as Point) < symbolDistancePxMin;
		if (!isMeshed && !isCrowded) continue;
		const others = places.filter(
			(place, index) => place !== undefined && symbols[index]?.[0].kind === "node" && !group.includes(index),
		) as readonly Point[];
		const clearanceOf = (shape: readonly Point[]): number =>
			Math.min(
				ring.clearancePxMax,
				...shape.flatMap((point, index) =>
					[...others, ...shape.slice(index + 1)].map((other) => distance(point, other)),
				),
			);
		const columns = isMeshed ? [] : columnsAround(line, size);
		const [best = []] = (columns.length > 0 ? columns : ringsAround(line, size)).toSorted(
			(a, b) => clearanceOf(b) - clearanceOf(a),
		);
		for (const [member, place] of best.entries()) places[group[member] as number] = place;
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
	edges: readonly OutlineEdge[],
	size: Size,
): readonly (SymbolPlace | undefined)[] {
	const places = symbols.map((members) => ownPlace(members, size));
	const placed = symbols.filter((_, index) => places[index] !== undefined);
	const isMostlyUnplaced =
		symbols.length > (placed.length + 1) * symbolsPerPositionMax && placed.every(([{ kind }]) => kind === "node");
	if (placed.length === 0 || isMostlyUnplaced) return places.map(() => undefined);
	reshapeLines(symbols, edges, places, size);
	if (symbols.length <= filledSymbolsMax) fillGaps(symbols, edges, places, size);
	return places;
}
