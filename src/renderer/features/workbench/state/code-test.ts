/** Runs the workbench's test as a job of the lab service, and follows its progress. No rendering. */

import type { SearchView } from "../../../../contract/batch-calls.ts";
import type { LabClient } from "../../../../contract/client.ts";
import { testSpec } from "../../../../shared/batch/test-spec.ts";
import { type TestVerdict, testVerdict } from "../../../../shared/batch/test-verdict.ts";
import { errorSentences, isUnloggedBug, QuorateError } from "../../../../shared/errors.ts";
import type { Plan } from "../../../../shared/plan/plan.ts";
import type { SearchProgress, SearchSpec } from "../../../../shared/search/search-spec.ts";
import { type LevelVerdict, levelsToTest, levelVerdicts } from "../../../../teaching/assignment/program-verdict.ts";
import { codeDigest } from "../../../../teaching/lesson/exercise.ts";
import { type Level, levelSpec } from "../../../../teaching/lesson/level.ts";
import { reportUnless } from "../../../state/ignore-rejection.ts";
import { Store } from "../../../state/store.ts";
import type { CodeSource } from "./code-source.ts";
import type { CodeInputs, Scenario, WorkbenchRun } from "./workbench-run.ts";

/** The outcome of the full test or of one level. */
export interface TestOutcome {
	readonly verdict: TestVerdict;
	readonly result: NonNullable<SearchView["result"]>;
	/** For a level: the scenario that replaces the lab's. */
	readonly level?: Scenario["level"];
}

export interface TestedLevel extends LevelVerdict {
	/** Null if the full test stands for this level, or if the level was not tested. */
	readonly outcome: TestOutcome | null;
}

/** The inherited fields are about the full test. */
export interface TestReport extends TestOutcome {
	readonly inputs: CodeInputs;
	/** Null for a design, which is tested without a run. */
	readonly plan: Plan | null;
	/** Empty if the code has no levels. */
	readonly levels: readonly TestedLevel[];
	/** The id of the level whose details are shown; the full test's, until the user selects another. */
	readonly shownLevel: string | null;
}

export type FinishedTest = TestReport & { readonly kind: "finished" };

export const shownLevelOf = ({ levels, shownLevel }: TestReport): TestedLevel | undefined =>
	levels.find(({ id }) => id === shownLevel);

/** Null if the shown level had no test of its own. */
export function shownOutcome(test: TestReport): TestOutcome | null {
	const level = shownLevelOf(test);
	return level === undefined || level === test.levels.at(-1) ? test : level.outcome;
}

/** The seed and faults of the shown run that failed or was stopped at a limit; null if there is none. */
export function failingScenario(test: TestReport): Scenario | null {
	const outcome = shownOutcome(test);
	if (outcome === null) return null;
	const { status, seed, commands } = outcome.verdict;
	const { failure, tried } = outcome.result;
	const level = outcome.level === undefined ? {} : { level: outcome.level };
	if (status === "overLimit") return { seed, faults: tried.overLimitCommands ?? [], invariants: [], ...level };
	if (status !== "failed") return null;
	const invariants = failure?.isAddedInvariant === true ? [failure.check] : [];
	const story = failure?.reducedScenario;
	const reduced = story === undefined ? {} : { reduced: { story, labDigest: codeDigest(test.inputs.labText) } };
	return { seed, faults: commands, invariants, ...level, ...reduced };
}

export interface RunningTest {
	readonly kind: "running";
	/** Null until the job has started. */
	readonly progress: SearchProgress | null;
	/** The results so far, from the first failure on. Shrinking and the levels take longer. */
	readonly report?: TestReport | undefined;
	/** The level that is being tested. */
	readonly level?: Level | undefined;
}

export type TestState =
	| { readonly kind: "none" | "cancelled" }
	| RunningTest
	/** `isBusy`: another batch is running. */
	| { readonly kind: "refused"; readonly reason: string; readonly isBusy: boolean }
	| FinishedTest;

export const reportOf = (test: TestState): TestReport | undefined =>
	test.kind === "finished" ? test : test.kind === "running" ? test.report : undefined;

/** A test that its owner starts. */
export interface PreparedTest extends Pick<TestReport, "inputs" | "plan"> {
	start(): Promise<{ readonly test: SearchView }>;
}

export interface TestSteps {
	/** Saves and starts the code. Resolves with its run, or with the reason why there is none. */
	prepare(): Promise<WorkbenchRun | PreparedTest | string>;
	/** Called when the full test has found a failure, which it then shrinks. */
	onFailure?(report: TestReport): void;
	/** Called when the full test has its verdict, before the levels are tested. */
	onVerdict(report: TestReport): void;
}

export class CodeTest {
	readonly store = new Store<{ readonly test: TestState }>({ test: { kind: "none" } });
	readonly #client: LabClient;
	readonly #setup: CodeSource["setup"];
	readonly #levels: readonly Level[];
	#cancellation = new AbortController();

	constructor(client: LabClient, { setup, levels = [] }: Pick<CodeSource, "setup" | "levels">) {
		this.#client = client;
		this.#setup = setup;
		this.#levels = levels;
	}

	get state(): TestState {
		return this.store.get().test;
	}

