import { describe, expect, test, vi } from "vitest";
import { WindowBarrier } from "./window-barrier.ts";

/** Returns a function that lists the slots woken since its last call. */
function trackWakeUps(barrier: WindowBarrier): () => number[] {
	const seen = Array.from({ length: barrier.slotCount }, () => 0);
	return () =>
		seen.flatMap((previousCount, slot) => {
			seen[slot] = barrier.wakeCount(slot);
			return seen[slot] === previousCount ? [] : [slot];
		});
}

describe("WindowBarrier", () => {
	test("wakes each remaining slot once, in list order", () => {
		const barrier = WindowBarrier.create(8);
		const woken = trackWakeUps(barrier);
		barrier.prepareWindow([7, 1, 4, 2, 5], 2);
		expect(woken()).toEqual([]);
		const turns: number[][] = [];
		for (let turn = 0; turn < 5; turn++) {
			barrier.wakeNext();
			turns.push(woken());
		}
		expect(turns).toEqual([[4], [2], [5], [], []]);
	});

	test("wakeFirst also repeats wake-ups that were passed on early", () => {
		const barrier = WindowBarrier.create(8);
		const woken = trackWakeUps(barrier);
		barrier.prepareWindow([7, 1, 4, 2, 5], 2);
		barrier.wakeFirst();
		expect(woken().sort()).toEqual([1, 7]);
		barrier.prepareWindow([7, 1, 4, 2, 5], 2);
		barrier.wakeNext();
		barrier.wakeNext();
		expect(woken().sort()).toEqual([2, 4]);
		barrier.wakeFirst();
		expect(woken().sort()).toEqual([1, 2, 4, 7]);
	});

	test("signals the kernel only when the last node of a window finishes", () => {
		const barrier = WindowBarrier.create(4);
		for (let window = 0; window < 3; window++) {
			barrier.prepareWindow([0, 1, 2], 3);
			const { gate } = barrier;
			barrier.finish();
			barrier.finish();
			expect(barrier.gate).toBe(gate);
			barrier.finish();
			expect(barrier.gate).not.toBe(gate);
		}
	});

	test("signals the kernel at the right time after a late finish from the previous window", () => {
		const barrier = WindowBarrier.create(4);
		barrier.prepareWindow([0, 1], 2);
		barrier.finish();
		// The kernel woke for another reason, saw both responses and started the next window.
		barrier.prepareWindow([0, 1], 2);
		const { gate } = barrier;
		barrier.finish();
		barrier.finish();
		expect(barrier.gate).toBe(gate);
		barrier.finish();
		expect(barrier.gate).not.toBe(gate);
	});

	test("does not miss a signal or a wake-up that precedes the wait", () => {
		const barrier = WindowBarrier.create(1);
		const { gate } = barrier;
		expect(barrier.waitForSignal(gate, 0, 1)).toBe(false);
		barrier.signalKernel();
		expect(barrier.waitForSignal(gate, 0, Number.POSITIVE_INFINITY)).toBe(true);
		const wakes = barrier.wakeCount(0);
		barrier.wake(0);
		barrier.sleep(0, wakes);
		expect(barrier.wakeCount(0)).not.toBe(wakes);
	});

	test("wakes the new thread of a slot after the old thread has left it", () => {
		const barrier = WindowBarrier.create(2);
		const notify = vi.spyOn(Atomics, "notify");
		const wait = vi.spyOn(Atomics, "wait");
		// While the new thread sleeps, the old one ends its own sleep, and then the slot is woken.
		wait.mockImplementationOnce(() => {
			barrier.sleep(1, barrier.wakeCount(1) - 1);
			expect(notify).not.toHaveBeenCalled();
			barrier.wake(1);
			expect(notify).toHaveBeenCalledOnce();
			return "ok";
		});
		barrier.sleep(1, barrier.wakeCount(1));
		expect(wait).toHaveBeenCalledTimes(2);
		notify.mockClear();
		// With no sleeper, a wake-up skips the notify.
		barrier.wake(1);
		expect(notify).not.toHaveBeenCalled();
		vi.restoreAllMocks();
	});
});
