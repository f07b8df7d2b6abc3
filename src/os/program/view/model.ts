/** What the programs of a lab have reported: who won which term, and which entries each node applied. Pure. */
import type { Plan } from "../../../shared/plan/plan.ts";
import { type ProgramConfig, programService } from "../../../shared/program/program.ts";
import { isInMemory, selectFacts, type TypedEntry } from "../../../shared/view/members.ts";
import { instancesOf } from "../../../shared/view/plan-nodes.ts";
import type { CaptionProps } from "../../../shared/view/view.ts";
import { entryReported, leaderReported } from "../fact-names.ts";

export type Victory = TypedEntry<typeof leaderReported>;
export type AppliedEntry = TypedEntry<typeof entryReported>;

export function reportingNodes(plan: Plan): readonly number[] {
	return instancesOf(plan, programService).flatMap(({ node, config }) =>
		(config as Partial<ProgramConfig> | null)?.showsReports === true ? [node] : [],
	);
}

export interface Leadership {
	/** The latest victory of each node. */
	readonly victories: readonly Victory[];
	/** Those of the highest term. More than one is a violation. */
	readonly winners: readonly Victory[];
	/** The winners that have not crashed since. No report says that a leader has stepped down. */
	readonly leaders: readonly Victory[];
}

export function readLeadership(props: CaptionProps): Leadership {
	const victories = selectFacts(props, leaderReported);
	const highestTerm = Math.max(...victories.map(({ value }) => value.term));
	const winners = victories.filter(({ value }) => value.term === highestTerm);
	return { victories, winners, leaders: winners.filter((victory) => isInMemory(props, victory)) };
}

export interface AppliedLogs {
	/** The latest report of each node and index, also from before a crash. */
	readonly entries: readonly AppliedEntry[];
	/** Those of `entries` that their nodes have lost in a crash, and not applied again. */
	readonly forgotten: ReadonlySet<AppliedEntry>;
	/** The indexes at which nodes have applied different values, ascending. */
	readonly conflicts: readonly number[];
}

export function readAppliedLogs(props: CaptionProps): AppliedLogs {
	const entries = selectFacts(props, entryReported);
	const conflicts = [...Map.groupBy(entries, ({ value }) => value.index)]
		.filter(([, reports]) => new Set(reports.map(({ value }) => value.value)).size > 1)
		.map(([index]) => index);
	const forgotten = new Set(entries.filter((entry) => !isInMemory(props, entry)));
	return { entries, forgotten, conflicts: conflicts.sort((a, b) => a - b) };
}
