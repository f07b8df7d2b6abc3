/**
 * Connects the lesson UI to the lesson engine. Each user input is appended to the student's action log; the controller
 * then derives the progress from the log, advances the displayed simulation run to match, and updates the store. Inputs
 * are handled one at a time.
 *
 * A lesson consists of steps (pages), and a step of blocks (texts, questions, tasks, run buttons). The open block is
 * the first one that still needs input. A run point (`RunPoint`) is a run's inputs plus a simulation time. An assigned
 * lesson is graded later and gives no feedback; any other is a practice lesson.
 */

import { askedText } from "../../../../shared/command/command-grammar.ts";
import type { ProgramLanguage } from "../../../../shared/program/language.ts";
import { buildPinActions } from "../../../../teaching/lesson/editions/layout.ts";
import { resolveWork } from "../../../../teaching/lesson/editions/resolve-work.ts";
import { codeStatus, inLanguage, type ProgramBlock, programBlocksOf } from "../../../../teaching/lesson/exercise.ts";
import {
	type ActionLog,
	type AnswerInput,
	isProgramAction,
	type LessonLogStore,
} from "../../../../teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../../../teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../../teaching/lesson/progress/lesson-work.ts";
import {
	type BlockProgress,
	findOpenBlock,
	isTaskBlock,
	type LessonCase,
	type LessonProgress,
	stepAt,
} from "../../../../teaching/lesson/progress/progress.ts";
import { parseSelected } from "../../../../teaching/lesson/progress/selection.ts";
import { editorLanguage } from "../../../../teaching/lesson/progress/stages.ts";
import {
	buildCommandActions,
	buildPassedExerciseActions,
	buildRestartActions,
} from "../../../../teaching/lesson/progress/student-actions.ts";
import { isTypedLine } from "../../../../teaching/lesson/progress/turns.ts";
import { findCorrectSelection } from "../../../../teaching/lesson/questions/select.ts";
import { resolveWalkthrough } from "../../../../teaching/lesson/walkthrough/resolve.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { ActionJournal, flushJournals } from "./action-journal.ts";
import { ClassView } from "./class-view.ts";
import { ExerciseSource } from "./exercise-source.ts";
import { HintTimer } from "./hint-timer.ts";
import { InputQueue } from "./input-queue.ts";
import { chooseMainAction, currentInput, type LessonState } from "./lesson-state.ts";
import { findLineTarget } from "./line-target.ts";
import { buildMainActions } from "./main-action.ts";
import { type Animation, RunPlayer } from "./run-player.ts";
import { SimulationClient } from "./simulation-client.ts";
import { displayedRunPoint, queryStepValues, visibleComparison } from "./step-view.ts";
import { TabInputs } from "./superseded-answer.ts";
import { WalkthroughController } from "./walkthrough-controller.ts";
import { watchSelection } from "./watch-selection.ts";

/**
 * Counts the actions that can change the progress; drafts and votes cannot. Those of programs replace each other, and
 * are not counted.
 */
const countProgressActions = (log: ActionLog): number =>
	log.filter((action) => action.kind !== "draft" && action.kind !== "vote" && !isProgramAction(action)).length;

/**
 * Chooses the part of a run to animate when a block changes from `previous` to its state in `progress`. Null if there
 * is none.
 */
function chooseAnimation(previous: BlockProgress, progress: LessonProgress): Animation | null {
	const current = progress
		.flatMap(({ blocks, typing }) => blocks.concat(typing ?? []))
		.find(({ key }) => key === previous.key);
	if (
		current === undefined ||
		current.after === null ||
		(current.verdict !== null && "problem" in current.verdict && current.status === "open")
	)
		return null;
	const { block, before, after: to, compared, status, clock } = current;
	if (compared !== null) return { slot: "compared", kind: "segment", from: null, to: compared };
	if (clock !== null && status !== "revealed")
		return { slot: "run", kind: clock.lineTurnUs === undefined ? "turn" : "line", from: previous.after, to };
	if (clock !== null || block.kind === "continue") return { slot: "run", kind: "segment", from: before, to };
	return block.kind === "run" || block.kind === "try" ? { slot: "run", kind: "segment", from: null, to } : null;
}

