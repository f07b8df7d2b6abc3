import { expect, test } from "vitest";
import { centreOf } from "../../../../drawing/geometry/boxes.ts";
import { type Point, pointAlong } from "../../../../drawing/geometry/points.ts";
import { layOutTopology, type PlacedVertex } from "../../../../drawing/topology/topology-layout.ts";
import { hitTest, isInPolygon, nearestInDirection } from "./hit-testing.ts";

const square = [
	{ x: 0, y: 0 },
	{ x: 10, y: 0 },
	{ x: 10, y: 10 },
	{ x: 0, y: 10 },
];

test("isInPolygon handles convex and concave polygons", () => {
	expect(isInPolygon(square, { x: 5, y: 5 })).toBe(true);
	expect(isInPolygon(square, { x: 15, y: 5 })).toBe(false);
	const concave = [...square, { x: 5, y: 5 }];
	expect(isInPolygon(concave, { x: 2, y: 5 })).toBe(false);
	expect(isInPolygon(concave, { x: 8, y: 5 })).toBe(true);
});

test("an arrow key selects the nearest node in its direction", () => {
	const positions = [
		{ x: 0, y: 0 },
		{ x: 100, y: 0 },
		{ x: 60, y: 90 },
		{ x: -50, y: 0 },
	];
	const right = { x: 1, y: 0 };
	expect(nearestInDirection(positions, 0, right)).toBe(1);
	expect(nearestInDirection(positions, 1, right)).toBeUndefined();
	expect(nearestInDirection(positions, undefined, right)).toBe(0);
	expect(nearestInDirection(positions, 0, { x: 0, y: 1 })).toBe(2);
});

function layOutStar(serverCount: number, expanded: readonly number[] = []) {
	const servers = Array.from({ length: serverCount }, (_, index) => ({
		name: `web-${index + 1}`,
		role: "web",
		region: -1,
	}));
	const plan = {
		nodes: [{ name: "door", role: "balancer", region: -1 }, ...servers],
		links: servers.map((_, index) => ({ a: 0, b: index + 1 })),
		switches: [],
		regions: [],
	};
	const layout = layOutTopology({ plan, size: { width: 700, height: 400 }, expanded: new Set(expanded) });
	return {
		layout,
		server: layout.vertices[2] as PlacedVertex,
		hitAt: ({ x, y }: Point, belowPx = 0) => hitTest(layout, { x, y: y + belowPx }, 14),
	};
}

test("a click hits a node on its symbol or label, and a link from some distance", () => {
	const { layout, server, hitAt } = layOutStar(3);
	for (const point of [server, centreOf(server.label)]) expect(hitAt(point)).toEqual({ kind: "node", node: 2 });
	expect(hitAt(pointAlong(layout.routeOf(1), 0.7), 12)).toEqual({ kind: "link", link: 1 });
	expect(hitAt(pointAlong(layout.routeOf(1), 0.7), 20)).toBeUndefined();
});

test("a click hits each tile of a collapsed group as its node, the header as the group, and the bundle as its links", () => {
	const { layout, server, hitAt } = layOutStar(40);
	for (const node of server.item.vertices)
		expect(hitAt(layout.vertices[node] as Point)).toEqual({ kind: "node", node });
	const { x, body, vertices, links } = server.item;
	expect(hitAt({ x, y: body.top + 10 })).toMatchObject({ kind: "group", first: 1, group: { nodes: vertices } });
	expect(hitAt({ x: body.right - 12, y: body.top + 12 })).toEqual({ kind: "toggle", first: 1 });
	expect(hitAt(pointAlong(layout.routeOf(1), 0.5))).toMatchObject({ kind: "links", links });
});

test("a click hits the members of an expanded group with their links", () => {
	const { server, hitAt } = layOutStar(40, [1]);
	expect(hitAt(server)).toEqual({ kind: "node", node: 2 });
	expect(hitAt(server, -server.radius - 8)).toEqual({ kind: "link", link: 1 });
	expect(hitAt({ x: server.x, y: server.item.body.top }, 10)).toMatchObject({ kind: "group", first: 1 });
});

test("a click hits the wall of a partition, unless it is aimed at a link", () => {
	const layout = layOutStar(3).layout.withPartition([[1], [0, 2, 3]]);
	const top = layout.boundary?.enclosures[0]?.outline.toSorted((a, b) => a.y - b.y)[0] as Point;
	expect([hitTest(layout, top, 14), hitTest(layout, top, 14, "link")]).toEqual([{ kind: "wall" }, undefined]);
});
