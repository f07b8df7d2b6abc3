import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/memory-log.ts";
import { kindId } from "../../shared/events/event-record.ts";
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
