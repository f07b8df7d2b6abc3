/**
 * Computes the initial vertex positions from a lab's position hints: scales them to layout units, bends meshes into circles or arcs,
 * folds long lines into blocks, and spreads nodes to make room for names. Shared by the window and exports. Pure.
 */
import type { Plan } from "../../plan.ts";
import type { Point } from "../message-path.ts";
import { nodeRadius } from "./node-radius.ts";
import { separateRegions } from "./region-separation.ts";
import { placeSwitches } from "./switch-placement.ts";

/** The area, in layout units, to which a lab's positions (0..1) are scaled. */
const layoutArea = { x: 900, y: 480 };
/** Longer lines are folded into a block. */
const lineNodesMax = 12;
/** Target aspect ratio of a block, to match the landscape viewport. */
const blockAspectRatio = 1.7;
const blockStep = { x: nodeRadius * 4.2, y: nodeRadius * 3.6 };

type Positions = Map<number, { x: number; y: number }>;
type Axis = "x" | "y";

type Graph = Pick<Plan, "nodes" | "switches" | "links">;

/** @returns positions by vertex; vertices that the lab gives no hint for are omitted */
export function initialPositions(plan: Graph): Map<number, Point> {
	const { nodes } = plan;
	const positions: Positions = new Map();
	nodes.forEach(({ position }, node) => {
		if (position !== undefined) positions.set(node, { x: position[0] * layoutArea.x, y: position[1] * layoutArea.y });
	});
	if (positions.size === 0 && isFullMesh(plan)) placeInCircle(positions, nodes.length);
	const starHubs = positions.size === 0 ? placeStar(positions, plan) : [];
	const hubs = [...bendIntoCircle(positions, plan), ...starHubs];
	if (hubs.length === 0 || starHubs.length > 0) {
		bendMeshes(positions, plan);
		foldLongLines(positions);
	}
	spreadApart(positions);
	separateRegions(positions, plan);
	const hubCentre = centreOf([...positions.values()]);
	placeSwitches(positions, plan, hubCentre === undefined ? new Map() : new Map(hubs.map((hub) => [hub, hubCentre])));
	return positions;
}

/** Larger circles would be illegible. */
const circleNodesMax = 28;
const circleNodesMin = 4;
/** Aspect ratio of the ellipse, to match the landscape viewport. */
const ellipseAspectRatio = 1.75;

/**
 * If all nodes are on one line and are linked to non-neighbours or to a common switch, the links would overlap the line, so the
 * nodes are arranged in a circle.
 * @returns the switches to put at its centre, `[-1]` if there are none, or an empty list if nothing was moved
 */
function bendIntoCircle(positions: Positions, { nodes, links }: Graph): readonly number[] {
	const count = nodes.length;
	if (count < circleNodesMin || count > circleNodesMax || positions.size < count) return [];
	const [first] = positions.values();
	const isLine = (axis: Axis): boolean => [...positions.values()].every((point) => point[axis] === first?.[axis]);
	if (!isLine("x") && !isLine("y")) return [];
	const nodesBySwitch = new Map<number, Set<number>>();
	let skippingLinkCount = 0;
	for (const { a, b } of links) {
		if (a < count && b < count && Math.abs(a - b) > 1 && Math.abs(a - b) < count - 1) skippingLinkCount++;
		for (const [hub, node] of [
			[a, b],
			[b, a],
		] as const)
			if (hub >= count && node < count) nodesBySwitch.set(hub, (nodesBySwitch.get(hub) ?? new Set()).add(node));
	}
	const hubs = [...nodesBySwitch].flatMap(([hub, members]) => (members.size === count ? [hub] : []));
	if (skippingLinkCount === 0 && hubs.length === 0) return [];
	placeInCircle(positions, count);
	return hubs.length > 0 ? hubs : [-1];
}

function placeInCircle(positions: Positions, count: number): void {
	const radius = circleRadius(count);
	for (let node = 0; node < count; node++) {
		const { x, y } = circlePoint(node / count);
		positions.set(node, { x: radius * ellipseAspectRatio * x, y: radius * y });
	}
}

/**
 * Handles a large star, whose nodes an automatic layout would pile up. Puts the leaves on a line, to be folded into a block, with
 * the hub beside them.
 * @returns the hub if it is a switch, which belongs at the centre of the block
 */
function placeStar(positions: Positions, { nodes, links }: Graph): readonly number[] {
	if (nodes.length <= circleNodesMax || nodes.some(({ region }) => region !== nodes[0]?.region)) return [];
	const [first, second] = links;
	const hub = [first?.a, first?.b].find((end) => end === second?.a || end === second?.b) ?? -1;
	const members = new Set(links.flatMap(({ a, b }) => (a === hub ? [b] : b === hub ? [a] : [-1])));
	const leaves = nodes.map((_, node) => node).filter((node) => node !== hub);
	if (members.has(-1) || leaves.some((node) => !members.has(node))) return [];
	leaves.forEach((node, i) => void positions.set(node, { x: layoutArea.x * 0.85, y: (layoutArea.y * i) / (leaves.length - 1) }));
	if (hub >= nodes.length) return [hub];
	positions.set(hub, { x: layoutArea.x * 0.1, y: layoutArea.y / 2 });
	return [];
}

