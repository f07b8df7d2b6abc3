import { expect, test } from "vitest";
import { controlMarkOf, isSpeedUp } from "../../shared/command/control-marks.ts";
import type { EventKind } from "../../shared/events/event-schema.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import {
	centredLayout,
	type LabelLayout,
	labelAllMarks,
	labelMarks,
	startAlignedLayout,
	tickTimes,
	toBarMarks,
} from "./fault-marks.ts";

const plan = { nodes: [{ name: "web-1" }, { name: "web-2" }] } as unknown as Plan;
const mark = (atUs: number, kind: string, node = 0, fields = {}) => ({
	index: atUs,
	atUs,
	kind,
	node,
	text: "",
	isSpeedUp: isSpeedUp(fields),
	mark: controlMarkOf({ kind: kind as EventKind, node, fields }, plan),
});

/** A layout in which each label has a fixed width and starts at its first mark. */
const fixedWidth =
	(widthUs: number): LabelLayout =>
	(_, { fromUs }) => ({ fromUs, toUs: fromUs + widthUs });
const labelTexts = (marks: readonly ReturnType<typeof mark>[], widthUs: number): readonly string[] =>
	labelAllMarks(toBarMarks(marks, plan), fixedWidth(widthUs)).map(({ text }) => text);

test("faults get labels; initial boots and commands do not", () => {
	const marks = [
		mark(0, "nodeBooted"),
		mark(6, "commandApplied"),
		mark(6, "nodeCrashed", 1),
		mark(12, "nodeBooted", 1),
		mark(15, "linkCut"),
	];
	expect(labelMarks(marks, plan, fixedWidth(1))).toEqual([
		{ row: 0, fromUs: 6, toUs: 7, text: "web-2 crashes", markers: [{ atUs: 6, isHealed: false }] },
		{ row: 0, fromUs: 12, toUs: 13, text: "web-2 is up", markers: [{ atUs: 12, isHealed: true }] },
		{ row: 0, fromUs: 15, toUs: 16, text: "link cut", markers: [{ atUs: 15, isHealed: false }] },
	]);
});

test("a label counts the links that changed, however often each did", () => {
	const changes = (...links: readonly number[]) =>
		links.map((link, index) => ({ ...mark(index + 1, "linkCut", -1), kind: "linkChanged", link, text: `${index} ms` }));
	expect(labelTexts(changes(0, 0), 5)).toEqual(["link changed 2 times"]);
	expect(labelTexts(changes(0, 1, 0), 5)).toEqual(["2 changed links"]);
});

test("marks whose labels would overlap share one label", () => {
	const crashes = [mark(6, "nodeCrashed"), mark(7, "nodeCrashed", 1)];
	expect(labelTexts([...crashes, mark(8, "linkCut")], 5)).toEqual(["2 nodes crash, link cut"]);
	expect(labelTexts(crashes, 5)).toEqual(["2 nodes crash"]);
	expect(labelTexts([mark(5, "linkHealed"), mark(6, "nodeCrashed")], 5)).toEqual(["link healed, web-1 crashes"]);
	const restarts = [mark(7, "diskWiped"), mark(8, "diskWiped", 1), mark(9, "nodeBooted"), mark(9, "nodeBooted", 1)];
	expect(labelTexts([...crashes, ...restarts], 5)).toEqual(["4 faults, 2 nodes come back"]);
	expect(labelTexts([...crashes, ...restarts.slice(0, 2)], 5)).toEqual(["2 nodes crash and are wiped"]);
	const cuts = ["a b", "a c", "b c"].map((text) => ({ ...mark(6, "linkCut", -1), text }));
	expect(labelTexts(cuts, 5)).toEqual(["3 links cut"]);
	expect(labelTexts([mark(6, "nodeCrashed"), mark(7, "nodeCrashed")], 5)).toEqual(["web-1 crashes 2 times"]);
	expect(labelTexts([...crashes, mark(8, "nodeCrashed")], 5)).toEqual(["3 crashes"]);
	expect(labelTexts([mark(6, "nodeCrashed"), mark(7, "nodeBooted")], 5)).toEqual(["web-1 crashes and restarts"]);
	expect(labelMarks(crashes, plan, fixedWidth(5))[0]?.markers).toHaveLength(2);
});

test("a lesson merges only the faults of one node or one occasion, and moves the others to further rows", () => {
	const rowsOf = (...marks: ReturnType<typeof mark>[]) =>
		labelMarks(marks, plan, fixedWidth(5e6)).map(({ row, text }) => `${row}: ${text}`);
	const crash = mark(4e6, "nodeCrashed");
	expect(rowsOf(crash, mark(4.1e6, "nodeCrashed", 1))).toEqual(["0: 2 nodes crash"]);
	expect(rowsOf(crash, mark(7e6, "nodeBooted"))).toEqual(["0: web-1 crashes and restarts"]);
	expect(rowsOf(crash, mark(7e6, "nodeCrashed", 1))).toEqual(["0: web-1 crashes", "1: web-2 crashes"]);
	expect(rowsOf(crash, mark(4.1e6, "nodeBooted", 1), mark(4.2e6, "linkCut", -1), mark(4.3e6, "nodePaused", 1))).toEqual(
		["0: web-1 crashes", "1: web-2 is up, pauses", "2: link cut"],
	);
});

