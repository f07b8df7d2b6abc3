/**
 * Connects the workbench's files, run and test: Save repeats the run, and a failed test replaces its scenario. No
 * rendering.
 */

import { scenarioLine } from "../../../../shared/command/command-grammar.ts";
import { parseLoggedRule } from "../../../../shared/command/logged-command.ts";
import type { ScheduledCommand } from "../../../../shared/plan/plan.ts";
import { attachFiles, detachFiles, isSameFiles, type SourceFiles } from "../../../../shared/program/attached-files.ts";
import { isPythonPath } from "../../../../shared/program/source-path.ts";
import { serviceNamesOf } from "../../../../shared/projection/program-nodes.ts";
import { codeDigest } from "../../../../teaching/lesson/exercise.ts";
import type { ProgramApi } from "../../../../teaching/program-check/program-api.ts";
import { initialSpeed } from "../../../maths/speed-scale.ts";
import type { RunView } from "../../../state/contract-types.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { shownUs } from "../../run/state/run-state.ts";
import { CodeFiles } from "./code-files.ts";
import { type CodeProblem, type CodeWarnings, codeWarnings, compileProblems, runProblems } from "./code-problems.ts";
import type { CodeSource } from "./code-source.ts";
import { CodeTest, failingScenario, reportOf, shownOutcome, type TestReport } from "./code-test.ts";
import { LineInspector } from "./line-inspector.ts";
import { type OpeningTime, RunSlot } from "./run-slot.ts";
import { forgetStored, readScenario, readTest, storeScenario, storeTest } from "./tab-storage.ts";
import { type CodeInputs, isAtOpening, type Scenario, type WorkbenchRun } from "./workbench-run.ts";

export const workbenchPanels = ["checks", "test", "states", "steps", "log", "inspect"] as const;
export type WorkbenchPanel = (typeof workbenchPanels)[number];

export interface WorkbenchState {
	/** The file in the editor. */
	readonly path: string;
	readonly problems: readonly CodeProblem[];
	/** Null while the code does not compile, or no run has shown which files are programs. */
	readonly review: CodeWarnings | null;
	/** A request to put the cursor at a line. The editor clears it. */
	readonly cursorRequest: { readonly path: string; readonly line: number } | null;
	/** What is shown beside the editor. */
	readonly side: "task" | "run" | "api";
	readonly panel: WorkbenchPanel;
	/** The last message about the files, until the next edit. */
	readonly note: string;
}

const labels = strings.workbench;
/** Half-typed code is not marked. An error at the cursor needs the longer pause. */
const checkDelayMs = 500;
const cursorDelayMs = 1_500;

export class WorkbenchController {
	readonly store: Store<WorkbenchState>;
	readonly source: CodeSource;
	readonly files: CodeFiles;
	readonly runs: RunSlot;
	readonly test: CodeTest;
	readonly lines = new LineInspector();
	readonly #host: RunHost;
	readonly #api: ProgramApi;
	#scenario: Scenario;
	/** The lab's text when the source last notified. */
	#labText: string;
	#checkTimer: ReturnType<typeof setTimeout> | undefined;
	/** The inputs of `review`, which is too slow to repeat for each change of the run's state. */
	#reviewed: { readonly texts: SourceFiles; readonly run: WorkbenchRun } | null = null;
	#explored: { readonly of: WorkbenchRun; readonly atUs: number; readonly runId: string } | null = null;

