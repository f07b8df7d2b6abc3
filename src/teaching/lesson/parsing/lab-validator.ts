/**
 * Validates a lesson's commands, node names and expressions while its file is parsed. Tracks the simulation run that
 * the lesson has started most recently, and checks against that run's plan (its compiled lab definition). Checks no
 * names without a plan. Pure.
 */

import { parseNodes } from "../../../shared/check/check-nodes.ts";
import { parseValueExpression } from "../../../shared/check/value-expression.ts";
import { parseRule } from "../../../shared/command/command-rule.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { OverrideError } from "../../../shared/lab/override-error.ts";
import type { Plan } from "../../../shared/plan/plan.ts";
import { GrammarError } from "../../../shared/text/scanner.ts";
import { formatDurationUs } from "../../../shared/units.ts";
import { hiddenNodeExpression, parseHiddenFaultCandidates, parseSelectionCondition } from "../progress/selection.ts";
import { lessonViewsOf, type ViewedService } from "../views.ts";
import { parseSelector } from "../walkthrough/selector.ts";
import { alternativeLabName } from "./alternative-lab.ts";
import { findFileProblem } from "./exercise-validation.ts";

export interface RunSetup {
	readonly lab: string;
	readonly variant: string | null;
	readonly parameters: { readonly [name: string]: string };
	readonly commands: readonly string[];
	/** The text of a lab file in the lesson's folder or in the library. It replaces the built-in lab. */
	readonly labText?: string | undefined;
	readonly freePlay?: boolean | undefined;
	/** The lab must also be a valid design task. */
	readonly isDesignTask?: true;
}

/** @throws QuorateError as the lab compiler does */
export type PlanCompiler = (setup: RunSetup) => Plan;

/**
 * Texts of the lab and solution files in a lesson's folder by file name, and of the library's labs by id. See also
 * `alternativeLabName`.
 */
export type LabFiles = { readonly [fileName: string]: string };

type ErrorReporter = (position: number, message: string) => void;

const labIdCharsMax = 63;

function invalidFieldOf(error: QuorateError): "lab" | "variant" | "parameters" | "commands" {
	if (error.code === "lab-not-found" || error.code === "lab-invalid") return "lab";
	if (error instanceof GrammarError) return "commands";
	return error instanceof OverrideError ? error.field : "parameters";
}

export class LabValidator {
	readonly #compilePlan: PlanCompiler | undefined;
	#plan: Plan | undefined;
	#comparedPlan: Plan | undefined;
	/** The simulation time that the lesson has advanced the current run to. */
	#atUs = 0;
	/** A task has let the student advance the run, so its time is unknown. */
	#isTimeUnknown = false;
	/** Whether the lesson has started a run before the current position in the file. */
	hasRun = false;

	/** Texts of the lab files that were used, by id. */
	readonly labs = new Map<string, string>();
	readonly #fileNameByLabId = new Map<string, string>();
	readonly #labFiles: LabFiles;
	/** The names that `view` accepts; undefined if the services are unknown. */
	readonly views: readonly string[] | undefined;

	constructor(compilePlan: PlanCompiler | undefined, labFiles: LabFiles = {}, services?: readonly ViewedService[]) {
		this.views = services && lessonViewsOf(services);
		this.#compilePlan = compilePlan;
		this.#labFiles = labFiles;
	}

	/**
	 * Registers a lab name and returns its id. `./my-lab.yaml` gets the id `my-lab-yaml`, so it cannot shadow the
	 * built-in lab that it was copied from.
	 */
	labId(labName: string): string {
		const fileName = labName.replace(/^\.\//, "");
		const id = fileName.replace(".", "-");
		if (id !== fileName) this.#fileNameByLabId.set(id, fileName);
		return id;
	}

	/** Registers the lab in which the other language's file takes the place of `file`, and returns its id. */
	alternativeLabId(labId: string, file: string): string {
		const id = `alternative-${this.#fileNameByLabId.size}-${labId}`.slice(0, labIdCharsMax);
		this.#fileNameByLabId.set(id, alternativeLabName(this.#fileNameByLabId.get(labId) ?? labId, file));
		return id;
	}

	/** @throws QuorateError `lab-not-found` */
	#loadLabText(id: string): string | undefined {
		const fileName = this.#fileNameByLabId.get(id) ?? (Object.hasOwn(this.#labFiles, id) ? id : undefined);
		if (fileName === undefined) return undefined;
		const text = this.#labFiles[fileName];
		if (text === undefined) throw new QuorateError("lab-not-found", `expected the file ${fileName} beside the lesson`);
		this.labs.set(id, text);
		return text;
	}

	/** Starts tracking a new run. @param report receives the name of the invalid setup field, and the error message */
	startRun(
		setup: RunSetup,
		untilUs: number,
		report: (field: "lab" | "variant" | "parameters" | "commands" | "until", message: string) => void,
	): void {
		this.startInvalidRun();
		const plan = this.#compile(setup, report);
		this.#plan = plan;
		this.advanceTo(untilUs, (_, message) => report("until", message));
	}

