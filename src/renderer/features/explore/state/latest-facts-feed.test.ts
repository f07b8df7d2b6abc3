import { afterEach, beforeEach, expect, test, vi } from "vitest";
import type { LabClient } from "../../../../shared/contract/client.ts";
import { statusIntervalMs } from "../../../../shared/contract/pushes.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { LatestFactsFeed } from "./latest-facts-feed.ts";

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

function setUp(entryCount: number) {
	const call = vi.fn(() => Promise.resolve({ entries: Array.from({ length: entryCount }) }));
	const answeredTimes: (number | null)[] = [];
	const feed = new LatestFactsFeed({
		client: { call } as unknown as LabClient,
		runId: "r1",
		names: [0],
		onFacts: (_, { atUs }) => answeredTimes.push(atUs),
	});
	return { call, answeredTimes, request: (atUs: number) => feed.request({ atUs, version: 0 }) };
}

test("retries a failed request and does not repeat an answered one", async () => {
	const { call, answeredTimes, request } = setUp(0);
	call.mockRejectedValueOnce(new QuorateError("session-not-found", "Not committed"));
	request(1);
	await vi.advanceTimersByTimeAsync(10_000);
	request(1);
	expect([call.mock.calls.length, answeredTimes]).toEqual([2, [1]]);
});

test("backs off after a large response", async () => {
	const { answeredTimes, request } = setUp(10_000);
	for (const atUs of [1, 2, 3]) request(atUs);
	await vi.advanceTimersByTimeAsync(2 * statusIntervalMs + 999);
	expect(answeredTimes).toEqual([1]);
	await vi.advanceTimersByTimeAsync(1);
	expect(answeredTimes).toEqual([1, 3]);
});
