/**
 * Withdraws a question from a key, and brings it back. It leaves the marks at once, but stays in the students' file
 * until an edition is published without it. Up to then, a superseded version keeps its answer. Pure.
 */
import { required } from "../../../shared/errors.ts";
import { ownValue } from "../../lesson/editions/history.ts";
import type { Lesson } from "../../lesson/lesson.ts";
import type { AssignmentKey } from "../assignment.ts";
import { findQuestion, type GradableBlock, isGradable, mapQuestions, questionsOf } from "../questions.ts";
import { type QuestionInKey, supersedeAnswer, withPart } from "./decide-version.ts";
import { withWritten, writtenQuestion } from "./stored-part.ts";

export function withdrawQuestion(key: AssignmentKey, question: QuestionInKey): AssignmentKey {
	const { cases } = required(key.parts[question.part], "a part");
	return withPart(supersedeAnswer(key, question), question.part, {
		cases: cases.map((lesson) => mapQuestions(lesson, (block) => (block.id === question.id ? [] : block))),
	});
}

/** The question in each case, as it was when it was withdrawn. Undefined if an earlier release has discarded it. */
export function findWithdrawn(key: AssignmentKey, { part, id }: QuestionInKey): readonly GradableBlock[] | undefined {
	const version = key.parts[part]?.superseded?.find(({ cases }) =>
		cases.some(({ solved }) => findQuestion(solved, id)),
	);
	// With a decision, the version has the answer from before a correction.
	if (version?.decisions === undefined || ownValue(version.decisions, id) !== undefined) return undefined;
	return version.cases.flatMap(({ solved }) => findQuestion(solved, id) ?? []);
}

/** The questions that give no points, although no edition has told the students so. */
export function listUnpublishedWithdrawals(key: AssignmentKey, part: number): readonly GradableBlock[] {
	const asked = required(key.assignment.parts[part]?.cases[0], "a case").lesson;
	const solved = required(key.parts[part]?.cases[0], "a case");
	return questionsOf(asked).filter(({ id, kind }) => {
		if (findQuestion(solved, id) !== undefined) return false;
		if (kind !== "task" && kind !== "try") return true;
		// A task stays in the file for good, also one that was never assigned.
		const last = key.assignment.changes?.findLast((change) => change.lesson === asked.id && change.question === id);
		return last?.kind !== "withdrawn" && findWithdrawn(key, { part, id }) !== undefined;
	});
}

/** Both lessons have the same steps and blocks, except for the questions that give no points. */
function insertAsAsked(
	solved: Lesson,
	{ asked, block }: { readonly asked: Lesson; readonly block: GradableBlock },
): Lesson {
	const steps = solved.steps.map((step, index) => {
		const position = (asked.steps[index]?.blocks ?? [])
			.filter((each) => !isGradable(each) || each.id === block.id || findQuestion(solved, each.id) !== undefined)
			.findIndex((each) => isGradable(each) && each.id === block.id);
		return position < 0 ? step : { ...step, blocks: step.blocks.toSpliced(position, 0, block) };
	});
	return { ...solved, steps };
}

/** Undefined unless the question's withdrawal is unpublished, and the key still has its answer. */
export function restoreQuestion(key: AssignmentKey, question: QuestionInKey): AssignmentKey | undefined {
	const { part, id } = question;
	const blocks = findWithdrawn(key, question);
	if (blocks === undefined || !listUnpublishedWithdrawals(key, part).some((block) => block.id === id)) return undefined;
	const former = required(key.parts[part], "a part");
	const cases = former.cases.map((solved, index) => {
		const asked = required(key.assignment.parts[part]?.cases[index], "a case").lesson;
		return insertAsAsked(solved, { asked, block: required(blocks[index], "a question") });
	});
	const restored = withWritten({ ...former, cases }, (index, each) => writtenQuestion(former, index, each));
	return { ...key, parts: key.parts.with(part, restored) };
}
