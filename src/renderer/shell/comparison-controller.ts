/** Starts, opens, closes and swaps the second run of a side-by-side comparison, and finishes both. No rendering. */

import type { FaultCommand } from "../../contract/cause-calls.ts";
import type { Fix } from "../../shared/batch/explanation.ts";
import { type ErrorCode, QuorateError } from "../../shared/errors.ts";
import { canAdvance, canBeResumed, commandDestination } from "../features/run/state/commands/run-commands.ts";
import { RunComparison } from "../features/run/state/comparison/run-comparison.ts";
import { mapPair, type Pair } from "../features/run/state/comparison/run-differences.ts";
import type { WhatIfSettings } from "../features/run/state/comparison/what-if.ts";
import { attemptToContinue } from "../features/run/state/outdated-session.ts";
import { RunController } from "../features/run/state/run-controller.ts";
import type { RunHost } from "../features/run/state/run-host.ts";
import { isClosable, isPlaying, type RunState, shownUs } from "../features/run/state/run-state.ts";
import type { Contrast } from "../features/start/state/contrasts.ts";
import { defaultRunRequest, type StartableLab } from "../features/start/state/default-run.ts";
import type { RunView } from "../state/contract-types.ts";
import { ignoreEndedRun } from "../state/ignore-rejection.ts";
import { until } from "../state/store.ts";
import { strings } from "../strings.ts";
import type { AppHost } from "./app-host.ts";

const labels = strings.comparison;
/** The lab does not accept the settings that the user has entered. */
const settingErrorCodes: readonly ErrorCode[] = ["usage", "lab-invalid", "command-invalid", "check-invalid"];

interface Recording {
	readonly done: Promise<void>;
}

/** A comparison that was on the screen when the user left it. */
interface LeftComparison {
	readonly runs: Pair<RunView>;
	readonly names: Pair<string>;
	readonly settings: WhatIfSettings | undefined;
	readonly tab: RunState["tab"];
}

export class ComparisonController {
	readonly #app: AppHost;
	/** Comparisons that stopped a live run, each with the end of the other branch's recording. */
	readonly #interruptions = new WeakMap<RunComparison, Promise<void>>();
	#left: readonly LeftComparison[] = [];

	constructor(app: AppHost) {
		this.#app = app;
	}

	/** Shows what differs between the current run and another branch or session. */
	async open(session: string, branch: number): Promise<void> {
		await this.#app.actions.addForRun(async (current) => {
			const run = await this.#app.storedRuns.open(session, branch);
			if (run !== undefined && (await this.#showBeside(current, run))) current.panels.showTab("differences");
		});
	}

