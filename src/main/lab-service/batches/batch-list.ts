/**
 * The recent batches of one kind, and their jobs. A batch belongs to a lab text, not to a window or a run, so every
 * window of its learner that shows a run of that lab finds it.
 */

import type { BatchJobView } from "../../../contract/batch-calls.ts";
import type { LabText } from "../../../engine/run/lab-text.ts";
import { isHiddenFault } from "../../../shared/command/hidden-fault.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { isSameExceptPresentation } from "../../../shared/lab/presentation-text.ts";
import { contentLines } from "../../../shared/text/typed-text.ts";
import { BatchPool } from "../../batch/batch-pool.ts";
import { hashJson, identifyBatch } from "../../batch/identity.ts";
import type { Owner } from "../connection/connection.ts";
import type { BatchKind, JobContext, Jobs, JobView } from "../jobs/jobs.ts";
import type { RunEntry } from "../runs/run-entry.ts";
import type { BatchFiles } from "./batch-files.ts";
import { labOf } from "./batch-lab.ts";

interface SetupBase {
	readonly lab: LabText;
	readonly spec: { readonly story: readonly string[] };
}

/** `State` holds the results, which the job adds to. */
export interface Batch<Setup, State> {
	readonly id: string;
	/** The lab that it was started on. A sweep runs a copy if it varies settings that are no parameters. */
	readonly labText: string;
	readonly setup: Setup;
	readonly state: State;
	job: BatchJobView;
}

export interface BatchWork<Setup extends SetupBase, State> {
	readonly kind: BatchKind;
	/** @throws QuorateError if the batch is invalid or too large */
	prepare(lab: LabText, spec: Setup["spec"]): Promise<Setup>;
	/** @param others the known batches of the same lab, the latest last */
	initialState(setup: Setup, others: readonly Batch<Setup, State>[]): State;
	/** Continues from `state`. Returns early when the signal is aborted. */
	run(setup: Setup, state: State, context: JobContext & { readonly pool: BatchPool }): Promise<void>;
}

export interface BatchListDependencies {
	readonly jobs: Jobs;
	readonly owner: Owner;
	/** Null: results are neither saved nor reused, and only a running batch is joined. */
	readonly saved: BatchFiles | null;
	/** A batch that could not be saved is still shown. */
	onSaveError(error: unknown): void;
}

const retainedBatchesMax = 8;
/** The next level of a test starts within this time, and gets the warm threads of the last. */
const idlePoolMs = 1_000;
/** A running batch is saved this often, so that it continues after a kill. */
const saveIntervalMs = 2_000;

export class BatchList<Setup extends SetupBase, State> {
	readonly #dependencies: BatchListDependencies;
	readonly #work: BatchWork<Setup, State>;
	/** By id, in the order of their latest start. */
	readonly #batches = new Map<string, Batch<Setup, State>>();
	#idle: { readonly pool: BatchPool; readonly timer: NodeJS.Timeout } | null = null;

	constructor(dependencies: BatchListDependencies, work: BatchWork<Setup, State>) {
		this.#dependencies = dependencies;
		this.#work = work;
	}

	/** @throws QuorateError `job-not-found` */
	get(id: string): Batch<Setup, State> {
		const batch = this.#batches.get(id);
		if (batch === undefined)
			throw new QuorateError("job-not-found", `This ${this.#work.kind} is no longer available`, {
				advice: "Start it again.",
			});
		return batch;
	}

