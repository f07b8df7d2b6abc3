import { expect, onTestFinished, test, vi } from "vitest";
import { PendingReplies } from "./pending-replies.ts";

test("a late reply is delivered only if the timeout is disabled", async () => {
	vi.useFakeTimers();
	onTestFinished(() => void vi.useRealTimers());
	const withTimeout = new PendingReplies<string>();
	const withoutTimeout = new PendingReplies<string>(null);
	const results = Promise.allSettled([withTimeout.waitFor(1), withoutTimeout.waitFor(1)]);
	vi.advanceTimersByTime(600_000);
	for (const replies of [withTimeout, withoutTimeout]) replies.resolve(1, "moved");
	expect(await results).toMatchObject([{ reason: { message: "The run did not answer" } }, { value: "moved" }]);
});
