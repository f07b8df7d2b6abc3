/**
 * The chain from a cause to its failure: what the system did, and what users saw. Each step is something that the
 * failing run has, and a run without the cause lacks. Pure.
 */
import {
	type ExplainedFailure,
	type ExplainedFault,
	effectsOf,
	type Step,
} from "../../application/batch/explanation.ts";
import { givesCommand } from "../../shared/command/command-source.ts";
import type { FaultPeriod } from "../../shared/health/health.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { formatAccountTime } from "../../shared/time-text.ts";
import { trackOutages } from "./failures.ts";
import { describeHarms, harmsWithin, lastUsOf } from "./harm.ts";
import { logLineSteps } from "./log-lines.ts";
import type { ObservedRun } from "./observed-run.ts";
import type { TrackedFailure } from "./tracked-failure.ts";
import { invariantSteps, problemSteps, turningPointSteps } from "./turning-point-steps.ts";

export interface Comparison {
	readonly plan: Plan;
	readonly tracked: TrackedFailure;
	readonly failing: ObservedRun;
	readonly contrast: ObservedRun;
	/** See `ComparedRuns`. */
	readonly reduced: ObservedRun | null;
	/** See `ComparedLines`. */
	readonly contrastName: string;
	/** The faults that `contrast` lacks, in order of time; none if it has other settings. */
	readonly faults: readonly ExplainedFault[];
	readonly toleranceUs: number;
	/** Nothing later is told: the displayed time, or the end of the run. */
	readonly shownUs: number;
}

/** The times that divide a chain. */
interface Course {
	readonly fromUs: number;
	/** The failure of a check, or the last loss of an outage. */
	readonly failedUs: number;
	/** The last sign of the failure. */
	readonly lastUs: number;
}

/** For a check, the last outage up to its failure that the other run lacks. */
function relatedOutage(comparison: Comparison, fromUs: number): TrackedFailure | undefined {
	const { tracked, failing, contrast, toleranceUs, shownUs } = comparison;
	if (tracked.failure.check === null) return tracked;
	const untilUs = Math.min(shownUs, tracked.failure.atUs + toleranceUs);
	return trackOutages(failing, toleranceUs).findLast(
		({ failure, outcomeIn }) =>
			failure.atUs >= fromUs && failure.atUs <= untilUs && outcomeIn(contrast).kind !== "same",
	);
}

function periodsOf(fault: ExplainedFault, { failing, plan }: Comparison): readonly FaultPeriod[] {
	return failing.faults.filter(
		(period) => period.line !== "" && effectsOf(fault).some((command) => givesCommand(command, period, plan)),
	);
}

function courseOf({ tracked, shownUs }: Comparison, fromUs: number, outage: TrackedFailure | undefined): Course {
	const ownLastUs = tracked.course === undefined ? tracked.lastUs : lastUsOf(tracked.harms);
	const failedUs = Math.min(ownLastUs, Math.max(shownUs, tracked.failure.atUs));
	return { fromUs, failedUs, lastUs: Math.max(failedUs, Math.min(lastUsOf(outage?.harms ?? []), shownUs)) };
}

function programSteps(comparison: Comparison, { fromUs, lastUs }: Course): readonly Step[] {
	const { plan, failing, contrast, reduced, contrastName, shownUs } = comparison;
	if (failing.logLines === undefined || contrast.logLines === undefined) return [];
	const runs = { failing: failing.logLines, contrast: contrast.logLines, reduced: reduced?.logLines };
	const times = {
		fromUs,
		lastUs: Math.min(lastUs, failing.untilUs - 1),
		limitUs: shownUs < failing.untilUs ? shownUs : null,
	};
	return logLineSteps({ plan, contrastName, ...runs }, times);
}

