/** Adds up what a search has tried. Pure. */

import { type FaultKind, faultKinds, scheduledFaultLine } from "../../shared/search/fault-kinds.ts";
import { isTest, type SearchSpec, type SearchTried, type SeedResult } from "../../shared/search/search-spec.ts";

export const nothingTried: SearchTried = {
	seeds: 0,
	runs: 0,
	faults: [],
	undecidedRuns: 0,
	neverDecided: [],
	overLimit: 0,
	errors: 0,
	firstProblem: "",
};

/** Sums the counts of each kind, in the order of `faultKinds`. */
export function sumByKind(
	counts: readonly { readonly kind: FaultKind | null; readonly count: number }[],
): SearchTried["faults"] {
	return faultKinds
		.map((kind) => ({ kind, count: counts.reduce((sum, entry) => sum + (entry.kind === kind ? entry.count : 0), 0) }))
		.filter(({ count }) => count > 0);
}

export function addSeed(tried: SearchTried, result: SeedResult, seed: number, spec: SearchSpec): SearchTried {
	const seeds = tried.seeds + 1;
	if (result.status !== "finished") {
		const counter = result.status === "error" ? "errors" : "overLimit";
		const commands = result.faults && { overLimitCommands: result.faults.map(scheduledFaultLine) };
		const sources = result.sources && { sources: result.sources };
		return {
			...tried,
			...commands,
			...(isTest(spec) && { unfinished: { reason: result.reason, eventsMax: result.eventsMax ?? null, ...sources } }),
			seeds,
			[counter]: tried[counter] + 1,
			firstProblem: tried.firstProblem || `seed ${seed}: ${result.reason}`,
		};
	}
	const { undecidedReasons: reasons = [] } = result;
	return {
		...(reasons.length > 0 && { firstUndecided: { seed, reasons } }),
		...tried,
		seeds,
		runs: tried.runs + result.runs,
		faults: sumByKind([...tried.faults, ...result.faults]),
		undecidedRuns: tried.undecidedRuns + result.undecidedRuns,
		neverDecided:
			tried.runs === 0 ? result.undecided : tried.neverDecided.filter((id) => result.undecided.includes(id)),
	};
}
