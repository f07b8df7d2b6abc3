import { expect, test } from "vitest";
import type { Plan } from "../../plan.ts";
import { overlapArea } from "../boxes.ts";
import { placeSkewTags, skewTagCorners, skewTagText } from "./skew-tags.ts";
import { layOutTopology } from "./topology-layout.ts";

const measure = (text: string, sizePx: number): number => text.length * sizePx * 0.6;
const labelData = { name: "web-1", state: "up", queueLength: 0, suspicionCount: 0, clockText: "00:01.000", skewUs: 12_000 } as const;

function layOutGrid(count: number, stepPx: number, radius: number) {
	const names = Array.from({ length: count }, (_, i) => `node-${i + 1}`);
	const nodes = names.map((name) => ({ name, role: "member", region: -1 }));
	const plan = { nodes, switches: [], links: [], regions: [] } as unknown as Plan;
	const positions = names.map((_, i) => ({ x: (i % 20) * stepPx, y: Math.floor(i / 20) * stepPx }));
	return layOutTopology(plan, positions, radius, names, measure);
}

test("skew is shown in the label if there is room, otherwise as a tag, never both", () => {
	expect([0, 1, 2, 3].map((level) => skewTagText(labelData, level as 0, true))).toEqual(["+12 ms", "", "", ""]);
	expect(skewTagText(labelData, 1, false)).toBe("+12 ms");
	expect(skewTagText({ ...labelData, state: "slow" }, 1, true)).toBe("+12 ms");
	expect(skewTagText({ ...labelData, skewUs: -80_000 }, 0, false)).toBe("−80 ms");
	expect(skewTagText({ ...labelData, skewUs: 400 }, 0, false)).toBe("");
	expect(skewTagText({ ...labelData, state: "down" }, 0, false)).toBe("");
});

test.each([
	[200, 24, 8],
	[50, 60, 14],
])("among %i nodes, every skewed clock has a tag, and no tag covers a node's centre or another tag", (count, stepPx, radius) => {
	const layout = layOutGrid(count, stepPx, radius);
	const texts = Array.from({ length: count }, (_, i) => (i % 3 === 0 ? "+12 ms" : i % 3 === 1 ? "−340 ms" : ""));
	const tags = placeSkewTags(layout, texts, new Set([3]), measure);
	expect(tags.map(({ node }) => node)).toEqual(texts.flatMap((text, node) => (text === "" ? [] : [node])));
	for (const tag of tags) {
		expect(tag.isAhead).toBe(tag.node % 3 === 0);
		expect(["+", "−", texts[tag.node]]).toContain(tag.text);
		for (const { x, y } of layout.circles) expect(overlapArea(tag.box, { left: x - 3, right: x + 3, top: y - 3, bottom: y + 3 })).toBe(0);
		for (const other of tags) if (other.node !== tag.node) expect(overlapArea(tag.box, other.box)).toBe(0);
	}
});

test("if most of many tags lack room for the amount, all show only the sign", () => {
	const layout = layOutGrid(200, 24, 8);
	const all = layout.circles.map(() => "+12 ms");
	expect(placeSkewTags(layout, all, new Set(), measure).every(({ text }) => text === "+")).toBe(true);
	const few = all.map((text, node) => (node % 20 === 0 ? text : ""));
	expect(placeSkewTags(layout, few, new Set(), measure).some(({ text }) => text === "+12 ms")).toBe(true);
});

test("with enough room a tag shows the amount and points in the direction of the skew", () => {
	const layout = layOutGrid(3, 200, 8);
	const [ahead, behind] = placeSkewTags({ ...layout, levels: [0, 0, 0], labels: [] }, ["+12 ms", "−340 ms", ""], new Set(), measure);
	expect([ahead?.text, behind?.text]).toEqual(["+12 ms", "−340 ms"]);
	for (const tag of [ahead, behind]) {
		if (tag === undefined) throw new Error("expected a tag");
		const middle = (tag.box.top + tag.box.bottom) / 2;
		const tip = skewTagCorners(tag).find(({ y }) => y === middle);
		expect(tip?.x).toBe(tag.isAhead ? tag.box.right : tag.box.left);
	}
});
