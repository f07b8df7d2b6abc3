/** Tells a student the outcome of a design's test, and how many of its levels that earns. Pure. */
import { programErrorsCheck } from "../check/check.ts";
import { designLevels, levelsBefore } from "../design/levels.ts";
import { failureSentence } from "../failure-text/failure-text.ts";
import { pluralise } from "../plural.ts";
import type { DesignSummary, SearchFailure, SearchResult } from "../search/search-spec.ts";
import type { TestVerdict } from "./verdict.ts";

/** @param index of the first run that did not pass */
function levelsBeforeRun(index: number, { runsByFault: [firstFaultRuns = 0] }: DesignSummary): number {
	if (index === 0) return levelsBefore("works");
	return levelsBefore(index <= firstFaultRuns ? "one-fault" : "all-faults");
}

type Outcome = Pick<TestVerdict, "status" | "summary"> & Partial<TestVerdict> & { readonly levelsPassed: number };

function failureOutcome(failure: SearchFailure, levelsPassed: number): Outcome {
	const { seed, commands, check, happened, observed, evidence, design } = failure;
	const { faults = [], diagnosis = "" } = design ?? {};
	const when = faults.length === 0 ? "The design fails even without a fault." : faults.join(" ");
	// A service stops its node if something that it needs is missing, and its error says what.
	const [error] = (evidence ?? observed).split("\n");
	const result = check === programErrorsCheck.id ? `${error}.` : failureSentence(happened, failure);
	return {
		status: "failed",
		summary: `${when} ${result}`,
		explanation: diagnosis,
		seed,
		commands,
		cause: { faults: commands, notes: [] },
		// Shrinking can show that the fault played no part.
		levelsPassed: commands.length === 0 ? levelsBefore("works") : levelsPassed,
	};
}

function outcomeOf({ status, failure, tried }: SearchResult, design: DesignSummary, firstSeed: number): Outcome {
	const { cost, budget, runsByFault, randomRuns } = design;
	const { firstUndecided, unfinished, overLimitCommands: commands = [] } = tried;
	const seed = failure?.seed ?? firstSeed + tried.seeds - 1;
	const levelsPassed = levelsBeforeRun((firstUndecided?.seed ?? seed) - firstSeed, design);
	const undecidedText = `had nothing to judge: ${[...new Set(firstUndecided?.reasons)].join("; ")}.`;
	if (failure !== null) {
		const outcome = failureOutcome(failure, levelsPassed);
		if (firstUndecided === undefined) return outcome;
		return { ...outcome, summary: `${outcome.summary} In an earlier run, a check ${undecidedText}` };
	}
	const explanation = unfinished === undefined ? "" : `${unfinished.reason}.`;
	if (tried.errors > 0 || status !== "notFound")
		return { status: "incomplete", summary: "The test stopped before its last run.", explanation, levelsPassed: 0 };
	if (tried.overLimit > 0) {
		const summary = "A run of the design did not finish. Try fewer machines, or longer periods in their settings.";
		return { status: "overLimit", summary, explanation, seed, commands, levelsPassed };
	}
	if (firstUndecided !== undefined) return { status: "undecided", summary: `A check ${undecidedText}`, levelsPassed };
	const listedRuns = runsByFault.reduce((sum, count) => sum + count, 0);
	const random = randomRuns === 0 ? "" : `, and ${pluralise(randomRuns, "run")} with these faults at random times`;
	const survived = `It passed ${pluralise(listedRuns, "run")} with the task's faults in every place${random}.`;
	if (cost > budget) {
		const summary = `The design survives all faults, but it costs ${cost}, and the budget is ${budget}.`;
		return { status: "failed", summary, explanation: survived, levelsPassed: levelsBefore("budget") };
	}
	const summary = `The design survives all faults, and uses ${cost} of its budget of ${budget}.`;
	return { status: "passed", summary, explanation: survived, levelsPassed: designLevels.length };
}

export function designVerdict(result: SearchResult, design: DesignSummary, firstSeed: number): TestVerdict {
	const { levelsPassed, ...outcome } = outcomeOf(result, design, firstSeed);
	const diagnosis = result.failure?.design?.diagnosis ?? "";
	return {
		explanation: "",
		seed: null,
		commands: [],
		...outcome,
		design: { cost: design.cost, budget: design.budget, levelsPassed, diagnosis },
	};
}
