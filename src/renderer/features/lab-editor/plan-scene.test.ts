import { expect, test } from "vitest";
import { type Box, centreOf, contains } from "../../../drawing/geometry/boxes.ts";
import { distance, type Point } from "../../../drawing/geometry/points.ts";
import { centroid } from "../../../drawing/topology/topology-model.ts";
import { applyEdit } from "../../../lab-editor/edits/apply-edit.ts";
import type { LabEdit, Outline } from "../../../lab-editor/model.ts";
import { readOutline } from "../../../lab-editor/outline.ts";
import { labTemplates } from "../../../lab-editor/palette/templates.ts";
import { serviceProfiles } from "../../../os/profiles.ts";
import { dropAt, moveEdits, planMove } from "./plan-moves.ts";
import { buildScene, type PlanScene, type SceneNode } from "./plan-scene.ts";

const labText = (servers: number): string => `nodes:
  - { name: balancer, role: balancer, position: [0.3, 0.5] }
  - { name: "web-{n}", count: ${servers}, positions: { from: [0.7, 0.1], to: [0.7, 0.7] } }
links:
  - { between: [balancer, web-*], latency: 1ms }
`;
const sceneOf = (text: string): PlanScene => buildScene(readOutline(text) as Outline, { width: 700, height: 400 });
const nodeOf = ({ nodes }: PlanScene, name: string): SceneNode => nodes.find((node) => node.name === name) as SceneNode;

const apply = (text: string, edits: readonly LabEdit[]): string => {
	const result = applyEdit(text, edits, serviceProfiles);
	if (!result.isApplied) throw new Error(result.message);
	return result.text;
};

function drag(text: string, name: string, offset: Point, selected: readonly string[] = []): string {
	const scene = sceneOf(text);
	return apply(text, moveEdits(scene, planMove(scene, nodeOf(scene, name), offset, { nodes: selected })));
}

function dropRegion(text: string, point: Point): string {
	const { edits, position } = dropAt(sceneOf(text), point, true);
	return apply(text, [...edits, { kind: "addPart", part: "region", position }]);
}

/** Positions are rounded to hundredths of the plan. */
const roundingPx = 5;

/** The symbols that are drawn elsewhere in the second text, with their offsets to the nearest 10 px. */
function offsets(before: string, after: string): { readonly [name: string]: readonly number[] } {
	const old = sceneOf(before);
	const moved = sceneOf(after).nodes.flatMap((node) => {
		const start = old.nodes.find(({ name }) => name === node.name) ?? node;
		const offset = [node.x - start.x, node.y - start.y].map((px) => Math.round(px / 10) * 10 + 0);
		return distance(start, node) < roundingPx ? [] : [[node.name, offset]];
	});
	return Object.fromEntries(moved);
}

const mesh = `${labText(5)}  - { between: [web-*, web-*], latency: 1ms }\n`;
const unplaced = `switches: [{ name: hub }]\n${labText(3).replace(/, positions?: .*(?= }$)/gm, "")}`;

test.each([
	["a node", labText(3), "balancer"],
	["a member of a line", labText(3), "web-2"],
	["a member of a ring", mesh, "web-4"],
	["a node beside a ring", mesh, "balancer"],
	["a large group", labText(50), "web-1"],
])("%s is drawn where it was dropped, and nothing else moves", (_, text, name) => {
	const { x, y } = nodeOf(sceneOf(text), name);
	const offset = { x: x > 350 ? -60 : 60, y: y > 200 ? -40 : 40 };
	expect(offsets(text, drag(text, name, offset))).toEqual({ [name]: [offset.x, offset.y] });
});

test("the first drag in a lab without positions keeps its arrangement", () => {
	const { hub, ...others } = offsets(unplaced, drag(unplaced, "hub", { x: -60, y: -40 }));
	expect(hub).toEqual([-60, -40]);
	// A position cannot be as near to the border as the automatic layout goes.
	expect(
		Object.values(others)
			.flat()
			.filter((px) => Math.abs(px) > 20),
	).toEqual([]);
});

test("a selected group moves together, and keeps its line in the text", () => {
	const text = drag(labText(3), "web-2", { x: 60, y: 0 }, ["web-1", "web-2", "web-3"]);
	expect(offsets(labText(3), text)).toEqual({ "web-1": [60, 0], "web-2": [60, 0], "web-3": [60, 0] });
	expect(text).not.toContain("members");
});

