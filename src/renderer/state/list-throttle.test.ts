import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { InstantView } from "./contract-types.ts";
import { ListThrottle, listIntervalMs } from "./list-throttle.ts";

/** A stub snapshot, identified by its time. */
const viewAt = (virtualUs: number): InstantView => ({ view: { virtualUs } }) as InstantView;

describe("throttling list updates", () => {
	const listed: number[] = [];
	let throttle: ListThrottle;
	beforeEach(() => {
		vi.useFakeTimers();
		listed.length = 0;
		throttle = new ListThrottle(
			({ view }) => listed.push(view.virtualUs),
			() => Date.now(),
		);
	});
	afterEach(() => vi.useRealTimers());

	const stream = (states: number, intervalMs: number): void => {
		for (let state = 0; state < states; state++) {
			throttle.offer(viewAt(state), false);
			vi.advanceTimersByTime(intervalMs);
		}
	};

	it("emits the first snapshot at once, then a few per second", () => {
		stream(1, 0);
		expect(listed).toEqual([0]);
		stream(60, 1_000 / 60);
		expect(listed.length).toBeLessThanOrEqual(1 + 1_000 / listIntervalMs);
		expect(listed.length).toBeGreaterThan(4);
	});

	it("emits the last snapshot exactly once", () => {
		stream(3, 1);
		vi.advanceTimersByTime(10 * listIntervalMs);
		expect(listed).toEqual([0, 2]);
	});

	it("emits an urgent snapshot at once and drops the pending one", () => {
		stream(2, 1);
		throttle.offer(viewAt(77), true);
		expect(listed).toEqual([0, 77]);
		vi.advanceTimersByTime(10 * listIntervalMs);
		expect(listed).toEqual([0, 77]);
	});

	it("emits nothing after close", () => {
		stream(2, 1);
		throttle.close();
		vi.advanceTimersByTime(10 * listIntervalMs);
		expect(listed).toEqual([0]);
	});
});
