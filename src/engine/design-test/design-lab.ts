/** Turns a student's design into a lab that can be run and tested, or refuses it. */

import { placeFault } from "../../shared/design/placements.ts";
import { reviewDesign } from "../../shared/design/review.ts";
import {
	composeDesign,
	designFileName,
	designTasksPage,
	readTask,
	withTaskPrograms,
} from "../../shared/design/task.ts";
import { findTaskProblems } from "../../shared/design/task-check.ts";
import { QuorateError } from "../../shared/errors.ts";
import { type LabProblem, LabProblemsError } from "../../shared/lab/problems.ts";
import type { Plan } from "../../shared/plan/plan.ts";
import { GrammarError } from "../../shared/text/scanner.ts";
import type { ServiceTables } from "../context.ts";
import { compile, type LabText } from "../run/lab-text.ts";

interface DesignInput {
	readonly task: LabText;
	readonly design: string;
	/** Of the design, for messages. */
	readonly fileName?: string;
}

const refusal = (message: string): QuorateError =>
	new QuorateError("lab-invalid", message, { manualPage: designTasksPage });

function throwIfAny(problems: readonly LabProblem[], fileName: string): void {
	if (problems.length > 0)
		throw refusal(problems.map(({ line, column, message }) => `${fileName}:${line}:${column}: ${message}`).join("\n"));
}

/** @throws QuorateError `lab-invalid` */
export function requireValidTask(services: ServiceTables, { text, fileName }: LabText, plan: Plan): void {
	throwIfAny(findTaskProblems(text, plan, services.registry.values()), fileName);
}

/** @throws QuorateError `lab-invalid` with the reasons */
export function buildDesignLab(
	services: ServiceTables,
	{ task, design, fileName = designFileName }: DesignInput,
): LabText {
	const parsed = readTask(task.text);
	const { problems, machines } = reviewDesign(parsed, design, services.registry.values());
	throwIfAny(problems, fileName);
	// Alone, so that its mistakes have their own lines.
	compile({ ...task, fileName, text: withTaskPrograms({ task: task.text, lab: design }) }, services.registry, {});
	const lab = { ...task, text: composeDesign({ task: task.text, design }) };
	try {
		const { plan } = compile(lab, services.registry, {});
		for (const { commands } of parsed.rules.faults) placeFault(commands, { plan, machines });
	} catch (error) {
		if (error instanceof GrammarError) throw refusal(`The task's faults do not fit this design: ${error.complaint}`);
		if (!(error instanceof LabProblemsError)) throw error;
		const reasons = error.problems.map(({ message }) => message).join("; ");
		throw refusal(`The design lacks a machine that the task's users or checks need: ${reasons}`);
	}
	return lab;
}
