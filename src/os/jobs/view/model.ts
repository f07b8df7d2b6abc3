/** View model for jobs: each job's progress and takeovers. Pure. */

import type { FactEntry } from "../../../shared/projection/latest-facts.ts";
import { selectFacts } from "../../../shared/view/members.ts";
import type { ViewProps } from "../../../shared/view/view.ts";
import { answerReceived, jobRecorded, jobTakenOver } from "../fact-names.ts";

export const jobFacts = [jobRecorded, jobTakenOver, answerReceived];

export interface Takeover {
	readonly job: string;
	readonly from: string;
	readonly to: string;
	/** The checkpoint from which the new owner resumed. */
	readonly step: number;
	readonly reason: string;
	readonly eventIndex: number;
}

export interface JobRow {
	readonly id: string;
	readonly program: string;
	readonly argument: number;
	readonly state: string;
	readonly completedSteps: number;
	readonly steps: number;
	/** Step of the last checkpoint; null if none. */
	readonly checkpointStep: number | null;
	/** Empty while unassigned. */
	readonly owner: string;
	/** A second machine that also runs the job because the owner is slow; empty if none. */
	readonly backupNode: string;
	/** Machine to which the job should migrate; empty if none. */
	readonly migrationTarget: string;
	/** Oldest first. */
	readonly takeovers: readonly Takeover[];
	/** The result that the client received; null until then. */
	readonly answer: string | null;
	readonly eventIndex: number;
}

type ModelInput = Pick<ViewProps, "facts" | "nameOf">;

/** The latest entry per key across all nodes, because any node that changes a job publishes it. */
function latestByKey<Entry extends FactEntry>(entries: readonly Entry[]): readonly Entry[] {
	const latest = new Map<string, Entry>();
	for (const entry of entries) if ((latest.get(entry.key)?.index ?? -1) < entry.index) latest.set(entry.key, entry);
	return [...latest.values()].sort((a, b) => Number(b.key) - Number(a.key) || b.index - a.index);
}

/** Newest job first. */
export function readJobs(props: ModelInput): readonly JobRow[] {
	const takeovers = readTakeovers(props);
	const answers = new Map(selectFacts(props, answerReceived).map((entry) => [entry.key, entry]));
	return latestByKey(selectFacts(props, jobRecorded)).map(({ key, value, index: eventIndex }): JobRow => {
		const jobTakeovers = takeovers.filter(({ job }) => job === key);
		const answer = answers.get(key);
		const owner = value.owner ?? "";
		return {
			id: key,
			program: value.program,
			argument: value.argument,
			state: value.state,
			completedSteps: value.done,
			steps: Math.max(1, value.steps),
			checkpointStep: value.saved?.done ?? null,
			owner,
			backupNode: value.helper ?? "",
			migrationTarget: value.wanted ?? "",
			takeovers: jobTakeovers,
			answer: answer?.value.answer ?? null,
			eventIndex,
		};
	});
}

/** All takeovers, oldest first. Deduplicated, because several nodes may publish the same one. */
function readTakeovers(props: ModelInput): readonly Takeover[] {
	return latestByKey(selectFacts(props, jobTakenOver))
		.map(
			({ key, value, index: eventIndex }): Takeover => ({
				job: key.split(".")[0] ?? "",
				from: value.from,
				to: value.to,
				step: value.step,
				reason: value.why,
				eventIndex,
			}),
		)
		.sort((a, b) => a.eventIndex - b.eventIndex);
}

/** The job's recorded state, or `interrupted` if it is recorded as running but none of its nodes is up. */
export function currentStateOf(
	{ state, owner, backupNode }: JobRow,
	{ plan, statusOf }: Pick<ViewProps, "plan" | "statusOf">,
): string {
	const isUp = (name: string): boolean =>
		plan.nodes.some((node, index) => node.name === name && statusOf(index) === "up");
	return state === "running" && !isUp(owner) && !isUp(backupNode) ? "interrupted" : state;
}

/** The steps after `fromStep`, up to and including `toStep`. */
export interface Stretch {
	/** `due`: the node has not yet got past the steps that it has to repeat. */
	readonly kind: "done" | "lost" | "due" | "repeated";
	readonly fromStep: number;
	readonly toStep: number;
}
