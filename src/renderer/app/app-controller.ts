/**
 * Top-level controller of the window: selects the screen, dialog and run to show, and owns the other controllers. No
 * rendering.
 */

import type { CallRequest } from "../../contract/calls.ts";
import { describeUnmetNeeds } from "../../contract/capabilities.ts";
import { LabClient } from "../../contract/client.ts";
import type { OwnLabView } from "../../contract/own-lab-calls.ts";
import { isEndless } from "../../shared/plan/free-play.ts";
import { connectToLab, isDesktop } from "../connection/transport.ts";
import { findSearchLock, findSolverLock } from "../features/assignments/state/assignment-locks.ts";
import { Batches } from "../features/batches/state/batches.ts";
import { Editors } from "../features/lab-editor/state/editors.ts";
import { Learners } from "../features/learners/state/learner.ts";
import { LessonEditors } from "../features/lesson-editor/state/lesson-editors.ts";
import { Marking } from "../features/marking/state/marking.ts";
import { browserEnvironment, PlatformSync } from "../features/platform/state/platform-sync.ts";
import { ActionQueue } from "../features/run/state/commands/action-queue.ts";
import { PositionKeeper } from "../features/run/state/layout/position-keeper.ts";
import { NoteDrafts } from "../features/run/state/notes/note-drafts.ts";
import { attemptToContinue, runAgainAction } from "../features/run/state/outdated-session.ts";
import { RunController } from "../features/run/state/run-controller.ts";
import type { RunHost } from "../features/run/state/run-host.ts";
import { isPlaying, shownUs } from "../features/run/state/run-state.ts";
import { defaultRunRequest, type StartableLab } from "../features/start/state/default-run.ts";
import { watchDiskSpace } from "../features/start/state/disk-space.ts";
import { FreePlay } from "../features/start/state/free-play.ts";
import { StoredRuns } from "../features/start/state/stored-runs.ts";
import { AssignmentMaker } from "../features/teacher/state/assignment-maker.ts";
import { Teaching } from "../features/teacher/state/teaching.ts";
import type { AppHost } from "../shell/app-host.ts";
import { type AppState, type Dialog, helpStorageKeys, initialAppState } from "../shell/app-state.ts";
import { ComparisonController } from "../shell/comparison-controller.ts";
import { Jobs } from "../shell/jobs.ts";
import { Listings } from "../shell/listings.ts";
import { Messages } from "../shell/messages.ts";
import { Navigation } from "../shell/navigation.ts";
import { SessionFile } from "../shell/session-file.ts";
import type { RunView } from "../state/contract-types.ts";
import { ignoreEndedRun, ignoreRejection } from "../state/ignore-rejection.ts";
import { noticesForRun, withoutDialogNotices } from "../state/notices.ts";
import { readStored } from "../state/session-storage.ts";
import { Store, until } from "../state/store.ts";
import { applyTheme, nextTheme, savedTheme, type Theme } from "../state/theme.ts";
import { strings } from "../strings.ts";
import { AppScreens, type Loading } from "./app-screens.ts";
import { createRecoverableHistory } from "./crash-recovery.ts";
import { findFaultLock } from "./fault-lock.ts";
import { followOwner } from "./follow-owner.ts";
import { Lessons } from "./lessons.ts";

export interface AppDependencies {
	readonly client?: LabClient;
}

