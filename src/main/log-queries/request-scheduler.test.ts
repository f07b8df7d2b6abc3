/** Checks the scheduling order by recording each step that a request takes. */

import { describe, expect, test } from "vitest";
import type { WorkerRequest } from "../threads/worker-protocol.ts";
import type { QueryName } from "./log-reader.ts";
import { RequestScheduler } from "./request-scheduler.ts";

const createRequest = (id: number, query: QueryName): WorkerRequest => ({ id, name: query, params: null });

/** A fake reader whose requests take a given number of steps. */
class FakeReader {
	readonly trace: string[] = [];
	readonly scheduler: RequestScheduler;
	readonly #stepCounts: ReadonlyMap<number, number>;
	readonly #actions = new Map<string, () => void>();
	#finished = Promise.withResolvers<void>();
	#pendingCount = 0;

	constructor(steps: Readonly<Record<number, number>>) {
		this.#stepCounts = new Map(Object.entries(steps).map(([id, count]) => [Number(id), count]));
		this.scheduler = new RequestScheduler({
			handle: async ({ id }, yieldControl) => {
				try {
					for (let step = 1; step <= (this.#stepCounts.get(id) ?? 1); step++) {
						if (step > 1) await yieldControl();
						this.#record(`${id}.${step}`);
					}
					this.#record(`${id} answered`);
				} catch (error) {
					this.#record(`${id} ${(error as { readonly code?: string }).code}`);
				}
				this.#settle();
			},
			drop: ({ id }) => {
				this.#record(`${id} dropped`);
				this.#settle();
			},
			pollMessages: () => new Promise(setImmediate),
		});
	}

	enqueue(id: number, query: QueryName): void {
		this.#pendingCount++;
		this.scheduler.enqueue(createRequest(id, query));
	}

	/** Runs `action` right after `entry` is recorded. */
	afterEntry(entry: string, action: () => void): void {
		this.#actions.set(entry, action);
	}

	async finalTrace(): Promise<readonly string[]> {
		await this.#finished.promise;
		return this.trace;
	}

	#record(entry: string): void {
		this.trace.push(entry);
		this.#actions.get(entry)?.();
	}

	#settle(): void {
		if (--this.#pendingCount === 0) this.#finished.resolve();
	}
}

describe("log queries", () => {
	test("are interleaved round-robin", async () => {
		const reader = new FakeReader({ 1: 4, 2: 2 });
		reader.enqueue(1, "log.density");
		reader.enqueue(2, "log.view");
		expect(await reader.finalTrace()).toEqual(["1.1", "2.1", "1.2", "2.2", "2 answered", "1.3", "1.4", "1 answered"]);
	});

	test("alternate between new and running queries", async () => {
		const reader = new FakeReader({ 1: 3, 2: 3 });
		reader.enqueue(1, "log.density");
		reader.enqueue(2, "log.series");
		reader.afterEntry("2.1", () => {
			for (const id of [11, 12, 13]) reader.enqueue(id, "log.events");
		});
		const trace = await reader.finalTrace();
		expect(trace.filter((entry) => !entry.endsWith("answered"))).toEqual([
			"1.1",
			"2.1",
			"1.2",
			"11.1",
			"2.2",
			"12.1",
			"1.3",
			"13.1",
			"2.3",
		]);
	});

	test("an exclusive request waits for running queries, then runs alone", async () => {
		const reader = new FakeReader({ 1: 3, 2: 2, 5: 2, 6: 2 });
		reader.enqueue(1, "log.density");
		reader.enqueue(2, "forget");
		reader.afterEntry("2.1", () => reader.enqueue(6, "log.view"));
		const trace = await reader.finalTrace();
		expect(trace).toEqual(["1.1", "1.2", "1.3", "1 answered", "2.1", "2.2", "2 answered", "6.1", "6.2", "6 answered"]);
	});

	test("run without interleaving behind a waiting exclusive request, so that it does not starve", async () => {
		const reader = new FakeReader({ 1: 3, 3: 100, 4: 100 });
		reader.enqueue(1, "log.density");
		reader.enqueue(2, "forget");
		reader.enqueue(3, "log.series");
		reader.afterEntry("1.2", () => reader.enqueue(4, "log.series"));
		const trace = await reader.finalTrace();
		const indexOf = (entry: string): number => trace.indexOf(entry);
		expect([indexOf("3.100") - indexOf("3.1"), indexOf("4.100") - indexOf("4.1")]).toEqual([99, 99]);
		expect([indexOf("3.1") < indexOf("1.3"), indexOf("1 answered") < indexOf("2.1")]).toEqual([true, true]);
	});
});

describe("cancellation", () => {
	test("drops a queued request, and stops a running one at its next yield", async () => {
		const reader = new FakeReader({ 1: 1_000, 2: 3 });
		reader.enqueue(1, "log.series");
		reader.enqueue(2, "log.view");
		reader.enqueue(3, "log.view");
		reader.afterEntry("2.1", () => {
			for (const id of [1, 3]) reader.scheduler.cancel(id);
		});
		expect(await reader.finalTrace()).toEqual(["1.1", "2.1", "3 dropped", "1 cancelled", "2.2", "2.3", "2 answered"]);
	});

	test("also stops a query that runs without interleaving", async () => {
		const reader = new FakeReader({ 1: 2, 3: 1_000 });
		reader.enqueue(1, "log.density");
		reader.enqueue(2, "forget");
		reader.enqueue(3, "log.series");
		reader.afterEntry("3.4", () => reader.scheduler.cancel(3));
		const trace = await reader.finalTrace();
		expect(trace.filter((entry) => entry.startsWith("3"))).toEqual(["3.1", "3.2", "3.3", "3.4", "3 cancelled"]);
		expect(trace.at(-1)).toBe("2 answered");
	});

	test("prevents the start of a request, and has no effect on a finished one", async () => {
		const reader = new FakeReader({});
		reader.enqueue(1, "log.series");
		reader.enqueue(2, "log.view");
		reader.scheduler.cancel(1);
		reader.afterEntry("2 answered", () => reader.scheduler.cancel(2));
		expect(await reader.finalTrace()).toEqual(["1 dropped", "2.1", "2 answered"]);
	});
});

describe("the timers", () => {
	test("are resumed only when the other queries are answered", async () => {
		const reader = new FakeReader({ 1: 3, 2: 4 });
		reader.enqueue(1, "log.timers");
		reader.enqueue(2, "log.timeline");
		const trace = await reader.finalTrace();
		expect(trace).toEqual(["1.1", "2.1", "2.2", "2.3", "2.4", "2 answered", "1.2", "1.3", "1 answered"]);
	});

	test("do not delay the search for a cause", async () => {
		const reader = new FakeReader({ 1: 100 });
		reader.enqueue(1, "log.timers");
		reader.enqueue(2, "shownRun");
		expect((await reader.finalTrace()).slice(0, 3)).toEqual(["1.1", "2.1", "2 answered"]);
	});
});
