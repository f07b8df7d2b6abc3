import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { HandlerProgress, type RunningHandler } from "../threads/handler-progress.ts";
import { type HandlerFailure, type WatchLimits, watchInlineHandlers } from "./inline-watchdog.ts";

const limits: WatchLimits = { watchdogMs: 5_000, heapMb: 477 };

describe("the inline watchdog", () => {
	beforeEach(() => void vi.useFakeTimers());
	afterEach(() => void vi.useRealTimers());

	function startWatchdog(bytes: () => number = () => 1_000_000) {
		const progress = new HandlerProgress();
		const failures: [RunningHandler, HandlerFailure][] = [];
		const stop = watchInlineHandlers({ progress, memoryBytes: async () => bytes() }, limits, (handler, failure) =>
			failures.push([handler, failure]),
		);
		return { progress, failures, stop };
	}

	test("reports a handler that exceeds the time limit, once", async () => {
		const { progress, failures } = startWatchdog();
		progress.enter(3, 2, 77, 6_000_000);
		await vi.advanceTimersByTimeAsync(4_500);
		expect(failures).toEqual([]);
		await vi.advanceTimersByTimeAsync(60_000);
		expect(
			failures.map(([handler, failure]) => [handler.node, handler.incarnation, handler.step, handler.atUs, failure]),
		).toEqual([[3, 2, 77, 6_000_000, "hung"]]);
	});

	test("ignores a long sequence of short handlers", async () => {
		const { progress, failures } = startWatchdog();
		for (let step = 1; step <= 100; step++) {
			progress.enter(0, 1, step, step);
			await vi.advanceTimersByTimeAsync(1_000);
		}
		expect(failures).toEqual([]);
	});

	test("reports nothing while no handler runs", async () => {
		const { progress, failures } = startWatchdog();
		progress.enter(0, 1, 1, 0);
		progress.leave();
		await vi.advanceTimersByTimeAsync(60_000);
		expect(failures).toEqual([]);
	});

	test("distinguishes a handler that keeps allocating from one that only hangs", async () => {
		let bytes = 50_000_000;
		const { progress, failures } = startWatchdog(() => (bytes += 8_000_000));
		progress.enter(1, 1, 9, 0);
		await vi.advanceTimersByTimeAsync(60_000);
		expect(failures.map(([, failure]) => failure)).toEqual(["outOfMemory"]);
	});

	test("reports exceeding the memory limit before the timeout", async () => {
		let bytes = 50_000_000;
		const { progress, failures } = startWatchdog(() => (bytes += 200_000_000));
		progress.enter(1, 1, 9, 0);
		await vi.advanceTimersByTimeAsync(1_500);
		expect(failures.map(([, failure]) => failure)).toEqual(["outOfMemory"]);
	});

	test("does not blame a slow handler for memory that was in use before", async () => {
		const { progress, failures } = startWatchdog(() => 2_000_000_000);
		progress.enter(1, 1, 9, 0);
		await vi.advanceTimersByTimeAsync(4_500);
		expect(failures).toEqual([]);
	});

	test("waits for a Python process, but not for the rest of its handler", async () => {
		const { progress, failures } = startWatchdog();
		progress.enter(1, 1, 9, 0);
		progress.pause();
		await vi.advanceTimersByTimeAsync(60_000);
		progress.resume();
		await vi.advanceTimersByTimeAsync(4_500);
		expect(failures).toEqual([]);
		await vi.advanceTimersByTimeAsync(1_500);
		expect(failures).toMatchObject([[{ node: 1, step: 9 }, "hung"]]);
	});

	test("reports nothing after it is stopped", async () => {
		const { progress, failures, stop } = startWatchdog();
		progress.enter(1, 1, 9, 0);
		stop();
		await vi.advanceTimersByTimeAsync(60_000);
		expect(failures).toEqual([]);
	});
});
