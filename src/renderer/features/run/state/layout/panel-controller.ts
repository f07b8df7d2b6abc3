/** Chooses the views and panels of the run screen and their settings, and loads the lists that they show. */
import type { CallReply } from "../../../../../contract/calls.ts";
import type { LabClient } from "../../../../../contract/client.ts";
import type { Store } from "../../../../state/store.ts";
import type { RunNotes } from "../notes/run-notes.ts";
import {
	type ClosableTab,
	type EventsView,
	isClosable,
	isFileTab,
	type RunState,
	type RunTab,
	type SideView,
	type TimeBase,
} from "../run-state.ts";

interface PanelDependencies {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	readonly notes: Pick<RunNotes, "refresh">;
	readBranches(hasOutcomes: boolean): Promise<CallReply<"log.branches"> | undefined>;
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

	showTab(tab: RunTab): void {
		if (isClosable(tab)) this.addTab(tab);
		this.#store.set({ tab });
		if (tab === "branches") void this.refreshBranches();
	}

	/** Puts a tab into the row without selecting it. */
	addTab(tab: ClosableTab): void {
		const { openTabs } = this.#store.get();
		if (!openTabs.includes(tab)) this.#store.set({ openTabs: [...openTabs, tab] });
	}

	closeTab(closed: ClosableTab): void {
		const { tab, openTabs } = this.#store.get();
		this.#store.set({ openTabs: openTabs.filter((each) => each !== closed), tab: tab === closed ? "cluster" : tab });
	}

	/** Selects Cluster, with either its tables or its drawing. */
	showCluster({ isTableShown = false } = {}): void {
		this.#store.set({ tab: "cluster", isTableShown });
	}

	showEvents(eventsView: EventsView): void {
		this.#store.set({ tab: "events", eventsView });
	}

	/** @param title empty for the view of the lab's subject */
	showService(title: string): void {
		this.#store.set({ tab: "services", serviceView: title });
	}

	/** Keeps the arrangement of the screen when another run replaces the displayed one. */
	adopt(previous: RunState): void {
		const { tab, openTabs, isTableShown, eventsView, serviceView, timeBase, side } = previous;
		const { lessonExperiment, isEveryEventChosen } = previous;
		// A reopened session has restored its own dismissal.
		const isExperimentDismissed = previous.isExperimentDismissed || this.#store.get().isExperimentDismissed;
		if (previous.plan.labId === this.#store.get().plan.labId)
			this.#store.set({ tab, openTabs, isTableShown, eventsView, lessonExperiment, isExperimentDismissed });
		this.#store.set({ serviceView, timeBase, isEveryEventChosen });
		const { run } = this.#store.get();
		if (run.session !== previous.run.session) for (const each of openTabs.filter(isFileTab)) this.closeTab(each);
		// A saved session may belong to another student.
		if (run.kind === "live" || run.session === previous.run.session) this.setReportAuthor(previous.handedInBy);
		// The selection and the story stay behind with their run.
		this.setSide(side === "selection" || side === "why" ? "home" : side);
	}

	/** Returns to the screen with which a run opens. */
	reset(): void {
		this.showCluster();
		this.setSide("home");
	}

	showLessonExperiment(markdown: string): void {
		this.#store.set({ lessonExperiment: markdown, isExperimentDismissed: false });
	}

	setExperimentDismissed(isExperimentDismissed: boolean): void {
		this.#store.set({ isExperimentDismissed });
	}

	setSide(side: SideView): void {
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

	setEveryEvent(isEveryEventChosen: boolean): void {
		this.#store.set({ isEveryEventChosen });
	}

	setSearch(search: string): void {
		this.#store.set({ search });
	}

	/** Sets the author name for this run's report. It is not persisted. */
	setReportAuthor(handedInBy: string): void {
		this.#store.set({ handedInBy });
	}

	/** Lists the session's branches, without reading their logs. */
	async listBranches(): Promise<void> {
		const { client, attempt } = this.#dependencies;
		const described = await attempt(client.call("sessions.describe", { session: this.#store.get().run.session }));
		if (described !== undefined) this.#store.set({ branches: described.branches });
	}

	async refreshBranches(): Promise<void> {
		await this.listBranches();
		// An outcome takes a read of the branch's whole log.
		if (this.#store.get().branches.length > 1)
			void this.nameBranches().then(() => this.nameBranches({ hasOutcomes: true }));
	}

	async nameBranches({ hasOutcomes = false } = {}): Promise<void> {
		const reply = await this.#dependencies.readBranches(hasOutcomes);
		if (reply !== undefined) this.#store.set({ branchSummaries: reply.branches });
	}
}