	/**
	 * A batch that adds a hidden fault is found only from a run with one, which the window opens only if no lesson still
	 * asks for it.
	 */
	async latestOf(run: RunEntry): Promise<Batch<Setup, State> | undefined> {
		const lab = labOf(run);
		await this.#restore(lab);
		return this.#batchesOf(lab).findLast(
			({ setup }) => run.plan.hiddenFaults !== undefined || !setup.spec.story.flatMap(contentLines).some(isHiddenFault),
		);
	}

	/** Joins, continues or starts the batch, and makes it the latest. @throws QuorateError `too-busy`, or as `prepare` */
	async start(run: RunEntry, spec: Setup["spec"]): Promise<Batch<Setup, State>> {
		return this.startLab(labOf(run), spec);
	}

	/** Like `start`, with the lab of an earlier batch, whose run may be gone. @throws QuorateError also `job-not-found` */
	async startAnother(id: string, spec: Setup["spec"]): Promise<Batch<Setup, State>> {
		return this.startLab(this.get(id).setup.lab, spec);
	}

	/** Like `start`, for a lab that has no run. */
	async startLab(lab: LabText, spec: Setup["spec"]): Promise<Batch<Setup, State>> {
		const setup = await this.#work.prepare(lab, spec);
		await this.#restore(lab);
		const id = this.#idOf(lab, spec);
		const listed = this.#batches.get(id);
		const known = this.#dependencies.saved !== null || listed?.job.state === "running" ? listed : undefined;
		const isUsable = known?.job.state === "running" || known?.job.state === "done";
		if (isUsable) return this.#retain(known);
		const state = known?.state ?? this.#work.initialState(setup, this.#batchesOf(lab));
		return this.#retain(this.#startJob({ id, labText: lab.text, setup, state }));
	}

	#idOf(lab: LabText, spec: unknown): string {
		return hashJson(identifyBatch(this.#work.kind, { labText: lab.text, options: spec }));
	}

	#batchesOf({ text }: LabText): readonly Batch<Setup, State>[] {
		return [...this.#batches.values()].filter(({ labText, setup }) =>
			[labText, setup.lab.text].some((other) => isSameExceptPresentation(other, text)),
		);
	}

	#retain(batch: Batch<Setup, State>): Batch<Setup, State> {
		this.#batches.delete(batch.id);
		this.#batches.set(batch.id, batch);
		const evictable = [...this.#batches.values()].filter(({ job }) => job.state !== "running");
		for (const { id } of evictable.slice(0, -retainedBatchesMax)) this.#batches.delete(id);
		return batch;
	}

	/** Loads the lab's saved batch, unless a later one is known. One from another version of Quorate has another id. */
	async #restore(lab: LabText): Promise<void> {
		if (this.#batchesOf(lab).length > 0) return;
		const saved = await this.#dependencies.saved?.read(this.#work.kind, lab.text);
		if (saved?.kind !== this.#work.kind) return;
		const setup = await this.#work.prepare(lab, saved.spec).catch((error: unknown) => {
			// Another version can have saved a specification that this one rejects.
			if (error instanceof QuorateError && error.code !== "internal") return null;
			throw error;
		});
		if (setup === null || saved.id !== this.#idOf(lab, saved.spec)) return;
		const job = { jobId: null, state: saved.isDone ? "done" : "cancelled", error: null } as const;
		if (this.#batchesOf(lab).length === 0)
			this.#retain({ id: saved.id, labText: lab.text, setup, state: saved.state as State, job });
	}

	#takePool(): BatchPool {
		const pool = this.#idle?.pool ?? new BatchPool();
		clearTimeout(this.#idle?.timer);
		this.#idle = null;
		return pool;
	}

	async #releasePool(pool: BatchPool, signal: AbortSignal): Promise<void> {
		if (this.#work.kind !== "test" || signal.aborted) return pool.close();
		this.#idle = { pool, timer: setTimeout(() => void this.#takePool().close(), idlePoolMs) };
	}

	#startJob({ id, labText, setup, state }: Omit<Batch<Setup, State>, "job">): Batch<Setup, State> {
		const { jobs, owner, saved, onSaveError } = this.#dependencies;
		const { kind } = this.#work;
		const work = async (context: JobContext): Promise<void> => {
			const pool = this.#takePool();
			context.signal.addEventListener("abort", () => void pool.close());
			let saving: Promise<unknown> = Promise.resolve();
			let nextSaveMs = 0;
			const save = async (isDone: boolean): Promise<void> =>
				saved?.write(labText, { kind, id, isDone, spec: setup.spec, state }).catch(onSaveError);
			const onProgress: JobContext["onProgress"] = (done, total) => {
				context.onProgress(done, total);
				if (done === 0 || performance.now() < nextSaveMs) return;
				nextSaveMs = Number.POSITIVE_INFINITY;
				saving = save(false).then(() => {
					nextSaveMs = performance.now() + saveIntervalMs;
				});
			};
			try {
				await this.#work.run(setup, state, { ...context, onProgress, pool });
			} finally {
				await Promise.all([saving, this.#releasePool(pool, context.signal)]);
			}
			await save(!context.signal.aborted);
		};
		const summarise = (view: JobView): BatchJobView => ({ jobId: view.id, state: view.state, error: view.error });
		const onChange = (view: JobView): void => {
			batch.job = summarise(view);
		};
		const batch: Batch<Setup, State> = {
			id,
			labText,
			setup,
			state,
			job: summarise(jobs.batch(kind, { work, onChange, owner })),
		};
		return batch;
	}
}