const codeStatuses = ({ lesson, work }: LessonState): string =>
	programBlocksOf(lesson.steps)
		.map((block) => codeStatus(lesson, block, work.blocks.get(block.id)))
		.join();

interface LessonControllerParts {
	readonly journal: ActionJournal;
	readonly logStore: LessonLogStore;
	readonly simulation: SimulationClient;
}

export class LessonController {
	readonly store: Store<LessonState>;
	readonly player: RunPlayer;
	readonly classView: ClassView;
	readonly walkthrough: WalkthroughController;
	readonly #host: RunHost;
	readonly #journal: ActionJournal;
	readonly #logStore: LessonLogStore;
	/** By block id. */
	readonly #codeSources = new Map<string, ExerciseSource>();
	readonly #closing = new AbortController();
	#simulation: SimulationClient;
	readonly #hintTimer: HintTimer;
	/** Copies of the lesson's runs made by `explore`, keyed by their serialised `RunPoint`. */
	readonly #exploredRuns = new Map<string, RunView>();
	readonly #inputs: InputQueue;
	readonly #tabInputs = new TabInputs();
	/** `countProgressActions` of the log that the store's progress was derived from. */
	#derivedActionCount = 0;
	#hintedBlockKey = "";
	#unwatchSelection: () => void = () => {};

