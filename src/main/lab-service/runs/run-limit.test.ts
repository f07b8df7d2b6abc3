import { expect, test } from "vitest";
import type { RunEntry } from "./run-entry.ts";
import { RunLimit } from "./run-limit.ts";

const recordedEntry = (runId: string): RunEntry => ({ id: runId, session: runId, live: null }) as unknown as RunEntry;

function limitFor(entries: Map<string, RunEntry>): RunLimit {
	return new RunLimit({
		all: () => [...entries.values()],
		starting: () => 0,
		isWatched: () => false,
		end: async () => {},
		forget: ({ id: runId }) => void entries.delete(runId),
	});
}

test("touching unknown runs does not grow the LRU list", () => {
	const limit = limitFor(new Map([["r1", recordedEntry("r1")]]));
	limit.touch("r1");
	for (let i = 2; i < 1_000; i++) limit.touch(`r${i}`);
	expect(limit.lruSize).toBe(1);
});

test("an evicted run leaves the LRU list, and touching it does not add it again", () => {
	const entries = new Map(Array.from({ length: 64 }, (_, i) => [`r${i}`, recordedEntry(`r${i}`)] as const));
	const limit = limitFor(entries);
	for (const run of entries.keys()) limit.touch(run);
	limit.touch("r0");
	limit.ensureEntrySlot();
	expect([entries.has("r0"), entries.has("r1"), limit.lruSize]).toEqual([true, false, 63]);
	limit.touch("r1");
	expect(limit.lruSize).toBe(63);
});
