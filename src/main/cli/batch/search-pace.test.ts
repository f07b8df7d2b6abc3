import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { SearchPace } from "./search-pace.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function startPace(total: number): { readonly pace: SearchPace; readonly notes: readonly string[] } {
	const notes: string[] = [];
	return { pace: new SearchPace({ threads: 2, total }, (note) => notes.push(note)), notes };
}

test("a slow search says so before any seed is done, and again later until it ends", () => {
	const { pace, notes } = startPace(200);
	vi.advanceTimersByTime(30_000);
	pace.update(0);
	pace.update(2);
	vi.advanceTimersByTime(90_000);
	pace.end();
	vi.advanceTimersByTime(3_600_000);
	expect(notes).toEqual([
		expect.stringContaining("0 of 200 seeds done after 30 s. If none fails, the rest can take 49 min or more."),
		expect.stringContaining("2 of 200 seeds done after 2 min. If none fails, the rest can take 98 min or more."),
	]);
});

test.each([
	[0, 0],
	[99, 1],
])("with 100 of 200 seeds done, %i of them saved, there are %i notes", (saved, count) => {
	const { pace, notes } = startPace(200);
	pace.update(saved);
	pace.update(100);
	vi.advanceTimersByTime(30_000);
	pace.end();
	expect(notes).toHaveLength(count);
});
