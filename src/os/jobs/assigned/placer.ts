/**
 * With `placement: assigned`, the node of the active steward gives jobs to workers. It learns which workers are alive
 * from the steward's list of nodes, so they need no heartbeats of their own. It changes a record only if that is
 * unchanged, so two placers at the same time do no harm.
 */
import type { Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import { keys, type LeaderRecord } from "../../files/records.ts";
import { rangeLimitMax } from "../../store/contract.ts";
import { sweepCheckpoints } from "../checkpoints.ts";
import { newMessage } from "../contract.ts";
import { jobRecorded, jobTakenOver } from "../fact-names.ts";
import { liveCores, readMachines } from "../machines.ts";
import { isOver, type JobRecord, jobRange, putJob, unchanged, type VersionedJob, versionedJobOf } from "../records.ts";
import type { RunnerDependencies } from "../runner.ts";
import { stepDurationUs } from "../steps.ts";
import { beatTimer } from "../worker-basics.ts";
import { type PlacementInput, planPlacement } from "./placement.ts";

/** One record that has changed fails a whole transaction, so they are kept small. */
const changesPerTransaction = 50;
/** How often a placer that is not active looks whether it has become so. */
const standbyUs = 1_000_000;
/** The steward writes its list of nodes at most once per round, which takes this long by default. */
const machinesFreshUs = 1_000_000;
/** A worker is reminded of a job whose step is overdue by this time. */
const reminderUs = 1_000_000;

/** What this placer has seen of a running job. Times are on its own clock. */
interface Observation {
	readonly job: JobRecord;
	/** When the job last advanced or got another worker. */
	readonly changedUs: number;
	/** Its owner, and each backup since it last advanced. */
	readonly workers: readonly string[];
	remindedUs: number;
}

type Machines = Pick<PlacementInput, "cores" | "racks">;

export class Placer {
	readonly #dependencies: RunnerDependencies;
	#isActive = false;
	/** It has not seen the jobs in every round since it last placed them. */
	#wasAbsent = true;
	#machines: (Machines & { readonly readUs: number }) | null = null;
	#observations = new Map<string, Observation>();
	#sweptUs = 0;

	constructor(dependencies: RunnerDependencies) {
		this.#dependencies = dependencies;
	}

	*run(): Task {
		const { ctx, config } = this.#dependencies;
		for (;;) {
			const jobs = yield* this.#readJobs();
			if (jobs === null) {
				this.#observations.clear();
				this.#wasAbsent = true;
			} else if (jobs.length === 0) this.#sweep();
			else yield* this.#place(jobs);
			yield* ctx.sleep(this.#isActive ? config.beatUs : standbyUs, beatTimer);
		}
	}

	/** @returns the unfinished jobs, or null if this placer is not active or gets no answer */
	*#readJobs(): Task<readonly VersionedJob[] | null> {
		const { ctx, store } = this.#dependencies;
		const wasActive = this.#isActive;
		const read = yield* store.read([
			{ do: "get", key: keys.leader },
			{ do: "range", ...jobRange, limit: wasActive ? rangeLimitMax : 1 },
		]);
		if (!read.ok) return null;
		const [[leader], jobs] = read.value;
		this.#isActive = leader !== undefined && (leader.value as LeaderRecord).holder.startsWith(`${ctx.self.name}#`);
		if (!wasActive || !this.#isActive) return null;
		return jobs.map(versionedJobOf).filter(({ job }) => !isOver(job));
	}

	*#readMachines(): Task<Machines | null> {
		const { ctx, store } = this.#dependencies;
		if (this.#machines !== null && ctx.monoUs() - this.#machines.readUs < machinesFreshUs) return this.#machines;
		const machines = yield* readMachines(store);
		if (machines === null) return null;
		const racks = new Map(machines.map(({ name, region, rack }) => [name, `${region} ${rack}`]));
		this.#machines = { cores: liveCores(ctx, machines), racks, readUs: ctx.monoUs() };
		return this.#machines;
	}

	*#place(current: readonly VersionedJob[]): Task {
		const machines = yield* this.#readMachines();
		if (machines === null) return;
		// While no placer could work, workers may have restarted and lost their jobs.
		if (this.#wasAbsent) for (const { job } of current) this.#notify(job);
		this.#wasAbsent = false;
		const jobs = current.map(({ job }) => job);
		this.#observe(jobs);
		const observations = [...this.#observations.values()];
		for (const observation of observations) this.#remind(observation);
		const stragglers = new Map(
			observations.filter((each) => this.#isStraggler(each)).map(({ job, workers }) => [job.id, workers]),
		);
		const changes = planPlacement({ ...machines, jobs, stragglers, takesOver: this.#dependencies.config.takeOver });
		const byId = new Map(current.map((each) => [each.job.id, each]));
		for (let first = 0; first < changes.length; first += changesPerTransaction)
			yield* this.#apply(changes.slice(first, first + changesPerTransaction), byId);
	}

	#observe(jobs: readonly JobRecord[]): void {
		const nowUs = this.#dependencies.ctx.monoUs();
		const before = this.#observations;
		this.#observations = new Map();
		for (const job of jobs) {
			if (job.owner === null) continue;
			const known = before.get(job.id);
			const isStalled = known !== undefined && known.job.done === job.done && known.job.owner === job.owner;
			const workers = [...(isStalled ? known.workers : [job.owner]), ...(job.helper === null ? [] : [job.helper])];
			const isUnchanged = isStalled && known.job.helper === job.helper;
			this.#observations.set(job.id, isUnchanged ? known : { job, changedUs: nowUs, workers, remindedUs: nowUs });
		}
	}

	/** The message may have been lost, or the worker may have restarted before the steward noticed its crash. */
	#remind(observation: Observation): void {
		const { ctx, config } = this.#dependencies;
		const { job } = observation;
		if (ctx.monoUs() - observation.remindedUs < stepDurationUs(job, job.done, config) + reminderUs) return;
		observation.remindedUs = ctx.monoUs();
		this.#notify(job);
	}

	#notify({ id, owner, helper }: JobRecord): void {
		for (const worker of [owner, helper]) if (worker !== null) this.#dependencies.ctx.send(worker, newMessage, { id });
	}

	#isStraggler({ job, changedUs, workers }: Observation): boolean {
		const { ctx, config } = this.#dependencies;
		if (config.stragglerFactor === 0 || job.task?.home !== undefined) return false;
		const backups = workers.length - 1;
		// A new worker first repeats the steps since the checkpoint.
		const repeatedSteps = job.done - (job.saved?.done ?? 0);
		const stepsUs = (config.stragglerFactor + repeatedSteps) * stepDurationUs(job, job.done, config);
		// The steward then notices a crash first, so that a long job is taken over and not backed up.
		const silenceUs = job.steps > 1 && backups === 0 ? config.silenceUs : 0;
		const limitUs = stepsUs + 2 * config.beatUs + silenceUs;
		// Each further backup gets more time, so that one finishes even if all nodes are slow.
		return ctx.monoUs() - changedUs > limitUs * Math.max(1, backups);
	}

	*#apply(changes: readonly JobRecord[], byId: ReadonlyMap<string, VersionedJob>): Task {
		const { ctx, store } = this.#dependencies;
		const currentOf = ({ id }: JobRecord): VersionedJob => required(byId.get(id), "a job that was read");
		const result = yield* store.transact({
			when: changes.map((job) => unchanged(currentOf(job))),
			run: changes.map(putJob),
			otherwise: [],
		});
		if (!result.ok || !result.value.held) return;
		for (const job of changes) {
			ctx.fact(jobRecorded, { key: job.id, ...job });
			const to = job.helper ?? job.owner;
			if (to === null) continue;
			const from = currentOf(job).job.owner ?? job.task?.handover?.from;
			if (job.helper === null && from !== undefined && from !== to) {
				const why = `${from} sends no heartbeats`;
				ctx.fact(jobTakenOver, { key: `${job.id}.${job.moves}`, from, to, step: job.saved?.done ?? 0, why });
			}
			ctx.send(to, newMessage, { id: job.id });
		}
	}

	/** Removes the checkpoints that killed tasks and crashed workers have left. */
	#sweep(): void {
		const { ctx, config, checkpoints, table } = this.#dependencies;
		if (ctx.monoUs() - this.#sweptUs < config.sweepUs) return;
		this.#sweptUs = ctx.monoUs();
		ctx.spawn(sweepCheckpoints(checkpoints, (id) => table.job(id)));
	}
}
