import fc from "fast-check";
import { describe, expect, test } from "vitest";
import { LocalEvent, LocalEvents } from "./local-events.ts";
import { noTrace } from "./trace.ts";

function event(atUs: number, rank: number, sequence: number, tie = 0): LocalEvent {
	return new LocalEvent({ atUs, rank, tie, sequence, deadlineMonoUs: -1, name: -1, trace: noTrace, target: { due: () => undefined } });
}

const key = ({ atUs, rank, tie, sequence }: LocalEvent): readonly number[] => [atUs, rank, tie, sequence];

const keys = fc.uniqueArray(fc.tuple(fc.nat(5), fc.nat(3), fc.nat(2), fc.nat(30)), { maxLength: 60, selector: (parts) => parts.join() });

describe("LocalEvents", () => {
	test("pops events in key order regardless of insertion order", () => {
		fc.assert(
			fc.property(keys, (parts) => {
				const local = new LocalEvents();
				for (const [atUs, rank, tie, sequence] of parts) {
					if (sequence % 2 === 0) local.push(event(atUs, rank, sequence, tie));
					else local.pushTimeout(event(atUs, rank, sequence, tie));
				}
				const popped: (readonly number[])[] = [];
				for (let next = local.pop(); next !== undefined; next = local.pop()) popped.push(key(next));
				const sorted = parts.map((part) => [...part]).sort((a, b) => a.map((value, i) => value - (b[i] as number)).find((difference) => difference !== 0) ?? 0);
				expect(popped).toEqual(sorted);
			}),
			{ numRuns: 300, seed: 1 },
		);
	});

	test("excludes cancelled events from pop and size", () => {
		fc.assert(
			fc.property(keys, fc.array(fc.nat(59)), (parts, cancellations) => {
				const local = new LocalEvents();
				const events = parts.map(([atUs, rank, tie, sequence]) => event(atUs, rank, sequence, tie));
				for (const [index, localEvent] of events.entries()) index % 2 === 0 ? local.push(localEvent) : local.pushTimeout(localEvent);
				for (const index of cancellations) {
					const localEvent = events[index];
					if (localEvent !== undefined) local.cancel(localEvent);
				}
				const pendingCount = events.filter(({ cancelled }) => !cancelled).length;
				expect(local.size).toBe(pendingCount);
				let popped = 0;
				while (local.pop() !== undefined) popped++;
				expect(popped).toBe(pendingCount);
			}),
			{ numRuns: 300, seed: 2 },
		);
	});

	test("cancelling a fired event has no effect", () => {
		const local = new LocalEvents();
		const [first, second] = [event(1, 0, 1), event(2, 0, 2)];
		local.push(first);
		local.push(second);
		local.pop();
		local.cancel(first);
		expect(local.size).toBe(1);
		expect(local.pop()).toBe(second);
	});

	test.each(["push", "pushTimeout"] as const)("cancelled timers do not accumulate (%s)", (push) => {
		const local = new LocalEvents();
		const first = event(0, 3, 0);
		local[push](first);
		for (let i = 1; i < 100_000; i++) {
			const timer = event(1_000_000 + i, 3, i);
			local[push](timer);
			local.cancel(timer);
		}
		expect(local.storedCount).toBeLessThan(3_000);
		expect(local.pending()).toEqual([first]);
	});

	test("rebuild reorders retimed events", () => {
		const local = new LocalEvents();
		for (let i = 0; i < 20; i++) i < 10 ? local.push(event(i, 0, i)) : local.pushTimeout(event(i, 0, i));
		local.rebuild((localEvent) => {
			localEvent.atUs = 100 - localEvent.atUs;
		});
		expect(local.pop()?.sequence).toBe(19);
		expect(local.peek()?.sequence).toBe(18);
	});
});
