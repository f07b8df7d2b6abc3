/**
 * The processes of one shell. A task of the shell follows each of them: it submits the tasks, waits until none is left,
 * fetches their results and removes all records. A process fails if it makes no progress for too long. Waiting for a
 * core that other work occupies is no failure.
 */
import type { Alarm, NodeContext, PlainValue, Signal, Task } from "../../../core/node-api.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { keepDeleted } from "../../files/client/change-names.ts";
import { pollTimer } from "../../jobs/client.ts";
import { pollUs } from "../../jobs/contract.ts";
import { liveCores, readMachines } from "../../jobs/machines.ts";
import { belongsTo, type NewTask, ProcessClient } from "../../jobs/process-client.ts";
import type { JobRecord, ProcessRecord } from "../../jobs/records.ts";
import { machinesOf } from "./commands/processes.ts";
import { patienceTimer } from "./running-line.ts";
import type { ProcessStatus } from "./system.ts";

/** Reading all unfinished jobs costs much more than asking whether a process has finished. */
const pollsPerProgressCheck = 6;

export type ProcessOutcome = readonly PlainValue[] | "ioError" | "interrupted";

export interface NewProcess {
	readonly commandLine: string;
	readonly tasks: readonly NewTask[];
	/** The files whose blocks it reads. They are kept for it, even if the user removes them. */
	readonly fileIds: readonly string[];
}

export interface ShellProcess extends NewProcess {
	readonly pid: number;
	/** Null until the store has reserved its job numbers. */
	record: ProcessRecord | null;
	/** Fires when the store has all its tasks, or when it ends before that. */
	readonly submitted: Signal<null>;
	/** The last state of each task, or the reason why there is none. */
	readonly outcome: Signal<ProcessOutcome>;
}

/**
 * Changes whenever one of the jobs advances, ends or gets a new owner, which then repeats some steps. Backups do not
 * count, because a task whose block is unavailable gets one after the other.
 */
function progressOf(jobs: readonly JobRecord[]): string {
	return jobs.map(({ id, done, moves }) => `${id}:${done}:${moves}`).join();
}

export class ProcessTable {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #client: ProcessClient;
	readonly #patienceUs: number;
	/** With those that have ended, until their tasks are stopped. */
	readonly #processes = new Map<number, ShellProcess>();
	#lastPid = 0;

	constructor(ctx: NodeContext, store: StoreClient, patienceUs: number) {
		this.#ctx = ctx;
		this.#store = store;
		this.#client = new ProcessClient(ctx, store);
		this.#patienceUs = patienceUs;
	}

