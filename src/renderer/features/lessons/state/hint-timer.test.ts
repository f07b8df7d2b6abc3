import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { HintTimer } from "./hint-timer.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

test("offers a hint every 30 seconds, then the solution", () => {
	const offered: (number | string)[] = [];
	const timer = new HintTimer({
		onHint: (shownCount) => offered.push(shownCount),
		onSolutionAvailable: () => offered.push("show me"),
	});
	timer.start(2);
	vi.advanceTimersByTime(29_999);
	expect(offered).toEqual([]);
	vi.advanceTimersByTime(1);
	expect(offered).toEqual([1]);
	vi.advanceTimersByTime(60_000);
	expect(offered).toEqual([1, 2, "show me"]);
});

test("offers nothing after it is stopped", () => {
	const offered: number[] = [];
	const timer = new HintTimer({
		onHint: (shownCount) => offered.push(shownCount),
		onSolutionAvailable: () => offered.push(0),
	});
	timer.start(1);
	timer.stop();
	vi.advanceTimersByTime(120_000);
	expect(offered).toEqual([]);
});
