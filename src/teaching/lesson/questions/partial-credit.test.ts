import { expect, test } from "vitest";
import type { BlockOf } from "../lesson.ts";
import { choiceKind } from "./choice.ts";
import { orderKind } from "./order.ts";

const order: BlockOf<"order"> = { kind: "order", id: "letters", text: "", items: [..."ABCD"], feedback: "" };
const shuffled = { ...order, items: [..."CADB"] };

test.each([
	["ABCD", 1],
	["ABDC", 0.25],
	["BCDA", 0.5],
	["DCBA", 0],
])("the order %s earns %f of the points", (answer, credit) => {
	const chosen = [...answer].map((item) => shuffled.items.indexOf(item));
	expect(orderKind.credit?.(order, { chosen, text: "" }, shuffled)).toBe(credit);
});

const options = [true, true, false, false].map((isRight) => ({ text: "", isRight, feedback: "" }));
const choice: BlockOf<"choice"> = { kind: "choice", id: "two", text: "", severalRight: true, options };

test.each([
	[[0, 1], 1],
	[[0], 0.5],
	[[0, 1, 2], 0.5],
	[[0, 2, 3], 0],
])("the options %j earn %f if the first two are right", (chosen, credit) => {
	expect(choiceKind.credit?.(choice, { chosen, text: "" }, choice)).toBe(credit);
});
