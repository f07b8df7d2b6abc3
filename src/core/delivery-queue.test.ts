import * as fc from "fast-check";
import { expect, test } from "vitest";
import { DeliveryQueue } from "./delivery-queue.ts";
import { InFlightMessage } from "./network/in-flight-message.ts";

function messageWithSequence(sequence: number): InFlightMessage {
	return Object.assign(new InFlightMessage(), { sequence });
}

test("stays FIFO under any mix of push and dequeue", async () => {
	/** Either a push, or the number of messages to dequeue. */
	const operationArbitrary = fc.oneof(fc.constant("push" as const), fc.nat(5));
	await fc.assert(
		fc.property(fc.array(operationArbitrary, { maxLength: 100 }), (operations) => {
			const queue = new DeliveryQueue();
			let expected: number[] = [];
			for (const [sequence, operation] of operations.entries()) {
				if (operation === "push") {
					queue.push(messageWithSequence(sequence));
					expected.push(sequence);
				} else {
					const count = Math.min(operation, expected.length);
					queue.dequeue(count);
					expected = expected.slice(count);
				}
				expect(queue.length).toBe(expected.length);
				expect(queue.first?.sequence).toBe(expected[0]);
				expect(queue.toArray().map(({ sequence }) => sequence)).toEqual(expected);
			}
			queue.dequeue();
			expect([queue.length, queue.first, queue.toArray()]).toEqual([0, undefined, []]);
		}),
		{ seed: 1, numRuns: 200 },
	);
});

test("dequeuing more messages than are queued throws", () => {
	const queue = new DeliveryQueue();
	queue.push(messageWithSequence(1));
	expect(() => queue.dequeue(2)).toThrow(/queue length/);
});
