/**
 * Long-running jobs: exports, verifications, the coupling benchmark, sweeps, searches and tests. Each has its own
 * threads, which cancellation terminates.
 */

import type { jobView } from "../../../contract/library-views.ts";
import type { Infer } from "../../../shared/encoding/schema.ts";
import { QuorateError, type SerialisedError } from "../../../shared/errors.ts";
import { removeSync } from "../../files/held-file.ts";
import { partialPathOf } from "../../files/output-file.ts";
import type { QueryParams } from "../../log-queries/log-reader.ts";
import { ReaderClient } from "../../log-queries/reader-client.ts";
import type { Owner } from "../connection/connection.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";

export type JobView = Infer<typeof jobView>;

const batchKinds = ["sweep", "measurement", "search", "test"] as const;
export type BatchKind = (typeof batchKinds)[number];
type JobResult = Partial<Pick<JobView, "verdict" | "file" | "coupling">>;

export interface JobContext {
	/** Aborted when the job is cancelled. */
	readonly signal: AbortSignal;
	onProgress(done: number, total: number): void;
}

interface BatchJob {
	readonly owner: Owner;
	/** Returns early when cancelled. */
	work(context: JobContext): Promise<void>;
	onChange(view: JobView): void;
}

interface JobIdentity {
	readonly kind: JobView["kind"];
	/** Only this learner's windows are told of the job. */
	readonly owner: Owner;
}

interface Job {
	view: JobView;
	readonly owner: Owner;
	readonly controller: AbortController;
	/** Resolves once its threads have exited and any partial output is deleted. */
	readonly settled: Promise<void>;
}

export interface ExportRequest {
	readonly owner?: Owner;
	readonly request: Omit<QueryParams<"export">, "target">;
	readonly name: string;
	readonly mediaType: string;
	/** Replaces the exported file by one in another format. */
	readonly convert?: ((path: string, signal: AbortSignal) => Promise<void>) | undefined;
}

/** Deletes an output file and its partial version. */
function discard(path: string): void {
	for (const name of [path, partialPathOf(path)]) removeSync(name);
}

const runningMax = 4;
const batchProgressIntervalMs = 200;
/** Maximum number of retained jobs; only finished ones are evicted. */
export const retainedJobsMax = 64;

export class Jobs {
	readonly #files: FileTransfers;
	readonly #onChange: (view: JobView, owner: Owner) => void;
	readonly #errorView: (error: unknown) => SerialisedError;
	readonly #jobs = new Map<string, Job>();
	#lastId = 0;
	#isClosed = false;

	constructor({
		files,
		onChange,
		errorView,
	}: {
		readonly files: FileTransfers;
		readonly onChange: (view: JobView, owner: Owner) => void;
		readonly errorView: (error: unknown) => SerialisedError;
	}) {
		this.#files = files;
		this.#onChange = onChange;
		this.#errorView = errorView;
	}

