/**
 * The chain from the faults of a cause to their harm: what differed from the run without each. Its links are observed,
 * not tested, so no sentence joins two of them with "because". Pure.
 */

import type { ExplainedFault, Step } from "../../../application/batch/explanation.ts";
import { isInvariantCheck } from "../../../shared/check/check.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { usPerSecond } from "../../../shared/units.ts";
import { type FailureInRun, harmUsOf } from "../failure-course.ts";
import { type Difference, findDifferences } from "./differences.ts";
import { type ChainStart, chainStartOf } from "./fault-steps.ts";
import { areAlike, type Effect, type Link } from "./link.ts";
import type { NamedRuns } from "./link-text.ts";
import { findPath } from "./path.ts";
import { type Line, pathLines } from "./path-lines.ts";
import { channelKey } from "./trace.ts";
import type { TracedRun } from "./tracer.ts";

/** A fault, and the run without it. */
export interface Twin {
	readonly fault: ExplainedFault;
	readonly run: TracedRun;
	/** The time of the first fault that the run lacks, which can be an earlier one. */
	readonly divergesUs: number;
}

const linesMax = 9;
/** A later fault of a joint cause can hit what an earlier one has left behind, if there was this much time between. */
const faultGapUsMin = usPerSecond;

/** The nodes of the events that the check cites, or else those whose work suffered, or else all. */
function harmedNodes({ tracked, failing, plan }: FailureInRun, traced: TracedRun, harmUs: number): readonly number[] {
	const evidence = failing.checks.find(({ check }) => check === tracked.failure.check)?.evidence ?? [];
	const cited = evidence.flatMap((index) => traced.evidenceNodes.get(index) ?? []);
	const harms = tracked.failure.check === null ? tracked.harms : failing.outages.flatMap((outage) => outage.harms);
	const noun = tracked.failure.witness?.noun;
	const askers = harms
		.flatMap(({ units }) => units)
		.filter((unit) => unit.askedUs <= harmUs && (noun === undefined || unit.noun === noun))
		.map(({ asker }) => asker);
	const candidates = [cited, askers].map((nodes) => [...new Set(nodes)].filter((node) => node >= 0));
	return candidates.find((nodes) => nodes.length > 0) ?? plan.nodes.map((_, node) => node);
}

/** That a client stays with a server explains nothing if there is no other like it. */
function hadNoChoice(difference: Difference, plan: Plan): boolean {
	if (difference.kind !== "decision" || !difference.isOfClient || !difference.first.isOmission) return false;
	const { about } = difference.first;
	return about >= 0 && !plan.nodes.some((_, node) => node !== about && areAlike([node, about], plan));
}

/** Identifies a silence, or a loss of messages to a node that the fault has not hit; null for any other difference. */
function inheritableKey(difference: Difference, { nodes }: ChainStart): string | null {
	if (difference.kind !== "silent" && difference.kind !== "lost") return null;
	const { kind, channel } = difference;
	const isHit = kind === "lost" && (nodes.length === 0 || nodes.includes(channel.to));
	return isHit ? null : `${kind} ${channelKey(channel)}`;
}

/** If the twin lacks an earlier fault too, a silence or a loss that began before this fault did not follow it. */
function differencesAfter(start: ChainStart, runs: NamedRuns, divergesUs: number): readonly Difference[] {
	const earlier = divergesUs < start.atUs ? findDifferences({ ...runs, fromUs: divergesUs, toUs: start.atUs - 1 }) : [];
	const inherited = new Set<string | null>(earlier.flatMap((difference) => inheritableKey(difference, start) ?? []));
	return findDifferences(runs).filter(
		(difference) => !inherited.has(inheritableKey(difference, start)) && !hadNoChoice(difference, runs.plan),
	);
}

function linesOfFault(
	start: ChainStart,
	later: readonly ChainStart[],
	runs: NamedRuns,
	{ harm, divergesUs }: { readonly harm: Effect; readonly divergesUs: number },
): readonly Line[] {
	const differences = differencesAfter(start, runs, divergesUs);
	const pathTo = (ends: readonly Effect[]): readonly Link[] =>
		ends.length === 0
			? []
			: findPath(differences, { fault: start, ends, failing: runs.failing, clients: runs.clients });
	const laterSites = later
		.filter(({ kind, atUs }) => kind !== "network" && atUs >= start.atUs + faultGapUsMin)
		.map(({ nodes, atUs }): Effect => {
			return { kind: "laterFault", nodes, askedUs: atUs - 1, beganUs: atUs - 1, differences: [] };
		});
	const toFault = pathTo(laterSites);
	if (toFault.length > 0) return pathLines({ links: toFault, end: laterSites[0] as Effect, differences }, runs);
	return pathLines({ links: pathTo([harm]), end: harm, differences }, runs);
}

function isRepeat({ key, step }: Line, earlier: Line): boolean {
	const isCovered = key !== "" && key === earlier.key && step.nodes.every((node) => earlier.step.nodes.includes(node));
	return isCovered || step.text === earlier.step.text;
}

/**
 * @param twins in the order of their faults
 * @returns the faults and the links, without the harm and not in order of time
 */
export function chainSteps(subject: FailureInRun, failing: TracedRun, twins: readonly Twin[]): readonly Step[] {
	const harmUs = harmUsOf(subject);
	const { atUs, check } = subject.tracked.failure;
	const nodes = harmedNodes(subject, failing, harmUs);
	const { plan } = subject;
	const kind = isInvariantCheck(check, plan.checks) ? "violation" : "harm";
	const clients = new Set(plan.nodes.flatMap(({ role }, node) => (role === "client" ? node : [])));
	const harm: Effect = { kind, nodes, askedUs: atUs, beganUs: atUs, differences: [] };
	const starts = twins.map(({ fault }) => chainStartOf(fault, subject, harmUs));
	const lines = twins.flatMap(({ fault, run: twin, divergesUs }, position) => {
		const start = starts[position] as ChainStart;
		const runs = { plan, failing, twin, clients, fromUs: start.atUs, toUs: harmUs };
		// A count that ended before the harm would be too low.
		const isRecorded = Math.min(failing.untilUs, twin.untilUs) >= Math.min(harmUs + 1, subject.failing.untilUs);
		const own = start.steps.map((step) => ({ step, key: "", worth: Number.POSITIVE_INFINITY }));
		const links = isRecorded ? linesOfFault(start, starts.slice(position + 1), runs, { harm, divergesUs }) : [];
		const origin = fault.command === null ? {} : { fault: fault.command };
		return [...own, ...links].map((line): Line => ({ ...line, step: { ...line.step, ...origin } }));
	});
	const distinct = lines.filter((line, position) => !lines.slice(0, position).some((other) => isRepeat(line, other)));
	const links = distinct.filter(({ worth }) => Number.isFinite(worth));
	const omitted = links.toSorted((a, b) => b.worth - a.worth).slice(linesMax);
	return distinct.filter((line) => !omitted.includes(line)).map(({ step }) => step);
}
