import { expect, test } from "vitest";
import { applyEdit } from "../../../shared/lab-editor/apply-edit.ts";
import type { Outline } from "../../../shared/lab-editor/model.ts";
import { readOutline } from "../../../shared/lab-editor/outline.ts";
import { buildScene, moveEdit, type PlanScene, type SceneNode } from "./plan-scene.ts";

const labText = (servers: number): string => `nodes:
  - { name: balancer, role: balancer, position: [0.3, 0.5] }
  - { name: "web-{n}", count: ${servers}, positions: { from: [0.7, 0.1], to: [0.7, 0.7] } }
links:
  - { between: [balancer, web-*], latency: 1ms }
`;
const sceneOf = (text: string): PlanScene => buildScene(readOutline(text) as Outline, { width: 700, height: 400 });
const nodeOf = ({ nodes }: PlanScene, name: string): SceneNode => nodes.find((node) => node.name === name) as SceneNode;

test.each([
	["balancer", 3],
	["web-2", 3],
	["web-1", 50],
])("%s of a lab with %i servers is drawn where it was dropped", (name, servers) => {
	const before = sceneOf(labText(servers));
	const node = nodeOf(before, name);
	const result = applyEdit(labText(servers), moveEdit(before, node, { x: -60, y: 40 }), []);
	const moved = nodeOf(sceneOf(result.isApplied ? result.text : ""), name);
	// Positions are rounded to hundredths of the plan.
	expect(Math.hypot(moved.x - node.x + 60, moved.y - node.y - 40)).toBeLessThan(5);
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