/** A complete graph has no structure for an automatic layout to find. */
function isFullMesh({ nodes, switches, links }: Graph): boolean {
	const count = nodes.length;
	if (count < meshNodesMin || count > circleNodesMax || switches.length > 0 || nodes.some(({ region }) => region !== nodes[0]?.region)) return false;
	return new Set(links.map(({ a, b }) => Math.min(a, b) * count + Math.max(a, b))).size === (count * (count - 1)) / 2;
}

const meshNodesMin = 3;
/** Clearance between a mesh's circle and other vertices. */
const meshGap = nodeRadius * 3;
const arcDepthMin = nodeRadius * 4;
/** More nodes would need an arc that is deeper than the viewport. */
const arcNodesMax = 5;
/** Minimum distance of a node from the link between its neighbours. */
const arcClearance = nodeRadius * 1.8;

/**
 * Bends each row or column that has links between non-neighbours, because such links would overlap and could not be clicked. An arc
 * has no three collinear nodes and keeps every node in direct view of its clients. Longer lines become a circle if there is room.
 */
function bendMeshes(positions: Positions, { nodes, links }: Graph): void {
	const bentVertices = new Set<number>();
	for (const [along, across] of [
		["y", "x"],
		["x", "y"],
	] as const) {
		for (const line of findLines(positions, across)) {
			const sorted = [...line].sort((a, b) => (positions.get(a)?.[along] ?? 0) - (positions.get(b)?.[along] ?? 0) || a - b);
			const rank = new Map(sorted.map((vertex, i) => [vertex, i]));
			const isMesh = links.some(({ a, b }) => Math.abs((rank.get(a) ?? 0) - (rank.get(b) ?? 0)) > 1 && rank.has(a) && rank.has(b));
			if (!isMesh || sorted.length < meshNodesMin || sorted.length > circleNodesMax || sorted.length === nodes.length) continue;
			if (sorted.some((vertex) => bentVertices.has(vertex))) continue;
			const others = [...positions].flatMap(([vertex, point]) => (rank.has(vertex) ? [] : [point]));
			const circle = sorted.length > arcNodesMax ? circlePositions(positions, sorted, others) : undefined;
			const bent = circle ?? arcPositions(positions, sorted, others, along, across);
			for (const [i, vertex] of sorted.entries()) {
				positions.set(vertex, { ...(bent[i] as Point) });
				bentVertices.add(vertex);
			}
		}
	}
}

/** @returns undefined if the circle would collide with other vertices */
function circlePositions(positions: Positions, line: readonly number[], others: readonly Point[]): readonly Point[] | undefined {
	const middle = centreOf(line.map((vertex) => positions.get(vertex) as Point));
	if (middle === undefined) return undefined;
	const radius = circleRadius(line.length);
	const size = { x: radius * ellipseAspectRatio + meshGap, y: radius + meshGap };
	if (others.some(({ x, y }) => Math.abs(x - middle.x) < size.x && Math.abs(y - middle.y) < size.y)) return undefined;
	return line.map((_, i) => {
		const { x, y } = circlePoint(i / line.length);
		return { x: middle.x + radius * ellipseAspectRatio * x, y: middle.y + radius * y };
	});
}

/** Bends a line into a parabolic arc, away from the other vertices. */
function arcPositions(positions: Positions, line: readonly number[], others: readonly Point[], along: Axis, across: Axis): readonly Point[] {
	const coordinate = (point: Point, axis: Axis): number => point[axis];
	const first = positions.get(line[0] ?? -1) as Point;
	const centre = others.reduce((sum, other) => sum + coordinate(other, across), 0) / Math.max(1, others.length);
	const direction = others.length === 0 || coordinate(first, across) >= centre ? 1 : -1;
	const steps = (Math.min(line.length, arcNodesMax) - 1) / 2;
	const depth = Math.max(arcDepthMin, arcClearance * steps * steps);
	return line.map((vertex, i) => {
		const from = positions.get(vertex) as Point;
		const offsetRatio = (2 * i) / (line.length - 1) - 1;
		const point = { x: from.x, y: from.y };
		point[across] = coordinate(from, across) + direction * depth * (1 - offsetRatio * offsetRatio);
		point[along] = coordinate(from, along);
		return point;
	});
}

const circleRadius = (count: number): number => Math.max(140, (count * nodeRadius * 3.1) / 6.283);

/**
 * A point on the unit circle, clockwise from the top. Avoids `Math.sin`, which is not deterministic across machines.
 * @param turn fraction of a full turn, 0..1
 */
function circlePoint(turn: number): Point {
	const quarter = Math.floor(turn * 4) % 4;
	const t = turn * 4 - Math.floor(turn * 4);
	// Bhaskara's approximation of sin(fraction * 90°), accurate to 0.002.
	const approximateSine = (fraction: number): number => {
		const product = fraction * 90 * (180 - fraction * 90);
		return (4 * product) / (40_500 - product);
	};
	const [sine, cosine] = [approximateSine(t), approximateSine(1 - t)];
	const byQuarter: readonly Point[] = [
		{ x: sine, y: -cosine },
		{ x: cosine, y: sine },
		{ x: -sine, y: cosine },
		{ x: -cosine, y: -sine },
	];
	return byQuarter[quarter] ?? { x: 0, y: -1 };
}

