import { expect, test } from "vitest";
import type { SearchResult, SearchSpec } from "../../shared/search/search-spec.ts";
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
