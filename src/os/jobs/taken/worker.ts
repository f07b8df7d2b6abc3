/**
 * A node that runs jobs. It writes heartbeats to the shared database, reads the jobs there, and takes new jobs, jobs of
 * nodes without heartbeats, and jobs that make no progress, which it runs as a second worker. There is no master.
 * Conditional changes of the job's record decide which node runs a job.
 *
 * Must not know: who receives the answers.
 */

import type { Message, NodeContext, Service, Task } from "../../../core/node-api.ts";
import type { Inspected } from "../../common/inspection.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { sweepCheckpoints } from "../checkpoints.ts";
import type { WorkerConfig } from "../config.ts";
import { isJobRequest, newMessage, pollUs, statusMessage } from "../contract.ts";
import { jobRecorded, jobTakenOver, type workerInspection } from "../fact-names.ts";
import {
	isOver,
	type JobRecord,
	jobRange,
	jobsMax,
	type VersionedJob,
	versionedJobOf,
	type WorkerRecord,
	workerKey,
	workerOf,
	workerRange,
} from "../records.ts";
import { Runner, type RunnerDependencies } from "../runner.ts";
import { stepDurationUs } from "../steps.ts";
import { answerStatus, beatTimer, createDependencies, describeJob } from "../worker-basics.ts";

const workersMax = 200;
/**
 * When a worker finds work by itself, it first waits this long. A client that waits for the job asks for its status in
 * this time, and the following events then belong to the trace of that request.
 */
const graceUs = 2 * pollUs;

type Trigger = "notified" | "polled" | "scan";

interface Heartbeat {
	readonly beat: number;
	/** Time of the last change, on this node's clock. */
	readonly sinceUs: number;
}

export class JobWorker {
	readonly #ctx: NodeContext;
	readonly #config: WorkerConfig;
	readonly #store: StoreClient;
	readonly #dependencies: RunnerDependencies;
	readonly #atOnce: number;
	readonly #running = new Map<string, Runner>();
	/** Jobs that are being processed now. */
	readonly #processing = new Set<string>();
	#heartbeats: ReadonlyMap<string, Heartbeat> = new Map();
	#progress: ReadonlyMap<string, { readonly done: number; readonly moves: number; readonly sinceUs: number }> =
		new Map();
	/** Unfinished jobs by owner, as last read. */
	#loads: ReadonlyMap<string, number> = new Map();
	#beat = 0;
	/** Time of the last search for old checkpoints, on this node's clock. */
	#sweptUs = 0;

	constructor(ctx: NodeContext, config: WorkerConfig) {
		this.#ctx = ctx;
		this.#config = config;
		this.#dependencies = createDependencies(ctx, config, (worker) => this.#isSilent(worker));
		this.#store = this.#dependencies.store;
		this.#atOnce = config.atOnce === 0 ? ctx.cpu().cores : config.atOnce;
	}

	service(): Service {
		return {
			boot: () => this.#run(),
			on: {
				[newMessage]: (message: Message) => this.#onNewJob(message),
				[statusMessage]: (message: Message) => this.#status(message),
			},
			inspect: () => this.#inspect(),
		};
	}

