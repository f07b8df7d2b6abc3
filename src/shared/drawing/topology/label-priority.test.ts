import { expect, test } from "vitest";
import type { Plan } from "../../plan.ts";
import { overlapArea } from "../boxes.ts";
import { type NodeSignals, notableNodes, prioritiseLabels } from "./label-priority.ts";
import { layOutTopology } from "./topology-layout.ts";

const ordinary: NodeSignals = { state: "up", isSuspected: false, utilisationRatio: 0, skewUs: 0, isFocused: false, isPicked: false };
const measure = (text: string, sizePx: number): number => text.length * sizePx * 0.6;

/** A grid too dense for any name. */
function denseGrid(count: number) {
	const names = Array.from({ length: count }, (_, i) => `node-${i + 1}`);
	const nodes = names.map((name) => ({ name, role: "member", region: -1 }));
	const plan = { nodes, switches: [], links: [], regions: [] } as unknown as Plan;
	const positions = names.map((_, i) => ({ x: (i % 20) * 24, y: Math.floor(i / 20) * 24 }));
	return { names, places: positions, layout: layOutTopology(plan, positions, 8, names, measure) };
}

test("nodes rank by: focused, picked for a partition, leader, not up, suspected, overloaded, skewed", () => {
	const nodes: NodeSignals[] = [
		{ ...ordinary, skewUs: 12_000 },
		{ ...ordinary, utilisationRatio: 0.81 },
		ordinary,
		{ ...ordinary, state: "suspected", isSuspected: true },
		{ ...ordinary, state: "down" },
		{ ...ordinary, state: "leader" },
		{ ...ordinary, isPicked: true },
		{ ...ordinary, isFocused: true },
		{ ...ordinary, utilisationRatio: 0.8 },
	];
	expect(notableNodes(nodes).map(({ node }) => node)).toEqual([7, 6, 5, 4, 3, 1, 0]);
});

test("skew is not notable if many clocks are skewed", () => {
	expect(notableNodes(Array.from({ length: 13 }, () => ({ ...ordinary, skewUs: 5_000 })))).toEqual([]);
});

test("a state that many nodes share is not notable and does not hide rarer ones", () => {
	const nodes = Array.from({ length: 60 }, (_, i): NodeSignals => (i < 40 ? { ...ordinary, state: "booting" } : ordinary));
	nodes[50] = { ...ordinary, state: "leader" };
	nodes[7] = { ...ordinary, state: "booting", isFocused: true };
	expect(notableNodes(nodes).map(({ node }) => node)).toEqual([7, 50]);
});

test("among 200 crowded nodes, notable ones get their names without overlaps", () => {
	const { names, layout } = denseGrid(200);
	expect(Math.max(...layout.levels)).toBe(0);
	const downNodes = [0, 45, 46, 110, 199];
	const { levels, labels } = prioritiseLabels(
		layout,
		names,
		notableNodes(names.map((_, i) => (downNodes.includes(i) ? { ...ordinary, state: "down" } : ordinary))),
		measure,
	);
	expect(levels.flatMap((level, node) => (level > 0 ? [node] : []))).toEqual(downNodes);
	for (const a of downNodes)
		for (const b of downNodes) {
			const [first, second] = [labels[a], labels[b]];
			if (a < b && first && second) expect(overlapArea(first.box, second.box)).toBe(0);
		}
});

test("ordinary labels yield to notable ones, and labels that are already placed stay", () => {
	const { names, layout } = denseGrid(100);
	const allLabelled = { ...layout, levels: layout.levels.map(() => 1 as const) };
	const prioritised = prioritiseLabels(allLabelled, names, [{ node: 47, isFocused: true }], measure);
	const box = prioritised.labels[47]?.box;
	prioritised.levels.forEach((level, node) => {
		const otherBox = prioritised.labels[node]?.box;
		if (node !== 47 && box && otherBox) expect(level).toBe(overlapArea(box, otherBox) > 0 ? 0 : 1);
	});
	expect(prioritised.levels.filter((level) => level === 0).length).toBeGreaterThan(1);
	expect(prioritised.labels[46]).toBe(allLabelled.labels[46]);
	expect(prioritiseLabels(allLabelled, names, [{ node: 0, isFocused: false }], measure)).toBe(allLabelled);
});
