/**
 * A worker with `placement: assigned`. It sends nothing until the placer gives it a job, so idle workers cost nothing.
 * It runs one job on each core, and at most one more on a core that a Python program lends to its own task. Beside a
 * steward, it also runs a placer.
 *
 * Must not know: other workers, and who receives the results.
 */
import type { Message, NodeContext, Service, Signal, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import type { FactValue } from "../../../shared/fact.ts";
import type { Inspected } from "../../common/inspection.ts";
import { stewardServiceName } from "../../files/blocks/block-server.ts";
import type { WorkerConfig } from "../config.ts";
import { isJobRequest, newMessage, statusMessage } from "../contract.ts";
import { blockProcessed, coreUsed, type workerInspection } from "../fact-names.ts";
import { type FetchRequest, fetchMessage } from "../python/shuffle-protocol.ts";
import { isAwaited, type JobRecord, programKeyOf, type VersionedJob } from "../records.ts";
import { Runner, type RunnerDependencies, type RunnerObserver } from "../runner.ts";
import { answerStatus, createDependencies, describeJob } from "../worker-basics.ts";
import { Placer } from "./placer.ts";

interface Occupant {
	readonly job: () => JobRecord;
	/** Its latest progress. */
	fact: FactValue<typeof coreUsed> | null;
}

export class AssignedWorker {
	readonly #ctx: NodeContext;
	readonly #dependencies: RunnerDependencies;
	/** The jobs on each core. The last one is shown. */
	readonly #cores: Occupant[][];
	/** The jobs that run here, wait for a core, or whose record is being read. */
	readonly #accepted = new Set<string>();
	#coreFreed: Signal<null>;

	constructor(ctx: NodeContext, config: WorkerConfig) {
		this.#ctx = ctx;
		// The client checks the target of a move, and the placer takes the job back if that node is silent.
		this.#dependencies = createDependencies(ctx, config, () => false);
		this.#cores = Array.from({ length: ctx.cpu().cores }, () => []);
		this.#coreFreed = ctx.signal();
	}

	service(): Service {
		const hasSteward = this.#ctx.self.services.includes(stewardServiceName);
		return {
			boot: () => (hasSteward ? new Placer(this.#dependencies).run() : undefined),
			on: {
				[newMessage]: (message: Message) => this.#onAssigned(message),
				[statusMessage]: (message: Message) => answerStatus(this.#dependencies, message),
				[fetchMessage]: (message: Message<FetchRequest>) =>
					this.#ctx.reply(message, this.#dependencies.mapOutputs.answer(message.body)),
			},
			inspect: () => this.#inspect(),
		};
	}

	*#onAssigned({ body }: Message): Task {
		if (!isJobRequest(body) || this.#accepted.has(body.id)) return;
		this.#accepted.add(body.id);
		const current = yield* this.#waitForCore(body.id);
		if (current !== null) yield* this.#run(current);
		this.#accepted.delete(body.id);
	}

	/**
	 * The placer counts a core as free when its job has ended, but the runner learns of that only after its step.
	 * @returns null if the job is not this node's, or cannot be read now; the placer then sends a reminder
	 */
	*#waitForCore(id: string): Task<VersionedJob | null> {
		const { name } = this.#ctx.self;
		for (;;) {
			const current = yield* this.#dependencies.table.read(id);
			if (current === null || current === undefined) return null;
			if (current.job.owner !== name && current.job.helper !== name) return null;
			if (this.#findCore(current.job) >= 0) return current;
			yield* this.#coreFreed.wait();
		}
	}

	/** @returns -1 if there is none */
	#findCore(job: JobRecord): number {
		const free = this.#cores.findIndex((occupants) => occupants.length === 0);
		if (free >= 0 || !isAwaited(job)) return free;
		const isParent = (other: JobRecord): boolean => !isAwaited(other) && programKeyOf(other) === programKeyOf(job);
		return this.#cores.findIndex((occupants) => occupants.every((occupant) => isParent(occupant.job())));
	}

	*#run(current: VersionedJob): Task {
		const core = this.#findCore(current.job);
		const occupants = required(this.#cores[core], "a core for the job");
		const occupant: Occupant = { job: () => runner.job, fact: null };
		const observer = this.#observe(core, (fact) => {
			occupant.fact = fact;
			if (occupants.at(-1) === occupant) this.#ctx.fact(coreUsed, fact);
		});
		const runner: Runner = new Runner(this.#dependencies, current, observer);
		occupants.push(occupant);
		yield* runner.run();
		occupants.splice(occupants.indexOf(occupant), 1);
		this.#ctx.fact(coreUsed, occupants.at(-1)?.fact ?? { key: String(core), gone: true });
		this.#coreFreed.fire(null);
		this.#coreFreed = this.#ctx.signal();
	}

	#observe(core: number, publish: (fact: FactValue<typeof coreUsed>) => void): RunnerObserver {
		const ctx = this.#ctx;
		const startedUs = ctx.monoUs();
		return {
			onProgress({ id, program, steps, task }, { done, resumedAt }) {
				if (task === undefined) return;
				const { pid, index, count, block, handover, file, home } = task;
				publish({
					key: String(core),
					job: id,
					pid,
					program,
					index,
					count,
					block,
					...(file !== undefined && home !== undefined && { own: { file, process: home.process } }),
					percent: Math.floor((100 * done) / steps),
					steps,
					resumedAt,
					origin: handover?.to === ctx.self.name ? { from: handover.from, reason: handover.reason } : null,
					elapsedUs: ctx.monoUs() - startedUs,
				});
			},
			onFinished({ id, helper, task }, fetchedBytes) {
				if (task === undefined || task.block === null) return;
				const isBackup = helper === ctx.self.name;
				const key = String(task.home?.process ?? task.index);
				ctx.fact(blockProcessed, { key, job: id, block: task.block, fetchedBytes, isBackup });
			},
		};
	}

	#inspect(): Inspected<typeof workerInspection> {
		return { running: this.#cores.flat().map(({ job }) => describeJob(job())), silent: [] };
	}
}
