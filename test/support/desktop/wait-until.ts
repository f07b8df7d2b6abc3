/** Waits for a state of another process. Unlike Vitest's helpers, it also works in scripts. */
import { setTimeout as delay } from "node:timers/promises";
import { eventually } from "../../browser/e2e/window-driver.ts";

const pollIntervalMs = 50;

type Pending = false | null | undefined;

/** @param describe names the awaited state after a timeout */
export async function waitUntil<Value>(
	read: () => Value | Pending | Promise<Value | Pending>,
	describe: () => string = () => String(read),
): Promise<Value> {
	const deadlineMs = performance.now() + eventually.timeout;
	for (;;) {
		const value = await read();
		if (value) return value;
		if (performance.now() > deadlineMs) throw new Error(`timed out waiting for ${describe()}`);
		await delay(pollIntervalMs);
	}
}
