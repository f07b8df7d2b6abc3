import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LocalEvent, LocalEvents } from "./local-events.ts";
import { noTrace } from "./trace.ts";

function createEvent(atUs: number, rank: number, sequence: number, tieBreaker = 0): LocalEvent {
	return new LocalEvent({
		atUs,
		rank,
		tieBreaker,
		sequence,
		deadlineMonoUs: -1,
		startUs: -1,
		nameIndex: -1,
		trace: noTrace,
		target: { onDue: () => undefined },
	});
}

const sortKey = ({ atUs, rank, tieBreaker, sequence }: LocalEvent): readonly number[] => [
	atUs,
	rank,
	tieBreaker,
	sequence,
];

const keys = fc.uniqueArray(fc.tuple(fc.nat(5), fc.nat(3), fc.nat(2), fc.nat(30)), {
	maxLength: 60,
	selector: (parts) => parts.join(),
});

describe("LocalEvents", () => {
	test("pops events in key order regardless of insertion order", async () => {
		await fc.assert(
			fc.property(keys, (parts) => {
				const queue = new LocalEvents();
				for (const [atUs, rank, tie, sequence] of parts) {
					if (sequence % 2 === 0) queue.push(createEvent(atUs, rank, sequence, tie));
					else queue.pushTimeout(createEvent(atUs, rank, sequence, tie));
				}
				const popped: (readonly number[])[] = [];
				for (let next = queue.pop(); next !== undefined; next = queue.pop()) popped.push(sortKey(next));
				const sorted = parts
					.map((part) => [...part])
					.sort((a, b) => a.map((value, i) => value - (b[i] as number)).find((difference) => difference !== 0) ?? 0);
				expect(popped).toEqual(sorted);
			}),
			{ numRuns: 300, seed: 1 },
		);
	});

	test("excludes cancelled events from pop and size", async () => {
		await fc.assert(
			fc.property(keys, fc.array(fc.nat(59)), (parts, cancellations) => {
				const queue = new LocalEvents();
				const events = parts.map(([atUs, rank, tie, sequence]) => createEvent(atUs, rank, sequence, tie));
				for (const [index, localEvent] of events.entries())
					index % 2 === 0 ? queue.push(localEvent) : queue.pushTimeout(localEvent);
				for (const index of cancellations) {
					const localEvent = events[index];
					if (localEvent !== undefined) queue.cancel(localEvent);
				}
				const pendingCount = events.filter(({ isCancelled }) => !isCancelled).length;
				expect(queue.size).toBe(pendingCount);
				let popped = 0;
				while (queue.pop() !== undefined) popped++;
				expect(popped).toBe(pendingCount);
			}),
			{ numRuns: 300, seed: 2 },
		);
	});

	test("cancelling a fired event has no effect", () => {
		const queue = new LocalEvents();
		const first = createEvent(1, 0, 1);
		const second = createEvent(2, 0, 2);
		queue.push(first);
		queue.push(second);
		queue.pop();
		queue.cancel(first);
		expect(queue.size).toBe(1);
		expect(queue.pop()).toBe(second);
	});

	test.each(["push", "pushTimeout"] as const)("cancelled timers do not accumulate (%s)", (push) => {
		const queue = new LocalEvents();
		const first = createEvent(0, 3, 0);
		queue[push](first);
		for (let i = 1; i < 100_000; i++) {
			const timer = createEvent(1_000_000 + i, 3, i);
			queue[push](timer);
			queue.cancel(timer);
		}
		expect(queue.storedCount).toBeLessThan(3_000);
		expect(queue.pending()).toEqual([first]);
	});

	test("rebuild reorders retimed events", () => {
		const queue = new LocalEvents();
		for (let i = 0; i < 20; i++) i < 10 ? queue.push(createEvent(i, 0, i)) : queue.pushTimeout(createEvent(i, 0, i));
		queue.rebuild((localEvent) => {
			localEvent.atUs = 100 - localEvent.atUs;
		});
		expect(queue.pop()?.sequence).toBe(19);
		expect(queue.peek()?.sequence).toBe(18);
	});
});