	private constructor(host: RunHost, state: LessonState, { journal, logStore, simulation }: LessonControllerParts) {
		this.#host = host;
		this.#journal = journal;
		this.#logStore = logStore;
		this.#simulation = simulation;
		this.store = new Store(state);
		this.player = new RunPlayer(this.store, host);
		this.#inputs = new InputQueue(this.store, {
			onWait: () => this.player.skip(),
			onError: (error) => this.#reportError(error),
		});
		this.classView = new ClassView(this.store, (actions) => void journal.append(actions));
		this.walkthrough = new WalkthroughController({
			host,
			store: this.store,
			player: this.player,
			resolve: (target) => this.#simulation.run(resolveWalkthrough(target)),
			enqueuePress: (operation) => this.#inputs.addForPage("main", operation),
			apply: (actions) => this.#apply(actions),
		});
		this.#hintTimer = new HintTimer({
			onHint: (shownHintCount) => this.store.set({ shownHintCount }),
			onSolutionAvailable: () => this.store.set({ canShowSolution: !state.isAssigned }),
		});
		journal.onChange = () => this.#onLogChange();
		void this.#inputs.add(() => this.#apply([]));
	}

	/**
	 * Loads the student's log and resumes the lesson where they left it.
	 * @param lessonCase the lesson, the student's seed, and whether the lesson is assigned
	 * @throws QuorateError if the log cannot be read, or its runs cannot be rebuilt
	 */
	static async open(
		host: RunHost,
		lessonCase: LessonCase & Pick<LessonState, "isPreview">,
		logStore: LessonLogStore,
	): Promise<LessonController> {
		await flushJournals();
		const journal = new ActionJournal(lessonCase, logStore, await logStore.append([]));
		const pin = lessonCase.isPreview ? [] : buildPinActions(lessonCase, journal.log);
		if (pin.length > 0) await journal.append(pin);
		const simulation = new SimulationClient(host.client, lessonCase.lesson);
		const work = resolveWork(lessonCase.lesson, journal.log);
		const progress = await simulation.run(deriveProgress(lessonCase, work));
		const step = stepAt(progress, work.step);
		const state: LessonState = {
			...lessonCase,
			work,
			progress,
			step,
			isOnSummary: work.isOnSummary && !lessonCase.isAssigned,
			values: await simulation.run(queryStepValues(lessonCase.lesson, step)),
			saveError: null,
			run: null,
			compared: null,
			walk: null,
			activity: "starting",
			missedClick: null,
			shownHintCount: 0,
			canShowSolution: false,
			pace: "normal",
			isClassView: false,
			discussed: new Set(),
		};
		return new LessonController(host, state, { journal, logStore, simulation });
	}

	get state(): LessonState {
		return this.store.get();
	}

	get id(): string {
		return this.state.lesson.id;
	}

	/** Resolves when every input so far has been handled. */
	get settled(): Promise<void> {
		return this.#inputs.settled;
	}

	get #isBehindLog(): boolean {
		return countProgressActions(this.#journal.log) !== this.#derivedActionCount;
	}

	get #isClosed(): boolean {
		return this.#closing.signal.aborted;
	}

	/**
	 * For the chosen language. The same object for as long as the lesson is open, so that the workbench keeps its undo
	 * history and its run.
	 */
	codeSourceOf(block: ProgramBlock): ExerciseSource {
		const dependencies = {
			host: this.#host,
			journal: this.#journal,
			logStore: this.#logStore,
			closed: this.#closing.signal,
		};
		const program = inLanguage(block, editorLanguage(this.state.lesson, block, this.state.work));
		const key = `${block.id} ${program.file}`;
		const source = this.#codeSources.get(key) ?? new ExerciseSource(this.state, program, dependencies);
		this.#codeSources.set(key, source);
		return source;
	}

	chooseLanguage({ id }: ProgramBlock, language: ProgramLanguage): Promise<void> {
		return this.#journal.append([{ kind: "language", block: id, language }]);
	}

	close(): void {
		this.#closing.abort();
		this.#hintTimer.stop();
		this.#unwatchSelection();
		this.player.close();
		for (const { id: runId } of this.#exploredRuns.values())
			this.#host.client.call("runs.stop", { runId }).catch(ignoreEndedRun);
	}

	/** Applies actions logged by other tabs, without changing the displayed step. */
	async refresh(): Promise<void> {
		await this.#journal.sync();
		await this.#catchUp();
	}

	async #catchUp(): Promise<void> {
		if (this.state.walk !== null) return;
		if (this.#inputs.length === 0 && this.#isBehindLog) await this.#inputs.add(() => this.#apply([]));
	}

	/**
	 * Shows another edition of the lesson, at the position in its store's log. Keeps the displayed run if that still fits.
	 * The exercises must be the same.
	 */
	revise(lesson: LessonCase["lesson"]): Promise<void> {
		return this.#inputs.add(async () => {
			await this.#journal.sync();
			this.#derivedActionCount = countProgressActions(this.#journal.log);
			this.#simulation = new SimulationClient(this.#host.client, lesson);
			const { work } = this.state;
			const progress = await this.#simulation.run(deriveProgress({ ...this.state, lesson }, work));
			const step = stepAt(progress, work.step);
			const values = await this.#simulation.run(queryStepValues(lesson, step));
			this.store.set({ lesson, progress, step, values, isOnSummary: work.isOnSummary, missedClick: null, walk: null });
			await this.#updateView();
		});
	}

	/** Performs the step's primary action; see `MainAction`. */
	performMainAction(): Promise<void> {
		if (this.state.walk !== null) return this.walkthrough.advance();
		return this.#inputs.addForPage("main", () => {
			const action = chooseMainAction(this.state);
			if (action.kind === "walk") return this.walkthrough.openNow(action.target);
			const isAnimated = action.kind === "submit" || action.kind === "run";
			const actions = buildMainActions(this.state, action);
			return actions.length === 0 ? Promise.resolve() : this.#apply(actions, isAnimated ? action.target : undefined);
		});
	}

	/** Goes to the previous step, or from the end-of-lesson summary to the step before it. */
	back(): Promise<void> {
		return this.#inputs.addForPage("back", async () => {
			const { step, progress, isOnSummary } = this.state;
			if (isOnSummary || step !== progress[0])
				await this.#apply([{ kind: "back", to: isOnSummary ? step.index : step.index - 1 }]);
		});
	}

	/** Leaves the summary for the optional step that follows. */
	openOptional(): Promise<void> {
		const { lesson, step } = this.state;
		const to = lesson.steps.findIndex(({ isOptional }, index) => isOptional && index > step.index);
		return to < 0 ? this.settled : this.openStep(to);
	}

	/** Displays a step, without completing another. */
	openStep(to: number): Promise<void> {
		return this.#enqueueActions([{ kind: "back", to }]);
	}

	/** Saves unsubmitted input as a draft. */
	async edit(target: BlockProgress, changes: Partial<AnswerInput>): Promise<void> {
		const draft = { kind: "draft", block: target.key, ...currentInput(this.state, target), ...changes } as const;
		if (target.status === "open") this.#tabInputs.note([draft]);
		await this.#journal.append([draft]);
		// The write has also read what other tabs have logged, which may be the answer to this question.
		await this.#catchUp();
	}

	submit({ key }: BlockProgress, input: AnswerInput): Promise<void> {
		return this.#enqueueActions([{ kind: "answer", block: key, ...input }]);
	}

	/** Tells the student that their click on the drawing selected nothing, if a `select` block is open. */
	reportEmptyClick(): void {
		if (findOpenBlock(this.state.step)?.block.kind === "select") this.store.set({ missedClick: { kind: "nothing" } });
	}

	/** Turns a submitted or skipped answer back into an editable draft. */
	reopen({ key }: BlockProgress): Promise<void> {
		return this.#enqueueActions([{ kind: "reopen", block: key }]);
	}

	/** Discards the attempts at the current step's tasks. */
	restartStep(): Promise<void> {
		return this.#enqueueActions(buildRestartActions(this.state.step));
	}

	/** Closes the open block without solving it. */
	skip(): Promise<void> {
		return this.#inputs.addForOpenBlock(({ key }) => this.#apply([{ kind: "skip", block: key }]));
	}

	/** Closes the open block by showing its solution. For a `select` block, selects the first correct item. */
	revealSolution(): Promise<void> {
		return this.#inputs.addForOpenBlock(async (target) => {
			await this.#apply([{ kind: "reveal", block: target.key }], target);
			const controller = this.state.run?.controller;
			if (target.block.kind === "select" && controller !== undefined)
				await controller.selection.select(
					parseSelected(await this.#simulation.run(findCorrectSelection(target.block, target.before)), controller.plan),
				);
		});
	}

	/**
	 * Issues the commands to the open task's run, all at the same simulation time, then advances the run by one turn.
	 * With no commands, only lets time pass. Commands issued while the run is advancing are queued until it stops.
	 */
	command(...commandLines: readonly string[]): Promise<void> {
		const issue = async (target: BlockProgress): Promise<void> => {
			if (target.before === null) return;
			for (const commandLine of commandLines) {
				const { ok, text } = await this.#host.client.call("lessons.simulate", {
					query: { kind: "validate", setup: target.before.setup, line: commandLine },
					watch: [],
				});
				if (!ok) return this.#host.showRejection(strings.run.rejected(commandLine, text));
			}
			await this.#apply(buildCommandActions(target, commandLines), target);
		};
		// A line that is logged for a task which another tab has finished would never run.
		const catchUpAndIssue = async (): Promise<void> => {
			await this.#journal.sync();
			if (this.#isBehindLog) await this.#apply([]);
			const target = findLineTarget(this.state);
			if (target !== undefined) return issue(target);
			const typed = commandLines.map((line) => askedText(line) ?? line).join("; ");
			this.#host.showRejection(strings.run.rejected(typed, strings.lesson.continuedElsewhere));
		};
		const isTyped = commandLines.some(isTypedLine) && findLineTarget(this.state)?.clock?.lineTurnUs !== undefined;
		return isTyped ? this.#inputs.addForTerminal(catchUpAndIssue) : this.#inputs.addForOpenBlock(issue);
	}

	/**
	 * Forks the displayed run into a separate session, so that experiments with it cannot affect the lesson. Reuses an
	 * earlier fork of the same run point. Null if there is no run.
	 */
	async explore(): Promise<RunView | null> {
		await this.settled;
		const { run, step, isAssigned } = this.state;
		const point = displayedRunPoint(this.state, step);
		if (run === null || point === null) return null;
		const { client } = this.#host;
		const key = JSON.stringify(point);
		const existing = (await client.call("runs.list", {})).runs.find(
			(view) => view.id === this.#exploredRuns.get(key)?.id,
		);
		if (existing !== undefined) return existing;
		const fork = await client.call("runs.fork", {
			runId: run.controller.id,
			atUs: point.atUs,
			commands: [],
			untilUs: null,
			separate: true,
			speed: 1,
			startPaused: true,
		});
		this.#exploredRuns.set(key, fork.run);
		const link = { session: fork.run.session, ...(fork.linkId !== undefined && { id: fork.linkId }) };
		if (isAssigned) await this.#journal.append([{ kind: "attach", ...link }]);
		return fork.run;
	}

	/** The number of notes that the learner's hand-in gets from this lesson's other explored sessions. */
	async countOtherNotes(learner: string, { session }: RunView): Promise<number> {
		const links = foldLog(this.#journal.log).sessions.filter((link) => link.session !== session);
		if (links.length === 0) return 0;
		return (await this.#host.client.call("progress.readAttachedNotes", { learner, links })).notes.length;
	}

	#enqueueActions(actions: ActionLog): Promise<void> {
		return this.#inputs.add(() => this.#apply(actions));
	}

	#onLogChange(): void {
		const statusesBefore = codeStatuses(this.state);
		this.store.set({ work: resolveWork(this.state.lesson, this.#journal.log), saveError: this.#journal.error });
		for (const source of this.#codeSources.values()) source.update();
		if (codeStatuses(this.state) !== statusesBefore) void this.#inputs.add(() => this.#apply([]));
	}

	#reportError(error: unknown): void {
		if (!this.#isClosed) this.#host.fail(error);
	}

	/**
	 * Appends the actions to the log, derives the new progress, and updates the store and the displayed runs.
	 * @param animatedBlock a block whose effect on the run is animated before the store gets the new progress
	 */
	async #apply(actions: ActionLog, animatedBlock?: BlockProgress): Promise<void> {
		this.#tabInputs.note(actions);
		if (actions.length > 0) await this.#journal.append(actions);
		if (this.#isClosed) return;
		const previousState = this.state;
		const expectedCount = this.#derivedActionCount + countProgressActions(actions);
		this.#derivedActionCount = countProgressActions(this.#journal.log);
		const hasOtherTabsActions = this.#derivedActionCount > expectedCount;
		const progress = await this.#simulation.run(deriveProgress(previousState, previousState.work));
		const finishing = buildPassedExerciseActions(previousState, this.state.work, progress);
		this.#derivedActionCount += finishing.length;
		if (finishing.length > 0) await this.#journal.append(finishing);
		const navigation = actions.findLast((action) => action.kind === "next" || action.kind === "back");
		const step = stepAt(progress, navigation?.to ?? previousState.step.index);
		const isOnSummary =
			navigation === undefined &&
			!previousState.isAssigned &&
			(previousState.isOnSummary || actions.at(-1)?.kind === "finish");
		const animation = animatedBlock === undefined ? null : chooseAnimation(animatedBlock, progress);
		const [values] = await Promise.all([
			this.#simulation.run(queryStepValues(previousState.lesson, step)),
			// A failed animation must not block the student's progress.
			animation === null
				? undefined
				: this.player
						.play(animation, () => this.#inputs.length > 1)
						.catch((error: unknown) => this.#reportError(error)),
		]);
		if (this.#tabInputs.settle(progress) && hasOtherTabsActions)
			this.#host.notify("note", strings.lesson.answeredElsewhere);
		this.store.set({ progress, step, isOnSummary, values, missedClick: null, walk: null });
		await this.#updateView();
	}

	async #updateView(): Promise<void> {
		const { step, progress } = this.state;
		const openBlock = findOpenBlock(step);
		this.#offerHints(openBlock);
		this.#unwatchSelection();
		await this.player.show("compared", visibleComparison(this.state)?.compared ?? null);
		await this.player.show("run", displayedRunPoint(this.state, step), {
			maySeek: openBlock === undefined && step !== progress.at(-1),
		});
		if (openBlock?.block.kind !== "select") return;
		this.#unwatchSelection = watchSelection(this.store, openBlock, (input) => {
			void (this.state.isAssigned ? this.edit(openBlock, input) : this.submit(openBlock, input));
		});
	}

	/** Restarts the hint timer whenever a different block becomes the open one. */
	#offerHints(openBlock: BlockProgress | undefined): void {
		if (this.#isClosed || this.#hintedBlockKey === openBlock?.key) return;
		this.#hintedBlockKey = openBlock?.key ?? "";
		this.#hintTimer.stop();
		this.store.set({ shownHintCount: 0, canShowSolution: false });
		if (isTaskBlock(openBlock?.block)) this.#hintTimer.start(openBlock.block.hints.length);
	}
}
