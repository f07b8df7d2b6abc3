/** Reads the directives that give the student a goal to reach. Each function returns undefined after an error. Pure. */
import { parseDelayedCommand } from "../../../../shared/command/delayed-command.ts";
import type { BlockOf } from "../../lesson.ts";
import { parametersWithValue } from "../../progress/parameter-value.ts";
import { isTypedLine } from "../../progress/turns.ts";
import { expressionsInTexts } from "../../text/expression-syntax.ts";
import { itemTexts } from "./container-parts.ts";
import type { DirectiveReader } from "./directive-reader.ts";

function isCommand({ validator }: DirectiveReader, line: string): boolean {
	let isValid = true;
	validator.validateCommand(parseDelayedCommand(line).command, () => {
		isValid = false;
	});
	return isValid;
}

/** A command with a value of the run is known only in a run, so the check of the lesson has to test it. */
function readSolution(reader: DirectiveReader, lines: readonly string[]): readonly string[] {
	if (lines.length === 0)
		reader.reportAttribute("solution", "expected the commands that reach the goal, such as crash web-1; crash web-2");
	return lines.map((line) => {
		const expanded = reader.textReader.readPlainText(line);
		// A partition's groups are in braces too, and a node can have the name of a value. A typed line is valid anyway.
		const typesValue = isTypedLine(parseDelayedCommand(line).command) && expanded !== line;
		if (!typesValue && isCommand(reader, line)) return line;
		const { command } = parseDelayedCommand(expanded);
		const expressions = expressionsInTexts([command]);
		for (const expression of expressions)
			reader.validator.validateValue(expression, (_, message) => reader.reportAttribute("solution", message));
		if (expressions.length > 0) return expanded;
		reader.validator.validateCommand(command, reader.attributeReporter("solution", command));
		return line;
	});
}

export function readTask(reader: DirectiveReader, name: "wait" | "task"): BlockOf<"wait" | "task"> | undefined {
	const parts = reader.readQuestion({ isTextOptional: true });
	const attributes = reader.readAttributes(name);
	if (attributes === undefined) return undefined;
	reader.requireRun();
	const { turn, lineTurn, backgroundTurn } = attributes;
	const condition = reader.readGoalCondition(attributes.condition);
	const solution = readSolution(reader, attributes.solution);
	if (backgroundTurn !== undefined && lineTurn === undefined)
		reader.reportAttribute("backgroundTurn", "expected lineTurn too, such as lineTurn=30s");
	reader.validator.markTimeUnknown();
	const goal = {
		text: parts.text,
		condition,
		hints: itemTexts(parts),
		solution,
		...(turn === undefined ? {} : { turnUs: turn }),
		...(lineTurn === undefined ? {} : { lineTurnUs: lineTurn }),
		...(backgroundTurn === undefined ? {} : { backgroundTurnUs: backgroundTurn }),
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
	const { id, parameter, unit = "", solution, step = null, sliderMax, shows = "" } = attributes;
	const setup = reader.resolveSetup(attributes);
	const parameters = parametersWithValue({ ...setup, parameter, unit }, solution);
	reader.validator.startRun({ ...setup, parameters }, attributes.until, (part, message) =>
		part === "parameters" ? reader.reportAttribute("parameter", message) : reader.reportSetup(part, message),
	);
	if (step === 0) reader.reportAttribute("step", "expected a number above 0");
	if (sliderMax !== undefined && sliderMax < solution)
		reader.reportAttribute("sliderMax", "expected a number that is at least the solution");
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
		...(sliderMax !== undefined && { sliderMax }),
		shows: reader.textReader.readPlainText(shows),
		hints: itemTexts(parts),
		feedback: parts.quote,
	};
}
