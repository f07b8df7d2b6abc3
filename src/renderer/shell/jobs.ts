/** Starts and tracks long-running jobs of the lab service and saves their output files. No rendering. */
import type { CallReply, CallRequest } from "../../contract/calls.ts";
import type { LabClient } from "../../contract/client.ts";
import type { JobView } from "../state/contract-types.ts";
import type { Store } from "../state/store.ts";
import type { AppState } from "./app-state.ts";
import { checkFrameAllows } from "./frame-limits.ts";
import { type Messages, noteDurationMs } from "./messages.ts";

export interface JobsDependencies {
	readonly store: Store<AppState>;
	readonly client: LabClient;
	readonly messages: Messages;
}

export class Jobs {
	readonly #store: Store<AppState>;
	readonly #client: LabClient;
	readonly #messages: Messages;
	/** IDs of export jobs started by this window and not saved yet. */
	readonly #unsavedExports = new Set<string>();

	constructor({ store, client, messages }: JobsDependencies) {
		this.#store = store;
		this.#client = client;
		this.#messages = messages;
		client.on("job", ({ job }) => {
			// Every window gets every job. A verdict does not name its session, so only the window that asked shows it.
			if (job.kind !== "verify" || store.get().jobs.some(({ id }) => id === job.id)) this.#onJob(job);
		});
	}

	async verify(session: string): Promise<void> {
		// A push can overtake the reply, which has the job's id.
		const pushed = new Map<string, JobView>();
		const unsubscribe = this.#client.on("job", ({ job }) => void pushed.set(job.id, job));
		const started = await this.#messages.attempt(this.#client.call("jobs.verify", { session, branch: null }));
		unsubscribe();
		if (started !== undefined) this.#onJob(pushed.get(started.job.id) ?? started.job);
	}

	/** Starts the benchmark of tight against loose coupling on this computer. */
	async measureCoupling(): Promise<void> {
		const started = await this.#messages.attempt(this.#client.call("jobs.coupling", {}));
		if (started !== undefined) this.#onJob(started.job);
	}

	async export(request: CallRequest<"jobs.export">): Promise<void> {
		const started = await this.#messages.attempt(this.#client.call("jobs.export", request));
		if (started === undefined) return;
		this.#unsavedExports.add(started.job.id);
		this.#onJob(started.job);
		this.#saveExport(started.job.id);
	}

	/** Cancels a running job, which stays listed as cancelled, or removes a finished one. */
	dismiss(jobId: string): void {
		const { jobs } = this.#store.get();
		const existing = jobs.find((other) => other.id === jobId);
		if (existing?.state === "running") void this.#messages.attempt(this.#client.call("jobs.cancel", { jobId }));
		else this.#store.set({ jobs: jobs.filter((other) => other.id !== jobId) });
	}

	/** @returns the outcome, or undefined after a failure, which has been reported */
	async save(ticket: string): Promise<CallReply<"files.save">["kind"] | undefined> {
		if (!checkFrameAllows("download", this.#messages)) return undefined;
		const saved = await this.#messages.attempt(this.#client.call("files.save", { ticket }));
		if (saved?.kind === "saved") this.#messages.confirmSaved(saved);
		if (saved?.kind === "download" && saved.url !== null) {
			const link = document.createElement("a");
			link.href = saved.url;
			link.download = "";
			link.click();
		}
		return saved?.kind;
	}

	/** Saves this window's export once it is ready. A download may fail unnoticed, so its row stays for a while. */
	#saveExport(jobId: string): void {
		const file = this.#store.get().jobs.find((other) => other.id === jobId)?.file;
		if (file == null || !this.#unsavedExports.delete(jobId)) return;
		void this.save(file.ticket).then((outcome) => {
			if (outcome === "saved") this.dismiss(jobId);
			if (outcome === "download") setTimeout(() => this.dismiss(jobId), noteDurationMs);
		});
	}

	#onJob(job: JobView): void {
		const { jobs } = this.#store.get();
		const existing = jobs.find((other) => other.id === job.id);
		if (existing !== undefined && existing.state !== "running" && job.state === "running") return;
		this.#store.set({ jobs: [...jobs.filter((other) => other.id !== job.id), job] });
		this.#saveExport(job.id);
	}
}
