import { expect, test } from "vitest";
import { MemoryLog } from "../../../test/support/runs/memory-log.ts";
import { registry } from "../../os/registry.ts";
import { AccountIndex } from "./account-index.ts";
import type { ScanContext } from "./sliced-scan.ts";

const story = ["100ms crash server-1", "300ms restart server-1", "700ms cut client-1 server-1"];
const log = new MemoryLog("ping", { untilUs: 1_000_000, story });
const whole = { fromUs: 0, toUs: 1_000_000 };

const newIndex = (): AccountIndex => new AccountIndex(log.kernel.plan, registry);
const contextOf = (eventCount?: number, yieldControl = async (): Promise<void> => {}): ScanContext => ({
	log: () => log.open(eventCount),
	sliceEvents: 2,
	yieldControl,
});

test("the account is split at the requested time", async () => {
	const { points, later } = await newIndex().query(contextOf(), { fromUs: 0, toUs: 100_000 });
	expect(points.at(-1)).toMatchObject({ atUs: 100_000, text: "server-1 crashed" });
	expect(later.map(({ text }) => text)).toContain("server-1 restarted");
	expect(later.every(({ atUs }) => atUs > 100_000)).toBe(true);
});

test("a growing log, a cancelled query and interleaved queries give the account of a single read", async () => {
	const expected = await newIndex().query(contextOf(), whole);
	const index = newIndex();
	await index.query(contextOf(10), whole);
	const cancelled = contextOf(undefined, () => Promise.reject(new Error("cancelled")));
	await expect(index.query(cancelled, whole)).rejects.toThrow("cancelled");
	const replies = await Promise.all([index.query(contextOf(), whole), index.query(contextOf(), whole)]);
	expect(replies).toEqual([expected, expected]);
});
