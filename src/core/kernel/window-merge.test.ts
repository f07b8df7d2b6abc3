import * as fc from "fast-check";
import { expect, test } from "vitest";
import { layoutOf, RecordBuffer, readUs, recordAtWord } from "../../shared/events/event-record.ts";
import type { NodeFailure } from "../executor.ts";
import { WindowMerge } from "./window-merge.ts";

interface WindowStream {
	readonly node: number;
	readonly records: RecordBuffer;
	readonly failure: NodeFailure | null;
}

/** One node's records in time order, each with its index in the Lamport field. */
function createStream(node: number, times: readonly number[], failureUs?: number): WindowStream {
	const records = new RecordBuffer();
	const sorted = [...times].sort((a, b) => a - b);
	sorted.forEach((atUs, index) => void records.begin(layoutOf("nodePaused"), atUs, node, index));
	const last = sorted[sorted.length - 1] ?? 0;
	return {
		node,
		records,
		failure:
			failureUs === undefined ? null : { reason: "exception", atUs: Math.max(last, failureUs), step: 1, detail: "" },
	};
}

function mergeStreams(streams: readonly WindowStream[]): {
	readonly order: [number, number, number][];
	readonly instants: number[];
	readonly failures: [number, number][];
} {
	const order: [number, number, number][] = [];
	const instants: number[] = [];
	const failures: [number, number][] = [];
	const merge = new WindowMerge({
		onTimeAdvanced: (atUs) => instants.push(atUs),
		onRecord: (node, { words }, start) =>
			order.push([readUs(words, start + recordAtWord), node, words[start + 5] as number]),
		onFailure: (node, { atUs }) => failures.push([atUs, node]),
	});
	// Merge an earlier window first, to check that reused cursors retain no state.
	merge.add(3, createStream(3, [2, 7]).records, null);
	merge.run();
	for (const list of [order, instants]) list.length = 0;
	for (const { node, records, failure } of streams) merge.add(node, records, failure);
	merge.run();
	return { order, instants, failures };
}

const timesArbitrary = fc.array(fc.nat(20), { maxLength: 12 });

test("records are ordered by time, node and per-node order, regardless of the order in which nodes are added", async () => {
	await fc.assert(
		fc.property(fc.array(timesArbitrary, { maxLength: 12 }), fc.nat(), (perNode, shift) => {
			const streams = perNode.map((nodeTimes, node) => createStream(node, nodeTimes));
			const rotated = streams.map((_, index) => streams[(index + shift) % streams.length] as WindowStream);
			const { order } = mergeStreams(rotated);
			const expected = perNode.flatMap((nodeTimes, node) =>
				[...nodeTimes].sort((a, b) => a - b).map((atUs, index) => [atUs, node, index]),
			);
			expected.sort(
				(a, b) =>
					(a[0] as number) - (b[0] as number) ||
					(a[1] as number) - (b[1] as number) ||
					(a[2] as number) - (b[2] as number),
			);
			expect(order).toEqual(expected);
		}),
		{ numRuns: 300, seed: 1 },
	);
});

test("each distinct time is announced once, before its first record", () => {
	expect(mergeStreams([createStream(0, [1, 1, 5]), createStream(1, [1, 3])]).instants).toEqual([1, 3, 5]);
});

test("a failure follows its node's last record and precedes later nodes at the same time", () => {
	const { order, failures } = mergeStreams([createStream(1, [4], 4), createStream(0, [4]), createStream(2, [], 2)]);
	expect(failures).toEqual([
		[2, 2],
		[4, 1],
	]);
	expect(order).toEqual([
		[4, 0, 0],
		[4, 1, 0],
	]);
});
