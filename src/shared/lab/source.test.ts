import { expect, test } from "vitest";
import { readSource } from "./source.ts";

test("each reading of one text has its own data and problems", () => {
	const first = readSource("nodes: [a]", "first.yaml");
	first.report(["nodes", 0], "unknown node");
	const second = readSource("nodes: [a]", "second.yaml");
	expect([first.problems.count, second.problems.count]).toEqual([1, 0]);
	expect(second.data).toEqual({ nodes: ["a"] });
	expect(second.data).not.toBe(first.data);
});

test("a repair does not affect a later reading without it", () => {
	expect(readSource("size: 1", "", (text) => text.replace("1", "2")).data).toEqual({ size: 2 });
	expect(readSource("size: 1", "").data).toEqual({ size: 1 });
});
