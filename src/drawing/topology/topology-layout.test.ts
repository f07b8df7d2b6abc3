import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { layoutProblems, runsThrough } from "../../../test/support/drawing/topology-geometry.ts";
import { boxAround } from "../geometry/boxes.ts";
import { distance, type Point } from "../geometry/points.ts";
import {
	fromSavedPositions,
	layOutTopology,
	type TopologyPlan,
	toCanvas,
	toSavedPosition,
	toUnit,
} from "./topology-layout.ts";

/** The canvas above the timeline at 1024x768. */
const size = { width: 576, height: 302 };

function createPlan(count: number, isLinked: (a: number, b: number) => boolean): TopologyPlan {
	const nodes = Array.from({ length: count }, (_, node) => ({ name: `node-${node + 1}`, role: "server", region: -1 }));
	const links = nodes.flatMap((_, b) => nodes.slice(0, b).flatMap((__, a) => (isLinked(a, b) ? [{ a, b }] : [])));
	return { nodes, links, switches: [], regions: [] };
}

function createStar(serverCount: number): TopologyPlan {
	const plan = createPlan(serverCount + 1, (a) => a === 0);
	return { ...plan, nodes: plan.nodes.with(0, { name: "door", role: "balancer", region: -1 }) };
}

test.each([0, 1, 2, 7, 20])(
	"%i unlinked nodes, and a full mesh of them, fit without overlaps or crossed nodes",
	(count) => {
		for (const isLinked of [false, true]) {
			const layout = layOutTopology({ plan: createPlan(count, () => isLinked), size });
			expect([layoutProblems(layout), layout.size, layout.items.length]).toEqual([[], size, count]);
		}
	},
);

test("any links and positions of up to 20 nodes give a clear drawing, at full size in the smallest window", async () => {
	const window = { width: 600, height: 520 };
	const ratio = fc.integer({ min: 0, max: 10 }).map((tenths) => tenths / 10);
	const positions = fc.array(fc.option(fc.tuple(ratio, ratio), { nil: undefined }), {
		minLength: 2,
		maxLength: 20,
		size: "max",
	});
	await fc.assert(
		fc.property(positions, fc.integer({ min: 2, max: 9 }), (hints, modulus) => {
			const plan = createPlan(hints.length, (a, b) => (a * 7 + b * b) % modulus === 0);
			const placed = { ...plan, nodes: plan.nodes.map((node, index) => ({ ...node, position: hints[index] })) };
			const layout = layOutTopology({ plan: placed, size: window });
			expect([layoutProblems(layout), layout.size]).toEqual([[], window]);
			expect(layoutProblems(layOutTopology({ plan: placed, size }))).toEqual([]);
		}),
		{ seed: 22, numRuns: 25 },
	);
});

describe("pinned nodes", () => {
	const plan = createPlan(4, () => true);

	test("stay exactly where they are, and links bend around them", () => {
		const pinned = new Map([0, 1, 2, 3].map((node) => [node, { x: node / 3, y: 0.5 }]));
		const layout = layOutTopology({ plan, size, pinned });
		for (const [node, position] of pinned)
			expect(distance(toUnit(layout.vertices[node] as Point, size), position)).toBeCloseTo(0);
		expect(layoutProblems(layout)).toEqual([]);
	});

	test("move only a node that they would cover", () => {
		const before = layOutTopology({ plan, size });
		const pin = toUnit(before.vertices[1] as Point, size);
		const after = before.withPinned(new Map([[0, pin]]));
		expect(distance(after.vertices[0] as Point, toCanvas(pin, size))).toBeCloseTo(0);
		expect(
			[1, 2, 3].map((node) => distance(before.vertices[node] as Point, after.vertices[node] as Point) > 0),
		).toEqual([true, false, false]);
		expect(after.withPinned(new Map()).vertices).toEqual(before.vertices);
	});

	test("are saved as whole numbers, and come back on the canvas", () => {
		const saved = [toSavedPosition({ x: 0.5, y: 0.25 }), { x: -300, y: 9_000 }];
		expect([...fromSavedPositions(new Map(saved.entries())).values()]).toEqual([
			{ x: 0.5, y: 0.25 },
			{ x: 0, y: 1 },
		]);
	});
});

describe("a group", () => {
	test("collapses above 32 nodes, with its links in one bundle", () => {
		expect(layOutTopology({ plan: createStar(31), size }).items).toHaveLength(32);
		const { items, edges } = layOutTopology({ plan: createStar(32), size });
		expect(items.map(({ kind, name }) => `${kind} ${name}`)).toEqual(["node door", "summary node-*"]);
		expect(edges.map(({ links }) => links.length)).toEqual([32]);
	});

	test("that is expanded has a route to each member, clear of the other members and of all labels", () => {
		const plan = createStar(40);
		const layout = layOutTopology({ plan, size, expanded: new Set([1]) });
		for (const [link, { b }] of plan.links.entries()) {
			const crossed = layout.vertices.flatMap((vertex, node) => {
				const body = vertex && boxAround(vertex, { width: vertex.radius * 2, height: vertex.radius * 2 });
				return vertex && body && [body, vertex.label].some((box) => runsThrough(layout.routeOf(link), box))
					? [node]
					: [];
			});
			expect(crossed).toEqual([0, b]);
		}
	});

	test("is not formed if collapsing is off; the canvas grows instead", () => {
		const layout = layOutTopology({ plan: createPlan(300, () => false), size, collapses: false });
		expect([layoutProblems(layout), layout.items.length]).toEqual([[], 300]);
		expect(layout.size.width).toBeGreaterThan(size.width);
	});
});
