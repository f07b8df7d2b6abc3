/** Starts and follows the measurement that the Measure dialog shows, and keeps what was typed there. No rendering. */

import type { CallReply } from "../../../../contract/calls.ts";
import type { OfferedQuestion, QuestionKind } from "../../../../shared/batch/question.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { errorText } from "./batch-form.ts";
import { type MeasureForm, type QuestionFields, readMeasureForm } from "./measure-form.ts";

export type Measurement = CallReply<"measurements.start"> & CallReply<"measurements.read">;

interface MeasureState {
	/** Null while the next one is being started, or if that was refused. */
	readonly shown: Measurement | null;
	readonly problem: string;
}

export interface MeasureDraft {
	readonly kind: QuestionKind | null;
	readonly forms: { readonly [kind in QuestionKind]?: MeasureForm };
}

interface DraftPlace {
	readonly session: string;
	readonly labId: string;
}

interface Asked {
	readonly runId: string;
	readonly offer: OfferedQuestion;
	readonly form: QuestionFields;
}

export class Measurements {
	readonly store = new Store<MeasureState>({ shown: null, problem: "" });
	readonly #draftsBySession = new Map<string, MeasureDraft>();
	readonly #draftsByLab = new Map<string, MeasureDraft>();
	readonly #app: AppHost;
	readonly #starts = new LatestRequest<Asked>({
		run: (asked, signal) => {
			this.#starting = this.#start(asked, signal);
			return this.#starting;
		},
	});
	#starting: Promise<void> = Promise.resolve();
	readonly #reads = new LatestRequest({ run: () => this.#read() });
	/** The latest one that this window has started. */
	#latest: Measurement | null = null;
	/** By the session of a point's run, the run that was measured. */
	readonly #origins = new Map<string, RunView>();

	constructor(app: AppHost) {
		this.#app = app;
		app.client.on("job", ({ job }) => (job.kind === "measurement" ? this.#reads.request() : undefined));
	}

	/** Opens the dialog. From the run of a point, it first returns to the measured run, whose report gets the curve. */
	async show({ session }: RunView, line?: string): Promise<void> {
		const origin = this.#origins.get(session);
		if (origin !== undefined) await this.#app.openSession(origin.session, origin.branch);
		this.#app.openDialog({ kind: "measure", line });
	}

	/** Each Measure in the editor starts a new session, which continues the lab's latest draft. */
	draftOf({ session, labId }: DraftPlace): MeasureDraft {
		return this.#draftsBySession.get(session) ?? this.#draftsByLab.get(labId) ?? { kind: null, forms: {} };
	}

	keepDraft({ session, labId }: DraftPlace, draft: MeasureDraft): void {
		this.#draftsBySession.set(session, draft);
		// Its line needs the files of its session.
		const { machines: _, ...forms } = draft.forms;
		this.#draftsByLab.set(labId, { ...draft, forms });
	}

	rememberOrigin(point: RunView, origin: RunView): void {
		this.#origins.set(point.session, origin);
	}

	/** Stops the measurement before it. A question that was asked before continues, or has its results at once. */
	start(asked: Asked): void {
		this.hide();
		this.#starts.request(asked);
	}

	/** For results that no longer answer the dialog's question. Their job goes on. */
	hide(): void {
		this.#starts.abort();
		this.store.set({ shown: null, problem: "" });
	}

	/** Also stops one that is being started, because only one batch can run at a time. */
	async makeRoomForSweep(): Promise<void> {
		this.hide();
		await this.#starting;
		await this.stop();
	}

	async stop(): Promise<void> {
		const { state, jobId = null } = this.#latest?.job ?? {};
		if (state !== "running" || jobId === null) return;
		await this.#app.attempt(this.#app.client.call("jobs.cancel", { jobId }));
		this.#dismiss(jobId);
	}

	async #start({ runId, offer, form }: Asked, signal: AbortSignal): Promise<void> {
		const { client } = this.#app;
		try {
			await this.stop();
			const question = readMeasureForm(offer, form);
			const started = await client.call("measurements.start", { runId, question, seeds: offer.seeds });
			this.#latest = { ...started, ...(await client.call("measurements.read", { batch: started.batch })) };
			if (signal.aborted) return;
			this.store.set({ shown: this.#latest });
			// The job may have changed since it was read.
			this.#reads.request();
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			if (!signal.aborted) this.store.set({ problem: errorText(error) });
		}
	}

	async #read(): Promise<void> {
		const before = this.#latest;
		if (before === null) return;
		const reply = await this.#app.client.call("measurements.read", { batch: before.batch });
		if (this.#latest !== before) return;
		this.#latest = { ...before, ...reply };
		if (this.store.get().shown === before) this.store.set({ shown: this.#latest });
		// The dialog shows the outcome, so its row among the notices has served its purpose.
		if (reply.job.state !== "running" && this.#app.state.dialog?.kind === "measure") this.#dismiss(reply.job.jobId);
	}

	#dismiss(jobId: string | null): void {
		this.#app.store.set({ jobs: this.#app.state.jobs.filter(({ id }) => id !== jobId) });
	}
}
