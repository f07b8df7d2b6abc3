/**
 * One scratch run of the workbench. It runs to the lab's end at full speed, and the user then moves through its
 * recording. No rendering.
 */

import { readEventPage } from "../../../../contract/event-page.ts";
import type { EventPlace } from "../../../../contract/step-views.ts";
import { mayRestOnMessage } from "../../../../shared/check/violation.ts";
import { decodeOrNull } from "../../../../shared/events/preview.ts";
import type { SourceFiles } from "../../../../shared/program/attached-files.ts";
import { nameErrorSubject } from "../../../../shared/program/error-subject.ts";
import { type ProgramError, parseProgramError } from "../../../../shared/program/program-error.ts";
import type { CheckResultView } from "../../../state/contract-types.ts";
import { ignoreEndedRun } from "../../../state/ignore-rejection.ts";
import { findViolation, type NamedFailure, type Violation } from "../../run/state/first-violation.ts";
import { RunController } from "../../run/state/run-controller.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import type { CodeSource } from "./code-source.ts";

/** What Save keeps. */
export interface Scenario {
	/** Null: the default seed. */
	readonly seed: number | null;
	/** Scenario lines, from the user or from a failed test. */
	readonly faults: readonly string[];
	/** Invariants that a test found violated and that the lab does not check. */
	readonly invariants: readonly string[];
	/** The failure that a test has reported for this scenario. */
	readonly failure?: NamedFailure | undefined;
	/** Set for the failure of a level, whose `story` replaces the lab's scenario. */
	readonly level?: { readonly title: string; readonly story: readonly string[] } | undefined;
	/**
	 * The faults that the tested code needs to fail, in place of all others but `faults`. They have fixed times, so with
	 * other code or another seed they would disagree with a judge that aims them, and could fail a correct program.
	 */
	readonly reduced?: { readonly story: readonly string[]; readonly labDigest: string } | undefined;
}

export interface CodeInputs {
	/** With the files attached. */
	readonly labText: string;
	/** The editable files in `labText`. */
	readonly files: SourceFiles;
}

export interface RunInputs extends CodeInputs {
	readonly scenario: Scenario;
}

export interface NodeError extends ProgramError {
	readonly node: string;
	readonly atUs: number;
}

export interface RunOutcome {
	readonly checks: readonly CheckResultView[];
	/** The scenario's failure, or else the earliest one. */
	readonly violation: Violation | null;
	/** For the failure of a test: the send in the step that broke the rule, if that is known. The run opens there. */
	readonly breakingStep: EventPlace | null;
	/** The first error at each line. */
	readonly errors: readonly NodeError[];
}

/** Whether both give the same run. */
export function isSameScenario(one: Scenario, other: Scenario): boolean {
	const keyOf = ({ seed, faults, invariants, level, reduced }: Scenario): string =>
		JSON.stringify([seed, faults, invariants, level?.story, reduced?.story]);
	return keyOf(one) === keyOf(other);
}

/** Whether this is the time at which a failed run opens. */
export const isAtOpening = (outcome: RunOutcome | null, cursorUs: number | null): boolean =>
	(outcome?.breakingStep ?? outcome?.violation)?.atUs === cursorUs;

const crashesReadMax = 200;
/** A long or busy lab would otherwise fill the disk. The run is paused once, and the user can continue it. */
export const unattendedEventsMax = 200_000;

export class WorkbenchRun {
	readonly controller: RunController;
	readonly inputs: RunInputs;
	/** Null if the run was closed or has failed. */
	readonly outcome: Promise<RunOutcome | null>;
	readonly #closed = new AbortController();

	private constructor(controller: RunController, inputs: RunInputs) {
		this.controller = controller;
		this.inputs = inputs;
		const { client, id } = controller;
		const subscriptions = [
			client.on("status", (status) => status.run.id === id && controller.onStatus(status)),
			client.on("scanProgress", ({ runId, done, total }) => runId === id && controller.onScanProgress(done, total)),
			client.on("run", ({ run }) => run.id === id && controller.onRun(run)),
		];
		for (const unsubscribe of subscriptions) this.#closed.signal.addEventListener("abort", unsubscribe);
		this.outcome = this.#runToEnd();
	}

