/**
 * What the workbench knows about the lines of its run, besides those of the displayed step: the variables at the selected
 * stop, the steps of one line, and the lines that never ran. No rendering.
 */
import type { CallReply, CallRequest } from "../../../../contract/calls.ts";
import type {
	LineProblem,
	LineStepsReply,
	LineStop,
	LineValuesReply,
	UnusedLinesReply,
} from "../../../../contract/line-views.ts";
import { Store } from "../../../state/store.ts";
import type { RunController } from "../../run/state/run-controller.ts";
import { shownUs } from "../../run/state/run-state.ts";

type LineCall = "log.lineValues" | "log.lineResume" | "log.lineSteps" | "log.unusedLines";

export interface ListedLine {
	readonly path: string;
	readonly line: number;
	/** Null until it has arrived. */
	readonly reply: LineStepsReply | null;
}

export interface LineInspectorState {
	/** The stops of the displayed step; empty while its lines are not shown. */
	readonly stops: readonly LineStop[];
	readonly current: LineStop | null;
	/** Null until the first values of the step have arrived. */
	readonly values: LineValuesReply | null;
	/** `values` are still those of another stop. */
	readonly isReading: boolean;
	/** The state of the search for the end of an `await`, from the selected stop. */
	readonly following: "searching" | "neverContinued" | LineProblem | null;
	readonly listed: ListedLine | null;
	readonly showsUnused: boolean;
	readonly unused: (UnusedLinesReply & { readonly path: string }) | null;
}

const withoutRun = { stops: [], current: null, values: null, isReading: false, following: null, unused: null };

/** The next `await` of the function at a position. If that only calls another function, the last one of the step. */
export function findAwait(stops: readonly LineStop[], position: number): number | null {
	const awaits = [...stops.entries()].filter(([index, { kind }]) => index >= position && kind === "await");
	const own = awaits.find(([, { frame }]) => frame === stops[position]?.frame);
	return (own ?? awaits.at(-1))?.[0] ?? null;
}

export class LineInspector {
	readonly store = new Store<LineInspectorState>({ ...withoutRun, listed: null, showsUnused: false });
	#run: RunController | null = null;
	/** The file in the editor. */
	#path = "";
	/** The latest request of each kind. */
	readonly #requests = new Map<LineCall, AbortController>();

	get state(): LineInspectorState {
		return this.store.get();
	}

	/** Follows a run whose code is that in the editor, until the returned function is called. */
	watch(run: RunController): () => void {
		this.#run = run;
		let phase = "";
		// What is known about the whole run is outdated when the run has gone on.
		const reloadIfAdvanced = (): void => {
			const { mode, finished } = run.state.run;
			if (phase === `${mode} ${finished}`) return;
			phase = `${mode} ${finished}`;
			void this.#loadListed();
			void this.#loadUnused();
		};
		const ends = [
			run.store.subscribe(reloadIfAdvanced),
			run.stepLines.store.subscribe(() => void this.#onStop()),
			run.stepLines.watch(),
		];
		void this.#onStop();
		reloadIfAdvanced();
		return () => {
			for (const end of ends) end();
			for (const request of this.#requests.values()) request.abort();
			this.#run = null;
			this.store.set({ ...withoutRun, listed: null });
		};
	}

	showFile(path: string): void {
		if (path === this.#path) return;
		this.#path = path;
		void this.#loadUnused();
	}

	/** Lists the steps that ran a line. The same line again closes the list. */
	toggleList(path: string, line: number): void {
		const { listed } = this.state;
		this.store.set({ listed: listed?.path === path && listed.line === line ? null : { path, line, reply: null } });
		void this.#loadListed();
	}

	showUnused(showsUnused: boolean): void {
		this.store.set({ showsUnused });
		void this.#loadUnused();
	}

	/** Goes to where the selected function continues after its next `await`. */
	async followAwait(): Promise<void> {
		const feed = this.#run?.stepLines;
		if (feed === undefined) return;
		const { step, position: selected } = feed.store.get();
		const position = findAwait(this.state.stops, selected);
		if (step === null || position === null) return;
		this.store.set({ following: "searching" });
		const reply = await this.#queryLog("log.lineResume", { step, position });
		if (reply === undefined) return;
		this.store.set({ following: reply.resumed === null ? (reply.problem ?? "neverContinued") : null });
		if (reply.resumed !== null) feed.goTo(reply.resumed);
	}

	async #onStop(): Promise<void> {
		if (this.#run === null) return;
		const { step, lines, position } = this.#run.stepLines.store.get();
		const current = lines?.stops[position] ?? null;
		const isReading = step !== null && current !== null && lines?.problem === null;
		this.#requests.get("log.lineResume")?.abort();
		this.#requests.get("log.lineValues")?.abort();
		// Within a step, the old values stay until the new ones arrive, so that the list does not flicker.
		const values = isReading ? this.state.values : null;
		this.store.set({ stops: lines?.stops ?? [], current, values, isReading, following: null });
		const reply = isReading ? await this.#queryLog("log.lineValues", { step, position }) : undefined;
		if (reply !== undefined) this.store.set({ values: reply, isReading: false });
	}

	async #loadListed(): Promise<void> {
		const { listed } = this.state;
		this.#requests.get("log.lineSteps")?.abort();
		if (listed === null || this.#run === null) return;
		const { path, line } = listed;
		const reply = await this.#queryLog("log.lineSteps", { path, line, atUs: Math.floor(shownUs(this.#run.state)) });
		if (reply !== undefined) this.store.set({ listed: { path, line, reply } });
	}

	async #loadUnused(): Promise<void> {
		const path = this.#path;
		this.#requests.get("log.unusedLines")?.abort();
		this.store.set({ unused: null });
		const isWanted = this.state.showsUnused && this.#run?.state.run.mode !== "running";
		const reply = isWanted ? await this.#queryLog("log.unusedLines", { path }) : undefined;
		if (reply !== undefined) this.store.set({ unused: { ...reply, path } });
	}

	/** @returns undefined if a newer request has replaced this one, or the run has shown its failure */
	async #queryLog<Name extends LineCall>(
		name: Name,
		request: Omit<CallRequest<Name>, "runId">,
	): Promise<CallReply<Name> | undefined> {
		const controller = new AbortController();
		this.#requests.get(name)?.abort();
		this.#requests.set(name, controller);
		const reply = await this.#run?.queryLog(name, request, controller.signal);
		return controller.signal.aborted ? undefined : reply;
	}
}
