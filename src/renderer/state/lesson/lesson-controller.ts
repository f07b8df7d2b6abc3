/**
 * Connects the lesson page to the lesson engine. Each input becomes actions in the log; the controller then derives the progress,
 * advances the run to match, and updates the store. Inputs are handled one at a time.
 */
import type { ActionLog, AnswerInput, LessonAction, LessonLogStore } from "../../../shared/lesson/action-log.ts";
import { deriveProgress } from "../../../shared/lesson/engine.ts";
import { foldLog } from "../../../shared/lesson/lesson-work.ts";
import { firstSelection } from "../../../shared/lesson/marking.ts";
import { type BlockProgress, findOpenBlock, isTaskBlock, type LessonCase, type LessonProgress, stepAt } from "../../../shared/lesson/progress.ts";
import { formatSelected, parseSelected } from "../../../shared/lesson/selection.ts";
import { nextActions, restartActions, turnActions } from "../../../shared/lesson/student-actions.ts";
import { strings } from "../../strings.ts";
import type { RunView } from "../contract-types.ts";
import { ignoreRejection } from "../ignore-rejection.ts";
import type { RunHost } from "../run-host.ts";
import { Store } from "../store.ts";
import { ActionJournal, flushJournals } from "./action-journal.ts";
import { ClassView } from "./class-view.ts";
import { HintTimer } from "./hint-timer.ts";
import { currentInput, type LessonState, mainAction } from "./lesson-state.ts";
import { type Animation, RunPlayer } from "./run-player.ts";
import { SimulationClient } from "./simulation-client.ts";
import { shownPoint, stepValues } from "./step-view.ts";

const busyDelayMs = 200;

/** Counts the actions that can change the progress. */
const countProgressActions = (log: ActionLog): number => log.filter(({ kind }) => kind !== "draft" && kind !== "vote").length;

/** The animation for a block's change from `previous` to its state in `progress`. */
function chooseAnimation(previous: BlockProgress, progress: LessonProgress): Animation | null {
	const current = progress.flatMap(({ blocks }) => blocks).find(({ key }) => key === previous.key);
	if (current === undefined || current.after === null || (current.verdict !== null && "problem" in current.verdict && current.status === "open")) return null;
	const { block, before, after: to, compared, status, clock } = current;
	if (compared !== null) return { slot: "compared", kind: "segment", from: null, to: compared };
	if (clock !== null && status !== "revealed") return { slot: "run", kind: "turn", from: previous.after, to };
	if (clock !== null || block.kind === "continue") return { slot: "run", kind: "segment", from: before, to };
	return block.kind === "run" || block.kind === "try" ? { slot: "run", kind: "segment", from: null, to } : null;
}

export class LessonController {
	readonly store: Store<LessonState>;
	readonly player: RunPlayer;
	readonly classView: ClassView;
	readonly #host: RunHost;
	readonly #journal: ActionJournal;
	readonly #simulation: SimulationClient;
	readonly #hintTimer: HintTimer;
	/** Runs forked by "Explore with all tools", keyed by their serialised `RunPoint`. */
	readonly #exploredRuns = new Map<string, RunView>();
	#queue: Promise<void> = Promise.resolve();
	#queuedCount = 0;
	/** `countProgressActions` of the log that the published progress was derived from. */
	#derivedCount = 0;
	#hintedBlockKey = "";
	#unwatchSelection: () => void = () => {};
	#isClosed = false;

