import { expect, test } from "vitest";
import { addSeed, nothingTried } from "../../engine/search/search-tally.ts";
import type { SearchResult, SearchSpec, SeedResult } from "../search/search-spec.ts";
import { testVerdict } from "./test-verdict.ts";

test("a pass groups the digits of its seeds, runs and faults", () => {
	const result: SearchResult = {
		status: "notFound",
		failure: null,
		checks: [],
		alreadyViolated: [],
		kinds: ["crash"],
		nodes: ["shop"],
		tried: {
			seeds: 1_000,
			runs: 1_224,
			faults: [{ kind: "crash", count: 1_532 }],
			undecidedRuns: 0,
			neverDecided: [],
			overLimit: 0,
			errors: 0,
			firstProblem: "",
		},
	};
	expect(testVerdict(result, { seeds: 1_000 } as SearchSpec)).toMatchObject({
		summary: "Passed 1,000 seeds: 1,224 runs with 1,532 faults.",
		explanation: "The program survived 1,532 crashes.",
	});
});

test.each<[SeedResult, string, string]>([
	[{ status: "overLimit", reason: "Any words", eventsMax: 50 }, "Seed 7 was stopped after 50 events.", "does too much"],
	[{ status: "overLimit", reason: "A lower limit", eventsMax: 40 }, "Seed 7 did not finish.", "A lower limit."],
	[{ status: "overLimit", reason: "It has more than 50 events" }, "Seed 7 did not finish.", "50 events."],
])("the exceeded limit decides an unfinished test's verdict, whatever the reason says: %j", (seed, summary, words) => {
	const spec = { firstSeed: 7, seeds: 1, testEventsMax: 50 } as SearchSpec;
	const result = { status: "notFound", failure: null, tried: addSeed(nothingTried, seed, 7, spec) } as SearchResult;
	expect(testVerdict(result, spec)).toMatchObject({ summary, explanation: expect.stringContaining(words) });
});

test("a search's result, which is exported, has no fields of a test", () => {
	const tried = addSeed(nothingTried, { status: "overLimit", reason: "Too slow" }, 7, {} as SearchSpec);
	expect(tried).toEqual({ ...nothingTried, seeds: 1, overLimit: 1, firstProblem: "seed 7: Too slow" });
});
