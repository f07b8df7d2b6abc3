import fc from "fast-check";
import { expect, test } from "vitest";
import { layoutProblems, runsThrough } from "../../../../test/support/topology-geometry.ts";
import { contains, overlapArea } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { type Boundary, wallBox } from "./partition-boundary.ts";
import type { PartitionGroups } from "./partition-groups.ts";
import { layOutTopology, type PlacedVertex, type TopologyLayout, type TopologyPlan } from "./topology-layout.ts";

const size = { width: 761, height: 265 };

/** A chain, a star around one switch, or two regions with a switch each. */
function createPlan(shape: "chain" | "star" | "regions", count: number): TopologyPlan {
	const regions = shape === "regions" ? ["east", "west"] : [];
	const nodes = Array.from({ length: count }, (_, node) => ({
		name: `node-${node + 1}`,
		role: "server",
		region: shape === "regions" ? node % 2 : -1,
	}));
	if (shape === "chain")
		return { nodes, regions, switches: [], links: nodes.slice(1).map((_, a) => ({ a, b: a + 1 })) };
	const links = nodes.map(({ region }, a) => ({ a, b: count + Math.max(0, region) }));
	if (shape === "star") return { nodes, regions, switches: [{ name: "lan", region: -1 }], links };
	const switches = regions.map((name, region) => ({ name, region }));
	return { nodes, regions, switches, links: [...links, { a: count, b: count + 1 }] };
}

/** Judges by the drawn walls: one lies between two nodes exactly if their groups differ. */
function wrongSides(
	{ vertices, boundary }: TopologyLayout,
	groups: PartitionGroups,
	nodeCount: number,
): readonly string[] {
	const { walls, zones } = boundary as Boundary;
	const wallBoxes = walls.map((wall) => wallBox(wall, 1.5));
	const groupOf = (node: number): number => groups.findIndex((members) => members.includes(node));
	return (vertices.slice(0, nodeCount) as readonly PlacedVertex[]).flatMap((vertex, node) => {
		const { body, label } = vertex.item;
		const problems = wallBoxes.some((wall) => overlapArea(wall, body) + overlapArea(wall, label) > 0)
			? [`${node} touches a wall`]
			: [];
		if ((zones.find((zone) => contains(zone, vertex))?.group ?? -1) !== groupOf(node))
			problems.push(`${node} is on the wrong panel`);
		for (const { group, letterAt } of groupOf(node) < 0 ? [] : zones)
			if (wallBoxes.some((wall) => runsThrough([vertex, letterAt], wall)) === (group === groupOf(node)))
				problems.push(`${node} is on the wrong side of letter ${group}`);
		return problems;
	});
}

test("every node is on the side of its group, for any grouping, canvas and dragging", () => {
	const ratio = fc.integer({ min: 0, max: 10 }).map((tenths) => tenths / 10);
	const pins = fc.array(fc.tuple(fc.nat(5), fc.record({ x: ratio, y: ratio })), { maxLength: 3 });
	const cases = fc.record({
		shape: fc.constantFrom("chain", "star", "regions"),
		others: fc.oneof(
			...[4, 30].map((length) =>
				fc.array(fc.integer({ min: -1, max: 2 }), { minLength: length - 4, maxLength: length }),
			),
		),
		canvas: fc.constantFrom(size, { width: 280, height: 200 }, { width: 400, height: 544 }),
		pinsBefore: pins,
		pinsDuring: pins,
	});
	const check = fc.property(cases, ({ shape, others, canvas, pinsBefore, pinsDuring }) => {
		const groupOfNode = [0, 1, ...others];
		const groups = [0, 1, 2].map((group) => groupOfNode.flatMap((own, node) => (own === group ? [node] : [])));
		const plan = createPlan(shape, groupOfNode.length);
		const layout = layOutTopology({ plan, size: canvas, pinned: new Map(pinsBefore) }).withPartition(groups);
		for (const drawn of [layout, layout.withPinned(new Map(pinsDuring))])
			expect(wrongSides(drawn, groups, plan.nodes.length)).toEqual([]);
		const overlaps = layoutProblems(layout).filter((problem) => !problem.includes("runs through"));
		if (pinsBefore.length === 0) expect(overlaps).toEqual([]);
	});
	fc.assert(check, { seed: 32, numRuns: 12 });
});

const centres = ({ vertices }: TopologyLayout): readonly Point[] =>
	vertices.map((at) => ({ x: at?.x ?? 0, y: at?.y ?? 0 }));

test("nodes stay in place if a straight wall separates the groups, and return after a partition that moved them", () => {
	const whole = layOutTopology({ plan: createPlan("chain", 4), size });
	const clean = whole.withPartition([
		[0, 1],
		[2, 3],
	]);
	const interleaved = clean.withPartition([
		[0, 2],
		[1, 3],
	]);
	expect(centres(clean)).toEqual(centres(whole));
	expect(centres(interleaved)).not.toEqual(centres(whole));
	expect([clean, interleaved].map(({ boundary }) => boundary?.walls.length)).toEqual([1, 1]);
	expect(interleaved.withPartition(null)).toBe(whole);
});

test("a switch that both groups use is on the wall, and one that only one group uses is on its side", () => {
	const whole = layOutTopology({ plan: createPlan("star", 4), size });
	const isOnWall = ({ boundary, vertices }: TopologyLayout): boolean | undefined =>
		boundary?.walls.some((wall) => contains(wallBox(wall, 2), vertices[4] as Point));
	expect(
		isOnWall(
			whole.withPartition([
				[0, 2],
				[1, 3],
			]),
		),
	).toBe(true);
	expect(isOnWall(whole.withPartition([[0], [1, 2, 3]]))).toBe(false);
});

test("the links of a node in no group go round the wall", () => {
	const plan = { ...createPlan("chain", 6), links: [0, 1, 2, 3].flatMap((a) => [4, 5].map((b) => ({ a, b }))) };
	const { edges, boundary } = layOutTopology({ plan, size }).withPartition([
		[0, 2],
		[1, 3],
	]);
	const walls = (boundary as Boundary).walls.map((wall) => wallBox(wall, 2));
	expect(edges.filter(({ points }) => walls.some((wall) => runsThrough(points, wall)))).toEqual([]);
});

test("a partition splits a collapsed group of 1,000 nodes into one box for each side", () => {
	const plan = createPlan("star", 1_000);
	const groups = [0, 1].map((group) => [...plan.nodes.keys()].filter((node) => node % 2 === group));
	const { items } = layOutTopology({ plan, size }).withPartition(groups);
	expect(items.filter(({ kind }) => kind === "summary").map(({ vertices }) => vertices)).toEqual(groups);
});
