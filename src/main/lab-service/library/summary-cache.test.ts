import { expect, test } from "vitest";
import { QuorateError, serialiseError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { SummaryCache } from "./summary-cache.ts";

const entry = { session: "a", bytes: 100, changedMs: 1 };
const flags = { isLive: false, hasThumbnail: false };

/** A cache whose reader fails with each of `codes` in turn. */
function failingCache(codes: readonly ConstructorParameters<typeof QuorateError>[0][]) {
	let reads = 0;
	const reader = {
		query: () => Promise.reject(new QuorateError(codes[reads++] ?? "internal", "no")),
	} as unknown as ReaderClient;
	return { summaries: new SummaryCache(reader, serialiseError), readCount: () => reads };
}

test("a damaged file is read once until it changes", async () => {
	const { summaries, readCount } = failingCache(["session-damaged"]);
	for (const changedMs of [1, 1, 1])
		expect((await summaries.get({ ...entry, changedMs }, "/a", flags)).problem?.code).toBe("session-damaged");
	expect(readCount()).toBe(1);
	await summaries.get({ ...entry, changedMs: 2 }, "/a", flags);
	expect(readCount()).toBe(2);
});

test("a transient error is not cached", async () => {
	const { summaries, readCount } = failingCache(["session-not-found", "session-locked", "session-damaged"]);
	for (const code of ["session-not-found", "session-locked", "session-damaged"])
		expect((await summaries.get(entry, "/a", flags)).problem?.code).toBe(code);
	expect(readCount()).toBe(3);
});
