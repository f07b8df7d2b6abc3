/**
 * The steps to a failure for which no fault is to blame: what the failing run has, and the run with its cheapest cure
 * lacks. A failure with a cause has the nodes' decisions instead. Pure.
 */
import type { Step } from "../../shared/batch/explanation.ts";
import { formatAccountTime } from "../../shared/time-text.ts";
import type { Cure } from "./cure-search.ts";
import { checkSteps, type FailureInRun, failedUsOf, toldUntilUs } from "./failure-course.ts";
import { trackOutages } from "./failures.ts";
import { describeHarms, harmsWithin, lastUsOf } from "./harm.ts";
import { logLineSteps } from "./log-lines.ts";
import type { ObservedRun } from "./observed-run.ts";
import type { TrackedFailure } from "./tracked-failure.ts";
import { invariantSteps, problemSteps, turningPointSteps } from "./turning-point-steps.ts";

/** For a check, the last outage up to its failure that the other run lacks. */
function relatedOutage(subject: FailureInRun, contrast: ObservedRun): TrackedFailure | undefined {
	const { tracked, failing, toleranceUs } = subject;
	if (tracked.failure.check === null) return tracked;
	const untilUs = Math.min(toldUntilUs(subject), tracked.failure.atUs + toleranceUs);
	return trackOutages(failing, toleranceUs).findLast(
		({ failure, outcomeIn }) => failure.atUs <= untilUs && outcomeIn(contrast).kind !== "same",
	);
}

function outageStep({ failure, harms }: TrackedFailure, untilUs: number): Step {
	const shown = harmsWithin(harms, { fromUs: 0, toUs: untilUs });
	const units = shown.flatMap((harm) => harm.units);
	const step = { kind: "symptom", nodes: [], index: null } as const;
	if (units.length === 0) return { ...step, atUs: failure.atUs, text: failure.title };
	// The experiments compare a displayed outage from the last fault or repair on, but users saw it before.
	const haveAllFailed = units.every(({ hasFailed }) => hasFailed);
	const timesUs = units.map(({ noticedUs, endUs }) => (haveAllFailed ? endUs : noticedUs));
	const atUs = timesUs.reduce((a, b) => Math.min(a, b));
	const last = formatAccountTime(lastUsOf(shown));
	const hasLastTime = haveAllFailed && last !== formatAccountTime(atUs);
	return { ...step, atUs, text: describeHarms(shown) + (hasLastTime ? `, the last at ${last}` : "") };
}

/** For a failure that no experiment prevented. After a fault, a problem may be unrelated to it, so none is listed. */
function stepsWithoutCure({ tracked, failing }: FailureInRun): readonly Step[] {
	const { atUs } = tracked.failure;
	if (failing.faults.some((fault) => fault.line !== "" && fault.atUs <= atUs)) return [];
	return [...problemSteps(failing, atUs), ...checkSteps(tracked)];
}

/** In order of time. */
export function measurementSteps(subject: FailureInRun, cure: Cure | undefined): readonly Step[] {
	if (!cure?.run) return stepsWithoutCure(subject);
	const { run: contrast, change } = cure;
	const { tracked } = subject;
	const untilUs = toldUntilUs(subject);
	const outage = relatedOutage(subject, contrast);
	const runs = { ...subject, contrast, failedUs: failedUsOf(subject) };
	const firstLossesUs = (outage?.harms ?? []).map(({ units }) =>
		units.reduce((us, { hasFailed, endUs }) => (hasFailed ? Math.min(us, endUs) : us), Number.POSITIVE_INFINITY),
	);
	const points = turningPointSteps(runs, { firstLossesUs, keeps: tracked.failure.check === null ? "first" : "last" });
	const symptomNodes = points.filter(({ kind }) => kind === "symptom").flatMap(({ nodes }) => nodes);
	const contrastName = change.kind === "combined" ? "without the changes" : `with “${change.setting}”`;
	const lastUs = Math.max(runs.failedUs, Math.min(lastUsOf(outage?.harms ?? []), untilUs));
	const steps: readonly Step[] = [
		...logLineSteps({ ...runs, reduced: null, contrastName }, { fromUs: 0, lastUs, untilUs }),
		...points,
		...invariantSteps(runs, Math.min(runs.failedUs + subject.toleranceUs, Math.max(runs.failedUs, untilUs))),
		...(outage === undefined ? [] : [{ ...outageStep(outage, untilUs), nodes: symptomNodes }]),
		...checkSteps(tracked),
	];
	return steps.toSorted((a, b) => a.atUs - b.atUs);
}
