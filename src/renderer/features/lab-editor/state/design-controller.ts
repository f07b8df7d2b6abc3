/** Connects the design that is being edited to the student's log, its test and the run screen. No rendering. */

import { toNewFiles } from "../../../../contract/editor-calls.ts";
import type { Catalogue } from "../../../../lab-editor/model.ts";
import { outlinePlan } from "../../../../lab-editor/outline-plan.ts";
import { composeDesign, designFileName, readTask } from "../../../../shared/design/task.ts";
import { required } from "../../../../shared/errors.ts";
import { detachFiles, type SourceFiles } from "../../../../shared/program/attached-files.ts";
import { initialSpeed } from "../../../maths/speed-scale.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { loadCatalogue } from "../../../state/service-catalogue.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { ExerciseSource } from "../../lessons/state/exercise-source.ts";
import { seekViolationAtEnd } from "../../run/state/first-violation.ts";
import type { FreePlay } from "../../start/state/free-play.ts";
import { CodeTest, type PreparedTest, reportOf, type TestReport } from "../../workbench/state/code-test.ts";
import { forgetStored, readTest, storeTest } from "../../workbench/state/tab-storage.ts";
import { DesignEditing } from "./design-editing.ts";
import { isError } from "./editing-state.ts";

const labels = strings.design;
const checkCooldownMs = 100;

export const designTabs = ["task", "test", "text"] as const;
export type DesignTab = (typeof designTabs)[number];

interface DesignHost extends AppHost {
	readonly freePlay: FreePlay;
}

export interface DesignSource {
	readonly source: ExerciseSource;
	readonly taskText: string;
}

export const designIn = (files: SourceFiles): string => required(files.get(designFileName), "the text of a design");

