import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/runs/memory-log.ts";
import { kindId } from "../../shared/events/event-record.ts";
import { TraceFold } from "../log-queries/traces.ts";
import { computeSeries } from "./series.ts";

const second = 1_000_000;
const toFloats = (bytes: Uint8Array): Float32Array => new Float32Array(bytes.slice().buffer);

describe("load and latency over time", () => {
	const log = new MemoryLog("front-door", { untilUs: 4 * second });
	const points = 40;
	const range = { fromUs: 0, toUs: 4 * second - 1, points, nodes: null };
	const full = computeSeries(log.open(), range);

	test("each delivery is counted once, in its time bucket", () => {
		const delivered = log.events.filter(({ words, start }) => words[start] === kindId("messageDelivered"));
		const expected = new Float32Array(points);
		for (const { index } of delivered) {
			const bucket = Math.floor(log.atUs(index) / 100_000);
			expected[bucket] = (expected[bucket] as number) + 1;
		}
		expect(toFloats(full.delivered)).toEqual(expected);
		expect(delivered.length).toBeGreaterThan(1_000);
	});

	test("a partial log reports its end time, and its complete buckets match the full log", () => {
		const halfEventCount = log.events.findIndex(({ index }) => log.atUs(index) > 2_050_000);
		const partial = computeSeries(log.open(halfEventCount), range);
		expect(partial.reachUs).toBe(log.atUs(halfEventCount - 1));
		const completeBuckets = Math.floor((partial.reachUs + 1) / partial.stepUs);
		expect(completeBuckets).toBe(20);
		expect(toFloats(partial.delivered).subarray(0, completeBuckets)).toEqual(
			toFloats(full.delivered).subarray(0, completeBuckets),
		);
		expect(toFloats(partial.p99Us).subarray(0, completeBuckets)).toEqual(
			toFloats(full.p99Us).subarray(0, completeBuckets),
		);
		// The last bucket is incomplete, so it must not be drawn.
		expect(toFloats(partial.delivered)[completeBuckets]).toBeLessThan(
			(toFloats(full.delivered)[completeBuckets] as number) * 0.9,
		);
	});
});

test("durations are those of the listed requests, without their steps on the servers", () => {
	const log = new MemoryLog("leader-election", { untilUs: 600_000 });
	const fold = new TraceFold({ fromUs: 0, toUs: second, order: "latest", limit: 500 });
	for (const event of log.events) fold.apply(event);
	const { traces } = fold.result();
	const stepUs = 50_000;
	// The first requests start before the later range.
	for (const fromUs of [0, 200_000]) {
		const points = (log.endUs - fromUs) / stepUs;
		const series = computeSeries(log.open(), { fromUs, toUs: log.endUs - 1, points, nodes: null });
		const longestUs = Array.from({ length: points }, (_, point) => {
			const finished = traces.filter(({ finishedUs }) => Math.floor((finishedUs - fromUs) / stepUs) === point);
			const durationsUs = finished.map(({ startedUs, finishedUs }) => finishedUs - startedUs);
			return finished.length === 0 ? Number.NaN : Math.max(...durationsUs);
		});
		expect([...toFloats(series.p99Us)]).toEqual(longestUs);
		expect(longestUs.some((us) => us > 100_000)).toBe(true);
	}
});