	constructor(host: RunHost, source: CodeSource, api: ProgramApi) {
		this.#api = api;
		this.#host = host;
		this.source = source;
		this.files = new CodeFiles(source);
		this.test = new CodeTest(host.client, source);
		this.runs = new RunSlot(this.#createRunHost(), source);
		this.#labText = source.store.get().labText;
		this.#scenario = readScenario(this.#labText, source.setup) ?? {
			seed: source.setup.seed,
			faults: [],
			invariants: [],
		};
		const [path = ""] = this.files.state.texts.keys();
		const test = readTest(this.#labText, source.setup);
		if (test !== null) this.test.store.set({ test });
		this.store = new Store<WorkbenchState>({
			path,
			problems: [],
			review: null,
			cursorRequest: null,
			side: test === null ? "task" : "run",
			panel: test === null ? "checks" : "test",
			note: "",
		});
		if (source.closed.aborted) return;
		this.files.store.subscribe(() => this.#onEdit());
		this.runs.store.subscribe(() => this.#findProblems());
		const unsubscribe = source.store.subscribe(() => this.#onSourceChange());
		source.closed.addEventListener("abort", () => {
			unsubscribe();
			this.test.cancel();
			this.runs.close();
			forgetStored("scenario");
			forgetStored("test");
			clearTimeout(this.#checkTimer);
		});
		void this.#run("violation");
	}

	get state(): WorkbenchState {
		return this.store.get();
	}

	/** Whether these inputs have the lab and the code that the editor shows. */
	isCurrent({ labText, files }: CodeInputs): boolean {
		return isSameFiles(files, this.files.state.texts) && labText === attachFiles(this.#labText, files);
	}

	/** Stores the code, and runs it with the seed and faults of the run shown. @returns null if it did not start */
	async save(): Promise<WorkbenchRun | null> {
		await this.files.save();
		if (this.#findProblems().every(({ kind }) => kind !== "compile")) this.store.set({ side: "run" });
		if (this.state.panel === "test" && this.test.state.kind !== "running") this.store.set({ panel: "checks" });
		return this.#run("violation");
	}

	/** Saves and tests the code. Opens a failure as soon as it is found, unless the code was edited meanwhile. */
	async runTest(): Promise<void> {
		this.store.set({ side: "run", panel: "test" });
		if (this.test.state.kind === "running") return;
		forgetStored("test");
		let opened: { readonly scenario: Scenario; readonly run: Promise<unknown> } | undefined;
		const open = (report: TestReport): void => {
			if (!this.isCurrent(report.inputs)) return;
			// The shrunk failure does not replace a run that the user has begun to examine.
			if (opened !== undefined && !this.#isUntouched(opened.scenario)) return;
			if (opened === undefined) this.store.set({ side: "run", panel: "test" });
			const run = this.#host.attempt(this.openFailure(report));
			opened = { scenario: this.#scenario, run };
		};
		const test = await this.test.run({
			prepare: async () => (await this.save()) ?? `${labels.test.notStarted} ${this.runs.state.startError}`,
			onFailure: open,
			onVerdict: (report) => {
				this.#recordVerdict(report);
				open(report);
			},
		});
		if (test !== null && !this.source.closed.aborted) storeTest(this.source.setup, test);
		await opened?.run;
	}

	/** Shows the details of another level of the test. Opens its failure, unless the code has changed since. */
	async showLevel(id: string): Promise<void> {
		this.test.showLevel(id);
		const report = reportOf(this.test.state);
		if (report === undefined) return;
		storeTest(this.source.setup, report);
		if (this.isCurrent(report.inputs)) await this.openFailure(report);
	}

	/** Runs the current code with the failure's seed and faults. */
	async openFailure(test: TestReport): Promise<void> {
		const scenario = failingScenario(test);
		if (scenario === null) return;
		const failure = shownOutcome(test)?.result.failure;
		this.#scenario =
			failure == null ? scenario : { ...scenario, failure: { check: failure.check, eventIndex: failure.eventIndex } };
		await this.#run("violation");
	}

	async changeScenario(changes: Partial<Scenario>): Promise<void> {
		const isOtherRun = "seed" in changes || "level" in changes;
		this.#scenario = { ...this.#scenario, ...(isOtherRun && { reduced: undefined }), ...changes };
		await this.#run("violation", this.runs.state.run?.inputs);
	}

	async resolveConflict(path: string, choice: "mine" | "other"): Promise<void> {
		this.files.resolve(path, choice);
		await this.save();
		if (choice === "other") this.store.set({ path, note: labels.loadedOther(path) });
	}

	async resetToStarter(): Promise<void> {
		this.files.replace(this.source.starter ?? new Map());
		await this.save();
		this.store.set({ note: labels.wasReset });
	}

	/** Does nothing for a file that is not editable. */
	goTo(path: string, line: number): void {
		if (this.files.state.texts.has(path)) this.store.set({ path, cursorRequest: { path, line } });
	}

	/** Opens Steps, and lists those that ran a line. */
	listStepsOf(path: string, line: number): void {
		const { run } = this.runs.state;
		if (run === null) return;
		this.store.set({ side: "run", panel: "steps" });
		if (isSameFiles(run.inputs.files, this.files.state.texts)) this.lines.toggleList(path, line);
	}

	/** Copies the run into a session, paused at the displayed time. Only the latest copy stays live. */
	async copyRun(): Promise<RunView | undefined> {
		const { run, outcome } = this.runs.state;
		if (run === null) return undefined;
		const { client } = this.#host;
		const { id, plan, state } = run.controller;
		// At the step that broke a rule, the check has not failed yet.
		const failedUs = outcome?.breakingStep?.atUs === shownUs(state) ? outcome.violation?.atUs : undefined;
		// The cursor includes the events at its time, whereas a paused run has not yet executed them.
		const atUs = Math.min(Math.round(failedUs ?? shownUs(state)) + 1, state.run.virtualUs);
		const earlier = this.#explored;
		const existing = (await client.call("runs.list", {})).runs.find((view) => view.id === earlier?.runId);
		if (existing !== undefined && earlier?.of === run && earlier.atUs === atUs) return existing;
		if (existing !== undefined) await client.call("runs.stop", { runId: existing.id }).catch(ignoreEndedRun);
		const request = {
			runId: id,
			atUs,
			commands: [],
			untilUs: plan.untilUs,
			separate: true,
			speed: initialSpeed(plan.untilUs),
			startPaused: true,
		};
		const { run: copy, linkId } = await client.call("runs.fork", request);
		await this.source.onExplored?.({ session: copy.session, ...(linkId !== undefined && { id: linkId }) });
		this.#explored = { of: run, atUs, runId: copy.id };
		// A check that is decided at the end fails only once the run has ended.
		if (atUs >= plan.untilUs) await client.call("runs.toEnd", { runId: copy.id }).catch(ignoreEndedRun);
		return copy;
	}

	#recordVerdict(report: TestReport): void {
		if (this.source.closed.aborted) return;
		storeTest(this.source.setup, report);
		const { status, summary, explanation } = report.verdict;
		if (status === "incomplete") return;
		this.source.onTested?.({
			files: report.inputs.files,
			isPassed: status === "passed",
			seeds: report.result.tried.seeds,
			explanation: status === "passed" ? "" : `${summary} ${explanation}`.trim(),
		});
	}

	/** Whether the run of this scenario is still displayed as it was opened, beside the test's report. */
	#isUntouched(scenario: Scenario): boolean {
		const { run, outcome, isStarting } = this.runs.state;
		const cursorUs = run?.controller.state.cursorUs ?? null;
		const hasMoved = !isStarting && outcome?.violation != null && !isAtOpening(outcome, cursorUs);
		return this.#scenario === scenario && this.state.panel === "test" && !hasMoved;
	}

	#createRunHost(): RunHost {
		const host = this.#host;
		return {
			client: host.client,
			show: (run, message) => host.show(run, message),
			// Every run ends at once, which is no news.
			notify: (tone, text, details) => (tone === "note" ? undefined : host.notify(tone, text, details)),
			showRejection: (text, at) => host.showRejection(text, at),
			fail: (error) => host.fail(error),
			attempt: (reply) => host.attempt(reply),
			repeatWith: (commands) => this.#addFaults(commands),
		};
	}

	async #addFaults(commands: readonly ScheduledCommand[]): Promise<string> {
		const { run } = this.runs.state;
		if (run === null) return "";
		const { plan } = run.controller;
		const hasOwnTime = (line: string): boolean => (parseLoggedRule(line, plan)?.startUs ?? null) !== null;
		if (commands.some(({ atUs, line }) => atUs >= plan.untilUs && !hasOwnTime(line))) return labels.faultAtEnd;
		const before = this.#scenario;
		this.#scenario = { ...before, faults: [...before.faults, ...commands.map((command) => scenarioLine(command))] };
		const rejection = (await this.#run("same", run.inputs)) === null ? this.runs.state.startError : "";
		if (rejection !== "") {
			this.#scenario = before;
			this.runs.store.set({ startError: "" });
		}
		return rejection;
	}

	/** @param code by default that in the editor */
	async #run(opening: OpeningTime, code?: CodeInputs): Promise<WorkbenchRun | null> {
		if (this.source.closed.aborted) return null;
		const { texts } = this.files.state;
		const { labText, files } = code ?? { labText: attachFiles(this.#labText, texts), files: texts };
		const { reduced, ...whole } = this.#scenario;
		if (reduced !== undefined && reduced.labDigest !== codeDigest(labText)) {
			this.#scenario = whole;
			this.store.set({ note: labels.allFaults });
		}
		const run = await this.runs.show({ labText, files, scenario: this.#scenario }, opening);
		if (run !== null && !this.source.closed.aborted)
			storeScenario(run.inputs.labText, this.source.setup, run.inputs.scenario);
		return run;
	}

	#onEdit(): void {
		const { texts } = this.files.state;
		const [firstPath = ""] = texts.keys();
		this.store.set({ note: "", path: texts.has(this.state.path) ? this.state.path : firstPath });
		this.runs.store.set({ startError: "" });
		clearTimeout(this.#checkTimer);
		this.#checkTimer = setTimeout(() => this.#findProblems({ isTyping: true }), checkDelayMs);
	}

	#onSourceChange(): void {
		const loaded = this.files.takeSourceChanges();
		const before = this.#labText;
		const { texts } = this.files.state;
		this.#labText = this.source.store.get().labText;
		if (loaded.length > 0) this.store.set({ note: labels.loadedOther(loaded.join(", ")) });
		// The source may attach the edited files to its own text, which changes nothing here.
		const isLabChanged = before !== this.#labText && attachFiles(before, texts) !== attachFiles(this.#labText, texts);
		if (loaded.length > 0 || isLabChanged) void this.#run("violation");
	}

	/** A parser notices the end of a half-typed line at the next word. */
	#isAtCursor({ kind, path, from }: CodeProblem): boolean {
		const state = kind === "compile" && path === this.state.path ? this.files.document(path)?.state : undefined;
		const line = state?.doc.lineAt(state.selection.main.head);
		return line !== undefined && from >= line.from && state?.sliceDoc(line.to, Math.max(line.to, from)).trim() === "";
	}

	#findProblems({ isTyping = false } = {}): readonly CodeProblem[] {
		clearTimeout(this.#checkTimer);
		const { texts } = this.files.state;
		const { run, outcome, waits } = this.runs.state;
		const files = new Map([...detachFiles(this.#labText).files, ...texts]);
		const plan = run?.controller.plan;
		const lab = { files, programs: plan?.programs ?? [], services: plan === undefined ? [] : serviceNamesOf(plan) };
		const errors =
			run === null || outcome === null
				? []
				: runProblems({ errors: outcome.errors, waits: waits ?? [] }, { run: run.inputs.files, current: texts });
		// Python's own message says more than the editor's.
		const isReported = ({ path, line }: CodeProblem): boolean =>
			isPythonPath(path) && errors.some((error) => error.kind === "run" && error.path === path && error.line === line);
		const problems = [...compileProblems(texts, lab).filter((problem) => !isReported(problem)), ...errors];
		if (isTyping && problems.some((problem) => this.#isAtCursor(problem))) {
			this.#checkTimer = setTimeout(() => this.#findProblems(), cursorDelayMs);
			return problems;
		}
		const canReview = run !== null && problems.every(({ kind }) => kind !== "compile");
		const isReviewed = this.#reviewed?.texts === texts && this.#reviewed.run === run;
		this.#reviewed = canReview ? { texts, run } : null;
		const review = !canReview ? null : isReviewed ? this.state.review : codeWarnings(texts, lab, this.#api);
		this.store.set({ problems, review });
		return problems;
	}
}

const controllers = new WeakMap<CodeSource, WorkbenchController>();

/** The controller outlives the component, which is unmounted for "Explore with all tools". */
export function workbenchOf(host: RunHost, source: CodeSource, api: ProgramApi): WorkbenchController {
	const controller = controllers.get(source) ?? new WorkbenchController(host, source, api);
	controllers.set(source, controller);
	return controller;
}
