import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { writeFrame } from "../../test/support/threads/ring-frames.ts";
import { RingWriter, ringFootprintBytes } from "./ring-buffer.ts";
import { RingReceiver, RingSender } from "./ring-channel.ts";

const seed = 20_260_102;

function makeChannel(dataBytes: number): { readonly sender: RingSender; readonly receiver: RingReceiver } {
	const region = { memory: new SharedArrayBuffer(ringFootprintBytes(dataBytes)), offsetBytes: 0, dataBytes };
	return { sender: new RingSender(region), receiver: new RingReceiver(region) };
}

function createMessage(length: number, tag: number): Int32Array {
	return Int32Array.from({ length }, (_, index) => Math.imul(tag + 1, 40_503) ^ index);
}

function currentMessage({ words, start, length }: RingReceiver): number[] {
	return [...words.subarray(start, start + length)];
}

describe("a channel", () => {
	test("delivers messages of any length in order for any ring size and interleaving", async () => {
		const step = fc.oneof(
			{
				weight: 4,
				arbitrary: fc.record({ operation: fc.constant("send" as const), length: fc.oneof(fc.nat(12), fc.nat(3_000)) }),
			},
			{ weight: 2, arbitrary: fc.constant({ operation: "flush" as const, length: 0 }) },
			{ weight: 4, arbitrary: fc.constant({ operation: "receive" as const, length: 0 }) },
		);
		await fc.assert(
			fc.property(fc.integer({ min: 7, max: 14 }), fc.array(step, { maxLength: 200 }), (sizeBits, steps) => {
				const { sender, receiver } = makeChannel(2 ** sizeBits);
				const expected: number[][] = [];
				for (const [tag, { operation, length }] of steps.entries()) {
					if (operation === "send") {
						const words = createMessage(length, tag);
						sender.send(words, 0, length);
						expected.push([...words]);
					} else if (operation === "flush") sender.flush();
					else if (receiver.receive()) expect(currentMessage(receiver)).toEqual(expected.shift());
				}
				for (let turns = 0; expected.length > 0 && turns < 1_000_000; turns++) {
					sender.flush();
					while (receiver.receive()) expect(currentMessage(receiver)).toEqual(expected.shift());
				}
				expect(expected).toEqual([]);
				expect(sender.hasBacklog).toBe(false);
			}),
			{ seed, numRuns: 300 },
		);
	});

	test("sends a 1 MiB message through a 4 KiB ring", () => {
		const { sender, receiver } = makeChannel(4_096);
		const words = createMessage(262_144, 1);
		sender.send(words, 0, words.length);
		sender.send(words, 0, 3);
		let turns = 0;
		for (sender.flush(); !receiver.receive(); sender.flush()) turns++;
		expect(turns).toBeGreaterThan(200);
		expect(currentMessage(receiver)).toEqual([...words]);
		sender.flush();
		expect(receiver.receive()).toBe(true);
		expect(currentMessage(receiver)).toEqual([...words.subarray(0, 3)]);
	});

	test("rejects fragments whose lengths do not add up", () => {
		const dataBytes = 256;
		const region = { memory: new SharedArrayBuffer(ringFootprintBytes(dataBytes)), offsetBytes: 0, dataBytes };
		const writer = new RingWriter(region);
		const receiver = new RingReceiver(region);
		const receiveAfterWriting = (...frames: readonly (readonly number[])[]): (() => boolean) => {
			for (const frame of frames) writeFrame(writer, frame);
			writer.publish();
			return () => receiver.receive();
		};
		expect(receiveAfterWriting([2, 7], [0, 8, 9])()).toBe(true);
		expect(receiveAfterWriting([2, 7], [0, 8])).toThrow(/add up/);
	});

	test.each([
		["no header", [], /has a header/],
		["a negative remaining length", [-1, 5], /in range/],
		["a remaining length above the limit", [2 ** 31 - 1, 5], /in range/],
	])("rejects a frame with %s", (_, frame, expectedError) => {
		const dataBytes = 256;
		const region = { memory: new SharedArrayBuffer(ringFootprintBytes(dataBytes)), offsetBytes: 0, dataBytes };
		const writer = new RingWriter(region);
		writeFrame(writer, frame);
		writer.publish();
		expect(() => new RingReceiver(region).receive()).toThrow(expectedError);
	});

	test("supports in-place writes as words and bytes, in the ring and in the backlog", () => {
		const { sender, receiver } = makeChannel(256);
		for (let index = 0; index < 40; index++) {
			const start = sender.open(2);
			sender.words[start] = index;
			sender.bytes.set([1, 2, 3, index], (start + 1) * 4);
			sender.close();
		}
		expect(sender.hasBacklog).toBe(true);
		for (let index = 0; index < 40; index++) {
			sender.flush();
			expect(receiver.receive()).toBe(true);
			expect(receiver.words[receiver.start]).toBe(index);
			const byteOffset = (receiver.start + 1) * 4;
			expect([...receiver.bytes.subarray(byteOffset, byteOffset + 4)]).toEqual([1, 2, 3, index]);
		}
		expect(receiver.receive()).toBe(false);
	});
});
