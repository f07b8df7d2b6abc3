import { describe, expect, test } from "vitest";
import type { Plan } from "../../plan.ts";
import { overlapArea } from "../boxes.ts";
import type { Point } from "../message-path.ts";
import { nodeRadius } from "./node-radius.ts";
import { estimateRegionFrame, separateRegions } from "./region-separation.ts";
import { placeSwitches } from "./switch-placement.ts";

type Positions = Map<number, { x: number; y: number }>;
type Graph = Parameters<typeof placeSwitches>[1];

/** One switch per region, with links from each node to its switch and between all switches. */
function createRegions(...regions: readonly (readonly Point[])[]): { readonly plan: Graph; readonly positions: Positions } {
	const nodes = regions.flatMap((points, region) => points.map((_, i) => ({ name: `n${region}-${i}`, region })));
	const hub = (region: number): number => nodes.length + region;
	const links = [
		...nodes.map(({ region }, node) => ({ a: node, b: hub(region) })),
		...regions.flatMap((_, b) => regions.slice(0, b).map((__, a) => ({ a: hub(a), b: hub(b) }))),
	];
	return {
		plan: { nodes, links, switches: regions.map((_, region) => ({ name: `s${region}`, region })) } as unknown as Pick<Plan, "nodes" | "switches" | "links">,
		positions: new Map(regions.flat().map((point, node) => [node, { ...point }])),
	};
}

/** Names of the nodes that an unrelated link passes over. */
function crossedNodes({ links, nodes }: Graph, positions: Positions): readonly string[] {
	return links.flatMap(({ a, b }) =>
		nodes.flatMap(({ name }, node) => {
			if (node === a || node === b) return [];
			const [from, to, position] = [positions.get(a), positions.get(b), positions.get(node)] as [Point, Point, Point];
			const [x, y] = [to.x - from.x, to.y - from.y];
			const ratio = Math.min(1, Math.max(0, ((position.x - from.x) * x + (position.y - from.y) * y) / (x * x + y * y)));
			return Math.hypot(position.x - from.x - ratio * x, position.y - from.y - ratio * y) < nodeRadius ? [name] : [];
		}),
	);
}

describe("a switch", () => {
	const corners = (left: number, right: number): readonly Point[] => [left, right].flatMap((x) => [0, 400].map((y) => ({ x, y })));

	test("is placed so that its links pass over no other node", () => {
		const { plan, positions } = createRegions(corners(0, 200), corners(1_200, 1_400));
		// An unlinked node on the line between the centres of the two regions.
		const bystander = { name: "passed", region: -1 } as unknown as Plan["nodes"][number];
		const nodes = [...plan.nodes, bystander];
		const links = plan.links.map(({ a, b }) => ({ a: a < 8 ? a : a + 1, b: b < 8 ? b : b + 1 })) as unknown as Graph["links"];
		const withBystander: Graph = { ...plan, nodes, links };
		positions.set(8, { x: 700, y: 200 });
		expect(crossedNodes(withBystander, new Map([...positions, [9, { x: 100, y: 200 }], [10, { x: 1_300, y: 200 }]]))).toEqual(["passed"]);
		placeSwitches(positions, withBystander, new Map());
		expect(crossedNodes(withBystander, positions)).toEqual([]);
	});

	test("is placed at the centre of its region if that is free", () => {
		const { plan, positions } = createRegions(corners(0, 400));
		placeSwitches(positions, plan, new Map());
		const { x, y } = positions.get(4) as Point;
		expect(Math.hypot(x - 200, y - 200)).toBeLessThan(nodeRadius);
	});

	test.each([3, 11])("overlaps no node in a square block of side %i", (side) => {
		const block = Array.from({ length: side * side }, (_, i) => ({ x: (i % side) * 120, y: Math.floor(i / side) * 110 }));
		const { plan, positions } = createRegions(block);
		placeSwitches(positions, plan, new Map());
		const position = positions.get(block.length) as Point;
		for (const { x, y } of block) expect(Math.max(Math.abs(x - position.x), Math.abs(y - position.y))).toBeGreaterThan(nodeRadius * 1.5);
	});

	test("is not placed inside another region", () => {
		const { plan, positions } = createRegions(corners(0, 1_000), corners(450, 550));
		placeSwitches(positions, plan, new Map());
		const frame = estimateRegionFrame(positions, plan, (node) => plan.nodes[node]?.region === 1);
		const { x, y } = positions.get(8) as Point;
		expect(frame !== undefined && x > frame.left && x < frame.right && y > frame.top && y < frame.bottom).toBe(false);
	});
});

describe("regions", () => {
	const square = (x: number, y: number): readonly Point[] => [0, 100].flatMap((dx) => [0, 100].map((dy) => ({ x: x + dx, y: y + dy })));
	const framesOf = (positions: Positions, plan: Graph) =>
		[0, 1, 2].map((region) => estimateRegionFrame(positions, plan, (node) => plan.nodes[node]?.region === region));

	test("with overlapping frames move apart and keep their relative directions", () => {
		const { plan, positions } = createRegions(square(0, 0), square(150, 40), square(20, 180));
		const before = framesOf(positions, plan);
		expect(before.some((a, i) => before.some((b, j) => j < i && a !== undefined && b !== undefined && overlapArea(a, b) > 0))).toBe(true);
		separateRegions(positions, plan);
		const [first, second, third] = framesOf(positions, plan);
		if (first === undefined || second === undefined || third === undefined) throw new Error("expected a frame for every region");
		for (const [a, b] of [
			[first, second],
			[first, third],
			[second, third],
		] as const)
			expect(overlapArea(a, b)).toBe(0);
		expect(second.left).toBeGreaterThan(first.left);
		expect(third.top).toBeGreaterThan(first.top);
		expect(third.top).toBeGreaterThan(second.top);
	});

	test("keep their internal arrangement", () => {
		const { plan, positions } = createRegions(square(0, 0), square(150, 40));
		separateRegions(positions, plan);
		const [origin, ...others] = [4, 5, 6, 7].map((node) => positions.get(node) as Point);
		expect(others.map(({ x, y }) => [Math.round(x - (origin?.x ?? 0)), Math.round(y - (origin?.y ?? 0))])).toEqual([
			[0, 100],
			[100, 0],
			[100, 100],
		]);
	});

	test("that do not overlap are not moved", () => {
		const { plan, positions } = createRegions(square(0, 0), square(900, 0));
		const before = [...positions.values()].map((point) => ({ ...point }));
		separateRegions(positions, plan);
		expect([...positions.values()]).toEqual(before);
	});
});