	*#run(): Task {
		// Random, so that the workers do not all write at the same time.
		yield* this.#ctx.sleep(this.#ctx.random.below(this.#config.beatUs), beatTimer);
		for (;;) {
			yield* this.#scan();
			this.#sweep();
			yield* this.#ctx.sleep(this.#config.beatUs, beatTimer);
		}
	}

	/** Writes a heartbeat, and reads all heartbeats and jobs in the same transaction. */
	*#scan(): Task {
		const heartbeat: WorkerRecord = { beat: ++this.#beat, running: this.#running.size };
		const result = yield* this.#store.transact({
			when: [],
			run: [
				{ do: "put", key: workerKey(this.#ctx.self.name), value: heartbeat },
				{ do: "range", ...workerRange, limit: workersMax },
				{ do: "range", ...jobRange, limit: jobsMax },
			],
			otherwise: [],
		});
		if (!result.ok) return;
		const [, workers = [], jobs = []] = result.value.results;
		const open = jobs.map(versionedJobOf).filter(({ job }) => !isOver(job));
		this.#recordHeartbeats(
			new Map(workers.map(({ key, value }) => [workerOf(key), (value as WorkerRecord).beat])),
			open,
		);
		this.#recordJobs(open.map(({ job }) => job));
		for (const current of open) yield* this.#process(current, "scan");
		if (this.#config.balance) yield* this.#balance(open);
	}

	#recordHeartbeats(beats: ReadonlyMap<string, number>, open: readonly VersionedJob[]): void {
		const nowUs = this.#ctx.monoUs();
		const before = this.#heartbeats;
		// A worker can receive a job before its first heartbeat.
		const withoutHeartbeat = open
			.flatMap(({ job: { owner, helper } }) => [owner, helper])
			.filter((name) => name !== null && !beats.has(name));
		this.#heartbeats = new Map(
			[...beats, ...withoutHeartbeat.map((name) => [name as string, 0] as const)].map(([worker, beat]) => {
				const heartbeat = before.get(worker);
				return [worker, heartbeat?.beat === beat ? heartbeat : { beat, sinceUs: nowUs }];
			}),
		);
	}

	#recordJobs(open: readonly JobRecord[]): void {
		const nowUs = this.#ctx.monoUs();
		const before = this.#progress;
		this.#progress = new Map(
			open.map(({ id, done, moves }) => {
				const seen = before.get(id);
				return [id, seen?.done === done && seen.moves === moves ? seen : { done, moves, sinceUs: nowUs }];
			}),
		);
		const loads = new Map<string, number>();
		for (const { owner, helper } of open)
			for (const name of [owner, helper]) if (name !== null) loads.set(name, (loads.get(name) ?? 0) + 1);
		this.#loads = loads;
	}

	/**
	 * Decides what this node does for a job, and does it.
	 * @param trigger `notified`: the job is new or was moved here. `polled`: a client asked for its status. `scan`: this
	 * node found it in the table
	 */
	*#process(current: VersionedJob, trigger: Trigger): Task {
		const { job } = current;
		if (isOver(job) || this.#processing.has(job.id)) return;
		this.#processing.add(job.id);
		yield* this.#decide(current, trigger);
		this.#processing.delete(job.id);
	}

	*#decide(current: VersionedJob, trigger: Trigger): Task {
		const { job } = current;
		const me = this.#ctx.self.name;
		const { takeOver } = this.#config;
		const afterUs = trigger === "scan" ? graceUs : 0;
		if (this.#running.has(job.id)) {
			// The second worker continues alone.
			if (takeOver && job.helper === me && this.#isSilent(job.owner))
				yield* this.#take(current, `${job.owner} sends no heartbeats`);
		} else if (job.owner === me || job.helper === me) {
			// Its own job, from before its restart, or moved to it.
			if (takeOver || trigger === "notified") this.#start(current);
		} else if (job.owner === null) {
			if (this.#isLeastLoaded() && this.#unchangedForUs(job) >= afterUs)
				yield* this.#take(current, "the job was waiting");
		} else if (this.#isSilent(job.owner)) {
			const isAbandoned = this.#isSilent(job.owner, afterUs) && (job.helper === null || this.#isSilent(job.helper));
			if (takeOver && isAbandoned && this.#hasCapacity())
				yield* this.#take(current, `${job.owner} sends no heartbeats`);
		} else if (this.#isStraggler(job, afterUs) && this.#running.size === 0) yield* this.#startBackup(current);
	}

	#hasCapacity(): boolean {
		return this.#running.size < this.#atOnce;
	}

	/** No available worker has fewer jobs. */
	#isLeastLoaded(): boolean {
		const mine = this.#loads.get(this.#ctx.self.name) ?? 0;
		return (
			this.#hasCapacity() &&
			[...this.#heartbeats.keys()].every((worker) => this.#isSilent(worker) || (this.#loads.get(worker) ?? 0) >= mine)
		);
	}

	/** @param afterUs additional time without heartbeats */
	#isSilent(worker: string | null, afterUs = 0): boolean {
		const heartbeat = worker === null ? undefined : this.#heartbeats.get(worker);
		return (
			worker !== this.#ctx.self.name &&
			heartbeat !== undefined &&
			this.#ctx.monoUs() - heartbeat.sinceUs > this.#config.silenceUs + afterUs
		);
	}

	/** Time since the last change of a job that this node has seen. */
	#unchangedForUs({ id }: JobRecord): number {
		return this.#ctx.monoUs() - (this.#progress.get(id)?.sinceUs ?? this.#ctx.monoUs());
	}

	#isStraggler(job: JobRecord, afterUs: number): boolean {
		const { id, done, helper } = job;
		const { stragglerFactor, beatUs } = this.#config;
		const seen = this.#progress.get(id);
		const stepUs = stepDurationUs(job, done, this.#config);
		if (
			(helper !== null && !this.#isSilent(helper)) ||
			stragglerFactor === 0 ||
			seen === undefined ||
			seen.done !== done
		)
			return false;
		return this.#ctx.monoUs() - seen.sinceUs > stragglerFactor * stepUs + 2 * beatUs + afterUs;
	}

	*#take(current: VersionedJob, why: string): Task {
		const { job } = current;
		const owner = this.#ctx.self.name;
		const next: JobRecord = { ...job, state: "running", owner, helper: null, wanted: null, moves: job.moves + 1 };
		const change = yield* this.#dependencies.table.change(current, next);
		if (change.kind !== "made") return;
		this.#ctx.fact(jobRecorded, { key: next.id, ...next });
		if (job.owner !== null) {
			this.#ctx.fact(jobTakenOver, {
				key: `${job.id}.${next.moves}`,
				from: job.owner,
				to: owner,
				step: job.saved?.done ?? 0,
				why,
			});
			this.#ctx.log(`takes over job ${job.id} from ${job.owner}: ${why}`);
		}
		// If this node already runs the job, it will find that it is now the owner.
		if (!this.#running.has(job.id)) this.#start(change.current);
	}

	/** Runs the job as a second worker. The faster one applies the effects. */
	*#startBackup(current: VersionedJob): Task {
		const helper = this.#ctx.self.name;
		const next: JobRecord = { ...current.job, helper };
		const change = yield* this.#dependencies.table.change(current, next);
		if (change.kind !== "made") return;
		this.#ctx.fact(jobRecorded, { key: next.id, ...next });
		this.#ctx.log(`also runs job ${next.id}: ${next.owner} is slow`);
		this.#start(change.current);
	}

	/** The first available worker does it. It does no harm if two do it. */
	#sweep(): void {
		const nowUs = this.#ctx.monoUs();
		const { checkpoints, table, config } = this.#dependencies;
		if (nowUs - this.#sweptUs < config.sweepUs) return;
		this.#sweptUs = nowUs;
		const me = this.#ctx.self.name;
		if ([...this.#heartbeats.keys()].some((worker) => worker < me && !this.#isSilent(worker))) return;
		this.#ctx.spawn(sweepCheckpoints(checkpoints, (id) => table.job(id)));
	}

	#start(current: VersionedJob): void {
		const { id } = current.job;
		const runner = new Runner(this.#dependencies, current);
		this.#running.set(id, runner);
		const attempt = runner.run();
		const running = this.#running;
		this.#ctx.spawn(
			(function* () {
				yield* attempt;
				running.delete(id);
			})(),
		);
	}

	/** Gives one of several jobs to an idle worker. */
	*#balance(open: readonly VersionedJob[]): Task {
		const me = this.#ctx.self.name;
		const mine = open.filter(({ job }) => job.owner === me && job.state === "running");
		if (mine.length < 2 || mine.some(({ job }) => job.wanted !== null)) return;
		const idle = [...this.#heartbeats.keys()].find(
			(worker) => worker !== me && !this.#isSilent(worker) && !this.#loads.has(worker),
		);
		const last = mine[mine.length - 1];
		if (idle === undefined || last === undefined) return;
		const wanted: JobRecord = { ...last.job, wanted: idle };
		if ((yield* this.#dependencies.table.change(last, wanted)).kind === "made")
			this.#ctx.fact(jobRecorded, { key: wanted.id, ...wanted });
	}

	/** A client has reported a new job. The following events belong to its request. */
	*#onNewJob({ body }: Message): Task {
		if (!isJobRequest(body)) return;
		const current = yield* this.#dependencies.table.read(body.id);
		if (current !== null && current !== undefined) yield* this.#process(current, "notified");
	}

	*#status(message: Message): Task {
		const current = yield* answerStatus(this.#dependencies, message);
		if (current !== null) yield* this.#process(current, "polled");
	}

	#inspect(): Inspected<typeof workerInspection> {
		return {
			running: [...this.#running.values()].map(({ job }) => describeJob(job)),
			silent: [...this.#heartbeats.keys()].filter((worker) => this.#isSilent(worker)),
		};
	}
}
