import * as fc from "fast-check";
import { expect, test } from "vitest";
import { centresOf, wallProblems } from "../../../../test/support/drawing/topology-geometry.ts";
import { distance, type Point } from "../../geometry/points.ts";
import { layOutTopology, type TopologyPlan } from "../topology-layout.ts";
import type { PartitionGroups } from "./partition-groups.ts";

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

test("no node moves, and the walls enclose exactly their groups, for any grouping and canvas", async () => {
	const cases = fc.record({
		shape: fc.constantFrom("chain", "star", "regions"),
		others: fc.oneof(
			...[4, 22, 40].map((length) =>
				fc.array(fc.integer({ min: -1, max: 2 }), { minLength: length - 4, maxLength: length }),
			),
		),
		canvas: fc.constantFrom(size, { width: 280, height: 200 }, { width: 400, height: 544 }),
	});
	const check = fc.property(cases, ({ shape, others, canvas }) => {
		const groupOfNode = [0, 1, ...others];
		const groups = [0, 1, 2].map((group) => groupOfNode.flatMap((own, node) => (own === group ? [node] : [])));
		const plan = createPlan(shape, groupOfNode.length);
		const whole = layOutTopology({ plan, size: canvas });
		const layout = whole.withPartition(groups);
		expect(centresOf(layout)).toEqual(centresOf(whole));
		expect(wallProblems(layout, groups, plan.nodes.length)).toEqual([]);
		expect(layout.withPartition(null)).toBe(whole);
	});
	await fc.assert(check, { seed: 32, numRuns: 12 });
});

function enclosed(plan: TopologyPlan, groups: PartitionGroups): readonly (readonly number[])[] | undefined {
	const { boundary } = layOutTopology({ plan, size }).withPartition(groups);
	return boundary?.enclosures.map(({ vertices }) => vertices.toSorted((a, b) => a - b));
}

test("neighbours share a wall, and nodes with another group between them get one each", () => {
	const plan = createPlan("chain", 5);
	expect(
		enclosed(plan, [
			[0, 1],
			[2, 3, 4],
		]),
	).toEqual([[0, 1]]);
	expect(
		enclosed(plan, [
			[0, 2],
			[1, 3, 4],
		]),
	).toEqual([[0], [2]]);
});

test("a corridor joins the walls of a scattered group into one closed line", () => {
	const { boundary } = layOutTopology({ plan: createPlan("chain", 5), size }).withPartition([
		[0, 2],
		[1, 3, 4],
	]);
	expect(boundary?.corridors).toHaveLength(1);
	expect(boundary?.enclosures.map(({ letterAt }) => letterAt)).toEqual([undefined, undefined]);
	const lines = boundary?.wallLines ?? [];
	for (const { points } of lines)
		for (const end of [points[0], points.at(-1)] as readonly Point[]) {
			const others = lines.flatMap((line) => (line.points === points ? [] : line.points));
			expect(Math.min(...others.map((point) => distance(point, end)))).toBeLessThan(5);
		}
});

test("the largest group also gets a wall if a server is in no group", () =>
	expect(enclosed(createPlan("chain", 5), [[0], [1, 2, 3]])).toEqual([[0], [1, 2, 3]]));

test("a region's switch is inside its wall, and a switch that both groups use is outside", () => {
	const groups = [
		[0, 2],
		[1, 3, 4],
	];
	expect(
		enclosed(createPlan("regions", 4), [
			[1, 3],
			[0, 2],
		])
			?.flat()
			.sort(),
	).toEqual([1, 3, 5]);
	expect(enclosed(createPlan("star", 5), groups)?.flat().sort()).toEqual([0, 2]);
});

test("the wall follows a node that is dragged during the partition", () => {
	const groups = [[0], [1, 2, 3]];
	const before = layOutTopology({ plan: createPlan("chain", 4), size }).withPartition(groups);
	const after = before.withPinned(new Map([[0, { x: 0.5, y: 0 }]]));
	expect(centresOf(after)[0]).not.toEqual(centresOf(before)[0]);
	expect(wallProblems(after, groups, 4)).toEqual([]);
});

test("a partition of a collapsed group of 1,000 nodes puts walls around its tiles", () => {
	const plan = createPlan("star", 1_000);
	const groups = [0, 1].map((group) => [...plan.nodes.keys()].filter((node) => Number(node % 100 >= 30) === group));
	expect(wallProblems(layOutTopology({ plan, size }).withPartition(groups), groups, 1_000)).toEqual([]);
});
