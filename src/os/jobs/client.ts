/**
 * The client library for jobs: `yield* jobs.run("primes", 2_000_000, patience)`. The caller names no node: any worker
 * can answer, and if it crashes, another one is asked.
 */

import type { NodeContext, Task } from "../../core/node-api.ts";
import { required } from "../../shared/errors.ts";
import type { StoreClient } from "../database/store-client.ts";
import { newMessage, pollUs, type StatusReply, statusMessage, workerServiceName } from "./contract.ts";
import { answerReceived, jobRecorded } from "./fact-names.ts";
import { programs } from "./programs.ts";
import {
	isOver,
	type JobRecord,
	jobKey,
	jobRange,
	jobsMax,
	lastJobKey,
	newJob,
	putJob,
	stepsMax,
	unfinishedMax,
	type VersionedJob,
	versionedJobOf,
} from "./records.ts";
import { JobTable } from "./table.ts";

export const pollTimer = "jobs.poll";
const submitSpan = "jobs.submit";

/** To add to the `names` of every service with a client, together with those of the store. */
export const jobsClientNames: readonly string[] = [
	newMessage,
	statusMessage,
	pollTimer,
	submitSpan,
	jobRecorded,
	answerReceived,
];

export type JobResult<Value> =
	| { readonly ok: true; readonly value: Value }
	/** `refused`: nothing was done; `why` is the reason. */
	| { readonly ok: false; readonly error: "unavailable" | "refused"; readonly why: string };

const askTimeoutUs = 800_000;
const changesMax = 20;
const noAnswer = "the system did not answer in time; try again";

function refused(why: string): JobResult<never> {
	return { ok: false, error: "refused", why };
}

const noAnswerResult: JobResult<never> = { ok: false, error: "unavailable", why: noAnswer };

export class JobsClient {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #table: JobTable;
	readonly #workers: readonly string[];
	#workerIndex: number;

	constructor(ctx: NodeContext, store: StoreClient) {
		this.#ctx = ctx;
		this.#store = store;
		this.#table = new JobTable(store);
		this.#workers = ctx.nodes.filter(({ services }) => services.includes(workerServiceName)).map(({ name }) => name);
		this.#workerIndex = ctx.random.below(Math.max(1, this.#workers.length));
	}

	/** False if no node in the lab runs jobs. */
	get available(): boolean {
		return this.#workers.length > 0;
	}

	/** @returns the number of the job */
	*submit(name: string, argument: number): Task<JobResult<string>> {
		const problem = findRunProblem(name, argument);
		if (problem !== null) return refused(problem);
		const span = this.#ctx.startSpan(submitSpan);
		const result = yield* this.#submit(name, argument);
		span.finish(result.ok ? "ok" : "error", { program: name, argument });
		return result;
	}

	/** Waits for the end of a job. @returns the job, which may still be running if `waitUs` is over */
	*wait(id: string, waitUs: number): Task<JobResult<JobRecord>> {
		const ctx = this.#ctx;
		const deadlineUs = ctx.monoUs() + waitUs;
		let last: JobRecord | null = null;
		for (;;) {
			const reply = yield* this.#status(id);
			if (reply?.kind === "noJob") return refused(`job ${id} does not exist`);
			if (reply?.kind === "job") {
				last = reply.job;
				if (isOver(last)) {
					if (last.state === "done")
						ctx.fact(answerReceived, {
							key: id,
							program: last.program,
							argument: last.argument,
							answer: last.answer ?? "",
						});
					return { ok: true, value: last };
				}
			}
			if (ctx.monoUs() >= deadlineUs) return last === null ? noAnswerResult : { ok: true, value: last };
			yield* ctx.sleep(pollUs, pollTimer);
		}
	}

	/** All known jobs, oldest first. */
	*list(): Task<JobResult<readonly JobRecord[]>> {
		const found = yield* this.#store.range(jobRange.from, jobRange.to, jobsMax);
		return found.ok ? { ok: true, value: found.value.map((entry) => versionedJobOf(entry).job) } : noAnswerResult;
	}