	get resourceCounts(): { readonly running: number; readonly known: number } {
		return {
			running: [...this.#jobs.values()].filter(({ view }) => view.state === "running").length,
			known: this.#jobs.size,
		};
	}

	verify(request: QueryParams<"verify">, owner: Owner = null): JobView {
		return this.#startOnReader({ kind: "verify", owner }, null, async (reader, onProgress) => ({
			verdict: await reader.query("verify", request, { onProgress }),
		}));
	}

	/** Returns the running benchmark if there is one, because two would disturb each other. */
	coupling(): JobView {
		const running = [...this.#jobs.values()].find(({ view }) => view.kind === "coupling" && view.state === "running");
		return (
			running?.view ??
			this.#startOnReader({ kind: "coupling", owner: null }, null, async (reader, onProgress) => ({
				coupling: await reader.query("coupling", null, { onProgress }),
			}))
		);
	}

	export({ request, name, mediaType, convert, owner = null }: ExportRequest): JobView {
		const path = this.#files.newPath();
		return this.#startOnReader({ kind: "export", owner }, path, async (reader, onProgress, signal) => {
			await reader.query("export", { ...request, target: path }, { onProgress });
			await convert?.(path, signal);
			const { ticket, bytes, name: safeName } = this.#files.addDownload({ path, name, mediaType, owner });
			return { file: { ticket, name: safeName, mediaType, bytes } };
		});
	}

	/** @throws QuorateError `too-busy` while another batch is running, because each uses all cores */
	batch(kind: BatchKind, { work, onChange, owner }: BatchJob): JobView {
		const running = [...this.#jobs.values()].find(
			({ view }) => batchKinds.some((batchKind) => batchKind === view.kind) && view.state === "running",
		);
		if (running !== undefined)
			throw new QuorateError("too-busy", `A ${running.view.kind} is already running`, {
				advice: "Wait until it has finished, or cancel it.",
			});
		const throttledWork = async ({ signal, onProgress }: JobContext): Promise<JobResult> => {
			let latest: readonly [done: number, total: number] | null = null;
			const flush = (): void => {
				if (latest !== null) onProgress(...latest);
				latest = null;
			};
			const timer = setInterval(flush, batchProgressIntervalMs);
			try {
				await work({
					signal,
					onProgress(done, total) {
						latest = [done, total];
					},
				});
			} finally {
				clearInterval(timer);
				flush();
			}
			if (signal.aborted) throw new QuorateError("cancelled", "Cancelled");
			return {};
		};
		return this.#start({ kind, owner }, throttledWork, onChange);
	}

	/** @throws QuorateError `job-not-found` */
	async cancel(id: string): Promise<JobView> {
		const job = this.#jobs.get(id);
		if (job === undefined) throw new QuorateError("job-not-found", `Job not found: ${id}`);
		if (job.view.state === "running") {
			// The default reason is an error, whose stack would retain the cancelling window as long as the job is listed.
			job.controller.abort("cancelled");
			await job.settled;
		}
		return job.view;
	}

	async cancelAllOf(owner: string): Promise<void> {
		await Promise.all([...this.#jobs].flatMap(([id, job]) => (job.owner === owner ? this.cancel(id) : [])));
	}

	async closeAll(): Promise<void> {
		this.#isClosed = true;
		await Promise.all([...this.#jobs.keys()].map((id) => this.cancel(id)));
	}

	#startOnReader(
		identity: JobIdentity,
		target: string | null,
		work: (reader: ReaderClient, onProgress: JobContext["onProgress"], signal: AbortSignal) => Promise<JobResult>,
	): JobView {
		return this.#start(identity, async ({ signal, onProgress }) => {
			const reader = new ReaderClient();
			signal.addEventListener("abort", () => void reader.close());
			try {
				return await work(reader, onProgress, signal).finally(() => reader.close());
			} catch (error) {
				// The thread has exited, so nothing writes to the file any more.
				if (target !== null) discard(target);
				throw error;
			}
		});
	}

	#start(
		{ kind, owner }: JobIdentity,
		work: (context: JobContext) => Promise<JobResult>,
		onChange?: (view: JobView) => void,
	): JobView {
		if (this.#isClosed) throw new QuorateError("cancelled", "Cancelled");
		if (this.resourceCounts.running >= runningMax)
			throw new QuorateError("too-busy", "Too many exports and verifications at once", {
				advice: "Wait until one of them has finished.",
			});
		const id = `j${++this.#lastId}`;
		const controller = new AbortController();
		const view: JobView = {
			id: id,
			kind,
			state: "running",
			done: 0,
			total: 0,
			error: null,
			verdict: null,
			file: null,
			coupling: null,
		};
		const update = (changes: Partial<JobView>): void => {
			const job = this.#jobs.get(id);
			if (job === undefined) return;
			job.view = { ...job.view, ...changes };
			onChange?.(job.view);
			this.#onChange(job.view, owner);
		};
		const settled = work({ signal: controller.signal, onProgress: (done, total) => update({ done, total }) }).then(
			(result) => update({ state: "done", ...result }),
			(error: unknown) =>
				update(
					error instanceof QuorateError && error.code === "cancelled"
						? { state: "cancelled" }
						: { state: "failed", error: this.#errorView(error) },
				),
		);
		this.#jobs.set(id, { view, owner, controller, settled });
		this.#evictFinished();
		return view;
	}

	#evictFinished(): void {
		for (const [id, { view }] of this.#jobs) {
			if (this.#jobs.size <= retainedJobsMax) return;
			if (view.state !== "running") this.#jobs.delete(id);
		}
	}
}
