import { expect, test } from "vitest";
import { type NodeLabelData, nodeLabelLines, skewText } from "./node-labels.ts";

const baseData: NodeLabelData = { name: "web-1", state: "up", queueLength: 0, suspicionCount: 0, clockText: "00:01.000", skewUs: 0 };
const labelTexts = (changes: Partial<NodeLabelData>, level: 0 | 1 | 2 | 3, hasSpareLine = true): readonly string[] =>
	nodeLabelLines({ ...baseData, ...changes }, level, hasSpareLine).map(({ runs }) => runs.map(({ text }) => text).join(" "));

test("a full label shows name, state, queue, clock and skew", () => {
	expect(labelTexts({ queueLength: 3, skewUs: 12_000 }, 3)).toEqual(["web-1", "up queue 3", "00:01.000 +12 ms"]);
});

test("shorter labels omit details, but always show an abnormal state", () => {
	expect(labelTexts({}, 2)).toEqual(["web-1", "up"]);
	expect(labelTexts({}, 1)).toEqual(["web-1"]);
	expect(labelTexts({ state: "down" }, 1)).toEqual(["web-1", "down"]);
	expect(nodeLabelLines({ ...baseData, state: "down" }, 1, false)).toEqual([{ face: "name", runs: [{ text: "web-1", tone: "bad" }] }]);
});

test("a suspected node shows the number of suspecting nodes once", () => {
	expect(labelTexts({ state: "suspected", suspicionCount: 2 }, 2)).toEqual(["web-1", "suspected by 2"]);
	expect(labelTexts({ state: "down", suspicionCount: 2 }, 2)).toEqual(["web-1", "down suspected by 2"]);
	expect(labelTexts({ state: "down", suspicionCount: 2 }, 3)).toEqual(["web-1", "down", "suspected by 2"]);
});

test("skew is shown if a line is free for it", () => {
	expect(labelTexts({ skewUs: -80_000 }, 1)).toEqual(["web-1", "−80 ms"]);
	expect(labelTexts({ skewUs: -80_000, state: "slow" }, 1)).toEqual(["web-1", "slow"]);
	expect(labelTexts({ skewUs: -80_000 }, 1, false)).toEqual(["web-1"]);
});

test("negligible skew is not shown", () => {
	expect([skewText(499), skewText(-500), skewText(2_000_000)]).toEqual(["", "−500 µs", "+2 s"]);
});