	kill(id: string): Task<JobResult<JobRecord>> {
		return this.#change(id, (job) => ({
			...job,
			state: "killed",
			helper: null,
			wanted: null,
			answer: "stopped by its user",
		}));
	}

	/** Moves the job to another node, where it continues. */
	*migrate(id: string, worker: string): Task<JobResult<JobRecord>> {
		if (!this.#workers.includes(worker))
			return refused(`${worker.slice(0, 40)} does not run jobs; nodes that do: ${this.#workers.join(", ")}`);
		return yield* this.#change(id, (job) =>
			job.owner === worker || job.owner === null ? job : { ...job, wanted: worker },
		);
	}

	*#submit(name: string, argument: number): Task<JobResult<string>> {
		for (let tries = 0; tries < changesMax; tries++) {
			const read = yield* this.#store.read([
				{ do: "get", key: lastJobKey },
				{ do: "range", ...jobRange, limit: jobsMax },
			]);
			if (!read.ok) return noAnswerResult;
			const [[last] = [], entries = []] = read.value;
			const jobs = entries.map(versionedJobOf);
			if (jobs.filter(({ job }) => !isOver(job)).length >= unfinishedMax)
				return refused(`there are already ${unfinishedMax} unfinished jobs; wait, or stop one with kill`);
			const id = String((typeof last?.value === "number" ? last.value : 0) + 1);
			const steps = Math.min(stepsMax, required(programs.get(name), "the job's program").steps(argument));
			const job = newJob(id, { program: name, argument, steps });
			const oldest = jobs.length >= jobsMax ? jobs.find((current) => isOver(current.job)) : undefined;
			const result = yield* this.#store.transact({
				when: [
					last === undefined
						? { key: lastJobKey, is: "absent" }
						: { key: lastJobKey, is: "version", version: last.version },
				],
				run: [
					{ do: "put", key: lastJobKey, value: Number(id) },
					putJob(job),
					...(oldest === undefined ? [] : [{ do: "delete", key: jobKey(oldest.job.id) } as const]),
				],
				otherwise: [],
			});
			if (!result.ok) return noAnswerResult;
			if (!result.value.held) continue;
			this.#ctx.fact(jobRecorded, { key: job.id, ...job });
			for (const worker of this.#workers) this.#ctx.send(worker, newMessage, { id });
			return { ok: true, value: id };
		}
		return noAnswerResult;
	}

	*#change(id: string, alter: (job: JobRecord) => JobRecord): Task<JobResult<JobRecord>> {
		for (let tries = 0; tries < changesMax; tries++) {
			const current: VersionedJob | null | undefined = yield* this.#table.read(id);
			if (current === undefined) return noAnswerResult;
			if (current === null) return refused(`job ${id} does not exist`);
			if (isOver(current.job))
				return refused(`job ${id} has already ended: ${current.job.answer ?? current.job.state}`);
			const next = alter(current.job);
			if (next === current.job) return { ok: true, value: next };
			const change = yield* this.#table.change(current, next);
			if (change.kind === "unavailable") return noAnswerResult;
			if (change.kind === "lost") continue;
			this.#ctx.fact(jobRecorded, { key: next.id, ...next });
			return { ok: true, value: next };
		}
		return noAnswerResult;
	}

	/** Asks the workers one by one until one answers. */
	*#status(id: string): Task<StatusReply | null> {
		for (let tries = 0; tries < this.#workers.length; tries++) {
			const worker = required(this.#workers[this.#workerIndex % this.#workers.length], "a worker");
			const result = yield* this.#ctx.call<StatusReply>(worker, statusMessage, { id }, { timeoutUs: askTimeoutUs });
			if (result.ok && (result.body.kind === "job" || result.body.kind === "noJob")) return result.body;
			this.#workerIndex++;
		}
		return null;
	}
}

function findRunProblem(name: string, argument: number): string | null {
	const program = programs.get(name);
	if (program === undefined)
		return `unknown program ${name.slice(0, 40)}; programs: ${[...programs.keys()].join(", ")}`;
	const { argumentMin, argumentMax } = program;
	if (Number.isSafeInteger(argument) && argument >= argumentMin && argument <= argumentMax) return null;
	return `${name} needs a whole number from ${argumentMin} to ${argumentMax}`;
}
