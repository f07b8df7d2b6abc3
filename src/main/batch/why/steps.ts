/** The way from a cause to its failure: what the failing run has, and a run without the cause lacks. Pure. */
import type { Step } from "../../../application/batch/explanation.ts";
import { isFaultOrRepair } from "../../../shared/overview/phases.ts";
import { importances, type Occurrence } from "../../../shared/overview/turning-point.ts";
import { mostImportant, turningPointsAt } from "../../../shared/overview/turning-point-selection.ts";
import type { ObservedRun } from "./observed-run.ts";

export interface Comparison {
	readonly failing: ObservedRun;
	readonly contrast: ObservedRun;
	readonly fromUs: number;
	readonly failedUs: number;
	readonly toleranceUs: number;
}

const turningPointsMax = 5;
const invariantsMax = 2;

/** Not the sentence, because its numbers differ between any two runs. */
const keyOf = ({ topic, tone, nodes }: Occurrence): string => JSON.stringify([topic, tone, nodes[0]]);

const isRoutine = ({ tone, importance }: Occurrence): boolean =>
	tone === "progress" && importance === importances.minor;

/** Each occurrence of the other run cancels at most one, of the same kind and at about the same time. */
function unmatchedOccurrences({ failing, contrast, toleranceUs }: Comparison): readonly Occurrence[] {
	const unused = Map.groupBy(contrast.occurrences, keyOf);
	return failing.occurrences.filter((occurrence) => {
		const candidates = unused.get(keyOf(occurrence)) ?? [];
		const index = candidates.findIndex(({ atUs }) => Math.abs(atUs - occurrence.atUs) <= toleranceUs);
		candidates.splice(0, index + 1);
		return index < 0;
	});
}

function turningPointSteps(comparison: Comparison): readonly Step[] {
	// Faults and repairs are left out only afterwards, because folding must not cross them.
	const unmatched = new Set(unmatchedOccurrences(comparison).filter((one) => !isRoutine(one)));
	const occurrences = comparison.failing.occurrences.filter((one) => unmatched.has(one) || isFaultOrRepair(one));
	const points = turningPointsAt(occurrences, comparison.failedUs, comparison.fromUs).filter(
		(one) => !isFaultOrRepair(one),
	);
	// Of equally important ones, those nearest to the failure are kept.
	const kept = mostImportant(points.toReversed(), turningPointsMax).toReversed();
	return kept.map(({ atUs, text }) => ({ atUs, text }));
}

/** An invariant that is judged only at the end has no time, so it may have been violated before the failure. */
function invariantSteps({ failing, contrast, failedUs, toleranceUs }: Comparison): readonly Step[] {
	return failing.checks
		.filter(
			({ isAdded, result, atUs, isTimeExact }) =>
				isAdded && result === "failed" && (!isTimeExact || atUs <= failedUs + toleranceUs),
		)
		.filter(({ check }) => !contrast.checks.some((other) => other.check === check && other.result === "failed"))
		.sort((a, b) => a.atUs - b.atUs)
		.slice(0, invariantsMax)
		.map(({ atUs, title, observed }) => ({
			atUs,
			text: `the invariant “${title.replace(/\.$/, "")}” was violated: ${observed}`,
		}));
}

/** In order of time. */
export function stepsToFailure(comparison: Comparison): readonly Step[] {
	return [...turningPointSteps(comparison), ...invariantSteps(comparison)].sort((a, b) => a.atUs - b.atUs);
}