	get running(): readonly ShellProcess[] {
		return [...this.#processes.values()].filter(({ outcome }) => !outcome.fired);
	}

	find(pid: number): ShellProcess | undefined {
		return this.running.find((process) => process.pid === pid);
	}

	start(wanted: NewProcess): ShellProcess {
		const ctx = this.#ctx;
		const pid = ++this.#lastPid;
		const process: ShellProcess = { ...wanted, pid, record: null, submitted: ctx.signal(), outcome: ctx.signal() };
		if (wanted.tasks.length === 0) this.#end(process, []);
		else ctx.spawn(this.#follow(process));
		return process;
	}

	kill(pid: number): void {
		const process = this.find(pid);
		if (process !== undefined) this.#end(process, "interrupted");
	}

	/** @returns null if the store does not answer */
	*readJobs(): Task<{ readonly jobs: readonly JobRecord[]; readonly processes: readonly ProcessStatus[] } | null> {
		const ended = [...this.#processes.values()].filter(({ outcome }) => outcome.fired);
		const all = yield* this.#client.listJobs();
		if (all === null) return null;
		const jobsOf = ({ record }: ShellProcess): readonly JobRecord[] =>
			all.filter((job) => record !== null && belongsTo(job, record));
		const killed = new Set(ended.flatMap(jobsOf));
		const processes = this.running.map((process) => ({
			pid: process.pid,
			commandLine: process.commandLine,
			taskCount: process.tasks.length,
			stepCount: process.tasks.reduce((sum, { steps }) => sum + steps, 0),
			unfinished: jobsOf(process),
		}));
		return { jobs: all.filter((job) => !killed.has(job)), processes };
	}

	requestMove(job: JobRecord, machine: string): Task<boolean | null> {
		return this.#client.requestMove(job.id, machine);
	}

	/** The processes of a shell end with its crash. */
	*removeLeftovers(): Task {
		const leftovers = yield* this.#repeat(null, () => this.#client.findLeftovers());
		for (const record of leftovers ?? []) {
			yield* this.#repeat(null, () => this.#client.stop(record));
			yield* this.#repeat(null, () => this.#client.remove(record));
		}
	}

	#end(process: ShellProcess, outcome: ProcessOutcome): void {
		process.outcome.fire(outcome);
		process.submitted.fire(null);
	}

	*#follow(process: ShellProcess): Task {
		this.#processes.set(process.pid, process);
		const alarm = this.#ctx.alarm(patienceTimer, () => this.#end(process, "ioError"));
		alarm.set(this.#patienceUs);
		const record = yield* this.#repeat(process, () => this.#client.reserve(process.tasks));
		process.record = record;
		const results = record === null ? null : yield* this.#execute(process, record, alarm);
		alarm.stop();
		if (results !== null) this.#end(process, results);
		else if (record !== null) yield* this.#repeat(null, () => this.#client.stop(record));
		this.#processes.delete(process.pid);
		if (record !== null) yield* this.#repeat(null, () => this.#client.remove(record));
	}

	/** @returns null if the process has ended without results */
	*#execute(process: ShellProcess, record: ProcessRecord, alarm: Alarm): Task<readonly PlainValue[] | null> {
		const noteProgress = (): void => alarm.set(this.#patienceUs);
		if (!(yield* this.#repeat(process, () => this.#client.submit(record, process.pid, process.tasks)))) return null;
		process.submitted.fire(null);
		noteProgress();
		yield* this.#waitForTasks(process, record, noteProgress);
		const results: PlainValue[] = [];
		while (results.length < record.tasks) {
			const page = yield* this.#repeat(process, () => this.#client.readResults(record, results.length));
			if (page === null) return null;
			results.push(...page);
			noteProgress();
		}
		return results;
	}

	*#waitForTasks(process: ShellProcess, record: ProcessRecord, noteProgress: () => void): Task {
		let before: readonly JobRecord[] | null = null;
		for (let polls = 1; !process.outcome.fired; polls++) {
			yield* this.#ctx.sleep(pollUs, pollTimer);
			if (process.outcome.fired) return;
			if (yield* this.#client.isFinished(record)) return noteProgress();
			if (polls % pollsPerProgressCheck !== 0) continue;
			for (const id of process.fileIds) this.#ctx.spawn(keepDeleted(this.#store, id));
			const jobs = yield* this.#client.listJobs();
			if (jobs === null) continue;
			if (yield* this.#hasProgressed(record, before, jobs)) noteProgress();
			before = jobs;
		}
	}

	*#hasProgressed(
		record: ProcessRecord,
		before: readonly JobRecord[] | null,
		jobs: readonly JobRecord[],
	): Task<boolean> {
		const own = jobs.filter((job) => belongsTo(job, record));
		if (before === null) return own.length < record.tasks || own.some(({ done }) => done > 0);
		if (progressOf(own) !== progressOf(before.filter((job) => belongsTo(job, record)))) return true;
		if (progressOf(jobs) === progressOf(before)) return false;
		// Other work advances. If it occupies all cores, this process only waits for its turn.
		if (own.some(({ state }) => state === "queued")) return true;
		const cores = liveCores(this.#ctx, (yield* readMachines(this.#store)) ?? []);
		const coreCount = [...cores.values()].reduce((sum, count) => sum + count, 0);
		return coreCount > 0 && machinesOf(jobs, cores).length >= coreCount;
	}

	/** Repeats a request until it succeeds. @returns null if the process ends first */
	*#repeat<Value>(process: ShellProcess | null, request: () => Task<Value | null | false>): Task<Value | null> {
		while (process === null || !process.outcome.fired) {
			const value = yield* request();
			if (value !== null && value !== false) return value;
			yield* this.#ctx.sleep(pollUs, pollTimer);
		}
		return null;
	}
}
