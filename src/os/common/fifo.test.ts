import * as fc from "fast-check";
import { expect, test } from "vitest";
import { Fifo } from "./fifo.ts";

test("a queue returns its items in order, for any sequence of pushes and shifts", async () => {
	await fc.assert(
		fc.property(fc.array(fc.integer({ min: -40, max: 40 }), { maxLength: 200 }), (moves) => {
			const queue = new Fifo<number>();
			const model: number[] = [];
			let next = 0;
			for (const move of moves) {
				for (let i = 0; i < Math.abs(move) * 40; i++) {
					if (move > 0) {
						queue.push(next);
						model.push(next++);
					} else {
						const expected = model.shift();
						if (queue.peek() !== expected || queue.shift() !== expected) expect.fail(`${expected} is not next`);
					}
				}
				expect(queue.size).toBe(model.length);
			}
		}),
		{ seed: 7, numRuns: 30 },
	);
});
