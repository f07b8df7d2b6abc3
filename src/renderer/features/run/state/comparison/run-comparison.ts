/**
 * Compares two runs side by side: keeps the second at the time of the current one, and their differences up to date.
 * The user acts only on the current one. No rendering.
 */
import type { CompareView } from "../../../../state/contract-types.ts";
import { ignoreRejection } from "../../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../../state/latest-request.ts";
import { Store } from "../../../../state/store.ts";
import type { RunController } from "../run-controller.ts";
import { horizonUs, isAtEnd, shownUs, type ZoomMode } from "../run-state.ts";
import { divergenceUs, nameRuns } from "./comparison-text.ts";
import {
	type ComparedRun,
	compareChecks,
	findDifferences,
	mapPair,
	mayDivergeAtHiddenFault,
	type Pair,
	type RunChecks,
	type RunDifferences,
	type ShownChecks,
} from "./run-differences.ts";
import { WhatIf, type WhatIfSettings } from "./what-if.ts";

const refreshCooldownMs = 700;
const noChecks: RunChecks["checks"] = [];

export interface ComparisonState {
	/** Null until both runs have been read. */
	readonly differences: RunDifferences | null;
	readonly shownChecks: ShownChecks;
	/** The first differing event of the current and of the other run. Null until the logs have been compared. */
	readonly events: CompareView | null;
	/** The runs are being run to their ends. */
	readonly isFinishing: boolean;
	/** It closes once the current run can go on. */
	readonly isClosing: boolean;
}

