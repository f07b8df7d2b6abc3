/**
 * The client library for processes. It talks only to the store: it writes a process's tasks, reads which of them are
 * left, fetches the results and removes everything. It never asks a worker, since any of them may be off.
 *
 * Every method can be repeated, and returns null or false if the store does not answer.
 */
import type { NodeContext, PlainValue, Task } from "../../../core/node-api.ts";
import { messageBytesMax } from "../../../shared/plan/plan.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { type Operation, operationsMax, rangeLimitMax, unchangedKey } from "../../store/contract.ts";
import { jobRecorded } from "../fact-names.ts";
import {
	effectKey,
	isOver,
	type JobRecord,
	jobKey,
	jobRange,
	lastJobKey,
	newJob,
	type ProcessRecord,
	processKey,
	processRange,
	putJob,
	resultKey,
	type TaskRecord,
	versionedJobOf,
} from "../records.ts";
import { JobTable } from "../table.ts";

export type NewTask = Pick<JobRecord, "program" | "argument" | "steps"> &
	Pick<TaskRecord, "firstStep" | "block" | "near" | "pattern" | "flags" | "home" | "file"> &
	Partial<Pick<TaskRecord, "handover">>;

/** Keys have six digits, and a range ends at the number after the last task. */
const jobNumberMax = 999_998;
/** A block's result is largest if every word is different, or every line is empty and matches. */
const resultBytesPerBlockByte = 7;

function idsOf({ firstJob, tasks }: ProcessRecord): readonly string[] {
	return Array.from({ length: tasks }, (_, index) => String(firstJob + index));
}

function resultsPerMessage({ blockBytes }: ProcessRecord): number {
	const fitting = Math.floor(messageBytesMax / (resultBytesPerBlockByte * blockBytes + 1));
	return Math.min(Math.max(1, fitting), operationsMax);
}

export function belongsTo({ id }: JobRecord, { firstJob, tasks }: ProcessRecord): boolean {
	return Number(id) >= firstJob && Number(id) < firstJob + tasks;
}

export class ProcessClient {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;

	constructor(ctx: NodeContext, store: StoreClient) {
		this.#ctx = ctx;
		this.#store = store;
	}

