import { afterEach, beforeEach, describe, expect, it, vi } from "vitest";
import type { SeriesView } from "./contract-types.ts";
import { cooldownMs, SeriesFeed, type SeriesRequest } from "./series-feed.ts";

const requestUpTo = (toUs: number): SeriesRequest => ({ toUs, isCommitted: true, hasEnded: false });

describe("fetching chart series", () => {
	let resolvers: ((series: SeriesView | undefined) => void)[];
	const requested: number[] = [];
	const delivered: number[] = [];
	let feed: SeriesFeed;
	beforeEach(() => {
		vi.useFakeTimers();
		resolvers = [];
		requested.length = 0;
		delivered.length = 0;
		feed = new SeriesFeed({
			load(toUs) {
				requested.push(toUs);
				return new Promise((resolve) => resolvers.push(resolve));
			},
			onSeries: (_, { toUs }) => delivered.push(toUs),
		});
	});
	afterEach(() => vi.useRealTimers());
	const respond = async (): Promise<void> => {
		resolvers.shift()?.({} as SeriesView);
		await vi.advanceTimersByTimeAsync(0);
	};

	it("sends one request at a time, then the latest pending one after a cooldown", async () => {
		for (const toUs of [1, 2, 3]) feed.request(requestUpTo(toUs));
		expect(requested).toEqual([1]);
		await respond();
		expect(delivered).toEqual([1]);
		await vi.advanceTimersByTimeAsync(cooldownMs - 1);
		expect(requested).toEqual([1]);
		await vi.advanceTimersByTimeAsync(1);
		expect(requested).toEqual([1, 3]);
		await respond();
		await vi.advanceTimersByTimeAsync(10 * cooldownMs);
		expect(requested).toEqual([1, 3]);
		feed.request(requestUpTo(4));
		expect(requested).toEqual([1, 3, 4]);
	});

	it("continues after a failed request", async () => {
		feed.request(requestUpTo(1));
		feed.request(requestUpTo(2));
		resolvers.shift()?.(undefined);
		await vi.advanceTimersByTimeAsync(cooldownMs);
		expect(requested).toEqual([1, 2]);
		expect(delivered).toEqual([]);
	});

	it("sends and delivers nothing after close", async () => {
		feed.request(requestUpTo(1));
		feed.request(requestUpTo(2));
		feed.close();
		await respond();
		await vi.advanceTimersByTimeAsync(10 * cooldownMs);
		expect(requested).toEqual([1]);
		expect(delivered).toEqual([]);
	});
});
