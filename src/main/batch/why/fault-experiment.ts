/** Finds the faults that one failure needs, with the shrinker of the search. Pure. */
import type { ExplainedFault, FaultFindings, Outcome } from "../../../application/batch/explanation.ts";
import { minimise } from "../../../core/fault-search/shrink.ts";
import { type Experiments, follow, type TrialCache, type TrialRequest } from "../trials.ts";
import type { TrackedFailure } from "./failures.ts";
import type { ObservedRun } from "./observed-run.ts";
import type { Suspect, Suspects, Trial } from "./saved-run.ts";

export type WhyStep = TrialRequest<Trial, ObservedRun>;
export type WhyRuns = TrialCache<Trial, ObservedRun, WhyStep>;
export type Trials<Result> = Experiments<WhyStep, ObservedRun, Result>;

type Faults = readonly Suspect[];

export interface FaultResult {
	readonly findings: FaultFindings;
	/** The run without the causes, and the time of their first fault; null if there is no cause. */
	readonly contrast: { readonly run: ObservedRun | null; readonly fromUs: number } | null;
}

/** Runs that look for a further cause. */
const exclusionsMax = 12;
/** A smaller difference is mostly a shift of the timing. */
const worseningRatioMin = 0.25;
/** With more faults that are not needed, only their joint effect is measured. */
const worseningTestsMax = 8;

const without = (faults: Faults, omitted: Faults): Faults => faults.filter((fault) => !omitted.includes(fault));
const describe = (faults: Faults): readonly ExplainedFault[] => faults.map(({ fault }) => fault);

export class FaultExperiment {
	readonly #tracked: TrackedFailure;
	readonly #suspects: Suspects;
	readonly #runs: WhyRuns;

	/** @param suspects all of them together must give the failure */
	constructor(tracked: TrackedFailure, suspects: Suspects, runs: WhyRuns) {
		this.#tracked = tracked;
		this.#suspects = suspects;
		this.#runs = runs;
	}

	*run(causesMax: number): Trials<FaultResult> {
		const { all, trialWith } = this.#suspects;
		const sets = yield* this.#smallestSets(causesMax);
		const undecided = yield* this.#undecidedWithout(sets);
		const involved = all.filter((fault) => sets.some((set) => set.includes(fault)));
		const blamed = without(involved, undecided);
		const notNeeded = without(all, involved);
		const [reducedRun = null, contrastRun = null] = yield* this.#runs.all(
			[involved, without(all, blamed)].map(trialWith),
		);
		const reduced = this.#tracked.outcomeIn(reducedRun);
		const findings = {
			causes: sets.filter((set) => set.some((fault) => blamed.includes(fault))).map(describe),
			failsWithoutFaults: involved.length === 0,
			undecidedWithout: describe(undecided),
			withoutCauses: blamed.length === 0 ? null : this.#tracked.outcomeIn(contrastRun),
			notNeeded: describe(notNeeded),
			amountWithoutOthers: reduced.kind === "same" ? reduced.amount : "",
			worsening: this.#isMilder(reduced) ? yield* this.#worsening(notNeeded) : [],
		};
		return { findings, contrast: blamed[0] === undefined ? null : { run: contrastRun, fromUs: blamed[0].atUs } };
	}

	#firstFailing(lists: readonly Faults[]): Trials<number> {
		const isSame = (run: ObservedRun | null): boolean => this.#tracked.outcomeIn(run).kind === "same";
		return this.#runs.firstIndex(lists.map(this.#suspects.trialWith), isSame);
	}

	*#outcomes(lists: readonly Faults[]): Trials<readonly Outcome[]> {
		const runs = yield* this.#runs.all(lists.map(this.#suspects.trialWith));
		return runs.map((run) => this.#tracked.outcomeIn(run));
	}

	#minimise(faults: Faults): Trials<Faults> {
		return follow(minimise(faults), (lists) => this.#firstFailing(lists));
	}

	/** @returns null if the faults before the failure do not give it */
	*#minimiseEarlier(faults: Faults): Trials<Faults | null> {
		const fewest = yield* this.#minimise(faults.filter(({ atUs }) => atUs <= this.#tracked.failure.atUs));
		return (yield* this.#firstFailing([fewest])) === 0 ? fewest : null;
	}

	/**
	 * A further set must lack one fault of each known set, so these combinations are left out in turn.
	 * @source Reiter: A Theory of Diagnosis from First Principles (Artificial Intelligence 1987), the hitting set tree
	 */
	*#smallestSets(causesMax: number): Trials<readonly Faults[]> {
		const { all } = this.#suspects;
		// A repeat did nothing in the saved run, but would stand in for the fault that it repeats.
		const effective = all.filter(({ commands }) => commands?.isRepeat !== true);
		// A history that is judged at the end can depend on faults after its conflict.
		const first = (yield* this.#minimiseEarlier(effective)) ?? (yield* this.#minimise(all));
		const sets = [first];
		let exclusions: readonly Faults[] = first.slice(0, exclusionsMax).map((fault) => [fault]);
		while (exclusions.length > 0 && sets.length < causesMax) {
			const lists = exclusions.map((excluded) => without(effective, excluded));
			const index = yield* this.#firstFailing(lists);
			if (index < 0) break;
			const found = yield* this.#minimiseEarlier(lists[index] as Faults);
			if (found === null) {
				exclusions = exclusions.slice(index + 1);
				continue;
			}
			sets.push(found);
			const extend = (excluded: Faults): readonly Faults[] =>
				found.some((fault) => excluded.includes(fault)) ? [excluded] : found.map((fault) => [...excluded, fault]);
			exclusions = exclusions.slice(index).flatMap(extend).slice(0, exclusionsMax);
		}
		// Faults can mask each other, so a set may contain a later one although no single fault could leave it.
		return sets.filter((set) => !sets.some((other) => other !== set && without(other, set).length === 0));
	}

	/** The shrinker has made these runs already. */
	*#undecidedWithout(sets: readonly Faults[]): Trials<Faults> {
		const outcomes = yield* this.#outcomes(sets.flatMap((set) => set.map((fault) => without(set, [fault]))));
		return [...new Set(sets.flat().filter((_, index) => outcomes[index]?.kind === "undecided"))];
	}

	#isMilder(outcome: Outcome): outcome is Extract<Outcome, { kind: "same" }> {
		return outcome.kind === "same" && outcome.severity < this.#tracked.severity * (1 - worseningRatioMin);
	}

	*#worsening(notNeeded: Faults): Trials<FaultFindings["worsening"]> {
		if (notNeeded.length > worseningTestsMax) return [];
		const outcomes = yield* this.#outcomes(notNeeded.map((fault) => without(this.#suspects.all, [fault])));
		return notNeeded.flatMap(({ fault }, index) => {
			const outcome = outcomes[index] as Outcome;
			return this.#isMilder(outcome) ? [{ fault, amountWithout: outcome.amount }] : [];
		});
	}
}
