/**
 * Long-running jobs: exports, verifications and the coupling benchmark. Each has its own reader thread, which cancellation
 * terminates.
 */

import { rmSync } from "node:fs";
import type { jobView } from "../../shared/contract/library-views.ts";
import type { Infer } from "../../shared/contract/schema.ts";
import { QuorateError, type SerialisedError } from "../../shared/errors.ts";
import { partialPathOf } from "../export/atomic-file.ts";
import { ReaderClient } from "../log-queries/reader-client.ts";
import type { QueryParams } from "../log-queries/reader-protocol.ts";
import type { FileTransfers } from "./file-transfers.ts";

export type JobView = Infer<typeof jobView>;

interface Job {
	view: JobView;
	readonly reader: ReaderClient;
	/** Resolves once the thread has exited and any partial output is deleted. */
	readonly settled: Promise<void>;
}

export interface ExportRequest {
	readonly request: Omit<QueryParams<"export">, "target">;
	readonly name: string;
	readonly mediaType: string;
}

/** Deletes an output file and its partial version. */
function discard(path: string): void {
	for (const name of [path, partialPathOf(path)]) rmSync(name, { force: true });
}

const runningMax = 4;
/** Maximum number of retained jobs; only finished ones are evicted. */
export const retainedJobsMax = 64;

export class Jobs {
	readonly #files: FileTransfers;
	readonly #onChange: (view: JobView) => void;
	readonly #errorView: (error: unknown) => SerialisedError;
	readonly #jobs = new Map<string, Job>();
	#lastId = 0;

	constructor({
		files,
		onChange,
		errorView,
	}: { readonly files: FileTransfers; readonly onChange: (view: JobView) => void; readonly errorView: (error: unknown) => SerialisedError }) {
		this.#files = files;
		this.#onChange = onChange;
		this.#errorView = errorView;
	}

	get resourceCounts(): { readonly running: number; readonly known: number } {
		return { running: [...this.#jobs.values()].filter(({ view }) => view.state === "running").length, known: this.#jobs.size };
	}

	verify(request: QueryParams<"verify">): JobView {
		return this.#start("verify", null, async (reader, onProgress) => ({ verdict: await reader.query("verify", request, { onProgress }) }));
	}

	/** Returns the running benchmark if there is one, because two would disturb each other. */
	coupling(): JobView {
		const running = [...this.#jobs.values()].find(({ view }) => view.kind === "coupling" && view.state === "running");
		return running?.view ?? this.#start("coupling", null, async (reader, onProgress) => ({ coupling: await reader.query("coupling", null, { onProgress }) }));
	}

	export({ request, name, mediaType }: ExportRequest): JobView {
		const path = this.#files.newPath();
		return this.#start("export", path, async (reader, onProgress) => {
			await reader.query("export", { ...request, target: path }, { onProgress });
			const { ticket, bytes, name: safeName } = this.#files.addDownload({ path, name, mediaType });
			return { file: { ticket, name: safeName, mediaType, bytes } };
		});
	}

	/** @throws QuorateError `job-not-found` */
	async cancel(id: string): Promise<JobView> {
		const job = this.#jobs.get(id);
		if (job === undefined) throw new QuorateError("job-not-found", `Job not found: ${id}`);
		if (job.view.state === "running") {
			await job.reader.close();
			await job.settled;
		}
		return job.view;
	}

	async closeAll(): Promise<void> {
		await Promise.all([...this.#jobs.keys()].map((id) => this.cancel(id)));
	}

	#start(
		kind: JobView["kind"],
		target: string | null,
		work: (reader: ReaderClient, onProgress: (done: number, total: number) => void) => Promise<Partial<Pick<JobView, "verdict" | "file" | "coupling">>>,
	): JobView {
		if (this.resourceCounts.running >= runningMax)
			throw new QuorateError("too-busy", "Too many exports and verifications at once", { advice: "Wait until one of them has finished." });
		const id = `j${++this.#lastId}`;
		const reader = new ReaderClient();
		const view: JobView = { job: id, kind, state: "running", done: 0, total: 0, error: null, verdict: null, file: null, coupling: null };
		const update = (changes: Partial<JobView>): void => {
			const job = this.#jobs.get(id);
			if (job === undefined) return;
			job.view = { ...job.view, ...changes };
			this.#onChange(job.view);
		};
		const settled = work(reader, (done, total) => update({ done, total }))
			.finally(() => reader.close())
			.then(
				(result) => update({ state: "done", ...result }),
				(error: unknown) => {
					// The thread has exited, so nothing writes to the file any more.
					if (target !== null) discard(target);
					update(error instanceof QuorateError && error.code === "cancelled" ? { state: "cancelled" } : { state: "failed", error: this.#errorView(error) });
				},
			);
		this.#jobs.set(id, { view, reader, settled });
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
