import { expect, test } from "vitest";
import type { CallHistory, HistoryCall } from "../shared/check/call-history.ts";
import { historyCallText, historyTimeText, layOutHistory, paintHistory } from "./call-history.ts";
import { palettes } from "./palette.ts";
import { SvgSurface } from "./svg-surface.ts";

const call = (
	client: string,
	label: string,
	calledUs: number,
	answeredUs: number | null,
	isConflicting = false,
): HistoryCall => ({
	client,
	label,
	calledUs,
	answeredUs,
	isConflicting,
});
const history: CallHistory = {
	key: "k",
	fromUs: 100,
	toUs: 200,
	omittedCount: 0,
	calls: [
		call("b", "lost", 0, null),
		call("a", "write <y>", 110, 120, true),
		call("a", "long", 110, 150),
		call("a", "inner", 120, 130),
		call("a", "next", 160, 170),
		call("b", "read x", 190, 191, true),
	],
};
const layout = layOutHistory(history, 420);
const barOf = (label: string) => layout.bars.find((bar) => bar.call.label === label);

test("bars are placed by time, and an unanswered call spans the period", () => {
	expect(barOf("long")?.area).toMatchObject({ x: 50, width: 160 });
	expect(barOf("lost")?.area).toMatchObject({ x: 10, width: 400 });
});

test("each client has a lane, in which only overlapping calls need another row", () => {
	const yOf = (label: string): number => barOf(label)?.area.y ?? Number.NaN;
	expect(layout.lanes.map(({ client }) => client)).toEqual(["a", "b"]);
	expect(yOf("next")).toBe(yOf("long"));
	expect(yOf("inner")).toBeGreaterThan(yOf("long"));
	expect(yOf("inner")).toBeLessThan(layout.lanes[1]?.y ?? 0);
});

test("conflicting calls are numbered in order of time, and their captions stay inside the drawing", () => {
	expect(layout.bars.flatMap(({ caption }) => (caption === null ? [] : [[caption.number, caption.text]]))).toEqual([
		[1, "write <y>"],
		[2, "read x"],
	]);
	expect(barOf("read x")?.caption?.side).toBe(-1);
});

test("the drawing escapes labels and dashes unanswered calls", () => {
	const surface = new SvgSurface("test");
	paintHistory(surface, layout, palettes.light);
	const svg = surface.take();
	expect(svg).toContain("write &lt;y&gt;");
	expect(svg.match(/stroke-dasharray/g)).toHaveLength(1);
});

test("times are rounded only if the order of the conflicting calls stays visible", () => {
	const write = call("a", "write", 3_100_250, 3_888_176, true);
	const textBefore = (readUs: number): string =>
		historyCallText(write, historyTimeText({ ...history, calls: [write, call("b", "read", readUs, null, true)] }));
	expect(textBefore(3_889_000)).toBe("a: write; sent at 3.1 s, answered at 3.888 s");
	expect(textBefore(3_888_900)).toBe("a: write; sent at 3.10025 s, answered at 3.888176 s");
});
