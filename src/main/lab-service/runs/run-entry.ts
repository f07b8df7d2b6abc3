/** The service's record of a live or recorded run, and its view for windows. */

import type { runView } from "../../../contract/views.ts";
import type { Infer } from "../../../shared/encoding/schema.ts";
import { QuorateError, serialiseError } from "../../../shared/errors.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import type { SessionDetail } from "../../../shared/session/session.ts";
import type { QueryResult } from "../../log-queries/log-reader.ts";
import { planNeeds } from "../../run/plan-needs.ts";
import type { LiveRun } from "./live-run.ts";

export type RunView = Infer<typeof runView>;

export interface RunEntry {
	/** The run's id, such as `r1`. */
	readonly id: string;
	readonly session: string;
	readonly branch: number;
	readonly parent: string | null;
	readonly plan: Plan;
	readonly seed: number;
	readonly detail: SessionDetail;
	readonly labText: string;
	/** The lab's guide; empty when the session has none. */
	readonly guide: string;
	readonly salvage: boolean;
	/** Distinguishes the session file from another that had the same path. */
	readonly fingerprint: string;
	/**
	 * Set for a scratch run (a temporary run of a lesson or the workbench). `title` names the sessions that are branched
	 * from it.
	 */
	readonly scratch?: { readonly title: string; readonly isWorkbench: boolean };
	/** Null for a run that was opened from a file; `opened` is set instead. */
	readonly live: LiveRun | null;
	readonly opened: QueryResult<"open"> | null;
}

/** @throws QuorateError `run-not-live` */
export function requireLive({ live }: RunEntry): LiveRun {
	if (live !== null && !live.isOver) return live;
	throw new QuorateError("run-not-live", live === null ? "This is a saved run" : "This run has ended", {
		kept: "You can still view all of it.",
		advice: "To use commands, create a branch.",
	});
}

/** True for a live run that has not ended, whether running or paused. */
export function isActive({ live }: RunEntry): boolean {
	return live !== null && !live.isOver;
}

export function toRunView({
	id,
	session,
	branch,
	parent,
	plan,
	seed,
	detail,
	live,
	opened,
	scratch,
}: RunEntry): RunView {
	const { labId, title, variant, hiddenFaults } = plan;
	const needs = planNeeds(plan, live?.commands ?? opened?.commands);
	const common = {
		id,
		session,
		branch,
		parent,
		labId,
		title,
		variant,
		seed,
		hasHiddenFault: hiddenFaults !== undefined,
		...(needs.length > 0 && { needs }),
		...(opened !== null && opened.corrections.length > 0 && { corrections: [...opened.corrections] }),
		detail,
	};
	if (live !== null) {
		return {
			...common,
			kind: live.isOver ? "recorded" : "live",
			mode: live.mode,
			forkUs: live.task.fork?.atUs ?? 0,
			executor: live.executor.name,
			...(live.executor.name === "inline" && { inlineReason: live.executor.inlineReason ?? "chosen" }),
			virtualUs: live.virtualUs,
			...(scratch === undefined
				? { untilUs: live.task.untilUs }
				: { untilUs: Math.max(plan.untilUs, live.virtualUs), isScratch: true }),
			events: live.events,
			committedEvents: live.committedEvents,
			finished: live.outcome?.finished === true,
			error: live.failure === null ? null : serialiseError(live.failure),
		};
	}
	const head = opened?.branch.head;
	return {
		...common,
		kind: "recorded",
		mode: "ended",
		forkUs: opened?.branch.forkUs ?? 0,
		executor: opened?.header.executor ?? "inline",
		virtualUs: head?.untilUs ?? 0,
		untilUs: head?.untilUs ?? 0,
		events: head?.eventCount ?? 0,
		committedEvents: head?.eventCount ?? 0,
		finished: head?.finished ?? false,
		error: opened?.problem ?? null,
	};
}
