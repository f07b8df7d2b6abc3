import { describe, expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/memory-log.ts";
import { kindId } from "../../shared/event-record.ts";
import { seriesOf } from "./series.ts";

const second = 1_000_000;
const floats = (bytes: Uint8Array): Float32Array => new Float32Array(bytes.slice().buffer);

describe("load and latency over time", () => {
	const log = new MemoryLog("front-door", { untilUs: 4 * second });
	const points = 40;
	const range = { fromUs: 0, toUs: 4 * second - 1, points, nodes: null };
	const full = seriesOf(log.open(), range);

	test("each delivery is counted once, in its time bucket", () => {
		const delivered = log.events.filter(({ words, start }) => words[start] === kindId("messageDelivered"));
		const expected = new Float32Array(points);
		for (const { index } of delivered) {
			const point = Math.floor(log.atUs(index) / 100_000);
			expected[point] = (expected[point] as number) + 1;
		}
		expect(floats(full.delivered)).toEqual(expected);
		expect(delivered.length).toBeGreaterThan(1_000);
	});

	test("a partial log reports how far it reaches, and its complete buckets match the full log", () => {
		const half = log.events.findIndex(({ index }) => log.atUs(index) > 2_050_000);
		const partial = seriesOf(log.open(half), range);
		expect(partial.reachUs).toBe(log.atUs(half - 1));
		const completeBuckets = Math.floor((partial.reachUs + 1) / partial.stepUs);
		expect(completeBuckets).toBe(20);
		expect(floats(partial.delivered).subarray(0, completeBuckets)).toEqual(floats(full.delivered).subarray(0, completeBuckets));
		expect(floats(partial.p99Us).subarray(0, completeBuckets)).toEqual(floats(full.p99Us).subarray(0, completeBuckets));
		// The last bucket is incomplete, so it must not be drawn.
		expect(floats(partial.delivered)[completeBuckets]).toBeLessThan((floats(full.delivered)[completeBuckets] as number) * 0.9);
	});
});