	/** Reserves the job numbers for a process. */
	*reserve(newTasks: readonly NewTask[]): Task<ProcessRecord | null> {
		const tasks = newTasks.length;
		const blockBytes = Math.max(0, ...newTasks.map(({ block, argument }) => (block === null ? 0 : argument)));
		const found = yield* this.#store.get(lastJobKey);
		if (!found.ok) return null;
		const last = (found.value?.value as number | undefined) ?? 0;
		const firstJob = last + tasks > jobNumberMax ? 1 : last + 1;
		const { self, incarnation } = this.#ctx;
		const process: ProcessRecord = { client: self.name, incarnation, firstJob, tasks, blockBytes };
		const result = yield* this.#store.transact({
			when: [unchangedKey(lastJobKey, found.value ?? undefined)],
			run: [
				{ do: "put", key: lastJobKey, value: firstJob + tasks - 1 },
				{ do: "put", key: processKey(process), value: process },
			],
			otherwise: [],
		});
		return result.ok && result.value.held ? process : null;
	}

	/** Writes the tasks that are neither in the table nor finished. */
	*submit(process: ProcessRecord, pid: number, tasks: readonly NewTask[]): Task<boolean> {
		const jobs = tasks.map(({ program, argument, steps, ...task }, index): JobRecord => {
			const job = newJob(String(process.firstJob + index), { program, argument, steps });
			return { ...job, task: { ...task, pid, index, count: tasks.length, handover: task.handover ?? null } };
		});
		// A pattern can be as long as a line, and a message is limited.
		const batchSize = operationsMax / 2;
		for (let first = 0; first < jobs.length; first += batchSize) {
			const batch = jobs.slice(first, first + batchSize);
			const id = String(process.firstJob + first);
			const result = yield* this.#store.transact({
				when: [unchangedKey(jobKey(id), undefined), unchangedKey(resultKey(id), undefined)],
				run: batch.map(putJob),
				otherwise: [],
			});
			if (!result.ok) return false;
			if (result.value.held) for (const job of batch) this.#ctx.fact(jobRecorded, { key: job.id, ...job });
		}
		return true;
	}

	*isFinished({ firstJob, tasks }: ProcessRecord): Task<boolean | null> {
		const read = yield* this.#store.range(jobKey(String(firstJob)), jobKey(String(firstJob + tasks)), 1);
		return read.ok ? read.value.length === 0 : null;
	}

	/** The unfinished jobs of all clients. */
	*listJobs(): Task<readonly JobRecord[] | null> {
		const read = yield* this.#store.range(jobRange.from, jobRange.to, rangeLimitMax);
		return read.ok ? read.value.map((entry) => versionedJobOf(entry).job).filter((job) => !isOver(job)) : null;
	}

	/** The next results of a finished process. @param skip the number of results that the caller has */
	*readResults(process: ProcessRecord, skip: number): Task<readonly PlainValue[] | null> {
		const { firstJob, tasks } = process;
		const limit = resultsPerMessage(process);
		const from = resultKey(String(firstJob + skip));
		const read = yield* this.#store.range(from, resultKey(String(firstJob + tasks)), limit);
		// Results are missing only if the store has lost its log. An incomplete list would give a wrong answer.
		if (!read.ok || read.value.length < Math.min(limit, tasks - skip)) return null;
		return read.value.map(({ value }) => value);
	}

	/** Asks the owner of a task to hand it over. @returns false if the task is gone, and null if it has just changed */
	*requestMove(id: string, worker: string): Task<boolean | null> {
		const table = new JobTable(this.#store);
		const current = yield* table.read(id);
		if (current === undefined) return null;
		if (current === null) return false;
		const next: JobRecord = { ...current.job, wanted: worker };
		if ((yield* table.change(current, next)).kind !== "made") return null;
		this.#ctx.fact(jobRecorded, { key: id, ...next });
		return true;
	}

	/** Ends the unfinished tasks. A worker notices that at its next transaction, which then changes nothing. */
	*stop(process: ProcessRecord): Task<boolean> {
		const stopped = yield* this.#deleteAll(idsOf(process).flatMap((id) => [jobKey(id), effectKey(id)]));
		if (stopped === null) return false;
		for (const value of stopped) {
			if (typeof value === "number") continue;
			const job = value as JobRecord;
			this.#ctx.fact(jobRecorded, { key: job.id, ...job, state: "killed" });
		}
		return true;
	}

	/** Removes the results and the record of a process without unfinished tasks. */
	*remove(process: ProcessRecord): Task<boolean> {
		const keys = [...idsOf(process).map(resultKey), processKey(process)];
		// The answer to a deletion contains the deleted value.
		return (yield* this.#deleteAll(keys, resultsPerMessage(process))) !== null;
	}

	/** The processes that this node started before its last crash. */
	*findLeftovers(): Task<readonly ProcessRecord[] | null> {
		const { self, incarnation } = this.#ctx;
		const read = yield* this.#store.range(processRange.from, processRange.to, rangeLimitMax);
		if (!read.ok) return null;
		const processes = read.value.map(({ value }) => value as ProcessRecord);
		return processes.filter((process) => process.client === self.name && process.incarnation < incarnation);
	}

	/** @returns the deleted values */
	*#deleteAll(keys: readonly string[], batchSize = operationsMax): Task<readonly PlainValue[] | null> {
		const deleted: PlainValue[] = [];
		for (let first = 0; first < keys.length; first += batchSize) {
			const run = keys.slice(first, first + batchSize).map((key): Operation => ({ do: "delete", key }));
			const result = yield* this.#store.transact({ when: [], run, otherwise: [] });
			if (!result.ok) return null;
			deleted.push(...result.value.results.flat().map(({ value }) => value));
		}
		return deleted;
	}
}
