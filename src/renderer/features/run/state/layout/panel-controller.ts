/** Chooses the views and panels of the run screen and their settings, and loads the lists that they show. */
import type { CallReply } from "../../../../../application/contract/calls.ts";
import type { LabClient } from "../../../../../application/contract/client.ts";
import type { Store } from "../../../../state/store.ts";
import type { RunNotes } from "../notes/run-notes.ts";
import {
	type DrawerView,
	drawerViewOf,
	type RunState,
	type SidePanelTab,
	type StageView,
	showsDetails,
	type TimeBase,
} from "../run-state.ts";

/** The limits of the drawer's share of the height. Beyond the upper one, the drawer is full. */
const drawerRatioMin = 0.25;
const drawerRatioMax = 0.75;
const drawerRatioStep = 0.1;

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

	setStage(stage: StageView): void {
		const keepsHeight = stage !== "split" && drawerViewOf({ stage }) !== null;
		const isDrawerFull = stage === "timeline" || (keepsHeight && this.#store.get().isDrawerFull);
		this.#store.set({ stage, below: null, isDrawerFull });
		if (stage === "branches") void this.refreshBranches();
	}

	/** Shows a view at the drawer's current height; null closes the drawer. */
	showInDrawer(view: DrawerView | null): void {
		const isSplit = view === "timeline" && !this.#store.get().isDrawerFull;
		this.setStage(isSplit ? "split" : (view ?? "topology"));
	}

	/** Only for an open drawer. */
	setDrawerFull(isDrawerFull: boolean): void {
		const state = this.#store.get();
		const timelineStage = isDrawerFull ? "timeline" : "split";
		this.#store.set({ isDrawerFull, stage: drawerViewOf(state) === "timeline" ? timelineStage : state.stage });
	}

	/** @param ratio the share of the height that the user asks for */
	resizeDrawer(ratio: number): void {
		this.setDrawerFull(ratio > drawerRatioMax + drawerRatioStep / 2);
		this.#store.set({ drawerRatio: Math.min(Math.max(ratio, drawerRatioMin), drawerRatioMax) });
	}

	stepDrawer(direction: 1 | -1): void {
		const { isDrawerFull, drawerRatio } = this.#store.get();
		if (isDrawerFull) this.setDrawerFull(direction > 0);
		else this.resizeDrawer(drawerRatio + direction * drawerRatioStep);
	}

	/** Shows a second view in the open drawer, which then needs the full height; null removes it. */
	showBelow(below: DrawerView | null): void {
		this.#store.set({ below });
		if (below !== null) this.setDrawerFull(true);
		if (below === "branches") void this.refreshBranches();
	}

	/** Keeps the arrangement of the screen when another run replaces the displayed one. */
	adopt(previous: RunState): void {
		const { stage, below, isDrawerFull, drawerRatio, isSideWide, serviceView, timeBase, side } = previous;
		const { hasDetails, lessonExperiment, isEveryEventChosen } = previous;
		// A reopened session has restored its own dismissal.
		const isExperimentDismissed = previous.isExperimentDismissed || this.#store.get().isExperimentDismissed;
		if (previous.plan.labId === this.#store.get().plan.labId)
			this.#store.set({ stage, below, isDrawerFull, lessonExperiment, isExperimentDismissed });
		this.#store.set({ hasDetails, drawerRatio, isSideWide, serviceView, timeBase, isEveryEventChosen });
		const { run } = this.#store.get();
		// A saved session may belong to another student.
		if (run.kind === "live" || run.session === previous.run.session) this.setReportAuthor(previous.handedInBy);
		this.setSide(side === "inspect" ? "overview" : side);
	}

	/** Widens the side column, which refits the drawing. */
	openDetails(side: SidePanelTab): void {
		this.#store.set({ hasDetails: true });
		this.setSide(side);
	}

	closeDetails(): void {
		this.setStage("topology");
		this.#store.set({ hasDetails: false, side: "overview" });
	}

	/** Returns to the summary from a panel that was opened without the details. */
	closePanel(): void {
		if (!showsDetails(this.#store.get())) this.setSide("overview");
	}

	/** Shows a service view in the side panel. @param title empty for the view of the lab's subject */
	showService(title: string): void {
		this.#store.set({ side: "service", serviceView: title });
	}

	showLessonExperiment(markdown: string): void {
		this.#store.set({ lessonExperiment: markdown, isExperimentDismissed: false });
	}

	setExperimentDismissed(isExperimentDismissed: boolean): void {
		this.#store.set({ isExperimentDismissed });
	}

	setSideWide(isSideWide: boolean): void {
		this.#store.set({ isSideWide });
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

	async refreshBranches(): Promise<void> {
		const { client, attempt } = this.#dependencies;
		const described = await attempt(client.call("sessions.describe", { session: this.#store.get().run.session }));
		if (described === undefined) return;
		this.#store.set({ branches: described.branches });
		// An outcome takes a read of the branch's whole log.
		if (described.branches.length > 1) void this.nameBranches().then(() => this.nameBranches({ hasOutcomes: true }));
	}

	async nameBranches({ hasOutcomes = false } = {}): Promise<void> {
		const reply = await this.#dependencies.readBranches(hasOutcomes);
		if (reply !== undefined) this.#store.set({ branchSummaries: reply.branches });
	}
}
