/** Reads the directives that give the student a goal to reach. Each function returns undefined after an error. Pure. */
import { parseDelayedCommand } from "../../../../shared/command/delayed-command.ts";
import type { BlockOf } from "../../lesson.ts";
import { parametersWithValue } from "../../progress/parameter-value.ts";
import { itemTexts } from "./container-parts.ts";
import type { DirectiveReader } from "./directive-reader.ts";

export function readTask(reader: DirectiveReader, name: "wait" | "task"): BlockOf<"wait" | "task"> | undefined {
	const parts = reader.readQuestion({ isTextOptional: true });
	const attributes = reader.readAttributes(name);
	if (attributes === undefined) return undefined;
	reader.requireRun();
	const { solution, turn } = attributes;
	const condition = reader.readGoalCondition(attributes.condition);
	if (solution.length === 0)
		reader.reportAttribute("solution", "expected the commands that reach the goal, such as crash web-1; crash web-2");
	for (const { command } of solution.map(parseDelayedCommand))
		reader.validator.validateCommand(command, reader.attributeReporter("solution", command));
	reader.validator.markTimeUnknown();
	const goal = {
		text: parts.text,
		condition,
		hints: itemTexts(parts),
		solution,
		...(turn === undefined ? {} : { turnUs: turn }),
	};
	return "id" in attributes
		? { kind: "task", id: attributes.id, ...goal, feedback: parts.quote }
		: { kind: "wait", ...goal, ...(parts.quote !== "" && { feedback: parts.quote }) };
}

/**
 * Reads a `try` block, in which the student tests values for a lab parameter. Later blocks are validated against the
 * run that uses the solution's value.
 */
export function readTry(reader: DirectiveReader): BlockOf<"try"> | undefined {
	const button = reader.readLabel("Test it");
	const attributes = reader.readAttributes("try");
	if (attributes === undefined) {
		reader.validator.startInvalidRun();
		return undefined;
	}
	const { id, parameter, unit = "", solution, step = null, shows = "" } = attributes;
	const setup = reader.resolveSetup(attributes);
	const parameters = parametersWithValue({ ...setup, parameter, unit }, solution);
	reader.validator.startRun({ ...setup, parameters }, attributes.until, (part, message) =>
		part === "parameters" ? reader.reportAttribute("parameter", message) : reader.reportSetup(part, message),
	);
	if (step === 0) reader.reportAttribute("step", "expected a number above 0");
	reader.textReader.validateBraces(shows, reader.offsetOf("shows"));
	reader.textReader.checkText(shows, reader.offsetOf("shows"), "markdown");
	const parts = reader.readParts();
	if (parts.text === "") reader.report("expected a question");
	const condition = reader.readGoalCondition(attributes.condition);
	return {
		kind: "try",
		id,
		text: parts.text,
		button,
		...setup,
		...reader.readStop(attributes),
		parameter,
		unit,
		condition,
		solution: String(solution),
		step,
		shows: reader.textReader.readPlainText(shows),
		hints: itemTexts(parts),
		feedback: parts.quote,
	};
}
