import { expect, test } from "vitest";
import { boxAround, isWithin, overlapArea } from "../geometry/boxes.ts";
import { layOutBubble } from "./note-bubble.ts";

const surface = { widthOf: (text: string, { sizePx }: { readonly sizePx: number }) => text.length * sizePx * 0.5 };
const canvas = { width: 800, height: 560 };
const nodes = [100, 400, 700].flatMap((x) => [60, 500].map((y) => boxAround({ x, y }, { width: 70, height: 70 })));
const bubbleOf = (text: string, target = nodes[0]) =>
	layOutBubble(surface, { heading: "Note 1 of 2", text, isUsers: true, canvas, target, obstacles: nodes });

test.each(nodes)("a bubble has the whole text, covers no node, and points at its own: %j", (target) => {
	const text = "Only two of five servers are left. server-2 keeps asking for votes, but it needs three.";
	const { box, lines, tail } = bubbleOf(text, target);
	expect(lines.join(" ")).toBe(text);
	expect(isWithin(box, canvas)).toBe(true);
	expect(nodes.filter((node) => overlapArea(node, box) > 0)).toEqual([]);
	expect(overlapArea(boxAround(tail?.[1] ?? { x: 0, y: 0 }, { width: 2, height: 2 }), target)).toBeGreaterThan(0);
});

test("a long text without spaces is broken and shortened, so that its bubble stays in the drawing", () => {
	const { box, lines } = bubbleOf("多数".repeat(8_000));
	expect(isWithin(box, canvas)).toBe(true);
	expect(lines.at(-1)).toMatch(/[多数]…$/);
});

test("the first letter decides the direction", () => {
	const texts = ["3: لماذا server-2", "server-2 لماذا", "12"];
	expect(texts.map((text) => bubbleOf(text).isRightToLeft)).toEqual([true, false, false]);
});
