import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LabClient } from "../../../../../contract/client.ts";
import { statusIntervalMs } from "../../../../../contract/pushes.ts";
import { QuorateError } from "../../../../../shared/errors.ts";
import { LatestFactsFeed } from "./latest-facts-feed.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp(entryCount: number) {
	const call = vi.fn(() => Promise.resolve({ entries: Array.from({ length: entryCount }) }));
	const answeredTimes: (number | null)[] = [];
	const fail = vi.fn();
	const feed = new LatestFactsFeed({
		client: { call } as unknown as LabClient,
		runId: "r1",
		names: [0],
		fail,
		onFacts: (_, { atUs }) => answeredTimes.push(atUs),
	});
	return { call, fail, answeredTimes, request: (atUs: number) => feed.request({ atUs, version: 0 }) };
}

test("reports a failed request, and repeats neither it nor an answered one", async () => {
	const { call, fail, answeredTimes, request } = setUp(0);
	const error = new QuorateError("session-damaged", "A block is damaged");
	call.mockRejectedValueOnce(error);
	for (const atUs of [1, 1, 2, 2]) {
		request(atUs);
		await vi.advanceTimersByTimeAsync(10_000);
	}
	expect([call.mock.calls.length, fail.mock.calls, answeredTimes]).toEqual([2, [[error]], [2]]);
});

test("backs off after a large response", async () => {
	const { answeredTimes, request } = setUp(10_000);
	for (const atUs of [1, 2, 3]) request(atUs);
	await vi.advanceTimersByTimeAsync(2 * statusIntervalMs + 999);
	expect(answeredTimes).toEqual([1]);
	await vi.advanceTimersByTimeAsync(1);
	expect(answeredTimes).toEqual([1, 3]);
});
