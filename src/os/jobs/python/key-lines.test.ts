import { expect, test } from "vitest";
import { decodeUtf8, encodeUtf8 } from "../../common/utf8.ts";
import { partitionLines, sortLines } from "./key-lines.ts";

const lines = Array.from({ length: 150_000 }, (_, index) => `${(index * 7_919) % 10_007}\t${(index * 31) % 997}\n`);

test("a long text is sorted in several steps", () => {
	const steps = sortLines(encodeUtf8(lines.join("")));
	let step = steps.next();
	let stepCount = 0;
	for (; step.done !== true; step = steps.next()) stepCount++;
	expect(stepCount).toBeGreaterThan(3);
	expect(decodeUtf8(step.value)).toBe(lines.toSorted().join(""));
});

test("each key is in one part, and the parts are about equally large", () => {
	const parts = partitionLines(encodeUtf8(lines.join("")), 4).map((part) => decodeUtf8(part).split(/(?<=\n)/));
	expect(parts.flat().sort()).toEqual(lines.toSorted());
	const keyCounts = parts.map((part) => new Set(part.map((line) => line.split("\t")[0])).size);
	expect(keyCounts.reduce((sum, count) => sum + count)).toBe(10_007);
	expect(Math.min(...keyCounts)).toBeGreaterThan(2_300);
});

test("a last line without a line end meets the equal lines with a Windows line end", () => {
	const parts = partitionLines(encodeUtf8("word\r\nword"), 24).map(decodeUtf8);
	expect(parts.filter((part) => part !== "")).toEqual(["word\r\nword\n"]);
});