	/** @throws QuorateError if the lab or a program does not compile, or a fault is invalid */
	static async start(
		host: RunHost,
		{ title, setup }: Pick<CodeSource, "title" | "setup">,
		inputs: RunInputs,
	): Promise<WorkbenchRun> {
		const { seed, faults, invariants, level, reduced } = inputs.scenario;
		const { run } = await host.client.call("runs.start", {
			lab: "lab",
			labText: inputs.labText,
			variant: setup.variant,
			parameters: setup.parameters,
			story: [...(reduced?.story ?? [...(level?.story ?? []), ...setup.story]), ...faults],
			withoutScenario: level !== undefined || reduced !== undefined,
			invariants,
			seed,
			untilUs: null,
			detail: "full",
			speed: "max",
			startPaused: true,
			exploreRaces: false,
			session: null,
			scratch: true,
			workbench: true,
			lessonTitle: title.slice(0, 200),
		});
		try {
			return new WorkbenchRun(await RunController.open(host, run), inputs);
		} catch (error) {
			host.client.call("runs.stop", { runId: run.id }).catch(ignoreEndedRun);
			throw error;
		}
	}

	close(): void {
		if (this.#closed.signal.aborted) return;
		this.#closed.abort();
		this.controller.close();
		this.controller.client.call("runs.stop", { runId: this.controller.id }).catch(ignoreEndedRun);
	}

	async #runToEnd(): Promise<RunOutcome | null> {
		const { controller } = this;
		const { signal } = this.#closed;
		let isOverLimit = false;
		await new Promise<void>((resolve) => {
			const resolveIfOver = (): void => {
				if (!isOverLimit && controller.state.run.events > unattendedEventsMax) {
					isOverLimit = true;
					controller.client.call("runs.pause", { runId: controller.id }).catch(ignoreEndedRun);
				}
				if (controller.canAdvance && !signal.aborted) return;
				unsubscribe();
				resolve();
			};
			const unsubscribe = controller.store.subscribe(resolveIfOver);
			signal.addEventListener("abort", resolveIfOver);
			controller.client.call("runs.toEnd", { runId: controller.id }).catch(ignoreEndedRun);
			resolveIfOver();
		});
		const { finished, virtualUs } = controller.state.run;
		if (signal.aborted || !finished) return null;
		const [end, errors] = await Promise.all([controller.queryLog("log.view", { atUs: virtualUs }), this.#readErrors()]);
		if (end === undefined) return null;
		const { checks } = end;
		const violation = findViolation(checks, virtualUs, this.inputs.scenario.failure);
		return { checks, violation, breakingStep: await this.#findBreakingStep(violation, checks), errors };
	}

	async #findBreakingStep(violation: Violation | null, checks: readonly CheckResultView[]): Promise<EventPlace | null> {
		const failed = checks.find(({ id }) => id === violation?.check && id === this.inputs.scenario.failure?.check);
		if (violation === null || failed === undefined || !mayRestOnMessage(failed, violation)) return null;
		const { atUs, eventIndex } = violation;
		return (await this.controller.queryLog("log.breakingStep", { atUs, eventIndex }))?.step ?? null;
	}

	async #readErrors(): Promise<readonly NodeError[]> {
		const { controller } = this;
		const bounds = { fromIndex: null, toIndex: null, fromUs: null, toUs: null, nodes: null, text: null };
		const page = await controller.queryLog("log.events", {
			...bounds,
			kinds: ["nodeCrashed"],
			limit: crashesReadMax,
			backwards: false,
		});
		const errors = (page === undefined ? [] : readEventPage(page)).flatMap(({ node, atUs, body }): NodeError[] => {
			const error = parseProgramError(nameErrorSubject(String(decodeOrNull(body) ?? ""), controller.plan));
			return error === null ? [] : [{ ...error, node: controller.plan.nodes[node]?.name ?? "", atUs }];
		});
		return errors.filter(
			({ path, line }, index) => errors.findIndex((other) => other.path === path && other.line === line) === index,
		);
	}
}
