/**
 * Corrects one question or the deadline in an assignment's answer key. The key also embeds the students' file, which
 * changes only for a deadline, or when a changed answer is a new question. Pure.
 */

import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { type Infer, list, text, z } from "../../shared/encoding/schema.ts";
import { required } from "../../shared/errors.ts";
import { pluralise } from "../../shared/plural.ts";
import { suggestionHint } from "../../shared/text/nearest.ts";
import { type AssignmentKey, answerDecisions, assignmentLimits } from "../assignment/assignment.ts";
import {
	decideVersion,
	type QuestionInKey,
	supersedeAnswer,
	withPart,
} from "../assignment/correction/decide-version.ts";
import { withWritten, writtenQuestion } from "../assignment/correction/stored-part.ts";
import { restoreQuestion, withdrawQuestion } from "../assignment/correction/withdrawal.ts";
import { deadlineSchema } from "../assignment/deadline.ts";
import { reviseKey } from "../assignment/lineage.ts";
import { type GradableBlock, mapQuestions, qualifiedQuestionId, questionsOf } from "../assignment/questions.ts";
import type { Lesson } from "../lesson/lesson.ts";
import { normaliseDecimalComma, rejectCorrection } from "../lesson/questions/key-text.ts";
import { isQuestion, kindOf } from "../lesson/questions/question-kinds.ts";
import {
	findEarlierVersions,
	listCorrectableQuestions,
	listedOrder,
	locateQuestions,
	type QuestionCase,
} from "./correctable-questions.ts";
import { parsePoints } from "./records.ts";

export const correctionCharsMax = { answer: 8_192, tolerance: 100, points: 100 } as const;

/** The changes to one question, as the teacher typed them. */
const keyCorrection = z.strictObject({
	/** `lesson/question` */
	question: text(200),
	/** Limits `answer` and `tolerance` to this case (1-based). */
	case: z.int().optional(),
	answer: text(correctionCharsMax.answer).optional(),
	tolerance: text(correctionCharsMax.tolerance).optional(),
	points: text(correctionCharsMax.points).optional(),
	/** Directs `answer`, `tolerance` and `decision` at this entry of `CorrectableQuestion.earlier` (1-based). */
	earlier: z.int().optional(),
	/** About the answer that this correction changes, by default `wrongKey`; or else about an earlier version. */
	decision: z.enum(answerDecisions).optional(),
	/** Whether everybody gets full points. */
	fullPoints: z.boolean().optional(),
	/** True removes the question from all totals. False brings it back, until an edition is published without it. */
	drop: z.boolean().optional(),
});
export type KeyCorrection = Infer<typeof keyCorrection>;
export const correction = z.union([
	keyCorrection,
	z.strictObject({ deadline: deadlineSchema.nullable() }),
	z.strictObject({ questions: list(keyCorrection, 4_000) }),
]);
export type Correction = Infer<typeof correction>;

function withAnswer(block: GradableBlock, answer: string, order: readonly number[]): GradableBlock {
	const advice = "Change its points, or drop it";
	if (answer === "") rejectCorrection("The answer is empty");
	if (!isQuestion(block))
		rejectCorrection(`The goal of a task cannot change, because students worked towards it. ${advice}`);
	const { key } = kindOf(block);
	return typeof key === "string" ? rejectCorrection(`${key}. ${advice}`) : key.correct(block, answer, order);
}

function parseTolerance(typed: string): number {
	// A tolerance has the same syntax as points: a non-negative decimal number.
	return (
		parsePoints(normaliseDecimalComma(typed.trim())) ??
		rejectCorrection(`Expected a tolerance such as 0.5; found "${typed}"`)
	);
}

function applyCorrection(
	block: GradableBlock,
	{ answer, tolerance }: KeyCorrection,
	order: readonly number[],
): GradableBlock {
	const updated = answer === undefined ? block : withAnswer(block, answer.trim(), order);
	if (tolerance === undefined) return updated;
	if (updated.kind !== "number") rejectCorrection("Only a number question has a tolerance");
	return { ...updated, tolerance: parseTolerance(tolerance) };
}

export function withDeadline(answerKey: AssignmentKey, deadline: string | null): AssignmentKey {
	const { deadline: _previous, ...assignment } = answerKey.assignment;
	return { ...answerKey, assignment: deadline === null ? assignment : { ...assignment, deadline } };
}

interface AnswerCorrection extends QuestionInKey {
	readonly correction: KeyCorrection;
	readonly listed: readonly QuestionCase[];
}

/** @returns a function that corrects the lesson of one case */
function correctCases(
	key: AssignmentKey,
	{ part, id, correction, listed }: AnswerCorrection,
): (lesson: Lesson, index: number) => Lesson {
	if (correction.case !== undefined && listed[correction.case - 1] === undefined)
		rejectCorrection(`Expected a case from 1 to ${listed.length}`);
	const differsByCase = new Set(listed.map(({ answer }) => answer)).size > 1;
	if (correction.answer !== undefined && correction.case === undefined && differsByCase)
		rejectCorrection(
			`The answer of ${correction.question} depends on the student's numbers. Name a case from 1 to ${listed.length} with --case`,
		);
	return (lesson, index) => {
		if (listed.length > 1 && (correction.case ?? index + 1) !== index + 1) return lesson;
		return mapQuestions(lesson, (block) =>
			block.id === id ? applyCorrection(block, correction, listedOrder(key, { part, index }, block)) : block,
		);
	};
}

