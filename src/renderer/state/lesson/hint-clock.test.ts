import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { HintClock } from "./hint-clock.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test('offers a hint every 30 seconds, then "Show me"', () => {
	const offered: (number | string)[] = [];
	const clock = new HintClock({ onHint: (shown) => offered.push(shown), onCanShow: () => offered.push("show me") });
	clock.start(2);
	vi.advanceTimersByTime(29_999);
	expect(offered).toEqual([]);
	vi.advanceTimersByTime(1);
	expect(offered).toEqual([1]);
	vi.advanceTimersByTime(60_000);
	expect(offered).toEqual([1, 2, "show me"]);
});

test("offers nothing after it is stopped", () => {
	const offered: number[] = [];
	const clock = new HintClock({ onHint: (shown) => offered.push(shown), onCanShow: () => offered.push(0) });
	clock.start(1);
	clock.stop();
	vi.advanceTimersByTime(120_000);
	expect(offered).toEqual([]);
});
