/**
 * The chain from a cause to its failure: what the system did, what users saw, and why that outlasted the repair. Each
 * step is something that the failing run has, and a run without the cause lacks. Pure.
 */
import {
	type ExplainedFailure,
	type ExplainedFault,
	effectsOf,
	type Step,
} from "../../application/batch/explanation.ts";
import { givesCommand } from "../../shared/command/command-source.ts";
import type { FaultPeriod } from "../../shared/overview/health.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { planIndexOf } from "../../shared/plan/plan-index.ts";
import type { Quantity } from "../../shared/service/quantity.ts";
import { formatAccountTime } from "../../shared/time-text.ts";
import { type ComparedPeriod, type Difference, type MeasuredPair, quantityDifferences } from "./differences.ts";
import { type TrackedFailure, trackOutages } from "./failures.ts";
import { describeHarms, harmsWithin, lastUsOf } from "./harm.ts";
import type { ObservedRun } from "./observed-run.ts";
import { invariantSteps, problemSteps, turningPointSteps } from "./turning-point-steps.ts";

export interface Comparison {
	readonly plan: Plan;
	readonly tracked: TrackedFailure;
	readonly failing: ObservedRun;
	readonly contrast: ObservedRun;
	/** See `ComparedRuns`. */
	readonly reduced: ObservedRun | null;
	/** See `MeasuredPair`. */
	readonly quantities: readonly Quantity[];
	/** See `MeasuredPair`. */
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
	/** The end of the last fault; null unless the failure went on well beyond it. */
	readonly repairedUs: number | null;
	/** The last sign of the failure. */
	readonly lastUs: number;
}

const quantityStepsMax = 3;
const aftermathStepsMax = 2;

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

/** Null if one of the faults was never repaired, or does damage that stays, like a wipe. */
function repairTimeUs(comparison: Comparison): number | null {
	let repairedUs: number | null = null;
	for (const fault of comparison.faults) {
		const periods = periodsOf(fault, comparison);
		if (periods.length === 0) return null;
		for (const { atUs, endUs } of periods) {
			if (endUs === null || endUs === atUs) return null;
			repairedUs = Math.max(repairedUs ?? 0, endUs);
		}
	}
	return repairedUs;
}

function courseOf(comparison: Comparison, fromUs: number, outage: TrackedFailure | undefined): Course {
	const { tracked, toleranceUs, shownUs } = comparison;
	const failedUs = Math.min(tracked.lastUs, Math.max(shownUs, tracked.failure.atUs));
	const lastUs = Math.max(failedUs, Math.min(outage?.lastUs ?? 0, shownUs));
	const repairedUs = repairTimeUs(comparison);
	const isOutlasted = repairedUs !== null && lastUs > repairedUs + toleranceUs;
	return { fromUs, failedUs, lastUs, repairedUs: isOutlasted ? repairedUs : null };
}

function toStep(kind: Step["kind"], { atUs, nodes, text }: Difference, fromUs: number, plan: Plan): Step {
	const indices = nodes.flatMap((name) => planIndexOf(plan).vertexOf(name) ?? []);
	return { kind, atUs: Math.max(atUs, fromUs), text, nodes: indices, index: null };
}

/** A duration is known only when it is over, which can be after the repair although the fault caused the wait. */
const isDuration = ({ unit }: Quantity): boolean => unit === "us";
const isProgress = (quantity: Quantity): boolean => quantity.isProgress === true;
const isEffort = (quantity: Quantity): boolean => !isDuration(quantity) && !isProgress(quantity);

/**
 * The first message that the fault destroyed and that its sender did not repeat. Unless the work of one of the two nodes
 * stalled, the message may simply not have been due any more. The work of a program is not measured.
 */
function finalLossSteps(
	{ failing, plan }: Comparison,
	{ fromUs, repairedUs }: Course,
	shortfalls: readonly Difference[],
): readonly Step[] {
	if (repairedUs === null) return [];
	const isStalled = (node: number): boolean =>
		shortfalls.some(({ nodes }) => nodes.includes(plan.nodes[node]?.name ?? ""));
	const losses = (failing.measurements?.finalLosses ?? [])
		.filter(({ atUs }) => atUs >= fromUs && atUs <= repairedUs)
		.filter(({ from, to, isFromProgram }) => isFromProgram || isStalled(from) || isStalled(to));
	return losses.slice(0, 1).map(({ from, to, name }) => ({
		kind: "aftermath",
		atUs: repairedUs,
		text: `${plan.nodes[from]?.name} did not send the lost ${name} to ${plan.nodes[to]?.name} again`,
		nodes: [from, to],
		index: null,
	}));
}

