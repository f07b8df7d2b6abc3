/** `quorate why` for the window: explains what is wrong at one time of a run, which may still be going on. */

import { availableParallelism, getPriority, setPriority } from "node:os";
import type { CausesView, FailureCauses, Symptoms } from "../../../contract/cause-calls.ts";
import { toHex } from "../../../core/digest.ts";
import { proofOf } from "../../../engine/why/failure-story.ts";
import type { SavedRun } from "../../../engine/why/saved-run.ts";
import { experimentEndUs } from "../../../engine/why/saved-run.ts";
import { registry, serviceTables } from "../../../os/registry.ts";
import { blamedFaults, type ExplainedFault, type Explanation, type Remedy } from "../../../shared/batch/explanation.ts";
import { runsProcess } from "../../../shared/projection/program-nodes.ts";
import { formatAccountTime } from "../../../shared/time-text.ts";
import { changedPartNames } from "../../run/parts.ts";
import { areAnswersWithheld } from "../../run/stories.ts";
import type { OpenLog } from "../../session-store/log-location.ts";
import { BatchPool } from "../batch-pool.ts";
import { explainRun, savedRunOf } from "./explain-session.ts";

const threadsMax = 4;
/** A third of the CPU time that a playing run gets. */
const backgroundNiceness = 5;

export interface ShownQuestion {
	readonly atUs: number;
	readonly symptoms: Symptoms;
}

/** Reads all that the experiments need, so that they do not keep the file open. @returns the run, or an obstacle */
export function shownRunOf(
	{ session, branch }: OpenLog,
	{ atUs, symptoms }: ShownQuestion,
): SavedRun | NonNullable<CausesView["obstacle"]> {
	const { plan } = session;
	if (plan.nodes.some(runsProcess)) return "processes";
	if (areAnswersWithheld(session)) return "withheld";
	if (session.damage !== null) return "damaged";
	if (session.unknownFields.length > 0) return "notRepeated";
	const saved = savedRunOf(session, branch);
	const untilUs = experimentEndUs(serviceTables, saved, atUs, session.head(branch).finished);
	const blocks = [...session.blocks({ branch })].filter((block) => block.untilUs < untilUs);
	const last = blocks.at(-1);
	// No digest would show that another version gives other events.
	if (last === undefined && changedPartNames(session, registry).length > 0) return "notRepeated";
	return {
		...saved,
		commands: saved.commands.filter((command) => command.atUs < untilUs),
		untilUs,
		eventCount: blocks.reduce((sum, { eventCount }) => sum + eventCount, 0),
		digest: last === undefined ? "" : toHex(last.digest),
		focus: { ...symptoms, atUs, untilUs },
		reachedUs: session.head(branch).untilUs,
	};
}

/** The counts of its price are those at the end of the experiments, which is not the displayed time. */
function cureView(remedies: readonly Remedy[], { untilUs, reachedUs = untilUs }: SavedRun): FailureCauses["cure"] {
	const confirmed = remedies.filter(({ isConfirmed }) => isConfirmed);
	const startable = confirmed.filter(({ fix }) => fix !== undefined);
	const remedy = startable.find(({ isOwnFix }) => isOwnFix) ?? startable[0] ?? confirmed[0];
	if (remedy === undefined) return null;
	const { setting, price, recoveredUs = null, fix = null } = remedy;
	const condition = reachedUs < untilUs ? `, if nothing changes after ${formatAccountTime(reachedUs)}` : "";
	return {
		name: fix?.name ?? setting,
		price: price.text === "" ? "" : `by ${formatAccountTime(untilUs)}${condition}: ${price.text}`,
		recoveredUs,
		fix,
	};
}

export function toCausesView({ failures, runCount, obstacle }: Explanation, saved: SavedRun): CausesView {
	const describe = (faults: readonly ExplainedFault[]): FailureCauses["notNeeded"] =>
		faults.flatMap(({ command, owner, firings }) =>
			command === null ? [] : { ...command, owner, ...(firings && { firings: firings.map((one) => one.command) }) },
		);
	// Without a fault to blame, the cure is the answer, although the search for a cheaper one goes on.
	const answered = failures.filter(
		({ obstacle, failsWithoutFaults, remedies }) =>
			obstacle === null || (failsWithoutFaults && remedies.some(({ isConfirmed }) => isConfirmed)),
	);
	return {
		failures: answered.map((failure) => ({
			check: failure.check,
			work: failure.witness ? { noun: failure.witness.noun, hasFailed: failure.witness.hasFailed } : null,
			title: failure.title,
			atUs: failure.atUs,
			causes: blamedFaults(failure).map(describe),
			persistsWithout: describe(failure.persistsWithout),
			...(failure.allowance !== undefined && { allowance: failure.allowance }),
			notNeeded: describe(failure.notNeeded),
			worsening: describe(failure.worsening.map(({ fault }) => fault)),
			failsWithoutFaults: failure.failsWithoutFaults,
			cure: cureView(failure.remedies, saved),
			steps: failure.steps.map((step) => ({ ...step, nodes: [...step.nodes] })),
			omittedStepCount: failure.omittedStepCount ?? 0,
			proof: proofOf(failure, saved.plan),
		})),
		runCount,
		obstacle,
	};
}

/** Each failure shows its first confirmed cure until the end, so that no better one replaces it under the pointer. */
export function reportPartialViews(
	saved: SavedRun,
	report: (found: CausesView) => void,
): (partial: Explanation) => void {
	const firstCures = new Map<string, FailureCauses["cure"]>();
	return (partial) => {
		const view = toCausesView(partial, saved);
		const failures = view.failures.map((failure) => {
			const key = JSON.stringify([failure.check, failure.work, failure.atUs]);
			const cure = firstCures.get(key) ?? failure.cure;
			firstCures.set(key, cure);
			return { ...failure, cure };
		});
		report({ ...view, failures, obstacle: null });
	};
}

/** Call it on a thread of its own, whose priority it lowers. */
export async function explainShownRun(saved: SavedRun, onProgress: (found: CausesView) => void): Promise<CausesView> {
	// Only Linux has a priority for each thread, which the pool's threads inherit. Elsewhere one core stays free.
	const hasThreadPriority = process.platform === "linux";
	if (hasThreadPriority) setPriority(Math.max(backgroundNiceness, getPriority()));
	const cores = availableParallelism() - (hasThreadPriority ? 0 : 1);
	const explanation = await explainRun(saved, {
		pool: new BatchPool({ threads: Math.max(1, Math.min(threadsMax, cores)) }),
		onPartial: reportPartialViews(saved, onProgress),
	});
	return toCausesView(explanation, saved);
}