function centreOf(points: readonly Point[]): Point | undefined {
	if (points.length === 0) return undefined;
	const middle = (coordinate: (point: Point) => number): number => (Math.min(...points.map(coordinate)) + Math.max(...points.map(coordinate))) / 2;
	return { x: middle(({ x }) => x), y: middle(({ y }) => y) };
}

/** Folds long lines, which would force a far zoom, into blocks that extend away from the other vertices. */
function foldLongLines(positions: Positions): void {
	const folded = new Set<number>();
	for (const [along, across] of [
		["y", "x"],
		["x", "y"],
	] as const) {
		for (const line of findLines(positions, across)) {
			// Do not fold the rows of a block again.
			if (line.length <= lineNodesMax || line.some((vertex) => folded.has(vertex))) continue;
			foldLine(positions, line, along, across);
			for (const vertex of line) folded.add(vertex);
		}
	}
}

/** Groups the vertices into rows or columns: those with the same coordinate on the `across` axis. */
function findLines(positions: Positions, across: Axis): readonly (readonly number[])[] {
	const lines = new Map<number, number[]>();
	for (const [vertex, point] of positions) {
		const coordinate = Math.round(point[across]);
		const line = lines.get(coordinate);
		if (line === undefined) lines.set(coordinate, [vertex]);
		else line.push(vertex);
	}
	return [...lines.values()];
}

function foldLine(positions: Positions, line: readonly number[], along: Axis, across: Axis): void {
	const coordinate = (vertex: number, axis: Axis): number => positions.get(vertex)?.[axis] ?? 0;
	const others = [...positions].filter(([vertex]) => !line.includes(vertex)).map(([, point]) => point[across]);
	const lineCoordinate = coordinate(line[0] ?? -1, across);
	const centre = others.reduce((sum, other) => sum + other, 0) / Math.max(1, others.length);
	const direction = others.length === 0 || lineCoordinate >= centre ? 1 : -1;
	const othersDistance = others.reduce((max, other) => Math.max(max, Math.abs(other - lineCoordinate)), 0);
	const columns = bestColumnCount(line.length, across, othersDistance);
	const rows = Math.ceil(line.length / columns);
	const middle = line.reduce((sum, vertex) => sum + coordinate(vertex, along), 0) / line.length;
	const sorted = [...line].sort((a, b) => coordinate(a, along) - coordinate(b, along) || a - b);
	sorted.forEach((vertex, i) => {
		const [row, column] = [Math.floor(i / columns), i % columns];
		const point = { x: 0, y: 0 };
		point[across] = lineCoordinate + direction * column * blockStep[across];
		point[along] = middle + (row - (rows - 1) / 2) * blockStep[along];
		positions.set(vertex, point);
	});
}

/** The column count that allows the closest zoom for the block and the other vertices, which are up to `othersDistance` beside it. */
function bestColumnCount(count: number, across: Axis, othersDistance: number): number {
	const along = across === "x" ? "y" : "x";
	const sizeOf = (columns: number): number => {
		const width = othersDistance + (columns - 1) * blockStep[across];
		const height = (Math.ceil(count / columns) - 1) * blockStep[along];
		return across === "x" ? Math.max(width / blockAspectRatio, height) : Math.max(width, height / blockAspectRatio);
	};
	let best = 1;
	for (let columns = 2; columns <= count; columns++) if (sizeOf(columns) < sizeOf(best)) best = columns;
	return best;
}

/** Scales all positions up if nodes would overlap. */
function spreadApart(positions: Positions): void {
	const points = [...positions.values()];
	const minDistance = (distance: (a: Point, b: Point) => number): number =>
		points.reduce((min, a, i) => points.slice(i + 1).reduce((closest, b) => Math.min(closest, distance(a, b)), min), Number.POSITIVE_INFINITY);
	const targetDistance = nodeRadius * 3.3;
	// Names are wider than tall, so horizontal neighbours count as closer.
	const currentDistance = minDistance((a, b) => Math.max(Math.abs(a.x - b.x) / 1.25, Math.abs(a.y - b.y)));
	if (!(currentDistance < targetDistance) || currentDistance < 1) return;
	const xScale = Math.min(6, Math.sqrt(targetDistance / currentDistance));
	for (const point of points) {
		(point as { x: number; y: number }).x *= xScale;
		(point as { x: number; y: number }).y *= targetDistance / currentDistance;
	}
	const scaledDistance = points.reduce(
		(min, a, i) => points.slice(i + 1).reduce((closest, b) => Math.min(closest, Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y))), min),
		Number.POSITIVE_INFINITY,
	);
	if (scaledDistance < targetDistance * 0.8)
		for (const point of points) (point as { x: number; y: number }).x *= Math.min(3, (targetDistance * 0.8) / scaledDistance);
}
