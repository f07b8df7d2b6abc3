/** Chooses the views and panels of the run screen and their settings, and loads the lists that they show. */
import type { LabClient } from "../../../../application/contract/client.ts";
import type { Store } from "../../../state/store.ts";
import type { RunNotes } from "./run-notes.ts";
import type { RunState, SidePanelTab, StageView, TimeBase } from "./run-state.ts";

interface PanelDependencies {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	readonly notes: Pick<RunNotes, "refresh">;
	/** Awaits `reply`. On failure, reports the error and returns undefined. */
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}

export class PanelController {
	readonly #dependencies: PanelDependencies;
	readonly #store: Store<RunState>;

	constructor(dependencies: PanelDependencies) {
		this.#dependencies = dependencies;
		this.#store = dependencies.store;
	}

	setStage(stage: StageView): void {
		this.#store.set({ stage, below: null });
		if (stage === "branches") void this.refreshBranches();
	}

	/** Shows a second view below the first; null removes it. */
	showBelow(below: RunState["below"]): void {
		const current = this.#store.get().stage;
		const stage = current === "split" ? "topology" : current;
		if (below === stage) return;
		const isSplit = stage === "topology" && below === "timeline";
		this.#store.set(isSplit ? { stage: "split", below: null } : { stage, below });
		if (below === "branches") void this.refreshBranches();
	}

	setSide(side: SidePanelTab): void {
		this.#store.set({ side });
		if (side === "notes") void this.#dependencies.notes.refresh();
	}

	setDivergence(divergence: RunState["divergence"]): void {
		this.#store.set({ divergence });
	}

	setServiceView(title: string): void {
		this.#store.set({ serviceView: title });
	}

	setTimeBase(timeBase: TimeBase): void {
		this.#store.set({ timeBase });
	}

	setSearch(search: string): void {
		this.#store.set({ search });
	}

	/** Sets the author name for this run's report. It is not persisted. */
	setReportAuthor(handedInBy: string): void {
		this.#store.set({ handedInBy });
	}

	async refreshBranches(): Promise<void> {
		const { client, attempt } = this.#dependencies;
		const described = await attempt(client.call("sessions.describe", { session: this.#store.get().run.session }));
		if (described !== undefined) this.#store.set({ branches: described.branches });
	}
}
