import { expect, test } from "vitest";
import { groupOutlines } from "../../../shared/drawing/topology/partition-shapes.ts";
import type { Plan } from "../../../shared/plan.ts";
import { labelBox, layoutCluster, type PlacedNode, smallRadius } from "./cluster-layout.ts";

const node = (name: string, role: string, x: number, y: number) => ({ name, role, region: -1, position: [x, y] });
const plan = {
	nodes: [node("crowd", "client", 0.1, 0.5), node("balancer", "balancer", 0.45, 0.5), ...[1, 2, 3, 4, 5].map((n) => node(`web-${n}`, "web", 0.85, n * 0.18))],
	switches: [],
	regions: [],
	names: [],
	links: [{ a: 0, b: 1 }, ...[2, 3, 4, 5, 6].map((b) => ({ a: 1, b }))],
} as unknown as Plan;

test.each([[{ width: 880, height: 500 }], [{ width: 690, height: 520 }], [{ width: 880, height: 210 }]])(
	"all nodes and labels fit in a drawing of %o",
	(size) => {
		const { nodes, links } = layoutCluster(plan, size, () => false, true);
		expect(links).toHaveLength(6);
		for (const { x, y, radius, labelSide } of nodes) {
			expect(x - radius).toBeGreaterThanOrEqual(0);
			expect(x + radius + (labelSide === "right" ? (radius < smallRadius ? 202 : 162) : 0)).toBeLessThanOrEqual(size.width);
			expect(y - radius).toBeGreaterThanOrEqual(0);
			expect(y + radius).toBeLessThanOrEqual(size.height);
		}
		const servers = nodes.filter(({ labelSide }) => labelSide === "right");
		expect(servers).toHaveLength(5);
		servers.slice(1).forEach(({ y, radius }, index) => {
			expect(y - (servers[index]?.y ?? 0)).toBeGreaterThan(radius * 2);
		});
	},
);

test("hidden nodes and their links are not drawn", () => {
	const { nodes, links } = layoutCluster(plan, { width: 880, height: 500 }, (name) => name.startsWith("web-"), true);
	expect([nodes.length, links.length]).toEqual([2, 1]);
});

test("a row of nodes with non-adjacent links is laid out on a circle, labels outside", () => {
	const links = [0, 1, 2, 3, 4].flatMap((a) => [0, 1, 2, 3, 4].flatMap((b) => (a < b ? [{ a, b }] : [])));
	const row = { ...plan, nodes: [1, 2, 3, 4, 5].map((n) => node(`node-${n}`, "member", n / 6, 0.5)), links } as unknown as Plan;
	const size = { width: 760, height: 400 };
	const { nodes, links: drawn } = layoutCluster(row, size, () => false, false);
	expect(nodes.map(({ labelSide }) => labelSide)).toEqual(["above", "right", "right", "left", "left"]);
	expect(drawn).toHaveLength(10);
	for (const { x, y, radius } of nodes) {
		expect(Math.min(x, size.width - x) - radius).toBeGreaterThan(150);
		expect(Math.min(y, size.height - y) - radius).toBeGreaterThan(0);
	}
	const chain = { ...row, links: [0, 1, 2, 3].map((a) => ({ a, b: a + 1 })) } as unknown as Plan;
	expect(new Set(layoutCluster(chain, size, () => false, false).nodes.map(({ y }) => y)).size).toBe(1);
});

/** Gap between the bounding squares of two nodes. */
const gapBetween = (a: PlacedNode, b: PlacedNode): number => Math.max(Math.abs(a.x - b.x), Math.abs(a.y - b.y)) - a.radius - b.radius;
const pairwiseGaps = (nodes: readonly PlacedNode[]): readonly number[] => nodes.flatMap((a, index) => nodes.slice(index + 1).map((b) => gapBetween(a, b)));

test.each([5, 7, 8, 10])("%i nodes on a circle do not touch", (count) => {
	const members = Array.from({ length: count }, (_, n) => node(`node-${n}`, "member", n / count, 0.5));
	const links = members.flatMap((_, a) => members.flatMap((_, b) => (a < b ? [{ a, b }] : [])));
	const { nodes } = layoutCluster({ ...plan, nodes: members, links } as unknown as Plan, { width: 760, height: 400 }, () => false, false);
	expect(Math.min(...pairwiseGaps(nodes))).toBeGreaterThan(10);
});

test("nodes on a single switch are laid out in rows without the switch, leaving two text lines below each", () => {
	const members = Array.from({ length: 16 }, (_, n) => node(`node-${n}`, "member", n / 16, 0.5));
	const star = { ...plan, nodes: members, switches: [{ name: "hub" }], links: members.map((_, a) => ({ a, b: 16 })) } as unknown as Plan;
	const size = { width: 860, height: 400 };
	const { nodes, links } = layoutCluster(star, size, () => false, false);
	expect([nodes.length, links.length]).toEqual([16, 0]);
	expect(Math.min(...pairwiseGaps(nodes))).toBeGreaterThan(30);
	for (const { y, radius } of nodes) expect(y + radius + 50).toBeLessThanOrEqual(size.height);
});

test("a partition boundary encloses its group's nodes and labels, and no other node", () => {
	const { nodes } = layoutCluster(plan, { width: 880, height: 500 }, () => false, true);
	const labels = nodes.map((placed) => ({ box: labelBox(placed, 160) }));
	const shapes = groupOutlines(
		[
			[5, 6],
			[0, 1, 2, 3, 4],
		],
		nodes,
		labels,
	);
	expect(shapes.map(({ groupIndex }) => groupIndex)).toEqual([0, 1]);
	const [xs, ys] = [shapes[0]?.corners.map(({ x }) => x) ?? [], shapes[0]?.corners.map(({ y }) => y) ?? []];
	for (const vertex of [5, 6]) {
		expect(Math.max(...xs)).toBeGreaterThan(labels[vertex]?.box.right ?? Infinity);
		expect(Math.min(...ys)).toBeLessThan((nodes[vertex]?.y ?? 0) - (nodes[vertex]?.radius ?? 0));
	}
	expect(Math.min(...ys)).toBeGreaterThan(nodes[4]?.y ?? Infinity);
});
