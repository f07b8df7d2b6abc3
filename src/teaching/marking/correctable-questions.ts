/**
 * Lists the questions of an answer key for correction, with their earlier versions. A lesson can give students
 * different numbers; each set of numbers is a "case", with its own form of every question. Pure.
 */

import { type Infer, text, z } from "../../shared/encoding/schema.ts";
import { required } from "../../shared/errors.ts";
import { type AssignmentKey, answerDecisions } from "../assignment/assignment.ts";
import { editionsOfCase } from "../assignment/correction/case-editions.ts";
import type { QuestionInKey } from "../assignment/correction/decide-version.ts";
import { premiseOf } from "../assignment/correction/premise.ts";
import { QuestionVersions } from "../assignment/correction/question-versions.ts";
import { describeAnswer, hasSameAnswer } from "../assignment/correction/right-answers.ts";
import { writtenQuestion } from "../assignment/correction/stored-part.ts";
import { defaultPointsOf } from "../assignment/points.ts";
import { findQuestion, type GradableBlock, qualifiedQuestionId, questionsOf } from "../assignment/questions.ts";
import { optionTexts } from "../lesson/editions/layout.ts";
import { pairTexts } from "../lesson/editions/next-edition.ts";
import { isQuestion, keyAnswerOf } from "../lesson/questions/question-kinds.ts";

/** A question in one case. A null field cannot be corrected for this kind of question. */
const questionCase = z.strictObject({
	/** The text above the question. */
	premise: z.string(),
	text: z.string(),
	options: z.array(z.string()),
	isChoice: z.boolean(),
	/** As the teacher types it: for a choice or an order, the numbers of the options. */
	answer: z.string().nullable(),
	answerInWords: z.string(),
	tolerance: z.string().nullable(),
});
export type QuestionCase = Infer<typeof questionCase>;

/** One entry for each case, or a single one if all are equal. */
const questionCases = z.array(questionCase);

const earlierVersion = z.strictObject({
	/** The last edition that had it. */
	edition: z.int(),
	/** Another computer made that edition. */
	isParallel: z.boolean(),
	decision: z.enum([...answerDecisions, "undecided"]),
	/** False if the next version is of another kind or has other items, so that it can only be a new question. */
	canFollow: z.boolean(),
	/** Whether its own answer marks its hand-ins. */
	hasOwnAnswer: z.boolean(),
	cases: questionCases,
});
export type EarlierVersion = Infer<typeof earlierVersion>;

export const describeVersion = ({ edition, isParallel }: EarlierVersion): string =>
	isParallel ? `the other computer's edition ${edition}` : `last in edition ${edition}`;

export const correctableQuestion = z.strictObject({
	name: text(200),
	points: z.number(),
	hasFullPoints: z.boolean(),
	cases: questionCases,
	/** Newest first. */
	earlier: z.array(earlierVersion),
});
export type CorrectableQuestion = Infer<typeof correctableQuestion>;

/** The position of the first earlier version that waits for the teacher's decision, or -1. */
export const findUndecided = ({ earlier }: CorrectableQuestion): number =>
	earlier.findIndex(({ decision }) => decision === "undecided");

/** The positions of the options in the author's order. A number in a correction refers to that, not to the shuffle. */
export function listedOrder(
	key: AssignmentKey,
	{ part, index }: { part: number; index: number },
	block: GradableBlock,
): readonly number[] {
	const texts = optionTexts(block);
	const written =
		block.kind === "choice" ? writtenQuestion(required(key.parts[part], "a part"), index, block.id) : block;
	const matched = pairTexts(optionTexts(written ?? block), texts).filter((position) => position >= 0);
	return [...new Set([...matched, ...texts.keys()])];
}

function toQuestionCase(block: GradableBlock, order: readonly number[]): Omit<QuestionCase, "premise"> {
	const answer = isQuestion(block) ? keyAnswerOf(block)?.format(block, order) : undefined;
	const texts = answer === undefined ? [] : optionTexts(block);
	const isChoice = block.kind === "choice";
	return {
		text: block.text,
		options: isChoice ? order.flatMap((position) => texts[position] ?? []) : texts,
		isChoice,
		answer: answer ?? null,
		answerInWords: describeAnswer(block),
		tolerance: block.kind === "number" ? String(block.tolerance) : null,
	};
}

/** The question in each case. @param position of the version, in the result of `editionsOfCase` */
function listCases(key: AssignmentKey, { part, id }: QuestionInKey, position: number): readonly QuestionCase[] {
	const cases = required(key.parts[part], "a part").cases.flatMap((_, index) => {
		const solved = editionsOfCase(key, { part, index })[position]?.solved ?? { steps: [] };
		const block = findQuestion(solved, id);
		if (block === undefined) return [];
		return { premise: premiseOf(solved, id), ...toQuestionCase(block, listedOrder(key, { part, index }, block)) };
	});
	return new Set(cases.map(({ premise: _, ...each }) => JSON.stringify(each))).size === 1 ? cases.slice(0, 1) : cases;
}

/** Whether a decision on this version could change no mark yet: only its words differ, and all answers stayed. */
function isOnlyReworded(key: AssignmentKey, { part, id }: QuestionInKey, position: number): boolean {
	return required(key.parts[part], "a part").cases.every((_, index) => {
		const editions = editionsOfCase(key, { part, index });
		const versions = new QuestionVersions(editions, id);
		const own = required(findQuestion(required(editions[position], "an edition").solved, id), "a question");
		return !versions.hasOwnAnswer(position) && hasSameAnswer(own, versions.solvedAt(position));
	});
}

/** With the position of each in the result of `editionsOfCase`. */
export function findEarlierVersions(
	key: AssignmentKey,
	question: QuestionInKey,
): readonly { readonly position: number; readonly version: EarlierVersion }[] {
	const editions = editionsOfCase(key, { part: question.part, index: 0 });
	const versions = new QuestionVersions(editions, question.id);
	return versions.positions.flatMap((position) => {
		const decision = versions.decisionAt(position);
		if (decision === null || (decision === "undecided" && isOnlyReworded(key, question, position))) return [];
		// An order with an item that no later version has cannot take a later answer, whatever the teacher has decided.
		const hasOwnAnswer = versions.answerPositionOf(position) === position;
		const isCutOff = hasOwnAnswer && !versions.hasOwnAnswer(position);
		const version = {
			edition: required(editions[position], "an edition").edition,
			isParallel: versions.isParallel(position),
			decision: isCutOff ? "newQuestion" : decision,
			canFollow: versions.canFollow(position) && !isCutOff,
			hasOwnAnswer,
			cases: listCases(key, question, position),
		};
		return { position, version };
	});
}

/** By `lesson/question`. */
export function locateQuestions({ parts }: AssignmentKey): ReadonlyMap<string, QuestionInKey> {
	const entries = parts.flatMap(({ cases }, part) =>
		cases.flatMap((lesson) =>
			questionsOf(lesson).map(({ id }) => [qualifiedQuestionId(lesson.id, id), { part, id }] as const),
		),
	);
	return new Map(entries);
}

export function listCorrectableQuestions(key: AssignmentKey): readonly CorrectableQuestion[] {
	return [...locateQuestions(key)].map(([name, question]) => {
		const blocks = key.parts[question.part]?.cases.flatMap((lesson) => findQuestion(lesson, question.id) ?? []) ?? [];
		return {
			name,
			points: key.points[name] ?? Math.max(...blocks.map(defaultPointsOf)),
			hasFullPoints: key.fullPoints?.includes(name) === true,
			cases: listCases(key, question, 0),
			earlier: findEarlierVersions(key, question).map(({ version }) => version),
		};
	});
}
