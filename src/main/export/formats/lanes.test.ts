import * as fc from "fast-check";
import { expect, it } from "vitest";
import { Lanes } from "./lanes.ts";

it("intervals on a lane never overlap, and the lane count is at most the peak concurrency", async () => {
	const spans = fc.array(fc.tuple(fc.nat(1_000), fc.nat(200)), { maxLength: 200 });
	await fc.assert(
		fc.property(spans, (pairs) => {
			const lanes = new Lanes();
			// Sorted by end time, as in a log.
			const intervals = pairs
				.map(([startUs, durationUs]) => ({ startUs, endUs: startUs + durationUs }))
				.sort((a, b) => a.endUs - b.endUs);
			const assigned = intervals.map((interval) => ({
				...interval,
				lane: lanes.assign(interval.startUs, interval.endUs),
			}));
			for (const [i, a] of assigned.entries())
				for (const b of assigned.slice(i + 1))
					if (a.lane === b.lane) expect(a.endUs <= b.startUs || b.endUs <= a.startUs).toBe(true);
			const isEmpty = ({ startUs, endUs }: { readonly startUs: number; readonly endUs: number }) => startUs === endUs;
			const concurrency = intervals.map(
				({ startUs }) =>
					intervals.filter((other) => other.startUs <= startUs && (startUs < other.endUs || isEmpty(other))).length,
			);
			expect(lanes.count).toBeLessThanOrEqual(Math.max(0, ...concurrency));
		}),
		{ seed: 3, numRuns: 100 },
	);
});

it("the lowest free lane is reused first", () => {
	const lanes = new Lanes();
	expect([lanes.acquire(0), lanes.acquire(0), lanes.acquire(1)]).toEqual([0, 1, 2]);
	lanes.release(1, 5);
	lanes.release(0, 7);
	expect([lanes.acquire(5), lanes.acquire(6), lanes.acquire(7)]).toEqual([1, 3, 0]);
});
