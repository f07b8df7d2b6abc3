/**
 * Follows the latest sweep and search of a run's lab, and opens the runs behind their results. The lab service owns
 * both, so they outlive the dialog and the page. No rendering.
 */

import type { SearchView, SweepView } from "../../../../contract/batch-calls.ts";
import { rowResult, type SweepRow } from "../../../../shared/batch/sweep-row.ts";
import { runAt, type SweepSpec } from "../../../../shared/batch/sweep-spec.ts";
import { timeScaleUs } from "../../../../shared/plan/free-play.ts";
import type { SearchSpec } from "../../../../shared/search/search-spec.ts";
import { initialSpeed } from "../../../maths/speed-scale.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { seekViolationAtEnd } from "../../run/state/first-violation.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { failureNotice } from "./failure-notice.ts";
import { Measurements } from "./measurements.ts";
import type { SearchForm } from "./search-form.ts";
import type { SweepForm } from "./sweep-form.ts";

export type BatchKind = "sweep" | "search";

interface Watch {
	readonly kind: BatchKind;
	readonly run: RunView;
}

export interface BatchState {
	/** Set once the batch of the open dialog has been read. */
	readonly loaded: Watch | null;
	readonly sweep: SweepView | null;
	/** The first rows of `sweep`. */
	readonly rows: readonly SweepRow[];
	/** Index of the selected run; -1 for none. */
	readonly selected: number;
	/** The plotted measure, as for `distributionOf`. */
	readonly measure: number;
	readonly search: SearchView | null;
}

/** Keeps the hidden fault in a lesson's scenario out of the forms of the lab's other runs. */
export const draftKey = ({ labId, hasHiddenFault }: RunView): string => `${labId} ${hasHiddenFault}`;

export class Batches {
	readonly store = new Store<BatchState>({
		loaded: null,
		sweep: null,
		rows: [],
		selected: -1,
		measure: 0,
		search: null,
	});
	/** The forms as last typed, by `draftKey`. */
	readonly drafts = { sweep: new Map<string, SweepForm>(), search: new Map<string, SearchForm>() };
	readonly measurements: Measurements;
	readonly #app: AppHost;
	readonly #reads = new LatestRequest<Watch>({ run: (watch) => this.#read(watch) });
	#watch: Watch | null = null;
	/** The search whose failure is opened as soon as it is found: one that the open dialog started or saw running. */
	#awaitedSearch: string | null = null;

