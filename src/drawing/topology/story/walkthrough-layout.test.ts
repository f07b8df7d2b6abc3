import { expect, test } from "vitest";
import { type Box, boxAround, contains, overlapArea, polylineCrosses } from "../../geometry/boxes.ts";
import { cornersOf } from "../../geometry/polygons.ts";
import { type Arrow, layOutWalkthrough } from "./walkthrough-layout.ts";
import { frameAround } from "./walkthrough-painter.ts";

/** Two cards with a gap that is narrower than a label, above a table. */
const cards: readonly Box[] = [
	{ left: 0, top: 0, right: 260, bottom: 200 },
	{ left: 340, top: 0, right: 600, bottom: 200 },
];
const table: Box = { left: 0, top: 320, right: 600, bottom: 500 };
const backdrop = {
	size: { width: 600, height: 500 },
	nodes: new Map(cards.entries()),
	obstacles: [table],
	walls: [],
	fontPx: 15,
};
const arrow = (from: number, to: number, label: string): Arrow => ({
	from,
	to,
	label,
	isReply: false,
	state: "delivered",
	isEarlier: false,
});

test("labels without room at their arrows cover neither the drawing nor each other", () => {
	const { arrows, labels } = layOutWalkthrough(backdrop, {
		arrows: [arrow(0, 1, "are you still there?"), arrow(1, 0, "yes, I am still here")],
		tags: [{ node: 1, label: "timeout in 20 ms", timerRatio: 0.5 }],
	});
	const boxes = labels.map(({ box }) => box);
	expect(boxes).toHaveLength(3);
	for (const box of boxes)
		expect([...cards, table, ...boxes].filter((other) => overlapArea(box, other) > 0)).toEqual([box]);
	expect(arrows.flatMap(({ points }) => points).filter((point) => cards.some((card) => contains(card, point)))).toEqual(
		[],
	);
});

test("a lost message ends before the wall of a partition, from either side", () => {
	const nodes = new Map([100, 500].map((x, node) => [node, boxAround({ x, y: 100 }, { width: 40, height: 40 })]));
	const walled = { ...backdrop, nodes, walls: [cornersOf({ left: 0, top: 0, right: 250, bottom: 200 })] };
	const arrows = [arrow(0, 1, ""), arrow(1, 0, "")].map((each) => ({ ...each, state: "lost" as const }));
	const [outwards = 0, inwards = 0] = layOutWalkthrough(walled, { arrows, tags: [] }).arrows.map(
		({ points }) => points.at(-1)?.x,
	);
	expect(outwards).toSatisfy((x: number) => x > 215 && x < 245);
	expect(inwards).toSatisfy((x: number) => x > 255 && x < 285);
});

test("a message on a cut link ends on its sender's side, and one to a crashed node near that node", () => {
	const nodes = new Map([100, 500].map((x, node) => [node, boxAround({ x, y: 100 }, { width: 40, height: 40 })]));
	const arrows = [true, false].map((isCutOff) => ({ ...arrow(0, 1, ""), state: "lost" as const, isCutOff }));
	const [cutOff, atCrash] = layOutWalkthrough({ ...backdrop, nodes }, { arrows, tags: [] }).arrows;
	expect(cutOff?.points.at(-1)?.x).toBeLessThan(260);
	expect(atCrash?.points.at(-1)?.x).toBeGreaterThan(380);
});

test("the frame of a changed node goes around its own texts, but not around its neighbour's", () => {
	const node = { left: 100, top: 100, right: 300, bottom: 200 };
	const name = { left: 200, top: 120, right: 300, bottom: 140 };
	const lid = { left: 150, top: 80, right: 250, bottom: 120 };
	const neighbour = { left: 100, top: 198, right: 300, bottom: 220 };
	const frame = frameAround(node, [name, lid, neighbour]);
	expect(frame.right).toBeGreaterThan(name.right + 3);
	expect(frame.top).toBeLessThan(lid.top - 3);
	expect(frame.bottom).toBeLessThan(205);
});

test("a label that is longer than its arrow stands beside it", () => {
	const nodes = new Map([200, 360].map((x, node) => [node, boxAround({ x, y: 100 }, { width: 40, height: 40 })]));
	const { arrows, labels } = layOutWalkthrough(
		{ ...backdrop, nodes },
		{ arrows: [arrow(0, 1, "the rumour")], tags: [] },
	);
	const points = arrows.flatMap((placed) => placed.points);
	expect(labels).toHaveLength(1);
	expect(points.filter((point) => labels.some(({ box }) => contains(box, point))).length).toBeLessThan(
		points.length / 2,
	);
});

test("an arrow begins beyond its sender's name instead of crossing the names of a column", () => {
	const symbols = [100, 160].map((y) => boxAround({ x: 100, y }, { width: 40, height: 40 }));
	const names = symbols.map(({ top, bottom }) => ({ left: 128, right: 260, top, bottom }));
	const nodes = new Map([...symbols, boxAround({ x: 500, y: 220 }, { width: 40, height: 40 })].entries());
	const scene = { arrows: [arrow(0, 2, ""), arrow(2, 0, "")], tags: [] };
	const points = layOutWalkthrough({ ...backdrop, nodes, obstacles: names }, scene).arrows.flatMap(
		({ points }) => points,
	);
	expect(points.length).toBeGreaterThan(0);
	expect(points.filter((point) => names.some((name) => contains(name, point)))).toEqual([]);
});

test("an arrow does not cross a long name below its sender", () => {
	const size = { width: 56, height: 56 };
	const nodes = new Map([boxAround({ x: 110, y: 60 }, size), boxAround({ x: 280, y: 140 }, size)].entries());
	const name = { left: 47, top: 96, right: 173, bottom: 116 };
	const doorName = { left: 228, top: 55, right: 332, bottom: 100 };
	const scene = { arrows: [arrow(0, 1, "")], tags: [] };
	const [placed] = layOutWalkthrough({ ...backdrop, nodes, obstacles: [name, doorName] }, scene).arrows;
	expect([name, doorName].filter((text) => polylineCrosses(placed?.points ?? [], text))).toEqual([]);
});
