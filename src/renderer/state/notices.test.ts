import { describe, expect, test } from "vitest";
import { isBrief, type Notice, type NoticeContent, noticesForRun, withNotice } from "./notices.ts";

const note: NoticeContent = { tone: "note", text: "crash web-3", kept: "", advice: "" };

test("a short confirmation is brief", () => {
	expect(isBrief(note)).toBe(true);
});

test("long notes, notes with advice, warnings and errors are not brief", () => {
	expect(isBrief({ ...note, text: "x".repeat(200) })).toBe(false);
	expect(isBrief({ ...note, advice: "Try another name." })).toBe(false);
	expect(isBrief({ ...note, kept: "The old file is as it was." })).toBe(false);
	expect(isBrief({ ...note, tone: "fault" })).toBe(false);
	expect(isBrief({ ...note, tone: "warning" })).toBe(false);
});

describe("notice retention", () => {
	const brief = (id: number): Notice => ({ ...note, id, text: `crash web-${id}` });
	const warning = (id: number): Notice => ({ ...brief(id), tone: "warning" });
	const retainedIds = (notices: readonly Notice[]): readonly number[] =>
		notices.reduce(withNotice, [] as readonly Notice[]).map(({ id }) => id);

	test("brief notices never evict an unread warning", () => {
		expect(retainedIds([warning(1), brief(2), brief(3), brief(4), brief(5), brief(6)])).toEqual([1, 3, 4, 5, 6]);
	});

	test("keeps only the newest brief and persistent notices", () => {
		expect(retainedIds(Array.from({ length: 50 }, (_, i) => (i % 2 === 0 ? warning(i) : brief(i))))).toEqual([
			42, 43, 44, 45, 46, 47, 48, 49,
		]);
	});

	test("a duplicate replaces the older notice", () => {
		expect(retainedIds([warning(1), warning(2), { ...warning(1), id: 3 }])).toEqual([2, 3]);
		expect(retainedIds([warning(1), { ...brief(1), id: 2 }])).toEqual([1, 2]);
	});
});

test("a run's notices are removed when it is no longer shown, and global notices stay", () => {
	const runNotice: Notice = { ...note, id: 1, runId: "r1" };
	const globalNotice: Notice = { ...note, id: 2 };
	expect(noticesForRun([runNotice, globalNotice], "r1")).toEqual([runNotice, globalNotice]);
	expect(noticesForRun([runNotice, globalNotice], "r2")).toEqual([globalNotice]);
	expect(noticesForRun([runNotice, globalNotice], null)).toEqual([globalNotice]);
});