	private constructor(host: RunHost, state: LessonState, { journal, simulation }: { readonly journal: ActionJournal; readonly simulation: SimulationClient }) {
		this.#host = host;
		this.#journal = journal;
		this.#simulation = simulation;
		this.store = new Store(state);
		this.player = new RunPlayer(this.store, host);
		this.classView = new ClassView(this.store, (actions) => void journal.append(actions));
		this.#hintTimer = new HintTimer({
			onHint: (shownHintCount) => this.store.set({ shownHintCount }),
			onSolutionAvailable: () => this.store.set({ canShowSolution: !state.isAssigned }),
		});
		journal.onChange = () => this.store.set({ work: foldLog(journal.log), saveError: journal.error });
		void this.#enqueue(() => this.#apply([]));
	}

	/** @throws QuorateError if the log cannot be read, or its runs cannot be rebuilt */
	static async open(host: RunHost, lessonCase: LessonCase, logStore: LessonLogStore): Promise<LessonController> {
		await flushJournals();
		const journal = new ActionJournal(logStore, await logStore.append([]));
		const simulation = new SimulationClient(host.client, lessonCase.lesson);
		const work = foldLog(journal.log);
		const progress = await simulation.run(deriveProgress(lessonCase, work));
		const step = stepAt(progress, work.step);
		const state: LessonState = {
			...lessonCase,
			work,
			progress,
			step,
			isOnSummary: work.isOnSummary && !lessonCase.isAssigned,
			values: await simulation.run(stepValues(lessonCase.lesson, step)),
			saveError: null,
			run: null,
			compared: null,
			activity: "starting",
			shownHintCount: 0,
			canShowSolution: false,
			pace: "normal",
			classPage: null,
			discussed: new Set(),
		};
		return new LessonController(host, state, { journal, simulation });
	}

	get state(): LessonState {
		return this.store.get();
	}

	get id(): string {
		return this.state.lesson.id;
	}

	/** Resolves when every input so far has been handled. */
	get settled(): Promise<void> {
		return this.#queue;
	}

	close(): void {
		this.#isClosed = true;
		this.#hintTimer.stop();
		this.#unwatchSelection();
		this.player.close();
		for (const { run } of this.#exploredRuns.values()) this.#host.client.call("runs.stop", { run }).catch(ignoreRejection);
	}

	/** Applies actions logged by other tabs, without changing the displayed step. */
	async refresh(): Promise<void> {
		await this.#journal.sync();
		if (this.#queuedCount === 0 && countProgressActions(this.#journal.log) !== this.#derivedCount) await this.#enqueue(() => this.#apply([]));
	}

	/** Presses the step's main button. */
	async performMainAction(): Promise<void> {
		const { state } = this;
		if (state.activity !== "idle") return;
		const action = mainAction(state);
		const submit = (target: BlockProgress): LessonAction => ({ kind: "answer", block: target.key, ...currentInput(state, target) });
		if (action.kind === "next") await this.#perform(nextActions(state, state.step));
		if (action.kind === "submit") await this.#perform([submit(action.target)], action.target);
		if (action.kind !== "run") return;
		const { target, prediction } = action;
		// The next step explains the run, so advance to it automatically.
		const next = state.step.index < state.lesson.steps.length - 1 ? nextActions(state, state.step) : [];
		await this.#perform([...(prediction === null ? [] : [submit(prediction)]), { kind: "run", block: target.key }, ...next], target);
	}

	async back(): Promise<void> {
		const { step, progress, isOnSummary, activity } = this.state;
		if (activity === "idle" && (isOnSummary || step !== progress[0])) await this.#perform([{ kind: "back", to: isOnSummary ? step.index : step.index - 1 }]);
	}

	/** Moves from the summary to the first optional step. */
	openOptional(): Promise<void> {
		return this.#perform([{ kind: "next", to: this.state.lesson.steps.findIndex(({ isOptional }) => isOptional) }]);
	}

	/** Stores input that is not submitted yet. */
	edit(target: BlockProgress, changes: Partial<AnswerInput>): Promise<void> {
		return this.#journal.append([{ kind: "draft", block: target.key, ...currentInput(this.state, target), ...changes }]);
	}

	submit({ key }: BlockProgress, input: AnswerInput): Promise<void> {
		return this.#perform([{ kind: "answer", block: key, ...input }]);
	}

	reopen({ key }: BlockProgress): Promise<void> {
		return this.#perform([{ kind: "reopen", block: key }]);
	}

	restartStep(): Promise<void> {
		return this.#perform(restartActions(this.state.step));
	}

	skip(): Promise<void> {
		return this.#onOpenBlock(({ key }) => this.#apply([{ kind: "skip", block: key }]));
	}

	revealSolution(): Promise<void> {
		return this.#onOpenBlock(async (target) => {
			await this.#apply([{ kind: "reveal", block: target.key }], target);
			const controller = this.state.run?.controller;
			if (target.block.kind === "select" && controller !== undefined)
				await controller.select(parseSelected(await this.#simulation.run(firstSelection(target.block, target.before)), controller.plan));
		});
	}

	/**
	 * Issues the commands at the same simulation time and advances the run by one turn of the task. With no commands, only advances.
	 * Commands issued during a turn wait for its end.
	 */
	command(...lines: readonly string[]): Promise<void> {
		return this.#onOpenBlock(async (target) => {
			if (target.before === null) return;
			for (const line of lines) {
				const { ok, text } = await this.#host.client.call("lessons.simulate", { query: { kind: "validate", setup: target.before.setup, line }, watch: [] });
				if (!ok) return this.#host.showRejection(strings.run.rejected(line, text));
			}
			await this.#apply(turnActions(target, lines), target);
		});
	}

	/** Copies the shown run into a session of its own, so that exploring cannot change the lesson. Null if there is no run. */
	async explore(): Promise<RunView | null> {
		await this.settled;
		const { run, step, isAssigned } = this.state;
		const point = shownPoint(this.state, step);
		if (run === null || point === null) return null;
		const { client } = this.#host;
		const key = JSON.stringify(point);
		const existing = (await client.call("runs.list", {})).runs.find((view) => view.run === this.#exploredRuns.get(key)?.run);
		if (existing !== undefined) return existing;
		const copy = await client.call("runs.fork", {
			run: run.controller.id,
			atUs: point.atUs,
			commands: [],
			untilUs: null,
			separate: true,
			speed: 1,
			startPaused: true,
		});
		this.#exploredRuns.set(key, copy.run);
		if (isAssigned) await this.#journal.append([{ kind: "attach", session: copy.run.session }]);
		return copy.run;
	}

	/**
	 * Queues `handle` for the currently open block. It is dropped if that block closes first, so that the input cannot reach the next
	 * block.
	 */
	#onOpenBlock(handle: (target: BlockProgress) => Promise<void>): Promise<void> {
		const key = findOpenBlock(this.state.step)?.key;
		return this.#enqueue(async () => {
			const target = findOpenBlock(this.state.step);
			if (target !== undefined && target.key === key) await handle(target);
		});
	}

	#perform(actions: ActionLog, animated?: BlockProgress): Promise<void> {
		return this.#enqueue(() => this.#apply(actions, animated));
	}

	#enqueue(operation: () => Promise<void>): Promise<void> {
		if (this.#queuedCount++ > 0) this.player.skip();
		if (this.state.activity === "idle") this.store.set({ activity: "saving" });
		const timer = setTimeout(() => this.state.activity === "saving" && this.store.set({ activity: "starting" }), busyDelayMs);
		this.#queue = this.#queue
			.then(operation)
			.catch((error: unknown) => this.#report(error))
			.finally(() => {
				clearTimeout(timer);
				if (--this.#queuedCount === 0) this.store.set({ activity: "idle" });
			});
		return this.#queue;
	}

	#report(error: unknown): void {
		if (!this.#isClosed) this.#host.fail(error);
	}

	/** @param animated the block whose change is played before it is published */
	async #apply(actions: ActionLog, animated?: BlockProgress): Promise<void> {
		if (actions.length > 0) await this.#journal.append(actions);
		if (this.#isClosed) return;
		const previousState = this.state;
		this.#derivedCount = countProgressActions(this.#journal.log);
		const progress = await this.#simulation.run(deriveProgress(previousState, previousState.work));
		const navigation = actions.findLast((action) => action.kind === "next" || action.kind === "back");
		const step = stepAt(progress, navigation?.to ?? previousState.step.index);
		const isOnSummary = navigation === undefined && !previousState.isAssigned && (previousState.isOnSummary || actions.at(-1)?.kind === "finish");
		const animation = animated === undefined ? null : chooseAnimation(animated, progress);
		if (animation !== null) this.classView.showPage("drawing");
		const [values] = await Promise.all([
			this.#simulation.run(stepValues(previousState.lesson, step)),
			// A failed animation must not block the student's progress.
			animation === null ? undefined : this.player.play(animation, () => this.#queuedCount > 1).catch((error: unknown) => this.#report(error)),
		]);
		this.store.set({ progress, step, isOnSummary, values });
		if (navigation !== undefined || animated?.block.kind === "try") this.classView.showPage("text");
		await this.#updateView();
	}

	async #updateView(): Promise<void> {
		const { step, progress, lesson } = this.state;
		const open = findOpenBlock(step);
		this.#offerHints(open);
		this.#unwatchSelection();
		// A comparison remains visible during the following step, unless that step has a task.
		const candidateSteps = [progress[progress.indexOf(step) - 1], step.index === lesson.steps.length - 1 ? step : undefined];
		const compared = candidateSteps.map((candidate) => candidate?.blocks.at(-1)?.compared).findLast((point) => point != null) ?? null;
		await this.player.show("compared", isTaskBlock(open?.block) ? null : compared);
		await this.player.show("run", shownPoint(this.state, step), { maySeek: open === undefined && step !== progress.at(-1) });
		if (open?.block.kind === "select") this.#watchSelection(open);
	}

	#offerHints(open: BlockProgress | undefined): void {
		if (this.#isClosed || this.#hintedBlockKey === open?.key) return;
		this.#hintedBlockKey = open?.key ?? "";
		this.#hintTimer.stop();
		this.store.set({ shownHintCount: 0, canShowSolution: false });
		if (isTaskBlock(open?.block)) this.#hintTimer.start(open.block.hints.length);
	}

	/** Records the student's selections: as attempts in a practice lesson, or as a draft to submit in an assignment. */
	#watchSelection(target: BlockProgress): void {
		const controller = this.state.run?.controller;
		if (controller === undefined) return;
		if (currentInput(this.state, target).text === "") void controller.select(null);
		let last = controller.state.selection;
		this.#unwatchSelection = controller.store.subscribe(() => {
			const { selection } = controller.state;
			if (selection === last) return;
			last = selection;
			if (selection?.kind !== "node" && selection?.kind !== "link" && selection?.kind !== "event") return;
			const input = { chosen: [], text: formatSelected(selection, controller.plan) };
			void (this.state.isAssigned ? this.edit(target, input) : this.submit(target, input));
		});
	}
}
