/** What workers and clients publish about jobs. The invariants and the view read it. */
import { is } from "../../shared/encoding/value-schema.ts";
import { factName } from "../../shared/fact.ts";

/** The record of a job, after each change. `key` is its id. */
export const jobRecorded = factName("jobs.job", {
	key: is.string,
	id: is.string,
	program: is.string,
	argument: is.number,
	state: is.literal("queued", "running", "done", "failed", "killed"),
	/** The node that runs it; null while the job waits. */
	owner: is.nullable(is.string),
	/** A second node that also runs it, because the first one is slow. */
	helper: is.nullable(is.string),
	/** The node to which it will move as soon as its owner has saved it. */
	wanted: is.nullable(is.string),
	/** Number of moves to another node. */
	moves: is.number,
	/** Number of steps that have taken effect. */
	done: is.number,
	/** Total number of steps; for a program that never ends, the maximum. */
	steps: is.number,
	/** The last checkpoint: the state after this number of steps. */
	saved: is.nullable({ path: is.string, done: is.number }),
	/** The answer for the user, when the job is done or failed. */
	answer: is.nullable(is.string),
});

/** The effect of a step was applied. `count`: number of effects of the job so far, including this one. */
export const effectApplied = factName("jobs.effect", { job: is.string, step: is.number, count: is.number });

/** A user has received the final answer. `key` is the job. */
export const answerReceived = factName("jobs.told", {
	key: is.string,
	program: is.string,
	argument: is.number,
	answer: is.string,
});

/** A node has taken over a job from another one. `key` is the job and the number of the move. */
export const jobTakenOver = factName("jobs.takeover", {
	key: is.string,
	from: is.string,
	to: is.string,
	step: is.number,
	why: is.string,
});

/** The fields of `inspect()` that stories read. */
export const workerInspection = { silent: is.list(is.string) };