	/** @returns null if a test is already running, or if this one was refused or cancelled */
	async run(steps: TestSteps): Promise<FinishedTest | null> {
		if (this.state.kind === "running") return null;
		this.#cancellation = new AbortController();
		this.store.set({ test: { kind: "running", progress: null } });
		let test: TestState = { kind: "none" };
		try {
			const run = await steps.prepare();
			test = typeof run === "string" ? { kind: "refused", reason: run, isBusy: false } : await this.#test(run, steps);
		} catch (error) {
			if (!(error instanceof QuorateError) || isUnloggedBug(error)) throw error;
			test = { kind: "refused", reason: errorSentences(error).join(" "), isBusy: error.code === "too-busy" };
		} finally {
			this.store.set({ test });
		}
		return test.kind === "finished" ? test : null;
	}

	cancel(): void {
		this.#cancellation.abort();
	}

	showLevel(shownLevel: string): void {
		const test = this.state;
		if (test.kind === "finished") this.store.set({ test: { ...test, shownLevel } });
		if (test.kind === "running" && test.report !== undefined) this.#update({ report: { ...test.report, shownLevel } });
	}

	#update(changes: Partial<RunningTest>): void {
		if (this.state.kind === "running") this.store.set({ test: { ...this.state, ...changes } });
	}

	/** Shows the results so far. The level that the user is reading stays selected. */
	#publish(
		full: Omit<TestReport, "levels" | "shownLevel">,
		outcomes: ReadonlyMap<string, TestOutcome> = new Map(),
	): TestReport {
		const verdicts = new Map([...outcomes].map(([id, { verdict }]) => [id, verdict]));
		const levels = levelVerdicts(this.#levels, full.verdict, verdicts).map((level) => ({
			...level,
			outcome: outcomes.get(level.id) ?? null,
		}));
		const report = { ...full, levels, shownLevel: reportOf(this.state)?.shownLevel ?? levels.at(-1)?.id ?? null };
		this.#update({ report });
		return report;
	}

	async #prepareRun({ controller: { id: runId, plan }, inputs }: WorkbenchRun): Promise<PreparedTest> {
		const { variant, parameters, story } = this.#setup;
		const { lab } = await this.#client.call("labs.describe", { lab: plan.labId, sourceId: runId });
		const settings = Object.entries(parameters).map(([name, value]) => ({ name, value }));
		const spec = testSpec(lab.search, { variant: variant ?? "", settings, story });
		return { inputs, plan, start: () => this.#client.call("tests.start", { runId, spec }) };
	}

	async #test(subject: WorkbenchRun | PreparedTest, steps: TestSteps): Promise<TestState> {
		const { inputs, plan, start } = "start" in subject ? subject : await this.#prepareRun(subject);
		if (this.#cancellation.signal.aborted) return { kind: "cancelled" };
		const { test } = await start();
		const { spec } = test;
		const publish = (result: TestOutcome["result"]): TestReport =>
			this.#publish({ inputs, plan, verdict: testVerdict(result, spec), result });
		const { batch, job, result } = await this.#follow(test, (known) => {
			if (reportOf(this.state) === undefined) {
				const report = publish(known);
				steps.onFailure?.(report);
			}
		});
		if (job.state === "failed" && job.error !== null)
			return { kind: "refused", reason: errorSentences(job.error).join(" "), isBusy: false };
		if (result === null) return { kind: "cancelled" };
		const full = publish(result);
		steps.onVerdict(full);
		return { ...(await this.#testLevels(full, { batch, spec })), kind: "finished" };
	}

	/** A level that is cancelled or refused ends the test, which keeps the results so far. */
	async #testLevels(
		full: TestReport,
		{ batch, spec: fullSpec }: { readonly batch: string; readonly spec: SearchSpec },
	): Promise<TestReport> {
		const outcomes = new Map<string, TestOutcome>();
		for (const level of levelsToTest(this.#levels, full.verdict)) {
			if (this.#cancellation.signal.aborted) break;
			this.#update({ level, progress: null });
			const spec = levelSpec(fullSpec, level);
			// Another window may have started a batch since the last level.
			const started = await this.#client.call("tests.startAnother", { batch, spec }).catch(reportUnless("too-busy"));
			if (started === undefined) break;
			const { result } = await this.#follow(started.test);
			if (result === null) break;
			const scenario = { title: level.title, story: level.test?.scenario ?? [] };
			outcomes.set(level.id, { verdict: testVerdict(result, spec), result, level: scenario });
			this.#publish(full, outcomes);
		}
		return this.#publish(full, outcomes);
	}

	/** Reads the test after each change of its job, until that has ended. A failure is known before that. */
	async #follow(
		{ batch, job: { jobId } }: SearchView,
		onResult?: (known: TestOutcome["result"]) => void,
	): Promise<SearchView> {
		const { signal } = this.#cancellation;
		let changed = Promise.withResolvers<void>();
		const unsubscribe = this.#client.on("job", (push) => push.job.id === jobId && changed.resolve());
		const cancelJob = (): void =>
			void (jobId !== null && this.#client.call("jobs.cancel", { jobId }).catch(reportUnless("job-not-found")));
		if (signal.aborted) cancelJob();
		signal.addEventListener("abort", cancelJob);
		try {
			for (;;) {
				const { test } = await this.#client.call("tests.read", { batch });
				if (test.job.state !== "running") return test;
				this.#update({ progress: test.progress });
				if (test.result !== null) onResult?.(test.result);
				await changed.promise;
				changed = Promise.withResolvers();
			}
		} finally {
			unsubscribe();
			signal.removeEventListener("abort", cancelJob);
		}
	}
}
