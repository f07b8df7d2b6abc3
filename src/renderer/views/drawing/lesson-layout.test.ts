import { assert, expect, test } from "vitest";
import { labPlan } from "../../../../test/support/runs/lab-run.ts";
import { contains } from "../../../drawing/geometry/boxes.ts";
import { distance, type Point } from "../../../drawing/geometry/points.ts";
import { placedShelves } from "../../../drawing/topology/flow-painter/shelf-scene.ts";
import { centroid } from "../../../drawing/topology/topology-model.ts";
import { planIndexOf } from "../../../shared/plan/plan-index.ts";
import { layOutLesson, revealLinks } from "./lesson-layout.ts";

test("a region is left out once all of its nodes are hidden", () => {
	const plan = labPlan("movie-night");
	const drawnSwitches = (...hide: readonly string[]): readonly string[] => {
		const { vertices } = layOutLesson(plan, { width: 800, height: 600 }, { hide });
		return planIndexOf(plan).vertexNames.filter((_, vertex) => vertex >= plan.nodes.length && vertices[vertex]);
	};
	expect(drawnSwitches("texas-origin")).toEqual(["chicago", "ohio", "texas"]);
	expect(drawnSwitches("texas-origin", "names-texas")).toEqual(["chicago", "ohio"]);
});

const sizes = [
	{ width: 640, height: 450 },
	{ width: 840, height: 330 },
];

test.each(sizes)("at $width x $height, a wall stays on the canvas, and its cross faces the other side", (size) => {
	const layout = layOutLesson(labPlan("elections"), size);
	for (const [node, item] of layout.items.entries()) {
		const others = layout.items.filter((other) => other !== item);
		const [wall] =
			layout.withPartition([[node], others.flatMap(({ vertices }) => vertices)]).boundary?.enclosures ?? [];
		assert(wall !== undefined);
		const canvas = { left: 0, top: 0, right: size.width, bottom: size.height };
		expect(wall.outline.filter((point) => !contains(canvas, point))).toEqual([]);
		const gapFrom = (point: Point): number => Math.min(...others.map((other) => distance(other, point)));
		expect(gapFrom(wall.lossAt), item.name).toBeLessThan(gapFrom(centroid(wall.outline)));
	}
});

const stage = { width: 840, height: 540 };

test("hidden nodes take their shelves with them", () => {
	const plan = labPlan("shopping-cart");
	const holders = (...hide: readonly string[]) =>
		placedShelves(layOutLesson(plan, stage, { hide })).flatMap(({ place }) =>
			place.nodes.map((node) => plan.nodes[node]?.name),
		);
	expect(holders()).toEqual(expect.arrayContaining(["db-1", "shoppers"]));
	expect(holders("db-*")).toEqual(["shoppers"]);
	expect(holders("db-1", "shoppers")).toEqual(["db-2", "db-3"]);
});

test("a group unfolds for a highlight that names one of its nodes, but not for a pattern", () => {
	const plan = labPlan("shopping-cart");
	const [node = -1] = planIndexOf(plan).nodesMatching("db-1");
	const kindWith = (pattern: string) => layOutLesson(plan, stage, { highlight: [pattern] }).vertices[node]?.item.kind;
	expect(["db-*", "web-1", "db-1"].map(kindWith)).toEqual(["folded", "folded", "node"]);
});

test("a group unfolds only for a walkthrough's messages between its own nodes", () => {
	const plan = labPlan("three-copies");
	const [first = -1, second = -1] = planIndexOf(plan).nodesMatching("names-*");
	const [laptop = -1] = planIndexOf(plan).nodesMatching("laptop");
	const kindWith = (from: number) =>
		layOutLesson(plan, stage, { messages: [[from, first]] }).vertices[first]?.item.kind;
	expect([kindWith(laptop), kindWith(second)]).toEqual(["folded", "node"]);
});

test("a link between switches can be revealed alone", () => {
	const plan = labPlan("three-copies");
	const trunk = plan.links.findIndex(({ a, b }) => Math.min(a, b) >= plan.nodes.length);
	const { edges, hiddenEdges } = revealLinks(layOutLesson(plan, stage), (link) => link === trunk);
	expect(edges.flatMap(({ links }, edge) => (hiddenEdges.has(edge) ? [] : links))).toEqual([trunk]);
});

test("in a narrow window, a lesson keeps the tokens that a question may ask for", () => {
	const layout = layOutLesson(labPlan("leader-election"), { width: 440, height: 380 });
	expect(placedShelves(layout).map(({ isBar }) => isBar)).toEqual(Array(5).fill(false));
});
