/**
 * Reads the lines that follow a question or task and respond to the student's attempt at it. Each function returns the
 * block with the line added, or undefined after an error. Pure.
 */
import { type LessonBlock, remarksOf } from "../../lesson.ts";
import { isTaskBlock } from "../../progress/progress.ts";
import { isNumberPattern } from "../../progress/remarks.ts";
import type { DirectiveReader } from "./directive-reader.ts";

function readText(reader: DirectiveReader, example: string): string {
	const { directive, source } = reader;
	reader.textReader.validateBraces(directive.label, source.text.indexOf("[", directive.at) + 1);
	return reader.readLabel(example);
}

export function addDeadEnd(reader: DirectiveReader, task: LessonBlock | undefined): LessonBlock | undefined {
	const text = readText(reader, "web-2 has crashed, so it cannot be resumed.");
	const attributes = reader.readAttributes("stuck");
	if (attributes === undefined) return undefined;
	const deadEnd = { condition: reader.readGoalCondition(attributes.condition), text };
	if (task?.kind === "wait" || task?.kind === "task") return { ...task, deadEnds: [...(task.deadEnds ?? []), deadEnd] };
	reader.report("expected ::stuck directly after the end of :::task or :::wait");
	return undefined;
}

export function addRemark(reader: DirectiveReader, block: LessonBlock | undefined): LessonBlock | undefined {
	const isHint = reader.directive.name === "hint";
	const text = readText(reader, "That counts only one of the servers.");
	const attributes = reader.readAttributes("remark");
	if (attributes === undefined) return undefined;
	if (!isTaskBlock(block) && (isHint || block?.kind !== "number")) {
		const blocks = `${isHint ? "" : ":::number, "}:::select, :::try, :::task or :::wait`;
		reader.report(`expected ::${reader.directive.name} directly after the end of ${blocks}`);
		return undefined;
	}
	if (isHint && isTaskBlock(block) && block.hints.length === 0)
		reader.report(`expected a list of hints in :::${block.kind}, for those who have tried nothing yet`);
	const { answer, condition } = attributes;
	const needed = block.kind === "task" || block.kind === "wait" ? "condition" : "answer";
	if (block.kind === "try" ? (answer ?? condition) === undefined : Object.keys(attributes).join() !== needed)
		reader.report(`expected ${block.kind === "try" ? "answer or condition" : `only ${needed}`} after :::${block.kind}`);
	else if (answer !== undefined && block.kind === "select")
		reader.validator.validateSelection(answer, reader.attributeReporter("answer"));
	else if (answer !== undefined && !isNumberPattern(answer))
		reader.reportAttribute("answer", 'expected a number without a unit, or comparisons such as "> 2; <= 5"');
	const remark = {
		text,
		isHint,
		...(answer !== undefined && { answer }),
		...(condition !== undefined && { condition: reader.readGoalCondition(condition) }),
	};
	return { ...block, remarks: [...remarksOf(block), remark] };
}
