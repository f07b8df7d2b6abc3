/**
 * Places each switch as near to the centre of its nodes as possible, without overlapping a vertex and without its links passing over
 * unrelated nodes, which would look like connections. Pure.
 */
import type { Plan } from "../../plan.ts";
import type { Box } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { nodeRadius } from "./node-radius.ts";
import { estimateRegionFrame } from "./region-separation.ts";

/** Minimum distance from a switch to other vertices. */
const switchGap = nodeRadius * 1.75;
/** Preferred distance from a link to the centre of an unrelated node. */
const linkClearance = nodeRadius * 1.4;
/** A link closer than this to a node's centre overlaps the node. */
const linkOverlapDistance = nodeRadius * 1.05;
const gridStep = nodeRadius * 0.75;
/** Grid steps to try on each side of the centre. */
const gridStepsMax = 10;
/** With more vertices, checking links for crossings would take too long. */
const searchedVerticesMax = 120;
/** Switches affect each other, so placement is repeated; more rounds change nothing. */
const switchRounds = 3;
/** Cost of one crossed node, as an equivalent distance from the centre. */
const crossingCost = nodeRadius * 20;

/** Cost factor for distance outside the region's frame. */
const outsideCost = 4;

type Positions = Map<number, { x: number; y: number }>;
type Graph = Pick<Plan, "nodes" | "switches" | "links">;

/** The constraints for placing one switch. */
interface SwitchConstraints {
	/** The switch's vertex index. */
	readonly hub: number;
	readonly centre: Point;
	/** The vertices that it is linked to. */
	readonly ends: readonly number[];
	/** The frame of the switch's own region. */
	readonly frame: Box | undefined;
	readonly otherFrames: readonly Box[];
}

/** @param centres preferred positions of some switches; the others prefer the centre of their region */
export function placeSwitches(positions: Positions, plan: Graph, centres: ReadonlyMap<number, Point>): void {
	const allConstraints = buildConstraints(positions, plan, centres);
	for (const { hub, centre } of allConstraints) positions.set(hub, { ...centre });
	const isCrowded = positions.size > searchedVerticesMax;
	for (let round = 0; round < (isCrowded ? 1 : switchRounds); round++)
		for (const constraints of allConstraints) {
			positions.delete(constraints.hub);
			positions.set(constraints.hub, { ...findClearPosition(positions, constraints, isCrowded) });
		}
	if (isCrowded) return;
	for (const constraints of allConstraints) {
		const point = positions.get(constraints.hub) ?? constraints.centre;
		positions.delete(constraints.hub);
		positions.set(constraints.hub, { ...reduceOverlaps(positions, constraints, point) });
	}
}

function buildConstraints(positions: Positions, { nodes, switches, links }: Graph, centres: ReadonlyMap<number, Point>): readonly SwitchConstraints[] {
	const regions = [...new Set(nodes.map(({ region }) => region))].filter((region) => region >= 0);
	const frames = new Map(regions.map((region) => [region, estimateRegionFrame(positions, { nodes }, (node) => nodes[node]?.region === region)]));
	return switches.flatMap(({ region }, index): readonly SwitchConstraints[] => {
		const hub = nodes.length + index;
		const frame = frames.get(region);
		const centre = centres.get(hub) ?? (frame && { x: (frame.left + frame.right) / 2, y: (frame.top + frame.bottom) / 2 });
		if (centre === undefined) return [];
		const ends = links.flatMap(({ a, b }) => (a === hub ? [b] : b === hub ? [a] : []));
		const otherFrames = regions.flatMap((other) => (other === region ? [] : (frames.get(other) ?? [])));
		return [{ hub, centre, ends, frame, otherFrames }];
	});
}

/** The best position at which links keep `linkClearance` from other nodes. */
function findClearPosition(positions: Positions, constraints: SwitchConstraints, isCrowded: boolean): Point {
	const others = [...positions.values()];
	const ends = constraints.ends.flatMap((end) => positions.get(end) ?? []);
	return cheapestPosition(constraints, others, (point) => (isCrowded ? 0 : crossingCost * countCrossings(point, ends, others, linkClearance)));
}

/**
 * Fallback if there is no such position: lets links pass close to nodes, but minimises actual overlaps. Keeps `current` unless
 * another position is better.
 */
function reduceOverlaps(positions: Positions, constraints: SwitchConstraints, current: Point): Point {
	const others = [...positions.values()];
	const ends = constraints.ends.flatMap((end) => positions.get(end) ?? []);
	const overlapsFrom = (from: Point): number => countCrossings(from, ends, others, linkOverlapDistance);
	if (overlapsFrom(current) === 0) return current;
	const alternative = cheapestPosition(constraints, others, (from) => crossingCost * overlapsFrom(from));
	return overlapsFrom(alternative) < overlapsFrom(current) ? alternative : current;
}

function cheapestPosition({ centre, frame, otherFrames }: SwitchConstraints, others: readonly Point[], costOf: (point: Point) => number): Point {
	let [best, bestCost]: [Point, number] = [centre, Number.POSITIVE_INFINITY];
	for (const point of candidatesAround(centre)) {
		const distance = lengthOf({ x: point.x - centre.x, y: point.y - centre.y });
		if (distance >= bestCost) break;
		if (!isFree(point, others) || otherFrames.some((other) => distanceToBox(point, other) === 0)) continue;
		const cost = distance + (frame === undefined ? 0 : distanceToBox(point, frame) * outsideCost) + costOf(point);
		if (cost < bestCost) [best, bestCost] = [point, cost];
	}
	return best;
}

/** Distance from a point to a box; 0 inside. */
function distanceToBox({ x, y }: Point, { left, right, top, bottom }: Box): number {
	return lengthOf({ x: Math.max(0, left - x, x - right), y: Math.max(0, top - y, y - bottom) });
}

/** Grid points around the centre, nearest first. */
function candidatesAround(centre: Point): readonly Point[] {
	const steps = Array.from({ length: 2 * gridStepsMax + 1 }, (_, i) => (i - gridStepsMax) * gridStep);
	return steps
		.flatMap((x) => steps.map((y) => ({ x, y })))
		.sort((a, b) => lengthOf(a) - lengthOf(b))
		.map(({ x, y }) => ({ x: centre.x + x, y: centre.y + y }));
}

const lengthOf = ({ x, y }: Point): number => Math.sqrt(x * x + y * y);

const isFree = ({ x, y }: Point, occupied: readonly Point[]): boolean =>
	occupied.every((other) => Math.max(Math.abs(other.x - x), Math.abs(other.y - y)) >= switchGap);

/** Counts how often a link from `from` to one of `ends` passes within `gap` of another vertex. */
function countCrossings(from: Point, ends: readonly Point[], others: readonly Point[], gap: number): number {
	let count = 0;
	for (const to of ends) for (const other of others) if (other !== to && distanceToSegment(other, from, to) < gap) count++;
	return count;
}

function distanceToSegment(point: Point, from: Point, to: Point): number {
	const [x, y] = [to.x - from.x, to.y - from.y];
	const lengthSquared = x * x + y * y;
	const ratio = lengthSquared === 0 ? 0 : Math.min(1, Math.max(0, ((point.x - from.x) * x + (point.y - from.y) * y) / lengthSquared));
	return lengthOf({ x: point.x - from.x - ratio * x, y: point.y - from.y - ratio * y });
}