	/**
	 * Repeats the current run with other settings, and shows both. From then on they play together.
	 * @returns why the lab rejects the settings; otherwise empty
	 */
	async openWhatIf(settings: WhatIfSettings): Promise<string> {
		const open = async (current: RunController): Promise<string> => {
			const problem = await this.#repeat(current, settings);
			if (this.#app.state.beside?.current === current) current.panels.showCluster();
			return problem;
		};
		return (await this.#app.actions.addForRun(open, "what if")) ?? "";
	}

	/** Repeats the current run with a cure, and shows the drawings of both. */
	async tryFix({ variant, parameters, ...fix }: Fix): Promise<void> {
		const problem = await this.openWhatIf({ variant, parameters, names: strings.whatIf.fixNames, fix });
		if (problem !== "") this.#app.notify("warning", problem);
	}

	async #repeat(current: RunController, settings: WhatIfSettings): Promise<string> {
		const app = this.#app;
		const { id: runId, state } = current;
		const wasPlaying = state.cursorUs === null && isPlaying(state);
		const { variant, parameters, names, fix } = settings;
		const lab = { variant, parameters, isFix: fix !== undefined, ...(fix?.labText && { labText: fix.labText }) };
		current.busyIndicator.setOperation("repeating");
		try {
			if (wasPlaying) await app.client.call("runs.pause", { runId }).catch(ignoreEndedRun);
			const { run } = await app.client.call("runs.whatIf", { runId, ...lab, speed: state.speed });
			if (!(await this.#showBeside(current, run, names, settings)))
				await app.client.call("runs.stop", { runId: run.id });
		} catch (error) {
			if (error instanceof QuorateError && settingErrorCodes.includes(error.code)) return error.message;
			app.fail(error);
		} finally {
			current.busyIndicator.setOperation(null);
			if (wasPlaying && app.state.current === current)
				await app.client.call("runs.play", { runId }).catch(ignoreEndedRun);
		}
		return "";
	}

	/** Ends a comparison from "What if?". The run on the other side ends too, and stays in the library. */
	async keep(side: 0 | 1): Promise<void> {
		const app = this.#app;
		await app.actions.addForRun(async (current) => {
			const { beside } = app.state;
			if (beside === null) return;
			const { speed, cursorUs } = current.state;
			const runs = mapPair(beside.runs, ({ state }) => state.run);
			const [kept, dropped] = side === 0 ? runs : [runs[1], runs[0]];
			if (side === 0) this.close();
			else {
				this.#closeView();
				if (canAdvance(kept)) await app.client.call("runs.setSpeed", { runId: kept.id, speed }).catch(ignoreEndedRun);
				await app.openRun(kept, cursorUs ?? (canAdvance(kept) ? undefined : kept.virtualUs));
				// The lab's suggestion describes what happens without the fix.
				if (beside.whatIf?.settings.fix !== undefined) app.state.current?.panels.setExperimentDismissed(true);
				await app.attempt(app.client.call("runs.stop", { runId: dropped.id }));
			}
			app.notify("note", strings.whatIf.otherSaved);
		});
	}

	/** Shows a branch or a continuation in place of the current run. "What if?" goes on with it. */
	async replaceCurrent(run: RunView): Promise<void> {
		const app = this.#app;
		const settings = app.state.beside?.whatIf?.settings;
		await app.openRun(run);
		const { current } = app.state;
		const problem = settings !== undefined && current?.id === run.id ? await this.#repeat(current, settings) : "";
		if (problem !== "") app.notify("warning", problem);
	}

	/**
	 * Shows the current run beside a new branch that lacks one fault, and runs that as far as the current one.
	 * @param name of the fault within a sentence, such as "the partition"
	 */
	async openWithout(fault: FaultCommand, name: string): Promise<void> {
		const start = (current: RunController): Promise<Recording | undefined> => this.#branchWithout(current, fault, name);
		// Further actions need not wait for the new branch to catch up.
		await (await this.#app.actions.addForRun(start, `without ${fault.atUs} ${fault.line}`))?.done;
	}

	async #branchWithout(current: RunController, fault: FaultCommand, name: string): Promise<Recording | undefined> {
		const app = this.#app;
		const wasLive = canAdvance(current.state.run);
		current.busyIndicator.setOperation("forking");
		const { atUs, line, firings } = fault;
		const request = { runId: current.id, fault: { atUs, line, ...(firings && { firings }) } };
		const reply = await attemptToContinue(app, current.state.run, app.client.call("causes.branchWithout", request));
		const isShown = reply !== undefined && (await this.#showBeside(current, reply.run, labels.withAndWithout(name)));
		current.busyIndicator.setOperation(null);
		if (isShown) current.panels.showCluster();
		if (reply === undefined) return undefined;
		void current.panels.listBranches();
		// A paused run has already applied the commands of its latest time.
		const goalUs = Math.min(current.state.run.virtualUs + 1, reply.run.untilUs);
		const done = this.#recordBranch(reply.run.id, isShown ? goalUs : null);
		if (isShown && wasLive && app.state.beside !== null) this.#interruptions.set(app.state.beside, done);
		return { done };
	}

	/** A session records one branch at a time, and the user goes on with the original. */
	async #recordBranch(runId: string, untilUs: number | null): Promise<void> {
		const app = this.#app;
		if (untilUs !== null) {
			const advance = { runId, untilUs, waitFor: null, isFullSpeed: true };
			if ((await app.attempt(app.client.call("runs.runUntil", advance))) !== undefined)
				await this.#untilReached(untilUs);
		}
		await app.attempt(app.client.call("runs.stop", { runId }));
	}

	/**
	 * Closes the comparison. If it had stopped the user's run, it stays until that is ready to play again: the continuation
	 * replaces the screen, and would take an open menu or story with it.
	 */
	async closeAndResume(): Promise<void> {
		const { beside } = this.#app.state;
		const recording = beside === null ? undefined : this.#interruptions.get(beside);
		if (beside !== null && recording !== undefined && commandDestination(beside.current.state) === "continuation") {
			if (beside.store.get().isClosing) return;
			beside.store.set({ isClosing: true });
			await Promise.all([this.#app.actions.add(() => recording), beside.current.commands.resume()]);
		}
		if (this.#app.state.beside === beside) this.close();
	}

	/** Resolves when the second run has reached a time or has ended, or the user closes the comparison. */
	#untilReached(atUs: number): Promise<void> {
		const { beside } = this.#app.state;
		return until([this.#app.store, ...(beside === null ? [] : [beside.store, beside.other.store])], () => {
			const isOpen = this.#app.state.beside === beside && beside?.store.get().isClosing === false;
			const run = isOpen ? beside.other.state.run : undefined;
			return run === undefined || !canAdvance(run) || run.virtualUs >= atUs;
		});
	}

	/**
	 * Starts both runs of a contrast with the same seed. The failing one plays; the other runs ahead at full speed, and
	 * is shown at the same time.
	 */
	async startContrast(lab: StartableLab, { variant, names }: Contrast): Promise<void> {
		const app = this.#app;
		if (app.state.isOpening) return;
		const request = { ...defaultRunRequest(lab), startPaused: true };
		app.store.set({ isOpening: true });
		// Starting at full speed selects the inline executor, and leaves the waiting node threads to the run that plays.
		const other = (await app.attempt(app.client.call("runs.start", { ...request, speed: "max" })))?.run;
		app.store.set({ isOpening: false });
		if (other === undefined) return;
		void app.attempt(app.client.call("runs.setSpeed", { runId: other.id, speed: request.speed }));
		const failing = await app.start({ ...request, variant });
		const { current } = app.state;
		if (current === null || current.id !== failing?.id || !(await this.#showBeside(current, other, names))) return;
		current.panels.showCluster();
		await app.attempt(app.client.call("runs.toEnd", { runId: other.id }));
		await current.play();
	}

	/** Closes the comparison together with its screen, and remembers it for `restore`. */
	leave(): void {
		const { beside, runs: known } = this.#app.state;
		if (beside !== null) {
			const runs = mapPair(beside.runs, ({ state }) => state.run);
			const { names, whatIf, current } = beside;
			const isRestorable = (left: LeftComparison): boolean =>
				known.some((run) => canAdvance(run) && left.runs.some(({ id }) => id === run.id));
			this.#left = [
				{ runs, names, settings: whatIf?.settings, tab: current.state.tab },
				...this.#left.filter(isRestorable),
			];
		}
		this.close();
	}

	/** Shows the other side again, if the user has just returned to a live run that was left in a comparison. */
	async restore(opened: RunView): Promise<void> {
		const app = this.#app;
		const left = this.#left.find(({ runs }) => runs.some(({ id }) => id === opened.id));
		const { current } = app.state;
		if (left === undefined || current?.id !== opened.id || !canAdvance(opened)) return;
		this.#left = this.#left.filter((other) => other !== left);
		const { runs, names, settings, tab } = left;
		const isFirst = runs[0].id === opened.id;
		// Its session may have been deleted meanwhile.
		const other = app.state.runs.find(({ id }) => id === runs[isFirst ? 1 : 0].id);
		// The second run of "What if?" has ended, so it is repeated.
		if (settings !== undefined && isFirst) await this.#repeat(current, settings);
		else if (other !== undefined) await this.#showBeside(current, other, isFirst ? names : [names[1], names[0]]);
		if (app.state.beside?.current === current) current.panels.showTab(tab);
	}

	/** The second run of "What if?" would wait for ever for its original, so it ends. */
	close(): void {
		const { beside } = this.#app.state;
		this.#closeView();
		if (beside?.whatIf != null) this.#app.client.call("runs.stop", { runId: beside.other.id }).catch(ignoreEndedRun);
	}

	#closeView(): void {
		const { beside } = this.#app.state;
		beside?.close();
		this.#app.store.set({ beside: null });
	}

	/** Makes the second run the current one, and vice versa. */
	async swap(): Promise<void> {
		await this.#app.actions.add(() => this.#swap());
	}

	async #swap(): Promise<void> {
		const { beside } = this.#app.state;
		if (beside === null) return;
		const { current, other, names } = beside;
		const atUs = shownUs(current.state);
		const swapped = await this.#reopen(beside, [other.state.run, current.state.run], [names[1], names[0]]);
		if (swapped !== null && atUs < swapped.state.run.virtualUs) swapped.seek(atUs);
	}

	/** Runs both runs to their ends, so that their checks cover the same time. */
	async finishBoth(): Promise<void> {
		const { beside } = this.#app.state;
		if (beside === null || beside.store.get().isFinishing) return;
		beside.store.set({ isFinishing: true });
		const runs: [RunView, RunView] = [...mapPair(beside.runs, ({ state }) => state.run)];
		// A session records one branch at a time, so a live run must end before another branch can continue.
		for (const side of canAdvance(runs[0]) ? ([0, 1] as const) : ([1, 0] as const))
			if (this.#app.state.beside === beside) runs[side] = await this.#finish(runs[side]);
		beside.store.set({ isFinishing: false });
		const isReplaced = beside.runs.some(({ id }, side) => id !== runs[side]?.id);
		if (this.#app.state.beside !== beside) return;
		const current = isReplaced ? await this.#reopen(beside, runs, beside.names) : beside.current;
		// The checks are those of the displayed time, which may have been in the past.
		if (current !== null && current.state.cursorUs !== null) await current.toEnd();
	}

	/** @returns the run that has reached the end, which is a new one if `run` had to be continued */
	async #finish(run: RunView): Promise<RunView> {
		const app = this.#app;
		let live = run;
		if (canBeResumed(run)) {
			const request = { session: run.session, branch: run.branch };
			const reply = app.client.call("runs.continue", { ...request, speed: 1, startPaused: true });
			live = (await attemptToContinue(app, request, reply))?.run ?? run;
		}
		if (!canAdvance(live)) return live;
		const runId = live.id;
		if ((await app.attempt(app.client.call("runs.toEnd", { runId }))) !== undefined) await this.#untilStopped(runId);
		return live;
	}

	/** Resolves when the run has ended, or the comparison is closed. */
	#untilStopped(runId: string): Promise<void> {
		const { store } = this.#app;
		const { beside } = store.get();
		return until([store], () => {
			const state = store.get();
			return state.beside !== beside || !state.runs.some((run) => run.id === runId && canAdvance(run));
		});
	}

	/** Replaces a comparison and keeps its view. @returns the new current run; null if a run could not be opened */
	async #reopen(
		previous: RunComparison,
		[left, right]: Pair<RunView>,
		names: Pair<string>,
	): Promise<RunController | null> {
		const { tab } = previous.current.state;
		this.#closeView();
		if (left.id !== previous.current.id) await this.#app.openRun(left);
		const { current } = this.#app.state;
		if (current?.id !== left.id || !(await this.#showBeside(current, right, names, previous.whatIf?.settings)))
			return null;
		current.panels.showTab(tab);
		return current;
	}

	/** @returns false if the run could not be opened, or the user has left `current` meanwhile */
	async #showBeside(
		current: RunController,
		run: RunView,
		names?: Pair<string>,
		settings?: WhatIfSettings,
	): Promise<boolean> {
		const other = await this.#app.attempt(RunController.open(withoutNotes(this.#app), run, this.#app.actions));
		if (other === undefined) return false;
		if (this.#app.state.current !== current) {
			other.close();
			return false;
		}
		this.close();
		// A story closes no sooner, or the second click of a double click would hit whatever was behind its button.
		this.#app.store.set({ beside: new RunComparison([current, other], names, settings), dialog: null });
		// A comparison has no closable tabs.
		if (isClosable(current.state.tab)) current.panels.showCluster();
		return true;
	}
}

/** The host of the second run. Its notes, such as "The run has ended", would seem to be about the current run. */
function withoutNotes(host: RunHost): RunHost {
	return {
		client: host.client,
		show: (run, message) => host.show(run, message),
		notify: (tone, text, details) => {
			if (tone !== "note") host.notify(tone, text, details);
		},
		showRejection: (text, at) => host.showRejection(text, at),
		fail: (error) => host.fail(error),
		findSolverLock: async (labId) => (await host.findSolverLock?.(labId)) ?? null,
		attempt: (reply) => host.attempt(reply),
	};
}