export class RunComparison {
	readonly store = new Store<ComparisonState>({
		differences: null,
		shownChecks: { checks: [], isFinal: false },
		events: null,
		isFinishing: false,
		isClosing: false,
	});
	readonly current: RunController;
	readonly other: RunController;
	readonly runs: Pair<RunController>;
	readonly names: Pair<string>;
	/** Set if the other run repeats the current one with other settings. */
	readonly whatIf: WhatIf | null;
	readonly #labs: Pair<Promise<ComparedRun["lab"]>>;
	readonly #unsubscribes: Pair<() => void>;
	readonly #refreshes = new LatestRequest({
		run: (_: void, signal) => this.#refresh(signal),
		cooldownMs: () => refreshCooldownMs,
	});
	#shownRuns: Pair<RunChecks> | null = null;
	/** Null while the other run shows its present. */
	#otherUs: number | null = -1;
	#seekCount = -1;
	#progress = "";

	/** @param names default: what tells the runs apart, such as their branches */
	constructor(runs: Pair<RunController>, names?: Pair<string>, settings?: WhatIfSettings) {
		[this.current, this.other] = runs;
		this.runs = runs;
		this.names = names ?? nameRuns(mapPair(runs, ({ state }) => state.run));
		this.whatIf = settings === undefined ? null : new WhatIf(runs, settings);
		const range = new Store({ fromUs: 0, toUs: horizonUs(this.current.state), zoomMode: "closeUp" as ZoomMode });
		for (const run of runs) run.sharedRange = { store: range, isLeading: run === this.current };
		for (const run of runs) run.enter("comparing");
		this.#labs = mapPair(runs, describeLab);
		this.#unsubscribes = mapPair(runs, ({ store }) => store.subscribe(() => this.#onChange()));
		this.#onChange();
	}

	close(): void {
		for (const unsubscribe of this.#unsubscribes) unsubscribe();
		this.#refreshes.close();
		this.whatIf?.close();
		this.current.sharedRange = null;
		this.current.enter("working");
		this.current.panels.setDivergence(null);
		if (["terminal", "differences"].includes(this.current.state.tab)) this.current.panels.showCluster();
		this.other.close();
	}

	/** Shows the time of the first difference, and selects the differing event in each run that has one then. */
	goToDivergence(): void {
		const { events } = this.store.get();
		const atUs = events === null ? null : divergenceUs(events);
		if (events === null || atUs === null) return;
		this.current.seek(atUs);
		if (events.event?.atUs === atUs) void this.current.selection.select({ kind: "event", index: events.event.index });
		if (events.otherEvent?.atUs === atUs)
			void this.other.selection.select({ kind: "event", index: events.otherEvent.index });
	}

	#onChange(): void {
		const { eventsView, search, serviceView, timeBase, isEveryEventChosen } = this.current.state;
		this.other.store.set({ eventsView, search, serviceView, timeBase, isEveryEventChosen });
		// The other run may still be advancing towards the displayed time.
		const recordedUs = Math.min(Math.floor(shownUs(this.current.state)), this.other.state.run.virtualUs);
		const isInStep = this.whatIf !== null && this.current.state.cursorUs === null && this.other.canAdvance;
		const otherUs = isInStep ? null : recordedUs;
		const isSeek = this.current.state.seekCount !== this.#seekCount;
		this.#seekCount = this.current.state.seekCount;
		if (otherUs !== this.#otherUs) {
			this.#otherUs = otherUs;
			if (otherUs === null) this.other.showPresent({ isSeek });
			else this.other.showRecorded(otherUs, { isSeek });
		}
		this.whatIf?.follow();
		this.#compareShownChecks();
		const progress = this.runs
			.map(({ state: { run, present } }) => `${run.events} ${run.virtualUs} ${run.mode} ${present?.view.events}`)
			.join();
		if (progress !== this.#progress) {
			this.#progress = progress;
			this.#refreshes.request();
		}
	}

	/** Reads the same snapshots as the summary above each run, so that the two cannot disagree. */
	#compareShownChecks(): void {
		const runs = mapPair(
			this.runs,
			({ plan, state }): RunChecks => ({ plan, checks: state.listed?.checks ?? noChecks, isAtEnd: isAtEnd(state) }),
		);
		const isUnchanged = this.#shownRuns?.every(
			(previous, side) => previous.checks === runs[side]?.checks && previous.isAtEnd === runs[side].isAtEnd,
		);
		if (isUnchanged) return;
		this.#shownRuns = runs;
		this.store.set({ shownChecks: { checks: compareChecks(runs), isFinal: runs.every((run) => run.isAtEnd) } });
	}

	async #refresh(signal: AbortSignal): Promise<void> {
		const [left, right] = await Promise.all(mapPair(this.runs, (_, side) => this.#read(side, signal)));
		if (left === undefined || right === undefined || signal.aborted) return;
		const differences = findDifferences([left, right]);
		this.store.set({ differences });
		await this.whatIf?.updateRemarks(left.commands, signal);
		if (!mayDivergeAtHiddenFault(differences)) await this.#compareEvents(signal);
	}

	/** @returns undefined if a query failed or was cancelled */
	async #read(side: 0 | 1, signal: AbortSignal): Promise<ComparedRun | undefined> {
		const controller = this.runs[side];
		const { run, plan, present } = controller.state;
		const previous = this.store.get().differences?.runs[side];
		if (previous?.run === run) return previous;
		const [lab, given, latest] = await Promise.all([
			this.#labs[side],
			controller.queryLog("log.commands", {}, signal),
			controller.canAdvance && present !== null
				? present
				: controller.queryLog("log.view", { atUs: run.virtualUs }, signal),
		]);
		if (given === undefined || latest === undefined) return undefined;
		return { run, plan, lab, commands: given.commands, checks: latest.checks };
	}

	/** A divergence is final once found. That one run is merely longer is no divergence. */
	async #compareEvents(signal: AbortSignal): Promise<void> {
		const previous = this.store.get().events;
		if (previous !== null && divergenceUs(previous) !== null) return;
		const events = await this.current.queryLog("log.compare", { otherRunId: this.other.id }, signal);
		if (events === undefined || signal.aborted) return;
		this.store.set({ events });
		const atUs = divergenceUs(events);
		if (atUs === null) return;
		for (const run of this.runs) run.panels.setDivergence({ index: events.sameEvents, atUs });
	}
}

/** A session of another version may have a lab that no longer compiles; ids then stand in for its titles. */
async function describeLab({ client, plan, id }: RunController): Promise<ComparedRun["lab"]> {
	const reply = await client.call("labs.describe", { lab: plan.labId, sourceId: id }).catch(ignoreRejection);
	return reply?.lab ?? null;
}
