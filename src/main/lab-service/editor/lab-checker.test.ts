import { afterEach, expect, test, vi } from "vitest";
import { cancelGraceMs, LabChecker } from "./lab-checker.ts";

afterEach(() => vi.useRealTimers());

test("a cancelled check that keeps its thread busy does not hold up the next one", async () => {
	vi.useFakeTimers();
	const busy = Promise.withResolvers<never>();
	const readers = [
		{ query: () => busy.promise, close: async () => busy.reject(new Error("terminated")) },
		{ query: async () => ({ problems: [] }) as never, close: async () => {} },
	];
	const checker = new LabChecker(() => readers.shift() as (typeof readers)[number]);
	const controller = new AbortController();
	const slow = checker.check({ text: "slow" }, controller.signal).catch(() => "cancelled");
	await vi.advanceTimersByTimeAsync(10 * cancelGraceMs);
	expect(readers).toHaveLength(1);

	controller.abort();
	const next = checker.check({ text: "quick" }, new AbortController().signal);
	await vi.advanceTimersByTimeAsync(cancelGraceMs);
	expect([await slow, await next]).toEqual(["cancelled", { problems: [] }]);
});
