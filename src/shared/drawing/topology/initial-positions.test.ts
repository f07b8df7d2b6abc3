import { describe, expect, test } from "vitest";
import type { Plan } from "../../plan.ts";
import type { Point } from "../message-path.ts";
import { initialPositions } from "./initial-positions.ts";
import { nodeRadius } from "./node-radius.ts";

type Graph = Parameters<typeof initialPositions>[0];

/** Nodes on a horizontal line, with the given links. */
function createLine(count: number, links: readonly (readonly [number, number])[], switches = 0): Graph {
	return {
		nodes: Array.from({ length: count }, (_, i) => ({
			name: `node-${i}`,
			position: [0.1 + (0.8 * i) / Math.max(1, count - 1), 0.5],
			region: -1,
		})) as unknown as Plan["nodes"],
		switches: Array.from({ length: switches }, () => ({ region: -1 })) as unknown as Plan["switches"],
		links: links.map(([a, b]) => ({ a, b })) as unknown as Plan["links"],
	};
}

function minDistance(positions: ReadonlyMap<number, { readonly x: number; readonly y: number }>): number {
	const points = [...positions.values()];
	return Math.min(...points.flatMap((a, i) => points.slice(i + 1).map((b) => Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y)))));
}

describe("initial positions", () => {
	test("stay a line if only neighbours are linked", () => {
		const positions = initialPositions(
			createLine(4, [
				[0, 1],
				[1, 2],
				[2, 3],
			]),
		);
		expect(new Set([...positions.values()].map(({ y }) => y)).size).toBe(1);
	});

	test("stay a line for three nodes on one switch", () => {
		const positions = initialPositions(
			createLine(
				3,
				[0, 1, 2].map((node) => [node, 3] as const),
				1,
			),
		);
		expect(new Set([0, 1, 2].map((node) => positions.get(node)?.y)).size).toBe(1);
	});

	test("become an evenly spaced circle if links would overlap the line", () => {
		const meshLinks = Array.from({ length: 5 }, (_, a) => Array.from({ length: 5 - a - 1 }, (_, i) => [a, a + i + 1] as const)).flat();
		const positions = [...initialPositions(createLine(5, meshLinks)).values()];
		const angles = positions.map(({ x, y }) => Math.atan2(y, x / 1.75));
		const steps = angles.map((angle, i) => (((angles[(i + 1) % 5] as number) - angle + 4 * Math.PI) % (2 * Math.PI)) / ((2 * Math.PI) / 5));
		for (const step of steps) expect(step).toBeCloseTo(1, 2);
	});

	test("are a circle for a full mesh without positions, and empty for other labs without positions", () => {
		const meshLinks = Array.from({ length: 8 }, (_, a) => Array.from({ length: 8 - a - 1 }, (_, i) => [a, a + i + 1] as const)).flat();
		const unplaced = (links: typeof meshLinks): Graph => ({
			...createLine(8, links),
			nodes: createLine(8, []).nodes.map(({ region }) => ({ region })) as unknown as Plan["nodes"],
		});
		const radii = [...initialPositions(unplaced(meshLinks)).values()].map(({ x, y }) => Math.hypot(x / 1.75, y));
		expect(radii).toHaveLength(8);
		for (const radius of radii) expect(radius).toBeCloseTo(radii[0] ?? 0, 0);
		expect(initialPositions(unplaced(meshLinks.slice(1))).size).toBe(0);
	});

	test("give a block beside other nodes a wide overall aspect ratio", () => {
		const nodes = [{ position: [0.1, 0.5] }, { position: [0.35, 0.5] }, ...Array.from({ length: 50 }, (_, i) => ({ position: [0.85, 0.1 + (0.8 * i) / 49] }))];
		const positions = initialPositions({ nodes: nodes.map((node) => ({ ...node, region: -1 })) as unknown as Plan["nodes"], switches: [], links: [] });
		const extent = (axis: "x" | "y"): number =>
			Math.max(...[...positions.values()].map((point) => point[axis])) - Math.min(...[...positions.values()].map((point) => point[axis]));
		expect(extent("x") / extent("y")).toBeGreaterThan(1.4);
		expect(extent("x") / extent("y")).toBeLessThan(2.2);
	});

	test("put a shared switch at the centre of the circle", () => {
		const positions = initialPositions(
			createLine(
				6,
				Array.from({ length: 6 }, (_, i) => [i, 6] as const),
				1,
			),
		);
		expect(positions.get(6)).toEqual({ x: expect.closeTo(0, 6), y: expect.closeTo(0, 6) });
	});

	test("fold a long line into a block with room for names", () => {
		const positions = initialPositions(createLine(128, []));
		expect(positions.size).toBe(128);
		expect(minDistance(positions)).toBeGreaterThan(nodeRadius * 2.5);
		const xs = [...positions.values()].map(({ x }) => x);
		const ys = [...positions.values()].map(({ y }) => y);
		const ratio = (Math.max(...xs) - Math.min(...xs)) / (Math.max(...ys) - Math.min(...ys));
		expect(ratio).toBeGreaterThan(1.2);
		expect(ratio).toBeLessThan(2.4);
	});

	describe("of a large star without positions", () => {
		const star = (count: number, hub: number, switches = 0): Graph => {
			const { nodes, ...rest } = createLine(
				count,
				Array.from({ length: count }, (_, node) => [node, hub] as const).filter(([node]) => node !== hub),
				switches,
			);
			return { nodes: nodes.map(({ position: _, ...node }) => node) as unknown as Plan["nodes"], ...rest };
		};

		test.each([
			["a node", 200, 0],
			["a node in the middle of the list", 60, 30],
			["a switch", 100, 100],
		])("form a block without overlaps if the hub is %s", (_, count, hub) => {
			const positions = initialPositions(star(count, hub, hub === count ? 1 : 0));
			expect(positions.size).toBe(Math.max(count, hub + 1));
			expect(minDistance(positions)).toBeGreaterThan(nodeRadius * 1.7);
			const xs = [...positions.values()].map(({ x }) => x);
			const ys = [...positions.values()].map(({ y }) => y);
			expect((Math.max(...xs) - Math.min(...xs)) / (Math.max(...ys) - Math.min(...ys))).toBeGreaterThan(1.2);
		});

		test("are empty if there are few nodes, or additional links", () => {
			expect(initialPositions(star(20, 0)).size).toBe(0);
			const largeStar = star(60, 0);
			expect(initialPositions({ ...largeStar, links: [...largeStar.links, { a: 3, b: 9 }] as unknown as Plan["links"] }).size).toBe(0);
		});
	});

	test("put no switch on a node of its region", () => {
		const plan = createLine(3, []);
		const inRegion = {
			nodes: plan.nodes.map((node) => ({ ...node, region: 0 })),
			switches: [{ region: 0 }] as unknown as Plan["switches"],
			links: [],
		};
		expect(minDistance(initialPositions(inRegion))).toBeGreaterThan(nodeRadius);
	});

	describe("of a fully linked column beside other nodes", () => {
		const servers = (count: number): Graph => ({
			nodes: [
				...Array.from({ length: count }, (_, i) => ({ position: [0.7, 0.1 + (0.8 * i) / (count - 1)], region: -1 })),
				{ position: [0.1, 0.3], region: -1 },
			] as unknown as Plan["nodes"],
			switches: [],
			links: Array.from({ length: count + 1 }, (_, a) => Array.from({ length: count - a }, (__, i) => ({ a, b: a + i + 1 })))
				.flat()
				.filter(({ b }) => b <= count) as unknown as Plan["links"],
		});

		/** Distance from a point to a line segment. */
		const distanceToSegment = (point: Point, from: Point, to: Point): number => {
			const [x, y] = [to.x - from.x, to.y - from.y];
			const ratio = Math.min(1, Math.max(0, ((point.x - from.x) * x + (point.y - from.y) * y) / (x * x + y * y)));
			return Math.hypot(point.x - from.x - ratio * x, point.y - from.y - ratio * y);
		};

		test.each([3, 4, 5, 6, 7, 9])("keep every link clear of the other nodes: %i servers", (count) => {
			const positions = initialPositions(servers(count));
			const serverPositions = Array.from({ length: count }, (_, node) => positions.get(node) as Point);
			for (const [a, from] of serverPositions.entries())
				for (const [b, to] of serverPositions.entries()) {
					if (b <= a) continue;
					for (const [node, point] of serverPositions.entries())
						if (node !== a && node !== b) expect(distanceToSegment(point, from, to)).toBeGreaterThan(nodeRadius * 1.2);
				}
		});

		test("keep their distance from the client", () => expect(minDistance(initialPositions(servers(5)))).toBeGreaterThan(nodeRadius * 2.5));
	});
});
