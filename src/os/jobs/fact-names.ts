/** What workers and clients publish about jobs. The invariants and the view read it. */
import { factName } from "../../shared/fact.ts";

/** The record of a job, after each change. `key` is its id. */
export const jobRecorded = factName<{
	readonly key: string;
	readonly id: string;
	readonly program: string;
	readonly argument: number;
	readonly state: "queued" | "running" | "done" | "failed" | "killed";
	/** The node that runs it; null while the job waits. */
	readonly owner: string | null;
	/** A second node that also runs it, because the first one is slow. */
	readonly helper: string | null;
	/** The node to which it will move as soon as its owner has saved it. */
	readonly wanted: string | null;
	/** Number of moves to another node. */
	readonly moves: number;
	/** Number of steps that have taken effect. */
	readonly done: number;
	/** Total number of steps; for a program that never ends, the maximum. */
	readonly steps: number;
	/** The last checkpoint: the state after this number of steps. */
	readonly saved: { readonly path: string; readonly done: number } | null;
	/** The answer for the user, when the job is done or failed. */
	readonly answer: string | null;
}>("jobs.job");

/** The effect of a step was applied. `count`: number of effects of the job so far, including this one. */
export const effectApplied = factName<{ readonly job: string; readonly step: number; readonly count: number }>(
	"jobs.effect",
);

/** A user has received the final answer. `key` is the job. */
export const answerReceived = factName<{
	readonly key: string;
	readonly program: string;
	readonly argument: number;
	readonly answer: string;
}>("jobs.told");

/** A node has taken over a job from another one. `key` is the job and the number of the move. */
export const jobTakenOver = factName<{
	readonly key: string;
	readonly from: string;
	readonly to: string;
	readonly step: number;
	readonly why: string;
}>("jobs.takeover");