test("a region stays where it is dropped, takes in a dragged member, and is dragged with it", () => {
	const point = { x: 130, y: 290 };
	const dropped = dropRegion(labText(3).replace("[0.3, 0.5]", "[0.4, 0.1]"), point);
	expect(distance(centreOf(sceneOf(dropped).regions[0]?.box as Box), point)).toBeLessThan(roundingPx);

	const { x, y } = nodeOf(sceneOf(dropped), "web-3");
	const entered = drag(dropped, "web-3", { x: point.x - x, y: point.y - y });
	const regionsOf = (text: string) => ["web-2", "web-3"].map((name) => nodeOf(sceneOf(text), name).vertex.region);
	expect(regionsOf(entered)).toEqual([undefined, "region-1"]);
	expect(offsets(entered, drag(entered, "region-1", { x: 100, y: 0 }))).toEqual({
		"web-3": [100, 0],
		"region-1": [100, 0],
	});
	expect(regionsOf(drag(entered, "web-3", { x: 110, y: 0 }))).toEqual([undefined, "region-1"]);
	expect(regionsOf(drag(entered, "web-3", { x: 220, y: 0 }))).toEqual([undefined, undefined]);
});

test("a region that is dragged onto a node takes it in", () => {
	const text = dropRegion(labText(3), { x: 120, y: 310 });
	const scene = sceneOf(drag(text, "region-1", { x: 100, y: -100 }));
	expect(scene.nodes.filter(({ vertex }) => vertex.region === "region-1").map(({ name }) => name)).toEqual([
		"balancer",
		"region-1",
	]);
});

test("a node that is dropped on another one lands beside it", () => {
	const scene = sceneOf(labText(3));
	const [from, to] = ["balancer", "web-2"].map((name) => nodeOf(scene, name)) as [SceneNode, SceneNode];
	const landed = nodeOf(sceneOf(drag(labText(3), "balancer", { x: to.x - from.x, y: to.y - from.y })), "balancer");
	expect(distance(landed, to)).toBeGreaterThan(from.radius + to.radius);
	expect(distance(landed, to)).toBeLessThan(120);
});

test("each link of a pattern can be deleted alone, and the latency is shown once", () => {
	const { links, latencies } = sceneOf(labText(3));
	expect(links.map(({ between }) => between?.[1])).toEqual(["web-1", "web-2", "web-3"]);
	expect(latencies.map(({ text }) => text)).toEqual(["1 ms"]);
});

test("a large group is one symbol, whose link stands for the whole entry", () => {
	const { nodes, links } = sceneOf(labText(50));
	expect(nodes.map(({ count }) => count)).toEqual([1, 50]);
	expect(links.map(({ between, entry }) => [between, entry.kind])).toEqual([[undefined, "link"]]);
});

const withParts = (...parts: readonly string[]): string =>
	apply(
		labTemplates.find(({ id }) => id === "empty")?.text ?? "",
		parts.map((part) => ({ kind: "addReadyPart", part })),
	);

test("the links of a new web tier are straight", () => {
	expect(sceneOf(withParts("web-tier")).links.map(({ points }) => points.length)).toEqual([2, 2, 2, 2, 2]);
});

test("a new region keeps out of a ring of servers", () => {
	const cluster = apply(withParts("raft-cluster"), [{ kind: "setCount", path: ["nodes", 1], count: 5 }]);
	const { regions, nodes } = sceneOf(apply(cluster, [{ kind: "addPart", part: "region" }]));
	const middle = centroid(nodes.filter(({ name }) => name.startsWith("raft-")));
	expect(regions.map(({ box }) => contains(box, middle))).toEqual([false]);
});

test("a gossip group stays below the parts that were there before", () => {
	const { nodes } = sceneOf(withParts("raft-cluster", "cdn", "gossip-group"));
	const heights = (isPeer: boolean) =>
		nodes.filter(({ name }) => name.startsWith("peer-") === isPeer).map(({ y }) => y);
	expect(Math.min(...heights(true))).toBeGreaterThan(Math.max(...heights(false)));
});