	/** Starts tracking a run that has no plan because its setup is invalid. This suppresses follow-up errors. */
	startInvalidRun(): void {
		this.hasRun = true;
		this.#isTimeUnknown = false;
		this.#plan = undefined;
		this.#atUs = 0;
	}

	/**
	 * Validates the lab and the files of a `program` block, without replacing the current run.
	 * @returns the lab's plan, if it has one
	 */
	validateExercise(
		setup: RunSetup,
		{ file, solution }: { readonly file: string; readonly solution?: string | undefined },
		report: (field: string, message: string) => void,
	): Plan | undefined {
		const plan = this.#compile(setup, report);
		if (plan === undefined) return undefined;
		const solutionFile = solution === undefined ? undefined : { name: solution, text: this.#labFiles[solution] };
		const problem = findFileProblem({ file }, { labText: this.labs.get(setup.lab), solution: solutionFile });
		if (problem !== undefined) report(problem.attribute, problem.message);
		return plan;
	}

	/**
	 * Validates the setup of another run, such as one that is displayed for comparison, without replacing the current
	 * run.
	 */
	validateOtherRun(
		setup: RunSetup,
		report: (field: "lab" | "variant" | "parameters" | "commands", message: string) => void,
	): void {
		this.#comparedPlan = this.#compile(setup, report);
	}

	/** Validates that a lab compiles for free play. */
	validateFreePlay(setup: Omit<RunSetup, "commands">, report: (field: string, message: string) => void): void {
		this.#compile({ ...setup, commands: [], freePlay: true }, report);
	}

	/** Validates against the latest other run while `read` executes. */
	withComparedRun<Result>(read: () => Result): Result {
		const plan = this.#plan;
		this.#plan = this.#comparedPlan;
		const result = read();
		this.#plan = plan;
		return result;
	}

	#compile(
		setup: RunSetup,
		report: (field: "lab" | "variant" | "parameters" | "commands", message: string) => void,
	): Plan | undefined {
		if (this.#compilePlan === undefined) return undefined;
		try {
			return this.#compilePlan({ ...setup, labText: this.#loadLabText(setup.lab) });
		} catch (error) {
			if (!(error instanceof QuorateError) || error.code === "internal") throw error;
			report(invalidFieldOf(error), error.message);
			return undefined;
		}
	}

	/** Call after a task, in which the student advances the run by an unknown amount. */
	markTimeUnknown(): void {
		this.#isTimeUnknown = true;
	}

	/**
	 * Records that the run continues until `untilUs`. Reports an error if that time is, or may be, in the past, or is
	 * after the run's end.
	 */
	advanceTo(untilUs: number, report: ErrorReporter): void {
		if (this.#isTimeUnknown)
			report(0, "the run may be at a later time: the student let it go on; begin a new one with ::run");
		if (untilUs < this.#atUs) report(0, `the run is at ${formatDurationUs(this.#atUs)} already`);
		const endUs = this.#plan?.untilUs ?? Number.POSITIVE_INFINITY;
		if (untilUs > endUs) report(0, `the run ends at ${formatDurationUs(endUs)}`);
		this.#atUs = untilUs;
	}

	validateCommand(commandLine: string, report: ErrorReporter): void {
		this.#tryParse((plan) => parseRule(commandLine, plan), report);
	}

	validateValue(expression: string, report: ErrorReporter): void {
		if (expression === hiddenNodeExpression) this.#tryParse((plan) => parseHiddenFaultCandidates("", plan), report);
		else this.#tryParse((plan) => parseValueExpression(expression, plan), report);
	}

	/** Requires a boolean expression, that is, one with a comparison. */
	validateCondition(expression: string, report: ErrorReporter): void {
		this.#tryParse((plan) => {
			const { comparison } = parseValueExpression(expression, plan);
			if (comparison === null)
				throw new GrammarError(
					"check-invalid",
					"expected a comparison at the end, such as >= 1",
					expression.length,
					"",
				);
		}, report);
	}

	validateSelection(text: string, report: ErrorReporter): void {
		this.#tryParse((plan) => parseSelectionCondition(text, plan), report);
	}

	validateSelector(text: string, report: ErrorReporter): void {
		this.#tryParse((plan) => parseSelector(text, plan), report);
	}

	/** Validates a node pattern (`web-*`) or a link (`server-1 server-2`). */
	validateNodesOrLink(text: string, report: ErrorReporter): void {
		this.#tryParse(
			(plan) => (/\s/.test(text) ? parseSelectionCondition(`link ${text}`, plan) : parseNodes(text, plan)),
			report,
		);
	}

	#tryParse(parse: (plan: Plan) => unknown, report: ErrorReporter): void {
		if (this.#plan === undefined) return;
		try {
			parse(this.#plan);
		} catch (error) {
			if (!(error instanceof GrammarError)) throw error;
			report(Math.max(0, error.position), error.complaint);
		}
	}
}