export class AppController implements AppHost {
	readonly client: LabClient;
	readonly store: Store<AppState>;
	readonly messages: Messages;
	readonly jobs: Jobs;
	readonly listings: Listings;
	readonly lessons: Lessons;
	/** The second run of a side-by-side comparison. */
	readonly beside: ComparisonController;
	/** Learner profiles and their progress. */
	readonly learners: Learners;
	/** Null unless a learning platform shows this page. */
	readonly platform: PlatformSync | null;
	readonly teaching: Teaching;
	readonly assignmentMaker: AssignmentMaker = new AssignmentMaker(this);
	readonly marking: Marking;
	readonly editors: Editors;
	readonly lessonEditors: LessonEditors = new LessonEditors(this);
	/** Sweeps and searches. */
	readonly batches: Batches;
	readonly storedRuns: StoredRuns;
	readonly sessionFile: SessionFile;
	readonly noteDrafts = new NoteDrafts();
	readonly actions = new ActionQueue<RunController>(() => this.state.current);
	readonly freePlay: FreePlay = new FreePlay(this);
	#navigation: Navigation | null = null;
	/** For the current run. */
	#positionKeeper: PositionKeeper | null = null;

	constructor({ client = new LabClient(connectToLab(), { trustsStatus: true }) }: AppDependencies = {}) {
		this.client = client;
		this.learners = new Learners({ client, fail: (error) => this.fail(error) });
		this.marking = new Marking({ client, fail: (error) => this.fail(error) });
		this.teaching = new Teaching(this);
		const theme = savedTheme();
		applyTheme(theme);
		const help = readStored(helpStorageKeys.isOpen) === null ? null : { target: undefined, isRestored: true };
		this.store = new Store<AppState>({ ...initialAppState(theme), help });
		this.messages = new Messages(this.store, client);
		this.jobs = new Jobs({ store: this.store, client, messages: this.messages });
		this.listings = new Listings({ store: this.store, client, messages: this.messages });
		this.storedRuns = new StoredRuns({
			host: this,
			runs: () => this.state.runs,
			findFaultLock: (labId) => findFaultLock(this, labId),
		});
		this.lessons = new Lessons(this);
		this.editors = new Editors(this);
		this.batches = new Batches(this);
		this.beside = new ComparisonController(this);
		this.sessionFile = new SessionFile(this);
		const launch = globalThis.window?.quorate?.platform;
		this.platform =
			launch === undefined
				? null
				: new PlatformSync({
						...browserEnvironment,
						launch,
						client,
						learners: this.learners,
						fail: (error) => this.fail(error),
					});
		this.#listen();
		client.welcome.then(
			async ({ hasOpenDialog, areAnswersOff = false, lacks = [] }) => {
				if (this.platform !== null) await this.platform.start();
				this.store.set({ connection: "open", hasOpenDialog, areAnswersOff, lacks });
				const loadingLearners = this.learners.load();
				this.#startNavigation({
					learners: loadingLearners.catch(ignoreRejection), // `refreshAll` reports it
					lists: this.listings.refreshAll(loadingLearners),
				});
			},
			(error: unknown) =>
				this.store.set({ connection: "lost", disconnectReason: error instanceof Error ? error.message : "" }),
		);
	}

	get state(): AppState {
		return this.store.get();
	}

	// --- screens

	async show(run: RunView, message = "", { isAboutPause }: Parameters<RunHost["show"]>[2] = {}): Promise<void> {
		const noticeId = message === "" ? null : this.messages.notify("note", message, { runId: run.id });
		await this.beside.replaceCurrent(run);
		const { current } = this.state;
		if (noticeId === null || isAboutPause !== true || current?.id !== run.id) return;
		const { virtualUs } = current.state.run;
		const hasMoved = (): boolean => isPlaying(current.state) || shownUs(current.state) !== virtualUs;
		void until([current.store], hasMoved).then(() => this.messages.dismiss(noticeId));
	}

	/** @param atUs the time to show; by default the present of a live run, or the start of a recorded one */
	async openRun(run: RunView, atUs?: number, { offersWatching = false } = {}): Promise<void> {
		this.store.set({ isOpening: true });
		// The new-run dialog closes together with its page, whose repaint would only delay the run's screen.
		const isFromNewRun = this.state.dialog?.kind === "newRun";
		if (!isFromNewRun) this.openDialog(null);
		try {
			const opened = await RunController.open(this, run, this.actions).finally(
				() => isFromNewRun && this.openDialog(null),
			);
			if (offersWatching) {
				await opened.notes.refresh();
				opened.watch.offer(opened.state.pinnedNotes.length > 0 ? 0 : (atUs ?? 0));
			} else {
				if (atUs !== undefined) opened.seek(atUs);
				// A new run has no notes, and perhaps no file yet.
				if (run.events > 0 || run.kind !== "live") void opened.notes.refresh();
			}
			// The top bar names the branch once there are two.
			if (run.branch === 0 && (run.events > 0 || run.kind !== "live")) void opened.panels.listBranches();
			const previous = this.state.current;
			// Before the previous view is read, because one view exists only in a comparison.
			this.beside.close();
			if (previous !== null) opened.panels.adopt(previous.state);
			const isReturning = previous?.state.run.session !== run.session;
			if (offersWatching) opened.panels.reset();
			else if (previous?.plan.labId === opened.plan.labId && this.state.isExploring) {
				opened.selection.adoptTool(previous.selection);
				if (!isReturning) opened.selection.adoptSliders(previous.state);
				// A saved session has a prompt of its own, whereas a new run continues the user's work.
				if (!isReturning || run.kind === "live")
					opened.terminal.adopt(previous.terminal, { isSameSession: !isReturning });
			}
			if (!isReturning) opened.editor.adopt(previous.editor);
			if (isReturning) this.#pauseIfEndless();
			previous?.close();
			this.noteDrafts.recover(run.session);
			if (isReturning && this.noteDrafts.hasUnsavedNote(run.session)) opened.panels.setSide("notes");
			this.#positionKeeper?.close();
			this.#positionKeeper = new PositionKeeper(opened);
			this.store.set({ current: opened, isExploring: true, notices: noticesForRun(this.state.notices, run.id) });
			const unmet = describeUnmetNeeds(strings.host.subjects.run, { needs: run.needs, lacks: this.state.lacks });
			if (unmet !== null) this.notify("warning", unmet, { advice: strings.host.viewOnly, runId: run.id });
			if (isReturning && run.corrections !== undefined)
				this.notify("warning", strings.run.corrected, {
					advice: run.corrections.join(" "),
					runId: run.id,
					action: runAgainAction(this, run),
				});
		} catch (error) {
			this.fail(error);
		}
		this.store.set({ isOpening: false });
	}

	goHome(page: AppState["page"] = "start"): void {
		this.leaveRun();
		this.state.lesson?.close();
		if (page !== "editor") this.editors.close();
		if (page !== "lessonEditor") this.lessonEditors.close();
		this.store.set({ lesson: null, page });
		void this.listings.refreshAll(this.learners.load());
	}

	leaveRun(): void {
		this.actions.clear();
		this.beside.leave();
		const session = this.state.current?.state.run.session;
		if (session !== undefined && this.noteDrafts.hasUnsavedNote(session))
			this.notify("note", strings.noteChanges.draftKept(session));
		this.#positionKeeper?.close();
		this.#positionKeeper = null;
		this.#pauseIfEndless();
		this.state.current?.close();
		this.store.set({
			current: null,
			isExploring: false,
			dialog: null,
			notices: noticesForRun(this.state.notices, null),
		});
	}

	/** Otherwise every lab that the user has looked at would go on running, until no further one could start. */
	#pauseIfEndless(): void {
		const run = this.state.current?.state.run;
		if (run?.mode === "running" && isEndless(run))
			this.client.call("runs.pause", { runId: run.id }).catch(ignoreEndedRun);
	}

	replaceScreen<Result>(change: () => Promise<Result>): Promise<Result> {
		return this.#navigation?.replaceDuring(change) ?? change();
	}

	/** Sends pending changes. Nothing can be sent once the page unloads. */
	flush(): void {
		void this.marking.save();
		this.#positionKeeper?.flush();
	}

	openDialog(dialog: Dialog | null): void {
		this.store.set({ dialog, notices: withoutDialogNotices(this.state.notices) });
	}

	/** @param target a page of the manual, with an optional anchor */
	openHelp(target?: string): void {
		this.store.set({ help: { target } });
	}

	cycleTheme(): void {
		this.setTheme(nextTheme(this.state.theme));
	}

	setTheme(theme: Theme): void {
		applyTheme(theme);
		this.store.set({ theme });
	}

	// --- runs and sessions

	/** Starts a lab's scenario with its default options. @param overrides such as a variant, or the source of a lab file */
	async startLab(lab: StartableLab, overrides: Partial<CallRequest<"runs.start">> = {}): Promise<void> {
		await this.start({ ...defaultRunRequest(lab), ...overrides });
	}

	/** Opens the scenario of a real outage beside the text that says what happened, paused so that there is time to read. */
	async watchOutage(lab: StartableLab): Promise<void> {
		this.showSide(await this.start({ ...defaultRunRequest(lab), startPaused: true }), "guide");
	}

	/** Shows the guide or the checks of a run that has just started, unless the user has left it meanwhile. */
	showSide(run: RunView | undefined, side: "guide" | "checks"): void {
		const { current } = this.state;
		if (current === null || current.id !== run?.id) return;
		if (side === "guide") current.panels.setSide(side);
		else current.panels.showEvents(side);
	}

	/** Does nothing while another run opens, so that a double click starts only one. */
	async start(request: CallRequest<"runs.start">): Promise<RunView | undefined> {
		if (this.state.isOpening) return undefined;
		this.actions.clear();
		this.store.set({ isOpening: true });
		const started = await this.client
			.call("runs.start", request)
			.catch((error: unknown) => this.fail(error, { isOfDialog: this.state.dialog !== null }));
		if (started === undefined) this.store.set({ isOpening: false });
		else await this.openRun(started.run);
		return started?.run;
	}

	/** Opens a session where it was last viewed, or else at its end. @param branch overrides the remembered branch */
	async openSession(session: string, branch?: number): Promise<void> {
		await this.actions.add(() => this.#openSession(session, branch));
	}

	/** Like `openSession`, but offers to watch a file that this library has not shown before, or that of a replay. */
	async openSessionFile(session: string): Promise<void> {
		await this.actions.add(() => this.#openSession(session, undefined, { isFile: true }));
	}

	async #openSession(session: string, branch?: number, { isFile = false } = {}): Promise<void> {
		const reply = await this.attempt(this.client.call("sessions.readPosition", { session, branch: branch ?? null }));
		const position = reply?.position ?? null;
		const run = await this.storedRuns.open(session, position?.branch ?? branch);
		if (run === undefined) return;
		// Only a replay has no storage. Its position is the one that its author chose.
		const isNew = position === null || position.isUnseen === true || this.state.lacks.includes("storage");
		if (isFile && isNew && run.kind !== "live" && run.virtualUs > 0)
			return this.openRun(run, position?.atUs ?? 0, { offersWatching: true });
		// A live run that was left at its present keeps playing.
		const latestUs = run.kind === "live" ? undefined : run.virtualUs;
		const isOtherBranch = position === null && branch !== undefined;
		await this.openRun(run, isOtherBranch ? undefined : (position?.atUs ?? latestUs));
		await this.beside.restore(run);
	}

	async continueSession(session: string): Promise<void> {
		if ((await this.storedRuns.open(session, 0)) === undefined) return;
		const opened = await attemptToContinue(
			this,
			{ session, branch: 0 },
			this.client.call("runs.continue", { session, branch: 0, speed: 1, startPaused: true }),
		);
		if (opened === undefined) return;
		await this.openRun(opened.run);
		const { current } = this.state;
		if (current?.id === opened.run.id && current.plan.freePlay !== undefined)
			await current.setSpeed(current.plan.freePlay.speed);
	}

	/** Shows a user's lab file: opens the new-run dialog if it was just opened, or offers a new run if it changed. */
	showOwnLab(view: OwnLabView, { isOpened }: { readonly isOpened: boolean }): void {
		this.store.set({ ownLabs: [...this.state.ownLabs.filter(({ own }) => own !== view.own), view] });
		if (isOpened && view.lab !== null && view.problem === "")
			this.openDialog({ kind: "newRun", lab: view.lab.id, sourceId: view.own });
	}

	/** The banner returns when the file changes. */
	dismissOwnLab(dismissed: string): void {
		this.store.set({ ownLabs: this.state.ownLabs.filter(({ own }) => own !== dismissed) });
	}

	/** Ends a run, whether or not a window shows it. */
	async endRun({ id: runId }: RunView): Promise<void> {
		await this.attempt(this.client.call("runs.stop", { runId }));
	}

	// --- host interface for runs and lessons

	notify(...args: Parameters<Messages["notify"]>): void {
		this.messages.notify(...args);
	}

	showRejection(...args: Parameters<Messages["showRejection"]>): void {
		this.messages.showRejection(...args);
	}

	fail(...args: Parameters<Messages["fail"]>): void {
		this.messages.fail(...args);
	}

	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined> {
		return this.messages.attempt(reply);
	}

	findSolverLock(labId: string): Promise<string | null> {
		return findSolverLock(this, labId);
	}

	findSearchLock(labId: string): Promise<string | null> {
		return findSearchLock(this, labId);
	}

	/** Saves the generated file that `ticket` identifies. */
	save(ticket: string): ReturnType<Jobs["save"]> {
		return this.jobs.save(ticket);
	}

	/** Shows the app and engine versions. */
	async showAbout(): Promise<void> {
		const { appVersion, engineVersion } = await this.client.welcome;
		this.notify("note", strings.app.about(appVersion, engineVersion));
	}

	#startNavigation(loaded: Loading): void {
		const navigation = new Navigation({
			screens: new AppScreens(this, loaded),
			history: isDesktop() ? createRecoverableHistory() : history,
			fail: (error) => this.fail(error),
		});
		this.#navigation = navigation;
		window.addEventListener("popstate", () => navigation.restore());
		navigation.restore();
	}

	#listen(): void {
		const { client } = this;
		client.onClose((error) => this.store.set({ connection: "lost", disconnectReason: error.message }));
		client.onReachability((reachability) => this.store.set({ reachability }));
		const findController = (runId: string): RunController | undefined =>
			[this.state.current, this.state.beside?.other].find((controller) => controller?.id === runId) ?? undefined;
		client.on("status", (status) => findController(status.run.id)?.onStatus(status));
		client.on("scanProgress", ({ runId, done, total }) => findController(runId)?.onScanProgress(done, total));
		client.on("replayProgress", ({ session, parent, ratio }) => {
			const { current } = this.state;
			if (current?.id === parent || current?.state.run.session === session)
				current?.busyIndicator.onReplayProgress(ratio);
		});
		client.on("paused", (paused) => findController(paused.runId)?.onPaused(paused));
		client.on("lines", ({ runId, lines }) => findController(runId)?.onLines(lines));
		client.on("run", ({ run }) => {
			if (run.isScratch !== true)
				this.store.set({ runs: [...this.state.runs.filter((other) => other.id !== run.id), run] });
			findController(run.id)?.onRun(run);
		});
		client.on("runClosed", ({ runId }) =>
			this.store.set({ runs: this.state.runs.filter((other) => other.id !== runId) }),
		);
		client.on("notice", ({ tone, text, error }) => this.notify(tone, text, error ?? {}));
		watchDiskSpace(this);
		followOwner(this);
		client.on("ownLab", ({ lab }) => this.showOwnLab(lab, { isOpened: false }));
	}
}
