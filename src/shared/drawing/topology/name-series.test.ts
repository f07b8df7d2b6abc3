import { expect, test } from "vitest";
import type { Plan } from "../../plan.ts";
import { type Box, overlapArea } from "../boxes.ts";
import { prioritiseLabels } from "./label-priority.ts";
import { findNameSeries, placeHeading } from "./name-series.ts";
import { layOutTopology } from "./topology-layout.ts";

const measure = (text: string, sizePx: number): number => text.length * sizePx * 0.6;

function layOutGrid(names: readonly string[], stepPx: { readonly x: number; readonly y: number }, radius: number, viewport?: Box) {
	const nodes = names.map((name) => ({ name, role: "member", region: -1 }));
	const plan = { nodes, switches: [], links: [], regions: [] } as unknown as Plan;
	const positions = names.map((_, i) => ({ x: (i % 20) * stepPx.x, y: Math.floor(i / 20) * stepPx.y }));
	return layOutTopology(plan, positions, radius, names, measure, viewport);
}
const names = Array.from({ length: 200 }, (_, i) => `node-${i + 1}`);

test("three or more names with a common prefix form a series", () => {
	expect(findNameSeries(["crowd", "web-10", "web-9", "store-1", "web-1", "store-2", "7"])).toEqual([
		{ heading: "web-1 … 10", members: [1, 2, 4], numbers: ["10", "9", "1"] },
	]);
});

test("200 nodes without room for names are labelled with numbers under one heading", () => {
	const { levels, texts, headings } = layOutGrid(names, { x: 42, y: 38 }, 11);
	expect(levels.every((level) => level === 1)).toBe(true);
	expect(texts).toEqual(names.map((_, i) => String(i + 1)));
	expect(headings.map(({ text }) => text)).toEqual(["node-1 … 200"]);
});

test("without room for labels, numbers go inside the nodes if they are legible", () => {
	const { levels, insideNumbers, headings } = layOutGrid(names, { x: 26, y: 24 }, 10);
	expect(levels.every((level) => level === 0)).toBe(true);
	expect(insideNumbers.map((inside) => inside?.text)).toEqual(names.map((_, i) => String(i + 1)));
	expect(headings).toHaveLength(1);
	const tiny = layOutGrid(names, { x: 10, y: 10 }, 4);
	expect([tiny.insideNumbers.some((inside) => inside !== undefined), tiny.headings]).toEqual([false, []]);
});

test("names are not shortened if there is room", () => {
	const { texts, headings } = layOutGrid(names, { x: 90, y: 90 }, 12);
	expect([texts, headings]).toEqual([names, []]);
});

test("a notable node shows its full name among numbers", () => {
	const layout = layOutGrid(names, { x: 42, y: 38 }, 11);
	const { texts, levels } = prioritiseLabels(layout, names, [{ node: 88, isFocused: false }], measure);
	expect([texts[88], levels[88], texts[3]]).toEqual(["node-89", 1, "4"]);
});

test("of 200 nodes, only those in the viewport get labels, at full detail", () => {
	const zoomedOut = layOutGrid(names, { x: 200, y: 170 }, 40);
	expect(Math.max(...zoomedOut.levels)).toBe(1);
	const viewport = { left: -60, right: 660, top: -60, bottom: 420 };
	const { levels, texts, headings } = layOutGrid(names, { x: 200, y: 170 }, 40, viewport);
	const visible = [0, 20, 40].flatMap((row) => [row, row + 1, row + 2, row + 3]);
	expect(levels).toEqual(names.map((_, node) => (visible.includes(node) ? 3 : 0)));
	expect([texts, headings]).toEqual([names, []]);
});

test("a heading avoids overlays if another position is free", () => {
	const viewport = { left: 0, top: 0, right: 800, bottom: 500 };
	const circles = Array.from({ length: 20 }, (_, i) => ({ x: 100 + (i % 5) * 150, y: 60 + Math.floor(i / 5) * 90, radius: 14 }));
	const size = { width: 120, height: 20 };
	const unobstructed = placeHeading(circles, size, [], viewport);
	if (unobstructed === undefined) throw new Error("expected a heading");
	const overlays = [unobstructed];
	const moved = placeHeading(circles, size, [], { ...viewport }, overlays);
	expect(moved && overlapArea(moved, unobstructed)).toBe(0);
	// Overlapping a node is better than being under a button.
	const toolbars = [
		{ left: 0, top: 0, right: 800, bottom: 100 },
		{ left: 0, top: 400, right: 800, bottom: 500 },
	];
	const placed = placeHeading(circles, size, [], viewport, toolbars);
	expect(placed && toolbars.map((box) => overlapArea(placed, box))).not.toContain(size.width * size.height);
});

test("a single name without room below moves to another side instead of becoming a number", () => {
	const block = Array.from({ length: 20 }, (_, i) => `node-${i + 1}`);
	const nodes = block.map((name) => ({ name, role: "member", region: -1 }));
	const plan = { nodes, switches: [{ name: "hub", region: -1 }], links: [], regions: [] } as unknown as Plan;
	const positions = block.map((_, i) => ({ x: (i % 5) * 110, y: Math.floor(i / 5) * 60 }));
	// The switch occupies the label position of node-8.
	const layout = layOutTopology(plan, [...positions, { x: 220, y: 88 }], 18, [...block, "hub"], measure);
	expect([layout.levels[7], layout.texts[7], layout.headings]).toEqual([1, "node-8", []]);
	expect(layout.labels[7]?.overlap).toBe(0);
	expect(layout.labels[7]?.side).not.toBe("below");
});

test("optional second lines do not overlap each other", () => {
	const row = Array.from({ length: 15 }, (_, i) => `node-${i + 1}`);
	const { hasSpareLine, labels, circles, levels } = layOutGrid(row, { x: 60, y: 60 }, 14);
	expect(levels.every((level) => level === 1)).toBe(true);
	expect(hasSpareLine).toContain(true);
	expect(hasSpareLine).toContain(false);
	const secondLines = circles.flatMap(({ x }, node) =>
		hasSpareLine[node] ? [{ left: x - 34, right: x + 34, top: labels[node]?.box.bottom ?? 0, bottom: (labels[node]?.box.bottom ?? 0) + 13 }] : [],
	);
	for (const box of secondLines) for (const other of secondLines) if (box !== other) expect(overlapArea(box, other)).toBe(0);
});