const changesAnswer = ({ answer, tolerance }: KeyCorrection): boolean =>
	answer !== undefined || tolerance !== undefined;

function correctPresentAnswer(key: AssignmentKey, target: AnswerCorrection): AssignmentKey {
	const { part, id, correction } = target;
	const former = required(key.parts[part], "a part");
	const cases = former.cases.map(correctCases(key, target));
	if (canonicalJson(cases) === canonicalJson(former.cases)) return key;
	const superseded = supersedeAnswer(key, target);
	const corrected = withWritten({ ...required(superseded.parts[part], "a part"), cases }, (index, question) =>
		writtenQuestion(former, index, question),
	);
	const decision = correction.decision ?? "wrongKey";
	return decideVersion({ ...key, parts: key.parts.with(part, corrected) }, { part, id, position: 1, decision });
}

function correctEarlierVersion(key: AssignmentKey, question: QuestionInKey, correction: KeyCorrection): AssignmentKey {
	const { question: name, earlier = 1, decision } = correction;
	const versions = findEarlierVersions(key, question);
	const { position, version } =
		versions[earlier - 1] ?? rejectCorrection(`${name} has ${pluralise(versions.length, "earlier version")}`);
	if (decision === "wrongKey" && !version.canFollow)
		rejectCorrection(`That version of ${name} cannot take the present answer. Correct its own answer instead`);
	const decided =
		decision === undefined || !version.canFollow ? key : decideVersion(key, { ...question, position, decision });
	if (!changesAnswer(correction)) return decided;
	if (decision === undefined ? !version.hasOwnAnswer : decision === "wrongKey")
		rejectCorrection(
			`That version of ${name} is marked with the later answer. To give it its own, call the later one a new question`,
		);
	const correctCase = correctCases(key, { ...question, correction, listed: version.cases });
	const { superseded = [], parallel = [] } = required(decided.parts[question.part], "a part");
	const correctAt = <Entry extends (typeof superseded)[number]>(entries: readonly Entry[], target: number): Entry[] =>
		entries.map((entry, index) =>
			index === target
				? {
						...entry,
						cases: entry.cases.map(({ asked, solved }, number) => ({ asked, solved: correctCase(solved, number) })),
					}
				: entry,
		);
	const changes = version.isParallel
		? { parallel: correctAt(parallel, position - 1 - superseded.length) }
		: { superseded: correctAt(superseded, position - 1) };
	return withPart(decided, question.part, changes);
}

function dropQuestion(key: AssignmentKey, question: QuestionInKey): AssignmentKey {
	if (locateQuestions(key).size === 1) rejectCorrection("The last question cannot be withdrawn");
	return withdrawQuestion(key, question);
}

function undoDrop(key: AssignmentKey, name: string): AssignmentKey {
	const [question] = key.assignment.parts.flatMap(({ cases: [first] }, part) =>
		questionsOf(first?.lesson ?? { steps: [] }).flatMap(({ id }) =>
			qualifiedQuestionId(first?.lesson.id ?? "", id) === name ? { part, id } : [],
		),
	);
	return (
		(question && restoreQuestion(key, question)) ??
		rejectCorrection(`The withdrawal of "${name}" cannot be undone. Add the question again, from its lesson`)
	);
}

function correctPoints(
	key: AssignmentKey,
	{ question: name, points: typed, fullPoints: isFull }: KeyCorrection,
): AssignmentKey {
	const points = typed === undefined ? undefined : parsePoints(typed);
	if (typed !== undefined && (points === undefined || points > assignmentLimits.pointsMax))
		rejectCorrection(`Expected 0 to ${assignmentLimits.pointsMax} points; found "${typed}"`);
	const { fullPoints: former = [], ...rest } = key;
	const others = former.filter((other) => other !== name);
	const fullPoints = (isFull ?? former.includes(name)) ? [...others, name].toSorted() : others;
	return {
		...rest,
		...(points !== undefined && { points: { ...key.points, [name]: points } }),
		...(fullPoints.length > 0 && { fullPoints }),
	};
}

function correctQuestion(key: AssignmentKey, question: QuestionInKey, correction: KeyCorrection): AssignmentKey {
	if (correction.drop === true) return dropQuestion(key, question);
	if (correction.earlier !== undefined || (correction.decision !== undefined && !changesAnswer(correction)))
		return correctEarlierVersion(key, question, correction);
	const listed = listCorrectableQuestions(key).find(({ name }) => name === correction.question)?.cases ?? [];
	return correctPresentAnswer(key, { ...question, correction, listed });
}

/** @throws QuorateError `usage` */
export function correctKey(key: AssignmentKey, correction: KeyCorrection): AssignmentKey {
	const { question: name } = correction;
	const questions = locateQuestions(key);
	if (correction.drop === false && !questions.has(name)) return reviseKey(undoDrop(key, name), key);
	const question =
		questions.get(name) ??
		rejectCorrection(`There is no question "${name}"${suggestionHint(name, [...questions.keys()])}`);
	return reviseKey(correctPoints(correctQuestion(key, question, correction), correction), key);
}
