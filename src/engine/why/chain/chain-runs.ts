/** Makes the runs that the chains compare. They record every message, so they come after the first causes. Pure. */

import {
	blamedFaults,
	type ExplainedFailure,
	type ExplainedFault,
	effectsOf,
	type Step,
} from "../../../application/batch/explanation.ts";
import { type FailureInRun, harmStep, harmUsOf, outlastedRepairUs } from "../failure-course.ts";
import type { FaultResult } from "../fault-experiment.ts";
import { logLineSteps } from "../log-lines.ts";
import { type Suspects, savedTrial } from "../saved-run.ts";
import type { TrackedFailure } from "../tracked-failure.ts";
import { invariantSteps } from "../turning-point-steps.ts";
import type { Trials, WhyRuns } from "../why-runs.ts";
import { chainSteps } from "./chain.ts";
import { shiftUs } from "./differences.ts";
import { chainStartOf } from "./fault-steps.ts";
import type { TraceRequest } from "./tracer.ts";

/** A failure for which some faults are to blame. */
export interface BlamedFailure extends FailureInRun {
	readonly findings: FaultResult["findings"];
	readonly contrast: NonNullable<FaultResult["contrast"]>;
	/** Those that the findings are about. */
	readonly suspects: Suspects;
}

type Chain = Pick<ExplainedFailure, "steps" | "chainTwins" | "outlastedUs">;

/** Of a larger cause, only the first fault and the last ones are followed, and they share one twin. */
const followedFaultsMax = 3;

const firstUsOf = (faults: readonly ExplainedFault[]): number => faults.flatMap(effectsOf)[0]?.atUs ?? 0;

function twinsOf({ findings, contrast }: BlamedFailure): NonNullable<Chain["chainTwins"]> {
	if (contrast.faults.length === 1) return "fault";
	return findings.causes.length === 1 && contrast.faults.length <= followedFaultsMax ? "eachFault" : "allFaults";
}

/** The faults of the cause that was complete first, in order of time. */
function toldFaults(failure: BlamedFailure): readonly ExplainedFault[] {
	const completedUs = (cause: readonly ExplainedFault[]): number => Math.max(...cause.map((one) => firstUsOf([one])));
	const [cause = []] = blamedFaults(failure.findings).toSorted((a, b) => completedUs(a) - completedUs(b));
	return failure.contrast.faults.filter((fault) => cause.includes(fault) && firstUsOf([fault]) <= harmUsOf(failure));
}

function followedFaults(failure: BlamedFailure): readonly ExplainedFault[] {
	const faults = toldFaults(failure);
	return faults.filter((_, position) => position === 0 || position > faults.length - followedFaultsMax);
}

/** A link can be about a fault that is not followed, so the chain names those too, unless they are many. */
function unfollowedSteps(failure: BlamedFailure): readonly Step[] {
	const followed = followedFaults(failure);
	const others = toldFaults(failure).filter((fault) => !followed.includes(fault));
	if (others.length > followedFaultsMax) return [];
	return others.flatMap((fault) =>
		chainStartOf(fault, failure, harmUsOf(failure)).steps.filter(({ isFault }) => isFault),
	);
}

/** What the trace lacks: the lines that programs log, and the invariants that the lab does not check. */
function measuredSteps(failure: BlamedFailure): readonly Step[] {
	const { faults, run: contrast, reducedRun: reduced } = failure.contrast;
	if (contrast === null) return [];
	const harmUs = harmUsOf(failure);
	const runs = { ...failure, contrast, reduced };
	const contrastName = faults.length === 1 ? "without the fault" : "without the faults";
	const fromUs = firstUsOf(faults);
	const steps = [
		...logLineSteps({ ...runs, contrastName }, { fromUs, lastUs: harmUs, untilUs: failure.shownUs }),
		...invariantSteps(runs, harmUs),
	];
	return steps.filter(({ atUs }) => atUs >= fromUs && atUs <= harmUs);
}

/** @param links if they tell nothing but the faults, the chain is only its harm */
function toChain(failure: BlamedFailure, links: readonly Step[]): Chain {
	const { faults } = failure.contrast;
	// Of two steps at one time, a fault comes first, and the others keep the order of their path.
	const ordered = links.toSorted((a, b) => a.atUs - b.atUs || Number(b.isFault ?? 0) - Number(a.isFault ?? 0));
	return {
		steps: [...(links.every(({ isFault }) => isFault) ? [] : ordered), harmStep(failure, firstUsOf(faults))],
		chainTwins: twinsOf(failure),
		outlastedUs: outlastedRepairUs(failure, faults),
	};
}

/** One period for all failures, so that they share their runs. */
function traceRequestOf(failures: readonly BlamedFailure[]): TraceRequest {
	const [{ failing }] = failures as [BlamedFailure];
	return {
		fromUs: Math.min(...failures.map(({ contrast }) => firstUsOf(contrast.faults))),
		untilUs: Math.min(failing.untilUs, Math.max(...failures.map(harmUsOf)) + shiftUs + 1),
		evidence: failing.checks.flatMap(({ evidence }) => evidence),
	};
}

/** A further cause changes the twins, and can change the faults that are followed. */
const keyOf = (failure: BlamedFailure): string =>
	JSON.stringify([twinsOf(failure), failure.contrast.faults, followedFaults(failure)]);

export class Chains {
	readonly #runs: WhyRuns;
	readonly #links = new Map<TrackedFailure, { readonly key: string; readonly steps: readonly Step[] }>();

	constructor(runs: WhyRuns) {
		this.#runs = runs;
	}

	/** Only the harm, until `find` has finished for these causes. */
	of(failure: BlamedFailure): Chain {
		const known = this.#links.get(failure.tracked);
		return toChain(failure, known?.key === keyOf(failure) ? known.steps : []);
	}

	/** @param all the run's failures that have a cause */
	*find(failure: BlamedFailure, all: readonly BlamedFailure[]): Trials<void> {
		const { tracked, suspects, contrast } = failure;
		const key = keyOf(failure);
		if (this.#links.get(tracked)?.key === key) return;
		const faults = followedFaults(failure);
		const omittedWith = (fault: ExplainedFault): readonly ExplainedFault[] =>
			twinsOf(failure) === "eachFault" ? [fault] : contrast.faults;
		const trials = faults.map((fault) =>
			suspects.trialWith(suspects.all.filter((suspect) => !omittedWith(fault).includes(suspect.fault))),
		);
		const [failing, ...others] = yield* this.#runs.traced([savedTrial, ...trials], traceRequestOf(all));
		if (failing?.traced === undefined) return;
		const twins = faults.flatMap((fault, position) => {
			const run = others[position]?.traced;
			return run === undefined ? [] : { fault, run, divergesUs: firstUsOf(omittedWith(fault)) };
		});
		this.#links.set(tracked, {
			key,
			steps: [...chainSteps(failure, failing.traced, twins), ...unfollowedSteps(failure), ...measuredSteps(failure)],
		});
	}
}
