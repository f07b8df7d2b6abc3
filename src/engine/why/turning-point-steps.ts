/** The turning points and violated invariants that a failing run has, and another run lacks. Pure. */

import { isFaultOrRepair } from "../../shared/account/phases.ts";
import { mostImportant, turningPointsAt } from "../../shared/account/turning-point-selection.ts";
import type { Step } from "../../shared/batch/explanation.ts";
import { importances, type Occurrence, type TurningPoint } from "../../shared/narration/turning-point.ts";
import type { ObservedRun } from "./observed-run.ts";

export interface ComparedRuns {
	readonly failing: ObservedRun;
	readonly contrast: ObservedRun;
	readonly failedUs: number;
	readonly toleranceUs: number;
}

export interface PointChoice {
	/** A problem that is told at one of these times is what users saw. */
	readonly firstLossesUs: readonly number[];
	/** Of equally important points. */
	readonly keeps: "first" | "last";
}

const turningPointsMax = 4;
const invariantsMax = 2;

/** Not the sentence, because its numbers differ between any two runs. */
const keyOf = ({ topic, tone, nodes }: Occurrence): string => JSON.stringify([topic, tone, nodes[0]]);

const isRoutine = ({ tone, importance }: Occurrence): boolean =>
	tone === "progress" && importance === importances.minor;

/**
 * Each occurrence of the other run cancels at most one, of the same kind and at about the same time. An outcome that the
 * other run never has, such as an abort for a new reason, is not cancelled.
 */
function unmatchedOccurrences(runs: ComparedRuns): readonly Occurrence[] {
	const { failing, contrast, failedUs, toleranceUs } = runs;
	const unused = Map.groupBy(contrast.occurrences, keyOf);
	const near = contrast.occurrences.filter(({ atUs }) => atUs <= failedUs + toleranceUs);
	const outcomes = new Set(near.map(({ commonText }) => commonText));
	return failing.occurrences.filter((occurrence) => {
		if (occurrence.commonText !== "" && !outcomes.has(occurrence.commonText)) return true;
		const candidates = unused.get(keyOf(occurrence)) ?? [];
		const index = candidates.findIndex(({ atUs }) => Math.abs(atUs - occurrence.atUs) <= toleranceUs);
		candidates.splice(0, index + 1);
		return index < 0;
	});
}

function toStep(kind: Step["kind"], { atUs, text, nodes, index }: TurningPoint): Step {
	return { kind, atUs, text, nodes, index: index === Number.MAX_SAFE_INTEGER ? null : index };
}

export function turningPointSteps(runs: ComparedRuns, choice: PointChoice): readonly Step[] {
	const { firstLossesUs, keeps } = choice;
	// Faults and repairs are left out only afterwards, because folding must not cross them.
	const unmatched = new Set(unmatchedOccurrences(runs).filter((one) => !isRoutine(one)));
	const occurrences = runs.failing.occurrences.filter((one) => unmatched.has(one) || isFaultOrRepair(one));
	const points = turningPointsAt(occurrences, runs.failedUs).filter((one) => !isFaultOrRepair(one));
	const symptoms = points.filter(({ tone, atUs }) => tone === "problem" && firstLossesUs.includes(atUs));
	const others = points.filter((point) => !symptoms.includes(point));
	const kept = mostImportant(keeps === "first" ? others : others.toReversed(), turningPointsMax);
	return [
		...others.filter((point) => kept.includes(point)).map((point) => toStep("reaction", point)),
		...symptoms.slice(0, 1).map((point) => toStep("symptom", point)),
	];
}

/** The first problem of each kind in a run that has no other to be compared with. */
export function problemSteps({ occurrences }: ObservedRun, untilUs: number): readonly Step[] {
	// A program error is reported as a fault.
	const problems = occurrences.filter(({ tone }) => tone === "problem" || tone === "fault");
	const firsts = [...Map.groupBy(problems, keyOf).values()].flatMap((group) => group.slice(0, 1));
	return mostImportant(turningPointsAt(firsts, untilUs), turningPointsMax).map((point) => toStep("reaction", point));
}

/** An invariant that is judged only at the end has no time, so it may have been violated before the failure. */
export function invariantSteps(
	{ failing, contrast }: Pick<ComparedRuns, "failing" | "contrast">,
	lastUs: number,
): readonly Step[] {
	return failing.checks
		.filter(
			({ isAdded, result, atUs, isTimeExact }) => isAdded && result === "failed" && (!isTimeExact || atUs <= lastUs),
		)
		.filter(({ check }) => !contrast.checks.some((other) => other.check === check && other.result === "failed"))
		.sort((a, b) => a.atUs - b.atUs)
		.slice(0, invariantsMax)
		.map(({ atUs, happened, observed }) => ({
			kind: "reaction",
			atUs,
			text: `${happened}: ${observed}`,
			nodes: [],
			index: null,
		}));
}
