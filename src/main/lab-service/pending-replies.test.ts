import { expect, onTestFinished, test, vi } from "vitest";
import { PendingReplies } from "./pending-replies.ts";

test("a late reply is delivered only if the timeout is disabled", async () => {
	vi.useFakeTimers();
	onTestFinished(() => void vi.useRealTimers());
	const [limited, unlimited] = [new PendingReplies<string>(), new PendingReplies<string>(null)];
	const results = Promise.allSettled([limited.waitFor(1), unlimited.waitFor(1)]);
	vi.advanceTimersByTime(600_000);
	for (const replies of [limited, unlimited]) replies.resolve(1, "moved");
	expect(await results).toMatchObject([{ reason: { message: "The run did not answer" } }, { value: "moved" }]);
});