	constructor(app: AppHost) {
		this.#app = app;
		this.measurements = new Measurements(app);
		app.client.on("job", ({ job }) => (job.kind === this.#watch?.kind ? this.#refresh() : undefined));
	}

	/** Keeps the store up to date while a dialog is open. @returns a function that ends this */
	watch(kind: BatchKind, run: RunView): () => void {
		this.#watch = { kind, run };
		this.#refresh();
		return () => {
			this.#watch = null;
			this.#awaitedSearch = null;
			this.store.set({ loaded: null });
		};
	}

	/** @throws QuorateError if the sweep is refused */
	async startSweep(runId: string, spec: SweepSpec): Promise<void> {
		await this.#app.client.call("sweeps.start", { runId, spec });
		this.#refresh();
	}

	/** @throws QuorateError if the search is refused */
	async startSearch(runId: string, spec: SearchSpec): Promise<void> {
		const { batch } = await this.#app.client.call("searches.start", { runId, spec });
		if (this.#watch?.kind === "search") this.#awaitedSearch = batch;
		this.#refresh();
	}

	async openSweepRun(index: number): Promise<void> {
		const { sweep, rows } = this.store.get();
		const row = rows[index];
		if (sweep === null || row === undefined) return;
		this.store.set({ selected: index });
		const opened = await this.#open((speed) =>
			this.#app.client.call("sweeps.open", { batch: sweep.batch, index, speed }),
		);
		if (opened === null) return;
		if (rowResult(row) !== "passed") opened.panels.showEvents("checks");
		const action = { label: strings.sweep.backToPlot, perform: () => this.#app.openDialog({ kind: "sweep" }) };
		this.#app.notify("note", strings.sweep.opened(runAt(sweep.layout.grid, index).seed), { runId: opened.id, action });
	}

	async openMeasuredRun(batch: string, count: number): Promise<void> {
		const origin = this.#app.state.current?.state.run;
		const opened = await this.#open((speed) => this.#app.client.call("measurements.open", { batch, count, speed }));
		if (opened === null || origin === undefined) return;
		const { run } = opened.state;
		this.measurements.rememberOrigin(run, origin);
		const action = { label: strings.sweep.backToPlot, perform: () => void this.measurements.show(run) };
		this.#app.notify("note", strings.measure.opened, { runId: opened.id, action });
	}

	async openFailure(): Promise<void> {
		const { search } = this.store.get();
		const failure = search?.result?.failure;
		if (search === null || failure == null) return;
		const opened = await this.#open((speed) => this.#app.client.call("searches.open", { batch: search.batch, speed }));
		if (opened === null) return;
		opened.selection.inspect({ kind: "check", id: failure.check });
		const { text, advice } = failureNotice(failure);
		this.#app.notify("warning", text, { runId: opened.id, advice });
		// A check that is judged at the end needs the whole run, but its evidence lies earlier.
		if (failure.eventIndex === null) seekViolationAtEnd(opened, failure);
	}

	/** @returns null if the run was not opened; the user has been notified */
	async #open(
		call: (speed: ReturnType<typeof initialSpeed>) => Promise<{ readonly run: RunView }>,
	): Promise<RunController | null> {
		const app = this.#app;
		if (app.state.isOpening) return null;
		app.store.set({ isOpening: true });
		const reply = await app.attempt(call(initialSpeed(timeScaleUs(app.state.current?.plan ?? { untilUs: 0 }))));
		if (reply !== undefined) await app.openRun(reply.run);
		app.store.set({ isOpening: false });
		return reply !== undefined && app.state.current?.id === reply.run.id ? app.state.current : null;
	}

	#refresh(): void {
		if (this.#watch !== null) this.#reads.request(this.#watch);
	}

	async #read(watch: Watch): Promise<void> {
		await (watch.kind === "sweep" ? this.#readSweep(watch) : this.#readSearch(watch));
		if (watch !== this.#watch) return;
		// The dialog shows the outcome, so its row among the notices has served its purpose.
		const { job } = this.store.get()[watch.kind] ?? {};
		const { jobs } = this.#app.state;
		if (job !== undefined && job.state !== "running")
			this.#app.store.set({ jobs: jobs.filter((other) => other.id !== job.jobId) });
	}

	async #readSweep(watch: Watch): Promise<void> {
		const before = this.store.get();
		const known = before.sweep === null ? null : { batch: before.sweep.batch, rowCount: before.rows.length };
		const reply = await this.#app.attempt(this.#app.client.call("sweeps.read", { runId: watch.run.id, known }));
		if (reply === undefined || watch !== this.#watch) return;
		const { sweep } = reply;
		if (sweep === null || sweep.batch !== before.sweep?.batch) {
			// The measure that the user added last is shown, unless the sweep has the same measures as the one before.
			const measures = sweep?.spec.measures ?? [];
			const isSame = measures.join("\n") === before.sweep?.spec.measures.join("\n");
			const measure = isSame ? before.measure : Math.max(0, measures.length - 1);
			this.store.set({ loaded: watch, sweep, rows: reply.rows, selected: -1, measure });
		} else {
			// The layout keeps its identity, so that the plot is not rebuilt.
			const rows = reply.rows.length === 0 ? before.rows : [...before.rows, ...reply.rows];
			this.store.set({ loaded: watch, sweep: { ...sweep, layout: before.sweep.layout }, rows });
		}
		if (sweep !== null && this.store.get().rows.length < sweep.rowCount) this.#refresh();
	}

	async #readSearch(watch: Watch): Promise<void> {
		const reply = await this.#app.attempt(this.#app.client.call("searches.read", { runId: watch.run.id }));
		if (reply === undefined || watch !== this.#watch) return;
		const { search } = reply;
		this.store.set({ loaded: watch, search });
		if (search?.job.state === "running") this.#awaitedSearch = search.batch;
		else if (search?.batch === this.#awaitedSearch && search.result !== null) {
			this.#awaitedSearch = null;
			void this.openFailure();
		}
	}
}
