import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { Throttle } from "./throttle.ts";

beforeEach(() => {
	vi.useFakeTimers();
});
afterEach(() => {
	vi.useRealTimers();
});

test("triggering on every frame runs once per interval, including the last trigger", () => {
	let triggers = 0;
	const seen: number[] = [];
	const throttle = new Throttle({ action: () => seen.push(triggers), intervalMs: 100 });
	for (let frame = 0; frame < 60; frame++) {
		triggers++;
		throttle.trigger();
		vi.advanceTimersByTime(16);
	}
	vi.advanceTimersByTime(100);
	expect(seen[0]).toBe(1);
	expect(seen.length).toBeLessThanOrEqual(11);
	expect(seen.length).toBeGreaterThanOrEqual(9);
	expect(seen.at(-1)).toBe(60);
});

test("runs immediately after an idle period and never after close", () => {
	let count = 0;
	const throttle = new Throttle({ action: () => count++, intervalMs: 100 });
	throttle.trigger();
	vi.advanceTimersByTime(500);
	throttle.trigger();
	expect(count).toBe(2);
	throttle.trigger();
	throttle.close();
	vi.advanceTimersByTime(500);
	throttle.trigger(true);
	expect(count).toBe(2);
});

test("an urgent trigger runs at once, replaces the trailing call and restarts the interval", () => {
	const action = vi.fn();
	const throttle = new Throttle({ action, intervalMs: 100 });
	throttle.trigger();
	throttle.trigger();
	vi.advanceTimersByTime(50);
	throttle.trigger(true);
	expect(action).toHaveBeenCalledTimes(2);
	throttle.trigger();
	vi.advanceTimersByTime(99);
	expect(action).toHaveBeenCalledTimes(2);
	vi.advanceTimersByTime(1_000);
	expect(action).toHaveBeenCalledTimes(3);
});

test("backs off while the action is slow and recovers when it is fast again", () => {
	let count = 0;
	let costMs = 80;
	const throttle = new Throttle({
		action: () => count++,
		intervalMs: 100,
		whenSettled: (callback) => setTimeout(callback, costMs),
	});
	const runsInOneSecond = (): number => {
		const before = count;
		for (let i = 0; i < 100; i++) {
			throttle.trigger();
			vi.advanceTimersByTime(10);
		}
		return count - before;
	};
	runsInOneSecond();
	expect(runsInOneSecond()).toBeLessThanOrEqual(3);
	costMs = 5;
	runsInOneSecond();
	expect(runsInOneSecond()).toBeGreaterThanOrEqual(9);
});