export class DesignController {
	readonly store = new Store<{ readonly tab: DesignTab; readonly remedies: readonly string[] }>({
		tab: "task",
		remedies: [],
	});
	readonly editing: DesignEditing;
	readonly test: CodeTest;
	readonly source: ExerciseSource;
	readonly #host: DesignHost;
	readonly #taskText: string;
	readonly #checks = new LatestRequest({
		run: (_: void, signal) => this.#check(signal),
		cooldownMs: () => checkCooldownMs,
	});
	#lastRunId: string | undefined;

	constructor(host: DesignHost, { source, taskText }: DesignSource, catalogue: Catalogue) {
		this.#host = host;
		this.#taskText = taskText;
		this.source = source;
		this.editing = new DesignEditing(designIn(source.store.get().files), readTask(taskText), catalogue);
		this.test = new CodeTest(host.client, source);
		const test = readTest(taskText, source.setup);
		if (test !== null) {
			this.test.store.set({ test });
			this.store.set({ tab: "test" });
			void host.attempt(this.#findRemedies(test));
		}
		this.#followSource();
		this.#checks.request();
		source.closed.addEventListener("abort", () => {
			this.test.cancel();
			this.#checks.close();
			forgetStored("test");
		});
	}

	async runTest(): Promise<void> {
		this.store.set({ tab: "test", remedies: [] });
		const test = await this.test.run({
			prepare: () => this.#prepareTest(),
			onVerdict: (report) => this.#record(report),
		});
		const failed = test?.levels.find(({ status }) => status !== "passed");
		if (failed !== undefined) this.test.showLevel(failed.id);
		const { state } = this.test;
		if (state.kind !== "finished" || this.source.closed.aborted) return;
		storeTest(this.source.setup, state);
		await this.#host.attempt(this.#findRemedies(state));
	}

	/** Shows the run that broke the tested design, which may be an earlier one. */
	async openFailure({ inputs, result: { failure } }: TestReport): Promise<void> {
		const host = this.#host;
		const { outline } = this.editing.state;
		if (failure === null || host.state.isOpening) return;
		const { seed, commands, atUs } = failure;
		const labText = composeDesign({ task: this.#taskText, design: designIn(inputs.files), faults: commands });
		const speed = outline === null ? 1 : initialSpeed(outlinePlan(outline).untilUs);
		host.store.set({ isOpening: true });
		const reply = await host.attempt(host.client.call("tests.open", { labText, seed, atUs, speed }));
		if (reply !== undefined && !this.source.closed.aborted) await host.openRun(reply.run);
		host.store.set({ isOpening: false });
		const run = host.state.current;
		if (run === null) return;
		this.#replaceLastRun(run.id);
		run.panels.reset();
		if (failure.eventIndex === null) seekViolationAtEnd(run, failure);
		host.notify("warning", labels.paused, { runId: run.id });
	}

	async playFreely(): Promise<void> {
		const design = this.editing.document.fileText;
		if (!(await this.#isReady())) return this.editing.store.set({ refusal: labels.correctFirst });
		const labText = composeDesign({ task: this.#taskText, design });
		const run = await this.#host.freePlay.open({ lab: "design", labText });
		if (run !== undefined) this.#replaceLastRun(run.id);
	}

	/** Undo takes it back, and the replaced design is kept as a version. */
	restore(design: string): Promise<void> {
		this.editing.select(undefined);
		return this.source.restore(design);
	}

	/** They are hints, so an assignment has none. Nor has practice while an assignment turns off this lab's solvers. */
	async #findRemedies({ inputs, result }: TestReport): Promise<void> {
		if (result.failure === null || this.source.isAssigned) return;
		const host = this.#host;
		const task = this.#taskText;
		if ((await host.findSolverLock?.(String(readTask(task).data.id))) != null) return;
		const { seed, commands } = result.failure;
		const design = designIn(inputs.files);
		const { remedies } = await host.client.call("tests.findRemedies", { task, design, seed, commands });
		if (reportOf(this.test.state)?.result === result) this.store.set({ remedies });
	}

	/** The session of the earlier run stays. Live, these runs would soon reach their limit. */
	#replaceLastRun(runId: string): void {
		if (this.#lastRunId !== undefined)
			this.#host.client.call("runs.stop", { runId: this.#lastRunId }).catch(ignoreEndedRun);
		this.#lastRunId = runId;
	}

	get #isTooLong(): boolean {
		return this.editing.document.fileText.length > this.source.fileCharsMax;
	}

	/** A design from another tab is loaded as one undo step, and the log keeps this tab's as a version. */
	#followSource(): void {
		const { source } = this;
		const { document } = this.editing;
		let knownFiles = source.store.get().files;
		source.store.subscribe(() => {
			const { files } = source.store.get();
			if (files === knownFiles) return;
			knownFiles = files;
			document.load(designIn(files));
		});
		document.subscribe(({ docChanged }) => {
			if (!docChanged) return;
			if (!this.#isTooLong) source.change(designFileName, document.fileText);
			this.#checks.request();
		});
	}

	async #check(signal?: AbortSignal): Promise<void> {
		const { text } = this.editing.state;
		const files = [...toNewFiles(detachFiles(this.#taskText).files)];
		const start = { severity: "error", from: 0, to: 0, line: 1, column: 1, variant: "" } as const;
		const { problems } = this.#isTooLong
			? { problems: [{ ...start, message: labels.tooLong(this.source.fileCharsMax) }] }
			: await this.#host.client.call("editor.check", { text, files }, signal && { signal });
		if (text !== this.editing.state.text) return;
		const hadErrors = this.#hasErrors;
		this.editing.setProblems(problems);
		if (hadErrors && !this.#hasErrors && this.test.state.kind === "refused")
			this.test.store.set({ test: { kind: "none" } });
	}

	get #hasErrors(): boolean {
		const { problems, unfinished } = this.editing.state;
		return unfinished.length > 0 || problems.some(isError);
	}

	async #isReady(): Promise<boolean> {
		this.editing.setTool("select");
		await this.#check();
		return !this.#hasErrors;
	}

	async #prepareTest(): Promise<PreparedTest | string> {
		forgetStored("test");
		if (!(await this.#isReady())) return labels.correctFirst;
		// The report needs the room of the settings.
		this.editing.select(undefined);
		const { files } = this.source.store.get();
		await this.source.keepVersion();
		return {
			inputs: { labText: this.#taskText, files },
			plan: null,
			start: () => this.#host.client.call("tests.startDesign", { task: this.#taskText, design: designIn(files) }),
		};
	}

	#record(report: TestReport): void {
		if (this.source.closed.aborted) return;
		const { status } = report.verdict;
		if (status !== "incomplete") this.source.onTested({ files: report.inputs.files, isPassed: status === "passed" });
	}
}

const controllers = new WeakMap<ExerciseSource, DesignController>();

/** The controller outlives the component, which is unmounted while a run is shown. */
export async function openDesign(host: DesignHost, design: DesignSource): Promise<DesignController> {
	const catalogue = controllers.get(design.source)?.editing.catalogue ?? (await loadCatalogue(host.client));
	const controller = controllers.get(design.source) ?? new DesignController(host, design, catalogue);
	controllers.set(design.source, controller);
	return controller;
}