function measuredSteps(comparison: Comparison, course: Course, isUnrecovered: boolean): readonly Step[] {
	const { plan, failing, contrast, contrastName, shownUs } = comparison;
	if (failing.measurements === undefined || contrast.measurements === undefined) return [];
	const nodeNames = plan.nodes.map(({ name }) => name);
	const pair: MeasuredPair = {
		quantities: comparison.quantities,
		failing: failing.measurements,
		contrast: contrast.measurements,
		reduced: comparison.reduced?.measurements,
		contrastName,
		nodeNames,
	};
	const { stepUs, commandsUs } = pair.failing;
	const { fromUs, repairedUs, lastUs } = course;
	const stepStartUs = (atUs: number): number => Math.floor(atUs / stepUs) * stepUs;
	// The step of the failure counts too, unless it ends after the displayed time.
	const limitUs = shownUs < failing.untilUs ? stepStartUs(shownUs) : failing.untilUs;
	const endAfter = (atUs: number): number => Math.min(stepStartUs(atUs) + stepUs, limitUs);
	const boundaryFrom = (atUs: number): number =>
		commandsUs.includes(atUs) ? Math.min(atUs, limitUs) : endAfter(atUs - 1);
	// The time of a rule's fault is not known before the run, so it can lie within a step. Work that was done in that step
	// may precede the fault, but the fault's first effects must not be missed.
	const whole: ComparedPeriod = {
		fromUs: commandsUs.includes(fromUs) ? fromUs : stepStartUs(fromUs),
		endUs: endAfter(lastUs),
	};
	const shortfalls = quantityDifferences(pair, { ...whole, fromUs: boundaryFrom(fromUs) }, isProgress);
	const during = repairedUs === null ? whole : { ...whole, endUs: boundaryFrom(repairedUs) };
	const reactions = [
		...quantityDifferences(pair, during, isEffort),
		...quantityDifferences(pair, whole, isDuration),
		...shortfalls,
	].slice(0, quantityStepsMax);
	const steps = reactions.map((one) => toStep("reaction", one, fromUs, plan));
	if (repairedUs === null) return steps;
	const efforts = quantityDifferences(pair, { fromUs: during.endUs, endUs: whole.endUs }, isEffort);
	return [
		...steps,
		...(isUnrecovered ? finalLossSteps(comparison, course, shortfalls) : []),
		...efforts.slice(0, aftermathStepsMax).map((one) => toStep("aftermath", one, repairedUs, plan)),
	];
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

/** What a later fault does belongs to another failure. */
function beforeNextFault(comparison: Comparison): Comparison {
	const { tracked, failing, shownUs } = comparison;
	const { check, atUs } = tracked.failure;
	const next = check === null ? undefined : failing.faults.find((fault) => fault.atUs > atUs);
	return next === undefined ? comparison : { ...comparison, shownUs: Math.min(shownUs, next.atUs - 1) };
}

/** Unlike `Course.repairedUs`, it is also known if some of the faults stay. */
function outlastedRepairUs(comparison: Comparison): number | undefined {
	const { faults, tracked, toleranceUs } = comparison;
	const periods = faults.flatMap((fault) => periodsOf(fault, comparison));
	const repairsUs = periods.flatMap(({ atUs, endUs }) => (endUs === null || endUs === atUs ? [] : [endUs]));
	const lastUs = Math.max(...repairsUs, ...periods.map(({ atUs }) => atUs));
	return repairsUs.includes(lastUs) && tracked.lastUs > lastUs + toleranceUs ? lastUs : undefined;
}

/** The steps are in order of time. The failure itself is always among them. */
export function chainToFailure(whole: Comparison): Pick<ExplainedFailure, "steps" | "outlastedUs"> {
	const comparison = beforeNextFault(whole);
	const { tracked, faults } = comparison;
	const { check, isTimeExact } = tracked.failure;
	const fromUs = faults.flatMap(effectsOf)[0]?.atUs ?? 0;
	const outage = relatedOutage(comparison, fromUs);
	const course = courseOf(comparison, fromUs, outage);
	const period = { ...comparison, fromUs, failedUs: course.failedUs };
	const firstLossesUs = (outage?.harms ?? []).map(({ units }) =>
		units.reduce((us, { hasFailed, endUs }) => (hasFailed ? Math.min(us, endUs) : us), Number.POSITIVE_INFINITY),
	);
	const faultsUs = faults.flatMap((fault) => periodsOf(fault, comparison)).map((one) => one.atUs);
	const points = turningPointSteps(period, { firstLossesUs, faultsUs, keeps: check === null ? "first" : "last" });
	const isUnrecovered = outage === undefined ? !isTimeExact : outage.failure.outage?.endUs === null;
	const symptomNodes = points.filter(({ kind }) => kind === "symptom").flatMap(({ nodes }) => nodes);
	const steps: readonly Step[] = [
		...measuredSteps(comparison, course, isUnrecovered),
		...points,
		...invariantSteps(period, comparison.shownUs),
		...(outage === undefined ? [] : [{ ...outageStep(outage, comparison, fromUs), nodes: symptomNodes }]),
		...checkSteps(tracked),
	];
	return { steps: steps.toSorted((a, b) => a.atUs - b.atUs), outlastedUs: outlastedRepairUs(comparison) };
}