test("an event that sets the normal value again is a repair, with its own words", () => {
	const slow = (atUs: number, factorMilli: number, node = 0) => mark(atUs, "nodeSlowed", node, { factorMilli });
	const marks = [slow(1, 4_000), slow(3, 1_000), mark(5, "diskFreed")];
	expect(labelMarks(marks, plan, fixedWidth(1)).map(({ text, markers }) => [text, markers[0]?.isHealed])).toEqual([
		["web-1 slows down", false],
		["web-1 at normal speed", true],
		["web-1 disk freed", true],
	]);
	expect(labelTexts([slow(1e6, 4_000), slow(4e6, 1_000)], 9e6)).toEqual(["web-1 slows down for 3 s"]);
	expect(labelTexts([slow(1, 500), slow(2, 4_000)], 9)).toEqual(["web-1 speeds up, slows down"]);
	expect(labelTexts(marks, 9)).toEqual(["1 fault, 2 repairs"]);
	expect(labelTexts([slow(1, 1_000), slow(1, 1_000, 1)], 9)).toEqual(["2 repairs"]);
});

test("labels move aside before they merge, and still span their marks", () => {
	const marks = [mark(50, "nodeBooted"), mark(56, "nodeCrashed", 1)];
	const labelled = labelMarks(
		marks,
		plan,
		centredLayout(100, () => 10),
	);
	expect(labelled.map(({ text }) => text)).toEqual(["web-1 is up", "web-2 crashes"]);
	for (const { fromUs, toUs, markers } of labelled)
		expect(markers.every(({ atUs }) => fromUs < atUs && atUs < toUs)).toBe(true);
});

test("labels never overlap, even if a merged label is longer", () => {
	const marks = [2, 9, 16, 17].map((atUs, node) => mark(atUs, node % 2 === 0 ? "nodeCrashed" : "linkCut", 0));
	const centred: LabelLayout = (text, { fromUs, toUs }) => {
		const half = text.length / 4;
		return { fromUs: (fromUs + toUs) / 2 - half, toUs: (fromUs + toUs) / 2 + half };
	};
	const labelled = labelAllMarks(toBarMarks(marks, plan), centred);
	for (const [index, { toUs }] of labelled.entries())
		expect(labelled[index + 1]?.fromUs ?? Infinity).toBeGreaterThanOrEqual(toUs);
	expect(labelled.flatMap(({ markers }) => markers)).toHaveLength(4);
});

test("a thousand faults get a few labels that stay on the bar, do not overlap and cover every mark", () => {
	const kinds = ["driveFailed", "clockStepped", "nodeRestarting"];
	const marks = Array.from({ length: 1_000 }, (_, index) => mark(index, kinds[index % 3] ?? "", index % 2));
	const labelled = labelAllMarks(
		toBarMarks(marks, plan),
		centredLayout(1_000, (text) => text.length * 7),
	);
	expect(labelled.length).toBeGreaterThan(2);
	expect(labelled[0]).toMatchObject({ text: expect.stringMatching(/^\d+ faults, \d+ repairs$/) });
	for (const [index, { fromUs }] of labelled.entries())
		expect(fromUs).toBeGreaterThanOrEqual(labelled[index - 1]?.toUs ?? 0);
	expect(labelled.at(-1)?.toUs).toBeLessThanOrEqual(1_000);
	expect(labelled.flatMap(({ markers }) => markers)).toHaveLength(1_000);
});

test("a label of the time bar begins at its own first mark, and covers no mark of another", () => {
	const layout = startAlignedLayout(1_000, (text) => 10 + text.length * 7);
	for (let gapUs = 5; gapUs < 200; gapUs += 7) {
		const timesUs = [0, 1, 1.2, 2.5, 4, 4.1, 5].map((steps) => Math.round(steps * gapUs));
		const marks = timesUs.map((atUs, index) => mark(atUs, index % 3 === 0 ? "linkCut" : "nodeCrashed", index % 2));
		for (const { fromUs, toUs, markers } of labelAllMarks(toBarMarks(marks, plan), layout)) {
			const ownUs = markers.map(({ atUs }) => atUs);
			expect(timesUs.filter((atUs) => atUs >= fromUs && atUs < toUs)).toEqual(ownUs);
			if (toUs < 1_000) expect(fromUs).toBe(ownUs[0]);
		}
	}
});

test("the time bar has a few ticks at round times", () => {
	expect(tickTimes(20_000_000)).toEqual([0, 4, 8, 12, 16, 20].map((seconds) => seconds * 1_000_000));
	expect(tickTimes(8_000_000).length).toBeLessThanOrEqual(6);
});

test("a label does not count planned faults as if they had happened", () => {
	const [crash, next] = toBarMarks([mark(50, "nodeCrashed"), mark(51, "nodeCrashed", 1)], plan);
	const marks = [crash, next && { ...next, isPlanned: true }].filter((candidate) => candidate !== undefined);
	const labelled = labelAllMarks(marks, fixedWidth(10));
	expect(labelled.map(({ text, markers }) => [text, markers.length])).toEqual([["web-1 crashes", 2]]);
});
