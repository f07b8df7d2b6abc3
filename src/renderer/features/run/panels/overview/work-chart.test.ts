import { expect, test } from "vitest";
import type { WorkRow } from "../../../../../shared/health/health.ts";
import { chartPaths, describeWork, stackedBars, totalWork } from "./work-chart.ts";

const row: WorkRow = {
	noun: { one: "request", many: "requests" },
	key: "cart-1",
	label: "requests for cart-1",
	text: "",
	servedCount: 1_500,
	lateCount: 0,
	failedCount: 1,
	waitingCount: 0,
	overdueCount: 0,
	voidCount: 0,
	abandonedCount: 0,
	served: [1_000, 0, 500],
	failed: [0, 1, 0],
	waiting: [0, 500, 0],
};

test("served work is drawn above the axis and the rest below, on one scale that keeps a single failure visible", () => {
	expect(chartPaths(row)).toEqual({
		served: "M0 0v-10h0.8V0zM2 0v-5h0.8V0z",
		failed: "M1 0v2.5h0.8V0z",
		waiting: "M0 0V0H1V5H2V0H3V0",
	});
});

test("a row without work draws nothing", () => {
	expect(chartPaths({ served: [0], failed: [0], waiting: [0] })).toEqual({ served: "", failed: "", waiting: "" });
});

test("the text of a chart has its counts and periods", () => {
	expect(describeWork(row, 500_000)).toBe(
		"requests for cart-1: 1,500 served since 0.0 s; 1 failed between 0.5 s and 1.0 s; 0 waiting",
	);
	const slow = {
		...row,
		lateCount: 2,
		failedCount: 0,
		failed: [0, 0, 0],
		waitingCount: 3,
		overdueCount: 1,
		voidCount: 4,
	};
	expect(describeWork(slow, 500_000)).toBe(
		"requests for cart-1: 1,500 served since 0.0 s (2 late); 0 failed; 3 waiting (1 overdue); 4 not counted",
	);
});

test("the summary adds up the kinds of work, without counting a troubled key twice", () => {
	const rows = [
		{ key: null, label: "reads", served: [4, 2, 1], failed: [0, 0, 2], servedCount: 7, failedCount: 2 },
		{ key: "a", label: "reads of a", served: [1, 0, 0], failed: [0, 0, 2], servedCount: 1, failedCount: 2 },
		{ key: null, label: "writes", served: [1, 1, 1], failed: [0, 0, 2], servedCount: 3, failedCount: 2 },
	] as unknown as Parameters<typeof totalWork>[0];
	const total = totalWork(rows);
	expect(total).toMatchObject({ label: "reads and writes", servedCount: 10, failedCount: 4 });
	expect(total && stackedBars(total, 2)).toEqual([
		{ step: 0, served: 1, failed: 0 },
		{ step: 2, served: 0.25, failed: 0.5 },
	]);
});