function outageStep({ failure, harms }: TrackedFailure, { shownUs }: Comparison, fromUs: number): Step {
	const shown = harmsWithin(harms, { fromUs, toUs: shownUs });
	const units = shown.flatMap((harm) => harm.units);
	// The experiments compare a displayed outage from the last fault or repair on, but users saw it before.
	const haveAllFailed = units.length > 0 && units.every(({ hasFailed }) => hasFailed);
	const timesUs = units.map(({ noticedUs, endUs }) => (haveAllFailed ? endUs : noticedUs)).filter((us) => us >= fromUs);
	const atUs = timesUs.length === 0 ? failure.atUs : timesUs.reduce((a, b) => Math.min(a, b));
	const step = { kind: "symptom", atUs, nodes: [], index: null } as const;
	if (units.length === 0) return { ...step, text: failure.title };
	const last = formatAccountTime(lastUsOf(shown));
	const hasLastTime = haveAllFailed && last !== formatAccountTime(atUs);
	return { ...step, text: describeHarms(shown) + (hasLastTime ? `, the last at ${last}` : "") };
}

function checkSteps({ failure: { check, atUs }, onset }: TrackedFailure): readonly Step[] {
	return check === null ? [] : [{ kind: "check", atUs, text: onset, nodes: [], index: null }];
}

/** For a failure that no experiment prevented. After a fault, a problem may be unrelated to it, so none is listed. */
export function stepsWithoutContrast({ tracked, failing }: Pick<Comparison, "tracked" | "failing">): readonly Step[] {
	const { atUs } = tracked.failure;
	if (failing.faults.some((fault) => fault.line !== "" && fault.atUs <= atUs)) return [];
	return [...problemSteps(failing, atUs), ...checkSteps(tracked)];
}

/** What a later fault does belongs to another failure, or to another witness. */
function beforeNextFault(comparison: Comparison): Comparison {
	const { tracked, failing, shownUs } = comparison;
	const next = failing.faults.find((fault) => fault.atUs > tracked.failure.atUs);
	return next === undefined ? comparison : { ...comparison, shownUs: Math.min(shownUs, next.atUs - 1) };
}

/** The time of the cause's last repair, if the failure came after it and went on well beyond it. */
function outlastedRepairUs(comparison: Comparison): number | undefined {
	const { faults, tracked, toleranceUs } = comparison;
	const periods = faults.flatMap((fault) => periodsOf(fault, comparison));
	const repairsUs = periods.flatMap(({ atUs, endUs }) => (endUs === null || endUs === atUs ? [] : [endUs]));
	const lastUs = Math.max(...repairsUs, ...periods.map(({ atUs }) => atUs));
	const isOutlasting = tracked.failure.atUs >= lastUs && tracked.lastUs > lastUs + toleranceUs;
	return repairsUs.includes(lastUs) && isOutlasting ? lastUs : undefined;
}

/** The steps are in order of time. The failure itself is always among them. */
export function chainToFailure(whole: Comparison): Pick<ExplainedFailure, "steps" | "outlastedUs"> {
	const comparison = beforeNextFault(whole);
	const { tracked, faults } = comparison;
	const { check } = tracked.failure;
	const fromUs = faults.flatMap(effectsOf)[0]?.atUs ?? 0;
	const outage = relatedOutage(comparison, fromUs);
	const course = courseOf(comparison, fromUs, outage);
	const period = { ...comparison, fromUs, failedUs: course.failedUs };
	const firstLossesUs = (outage?.harms ?? []).map(({ units }) =>
		units.reduce((us, { hasFailed, endUs }) => (hasFailed ? Math.min(us, endUs) : us), Number.POSITIVE_INFINITY),
	);
	const faultsUs = faults.flatMap((fault) => periodsOf(fault, comparison)).map((one) => one.atUs);
	const points = turningPointSteps(period, { firstLossesUs, faultsUs, keeps: check === null ? "first" : "last" });
	const symptomNodes = points.filter(({ kind }) => kind === "symptom").flatMap(({ nodes }) => nodes);
	const steps: readonly Step[] = [
		...programSteps(comparison, course),
		...points,
		...invariantSteps(period, comparison.shownUs),
		...(outage === undefined ? [] : [{ ...outageStep(outage, comparison, fromUs), nodes: symptomNodes }]),
		...checkSteps(tracked),
	];
	return { steps: steps.toSorted((a, b) => a.atUs - b.atUs), outlastedUs: outlastedRepairUs(comparison) };
}
