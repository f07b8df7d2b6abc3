/**
 * The records of jobs in the shared database. A job's record says which node runs it, how many of its steps have taken
 * effect, and where its last checkpoint is. A record is changed only if no other node has changed it in the meantime.
 * So a node that was considered dead and returns changes nothing. Pure.
 */
import type { PlainValue } from "../../shared/codec.ts";
import type { FactValue } from "../../shared/fact.ts";
import type { Condition, Operation, Versioned } from "../store/contract.ts";
import type { jobRecorded } from "./fact-names.ts";

/** The values of `program` for jobs that run Python. */
export const pythonProgram = "python";
export const mapProgram = "map";
export const reduceProgram = "reduce";

/** Its fields are described where it is published. */
export type JobRecord = Omit<FactValue<typeof jobRecorded>, "key">;

/** The part of a process that a job computes. */
export type TaskRecord = NonNullable<JobRecord["task"]>;

/**
 * A process is a series of jobs with consecutive numbers, its tasks. The last step of a task replaces its record by its
 * result, so the table has only unfinished tasks. This record lets a client remove what it left before a crash.
 */
export type ProcessRecord = {
	readonly client: string;
	readonly incarnation: number;
	readonly firstJob: number;
	readonly tasks: number;
	/** The size of the largest block that a task reads, which limits the size of its result. */
	readonly blockBytes: number;
};

/** A job's record with its version, which a change must match. */
export interface VersionedJob {
	readonly job: JobRecord;
	readonly version: number;
}

/** A worker's heartbeat. */
export type WorkerRecord = { readonly beat: number; readonly running: number };

const jobPrefix = "job/";
const workerPrefix = "worker/";
export const jobRange = { from: jobPrefix, to: "job0" } as const;
export const workerRange = { from: workerPrefix, to: "worker0" } as const;
export const processRange = { from: "process/", to: "process0" } as const;
/** The number of the last job. */
export const lastJobKey = "jobs/last";

/** Maximum number of stored jobs, and of unfinished ones. */
export const jobsMax = 400;
export const unfinishedMax = 64;
/** A job with more steps is stopped. */
export const stepsMax = 1_000;

export function jobKey(id: string): string {
	return jobPrefix + id.padStart(6, "0");
}

export function workerKey(name: string): string {
	return workerPrefix + name;
}

/** Number of effects of a job. */
export function effectKey(id: string): string {
	return `effect/${id.padStart(6, "0")}`;
}

/** The last state of a finished task. */
export function resultKey(id: string): string {
	return `result/${id.padStart(6, "0")}`;
}

export function processKey({ firstJob }: ProcessRecord): string {
	return processRange.from + firstJob;
}

export function workerOf(key: string): string {
	return key.slice(workerPrefix.length);
}

export function versionedJobOf({ value, version }: Versioned): VersionedJob {
	return { job: value as JobRecord, version };
}

export function isOver({ state }: JobRecord): boolean {
	return state !== "queued" && state !== "running";
}

/** The condition that the record has not changed since it was read. */
export function unchanged({ job, version }: VersionedJob): Condition {
	return { key: jobKey(job.id), is: "version", version };
}

export function putJob(job: JobRecord): Operation {
	return { do: "put", key: jobKey(job.id), value: job };
}

export function newJob(id: string, work: Pick<JobRecord, "program" | "argument" | "steps">): JobRecord {
	return {
		id,
		program: work.program,
		argument: work.argument,
		state: "queued",
		owner: null,
		helper: null,
		wanted: null,
		moves: 0,
		done: 0,
		steps: work.steps,
		saved: null,
		answer: null,
	};
}

/** Replaces the record of a finished task by its result. */
export function finishTask({ id }: JobRecord, result: PlainValue): readonly Operation[] {
	return [
		{ do: "put", key: resultKey(id), value: result },
		{ do: "delete", key: jobKey(id) },
		{ do: "delete", key: effectKey(id) },
	];
}

/** Records in a task how it came to a node. Other jobs stay as they are. */
export function withHandover(job: JobRecord, handover: TaskRecord["handover"]): JobRecord {
	return job.task === undefined ? job : { ...job, task: { ...job.task, handover } };
}

/** Equal for all processes of one Python program or `mapreduce`. Null for other jobs. */
export function programKeyOf({ task }: JobRecord): string | null {
	return task?.home === undefined ? null : `${task.home.node} ${task.home.program}`;
}

/** The main process of a Python program has the number 0. */
export function isPoolTask({ program, task }: JobRecord): boolean {
	return program === pythonProgram && (task?.home?.process ?? 0) > 0;
}

/** Other processes of its program keep their cores while they wait for it: the main process, or the reducers. */
export function isAwaited(job: JobRecord): boolean {
	return isPoolTask(job) || job.program === mapProgram;
}
