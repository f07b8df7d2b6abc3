/** Tests which range of the log the event list loads for a given time or event. */
import { expect, test } from "vitest";
import { LogBuilder } from "../../../../../../test/support/kernel/records.ts";
import { tinyPlan } from "../../../../../../test/support/kernel/tiny-plan.ts";
import { recordLengthWord } from "../../../../../shared/events/event-record.ts";
import { parseSearch, type SearchQuery } from "../../../../../shared/events/search-query.ts";
import { EventFeed, type FeedRun, lastAtOrBefore } from "./event-feed.ts";

const plan = tinyPlan({ nodes: { a: { services: ["store"] } }, links: [] }, new Map([["store", {} as never]]));
const intervalUs = 10;

interface PageRequest {
	readonly fromIndex: number | null;
	readonly toIndex: number | null;
	readonly fromUs: number | null;
	readonly limit: number;
	readonly backwards: boolean;
}

/** A growable fake log that serves `log.events`. It has an event every 10 us, and every thousandth is a crash. */
class FakeLog {
	readonly #log = new LogBuilder();
	requestCount = 0;

	constructor(eventCount: number) {
		this.grow(eventCount);
	}

	grow(eventCount: number): void {
		const from = this.#log.starts.length;
		for (let event = from; event < from + eventCount; event++)
			this.#log.add(event % 1_000 === 0 ? "nodeCrashed" : "timerFired", { atUs: event * intervalUs, node: 0 });
	}

	get run(): FeedRun {
		return {
			plan,
			queryLog: (async (_name: string, request: PageRequest) =>
				this.#respond(request)) as unknown as FeedRun["queryLog"],
		};
	}

	#respond({ fromIndex, toIndex, fromUs, limit, backwards }: PageRequest) {
		this.requestCount++;
		const { starts, buffer } = this.#log;
		const matching = starts
			.map((_, index) => index)
			.filter(
				(index) =>
					index >= (fromIndex ?? 0) && index <= (toIndex ?? starts.length) && index * intervalUs >= (fromUs ?? 0),
			);
		const page = backwards ? matching.slice(-limit) : matching.slice(0, limit);
		const words = page.flatMap((index) => {
			const start = starts[index] as number;
			return [...buffer.words.slice(start, start + (buffer.words[start + recordLengthWord] as number))];
		});
		const hasMore = page.length < matching.length;
		const nextIndex = !hasMore ? null : backwards ? (page[0] as number) - 1 : (page.at(-1) as number) + 1;
		return { indexes: page, words: new Uint8Array(new Int32Array(words).buffer), nextIndex, eventCount: starts.length };
	}
}

const createFeed = (log: FakeLog) => new EventFeed(log.run, parseSearch("", plan) as SearchQuery);
const indexes = (feed: EventFeed) => feed.store.get().rows.map(({ event }) => event.index);
const hasNoGap = (feed: EventFeed) =>
	indexes(feed).every((index, row, all) => row === 0 || index === (all[row - 1] as number) + 1);

test("seeking to a time loads the last event before it and its neighbours", async () => {
	const feed = createFeed(new FakeLog(20_000));
	for (const event of [19_000, 300, 12_345, 12_360, 0]) {
		await feed.show({ atUs: event * intervalUs + 3 });
		const { rows } = feed.store.get();
		const row = lastAtOrBefore(rows, event * intervalUs + 3);
		expect(rows[row]?.event.index).toBe(event);
		expect(rows[row + 1]?.event.index).toBe(event + 1);
		expect(hasNoGap(feed)).toBe(true);
	}
});

test("selecting an event loads it from anywhere in the log", async () => {
	const feed = createFeed(new FakeLog(20_000));
	await feed.show({ atUs: 199_990 });
	await feed.show({ index: 77 });
	expect(indexes(feed)).toContain(77);
	expect(indexes(feed)).toContain(76);
	expect(indexes(feed)).toContain(78);
});

test("of several targets requested during a load, only the last is loaded", async () => {
	const log = new FakeLog(20_000);
	const feed = createFeed(log);
	await Promise.all([19_000, 15_000, 9_000, 5_000].map((event) => feed.show({ atUs: event * intervalUs })));
	await feed.loadLater();
	expect(indexes(feed)).toContain(5_000);
	expect(log.requestCount).toBeLessThanOrEqual(7);
});

test("follows a growing log, even if it grows by more than a page", async () => {
	const log = new FakeLog(100);
	const feed = createFeed(log);
	await feed.show({ atUs: 100 * intervalUs });
	for (const addedCount of [5, 10_000]) {
		log.grow(addedCount);
		const total = (indexes(feed).at(-1) as number) + addedCount;
		await feed.show({ atUs: total * intervalUs });
		expect(indexes(feed).at(-1)).toBe(total);
		expect(hasNoGap(feed)).toBe(true);
	}
	expect(feed.store.get()).toMatchObject({ isLast: true });
});

test("rows evicted at one end are reloaded without a gap", async () => {
	const feed = createFeed(new FakeLog(30_000));
	await feed.show({ atUs: 299_990 });
	for (let page = 0; page < 55; page++) await feed.loadEarlier();
	expect(feed.store.get().isLast).toBe(false);
	await feed.loadLater();
	expect(hasNoGap(feed)).toBe(true);
	for (let page = 0; page < 25; page++) await feed.loadLater();
	await feed.loadEarlier();
	expect(hasNoGap(feed)).toBe(true);
});

test("a search with rare matches lists them all, because a short list cannot be scrolled for more", async () => {
	const feed = new EventFeed(new FakeLog(5_000).run, parseSearch("kind=nodeCrashed", plan) as SearchQuery);
	await feed.show({ atUs: 2_500 * intervalUs });
	expect(indexes(feed)).toEqual([0, 1_000, 2_000, 3_000, 4_000]);
});
