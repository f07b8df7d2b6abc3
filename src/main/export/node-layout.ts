/**
 * Positions nodes for an exported drawing in the same way as the window: fixed positions from the lab first, then automatic layout.
 * The layout library is loaded lazily.
 */

import type { Point } from "../../shared/drawing/message-path.ts";
import { initialPositions } from "../../shared/drawing/topology/initial-positions.ts";
import { nodeRadius } from "../../shared/drawing/topology/node-radius.ts";
import type { Plan } from "../../shared/plan.ts";

/** @param fixedPositions in drawing coordinates */
export async function layOutNodes(plan: Plan, fixedPositions: ReadonlyMap<number, Point> = new Map()): Promise<ReadonlyMap<number, Point>> {
	const knownPositions = initialPositions(plan);
	for (const [vertex, point] of fixedPositions) knownPositions.set(vertex, point);
	const vertexCount = plan.nodes.length + plan.switches.length;
	return knownPositions.size >= vertexCount ? knownPositions : layOut(plan, knownPositions);
}

/** Runs `action` with a seeded `Math.random`, so that the layout is deterministic. */
function withSeededRandom<Result>(action: () => Result): Result {
	const random = Math.random;
	let state = 1;
	Math.random = () => {
		state = (Math.imul(state, 48_271) >>> 0) % 2_147_483_647 || 1;
		return state / 2_147_483_647;
	};
	try {
		return action();
	} finally {
		Math.random = random;
	}
}

const nodeDistanceMin = nodeRadius * 2.6;
const directions: readonly Point[] = [0, 1, -1].flatMap((x) => [1, -1, 0].map((y) => ({ x, y }))).filter(({ x, y }) => x !== 0 || y !== 0);
const ringsMax = 40;

/** Returns the nearest free position. With fixed positions from the lab, the layout may put one node on top of another. */
function nearestFreePosition(preferred: Point, occupied: readonly Point[]): Point {
	const isFree = ({ x, y }: Point): boolean => occupied.every((other) => Math.max(Math.abs(other.x - x), Math.abs(other.y - y)) >= nodeDistanceMin);
	if (isFree(preferred)) return preferred;
	for (let ring = 1; ring <= ringsMax; ring++) {
		for (const direction of directions) {
			const point = { x: preferred.x + direction.x * ring * (nodeDistanceMin / 2), y: preferred.y + direction.y * ring * (nodeDistanceMin / 2) };
			if (isFree(point)) return point;
		}
	}
	return preferred;
}

async function layOut(plan: Plan, knownPositions: ReadonlyMap<number, Point>): Promise<ReadonlyMap<number, Point>> {
	const [{ default: cytoscape }, { default: fcose }] = await Promise.all([import("cytoscape"), import("cytoscape-fcose")]);
	cytoscape.use(fcose);
	const vertexCount = plan.nodes.length + plan.switches.length;
	const regionOf = (vertex: number): number => (vertex < plan.nodes.length ? plan.nodes[vertex] : plan.switches[vertex - plan.nodes.length])?.region ?? -1;
	const graph = cytoscape({
		headless: true,
		styleEnabled: true,
		style: [{ selector: "node", style: { width: nodeRadius * 2, height: nodeRadius * 2 } }],
		elements: [
			...plan.regions.map((_, region) => ({ data: { id: `r${region}` } })),
			...Array.from({ length: vertexCount }, (_, vertex) => {
				const region = regionOf(vertex);
				return {
					data: { id: `n${vertex}`, ...(region < 0 ? {} : { parent: `r${region}` }) },
					// Distinct start positions avoid zero-length links. Copied because the layout mutates them.
					position: { ...(knownPositions.get(vertex) ?? { x: (vertex % 16) * 100, y: Math.floor(vertex / 16) * 100 }) },
				};
			}),
			...plan.links.map(({ a, b }, link) => ({ data: { id: `l${link}`, source: `n${a}`, target: `n${b}` } })),
		],
	});
	try {
		const fixedConstraints = [...knownPositions].map(([vertex, position]) => ({ nodeId: `n${vertex}`, position: { ...position } }));
		const options = {
			name: "fcose",
			animate: false,
			quality: "proof",
			nodeSeparation: 140,
			idealEdgeLength: 170,
			nodeRepulsion: 14_000,
			...(fixedConstraints.length > 0 ? { fixedNodeConstraint: fixedConstraints, randomize: false } : { randomize: true }),
		};
		withSeededRandom(() => graph.layout(options as unknown as Parameters<typeof graph.layout>[0]).run());
		const positions = new Map(knownPositions);
		for (let vertex = 0; vertex < vertexCount; vertex++) {
			const { x, y } = graph.getElementById(`n${vertex}`).position();
			if (!knownPositions.has(vertex)) positions.set(vertex, nearestFreePosition({ x, y }, [...positions.values()]));
		}
		return positions;
	} finally {
		graph.destroy();
	}
}
