import { describe, expect, test } from "vitest";
import { inlineReason, type ThreadUsage } from "../../../../../shared/thread-usage.ts";
import type { RunView } from "../../../../state/contract-types.ts";
import { describeThread, summariseThreads, threadSituationOf } from "./thread-text.ts";

const own: ThreadUsage = {
	threadId: 7,
	cpuUs: 52_000,
	rings: {
		inbox: { usedBytes: 0, peakBytes: 96, capacityBytes: 65_536 },
		outbox: { usedBytes: 1_536, peakBytes: 262_140, capacityBytes: 262_144 },
	},
};
const shared: ThreadUsage = { threadId: 3, cpuUs: 2_000_000, rings: null };

const host = { hasNodeThreads: true };
const liveRun = (run: Partial<RunView>): RunView => ({ kind: "live", mode: "running", ...run }) as RunView;

function textFor(run: Partial<RunView>, usage: ThreadUsage | null | undefined, cursorUs: number | null = null): string {
	const situation = threadSituationOf({ run: liveRun(run), cursorUs, busy: null }, host);
	const { rows, note } = describeThread(situation, usage);
	return [...rows.map(({ key, value }) => `${key}: ${value}`), note].join("\n");
}

describe("the description of a node's thread", () => {
	test("names the thread, and rounds a ring to neither empty nor full", () => {
		expect(textFor({}, own).split("\n").slice(0, 4)).toEqual([
			"Runs on: thread 7, its own",
			"Real CPU time: 52 ms",
			"Ring to node: 0 B of 64 KiB, peak 96 B (<1%)",
			"Ring from node: 1.5 KiB of 256 KiB, peak 256 KiB (99%)",
		]);
	});

	test("says that a shared thread's time is not the node's, and why it is shared", () => {
		expect(textFor({ inlineReason: "fullSpeed" }, shared)).toMatch(/2 s, all nodes.*full speed/s);
		expect(textFor({ inlineReason: "behind" }, shared)).toMatch(/too slow on this computer/);
	});

	test("gives no time where Node cannot measure it", () => {
		expect(textFor({}, { ...shared, cpuUs: null })).toContain("Real CPU time: a browser cannot measure it\n");
	});

	test("shows no earlier measurement in the past, after the end or for a session", () => {
		expect(textFor({}, own, 5)).toMatch(/^Threads are measured only in the present/);
		expect(textFor({ mode: "ended" }, own, 5)).toMatch(/^This run is not live/);
		expect(textFor({ mode: "failed" }, own)).toMatch(/^This run is not live/);
	});

	test("does not call a run ended while its branch takes over", () => {
		const run = { kind: "recorded", mode: "ended" } as RunView;
		expect(describeThread(threadSituationOf({ run, cursorUs: 5, busy: "forking" }, host), own)).toEqual({
			rows: [],
			note: "Branching…",
		});
	});

	test("tells a node without a thread from a pending measurement", () => {
		expect(textFor({}, null)).toMatch(/uses no thread/);
		expect(textFor({}, undefined)).toBe("Measuring…");
	});
});

describe("the label beside the clock", () => {
	const nodes = (["up", "paused", "down", "off", "booting", "up"] as const).map((status) => ({ status }));
	const labelFor = (run: Partial<RunView>, ownHost = host) =>
		summariseThreads(threadSituationOf({ run: liveRun(run), cursorUs: null, busy: null }, ownHost), nodes);

	test("counts the nodes that are neither down nor off", () => {
		expect(labelFor({}).text).toBe("4 threads");
	});

	test("gives each reason for one thread its own sentence", () => {
		const labels = inlineReason.options.map((reason) => labelFor({ inlineReason: reason }));
		expect(new Set(labels.map(({ text }) => text))).toEqual(new Set(["one thread"]));
		expect(new Set(labels.map(({ reason }) => reason)).size).toBe(inlineReason.options.length);
	});

	test("blames the one-file page rather than an option that its user never gave", () => {
		expect(labelFor({ inlineReason: "chosen" }, { hasNodeThreads: false }).reason).toMatch(/^In this page/);
	});

	test("says that a replay has no threads", () => {
		expect(labelFor({ kind: "recorded", mode: "ended" }).text).toBe("no threads");
	});
});
