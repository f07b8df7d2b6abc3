/**
 * The teacher's list of an assignment's questions, in which they are withdrawn, brought back and given points. These
 * changes need only the key, so they work without the lesson's file. Pure.
 */
import { required } from "../../shared/errors.ts";
import { pluralise } from "../../shared/plural.ts";
import type { AssignmentKey } from "../assignment/assignment.ts";
import type { CorrectionChoices, ListedQuestion } from "../assignment/correction/correction.ts";
import { withdrawal } from "../assignment/correction/question-changes.ts";
import { findWithdrawn, listUnpublishedWithdrawals } from "../assignment/correction/withdrawal.ts";
import { defaultPointsOf } from "../assignment/points.ts";
import { findQuestion, qualifiedQuestionId, questionsOf } from "../assignment/questions.ts";
import { plainLine } from "../lesson/text/lesson-text.ts";
import type { KeyCorrection } from "./key-correction.ts";

/** The questions that give points, and those whose withdrawal can be undone, in the students' order. */
export function listKeyQuestions(key: AssignmentKey): readonly ListedQuestion[] {
	return key.assignment.parts.flatMap(({ cases }, part) => {
		const asked = required(cases[0], "a case").lesson;
		const withdrawnIds = listUnpublishedWithdrawals(key, part).map(({ id }) => id);
		return questionsOf(asked).flatMap(({ id, text }): readonly ListedQuestion[] => {
			const isWithdrawn = withdrawnIds.includes(id);
			const blocks = isWithdrawn
				? findWithdrawn(key, { part, id })
				: key.parts[part]?.cases.flatMap((solved) => findQuestion(solved, id) ?? []);
			if (blocks === undefined || blocks.length === 0) return [];
			const name = qualifiedQuestionId(asked.id, id);
			const points = key.points[name] ?? Math.max(...blocks.map(defaultPointsOf));
			return [{ name, text: plainLine(text, 200), state: isWithdrawn ? "withdrawn" : "assigned", points }];
		});
	});
}

/** The choices that concern the key's own questions. Those that return come first, so that one always remains. */
export function toKeyCorrections(
	questions: readonly ListedQuestion[],
	{ add, withdraw, points }: CorrectionChoices,
): readonly KeyCorrection[] {
	const { assigned = [], withdrawn = [] } = Object.groupBy(questions, ({ state }) => state);
	const { leaving = [], staying = [] } = Object.groupBy(assigned, ({ name }) =>
		withdraw.includes(name) ? "leaving" : "staying",
	);
	const returning = withdrawn.filter(({ name }) => add.includes(name));
	const revalued = [...staying, ...returning].filter((each) => (points[each.name] ?? each.points) !== each.points);
	return [
		...returning.map(({ name }) => ({ question: name, drop: false })),
		...revalued.map(({ name }) => ({ question: name, points: String(points[name]) })),
		...leaving.map(({ name }) => ({ question: name, drop: true })),
	];
}

export function describeKeyCorrection(
	{ question, drop, points }: KeyCorrection,
	before: readonly ListedQuestion[],
): string {
	if (drop === true) return `${question}: ${withdrawal.effects.join(" ")}`;
	if (drop === false) return `${question}: It gives points again, and students' answers count as before.`;
	const former = before.find(({ name }) => name === question)?.points;
	return `${question}: It gives ${pluralise(Number(points), "point")} instead of ${former}, in all hand-ins.`;
}
