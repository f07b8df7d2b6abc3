/** The table of question kinds. Pure. */
import type { BlockOf, LessonBlock, Question } from "../lesson.ts";
import { choiceKind } from "./choice.ts";
import { historyKind } from "./history.ts";
import { numberKind } from "./number.ts";
import { orderKind } from "./order.ts";
import type { KeyAnswer, QuestionKind } from "./question-kind.ts";
import { selectKind } from "./select.ts";
import { writeKind } from "./write.ts";

const questionKinds: { readonly [Name in Question["kind"]]: QuestionKind<BlockOf<Name>> } = {
	choice: choiceKind,
	number: numberKind,
	order: orderKind,
	history: historyKind,
	write: writeKind,
	select: selectKind,
};

export const questionKindNames = Object.keys(questionKinds) as readonly Question["kind"][];

export const isQuestionKind = (name: string): name is Question["kind"] => Object.hasOwn(questionKinds, name);

export const isQuestion = (block: LessonBlock): block is Question => isQuestionKind(block.kind);

/** The caller must pass the descriptor only blocks of this kind. */
export const kindOf = ({ kind }: Pick<Question, "kind">): QuestionKind<Question> => questionKinds[kind];

/** For a block or a mark of any kind. Undefined if that is no question. */
export const findKind = ({ kind }: { readonly kind: string }): QuestionKind<Question> | undefined =>
	isQuestionKind(kind) ? questionKinds[kind] : undefined;

/** Whether the right answer can depend on the run and the time at which the question is asked. */
export const isAboutRun = (block: LessonBlock): boolean => findKind(block)?.run !== undefined;

export const replacesDrawing = (block: LessonBlock): boolean => findKind(block)?.replacesDrawing === true;

export const isMarkedByTeacher = (question: Question): boolean =>
	kindOf(question).isRight === undefined && !isAboutRun(question);

/** Undefined if the question has no right answer that the teacher can correct. */
export function keyAnswerOf(question: Question): KeyAnswer<Question> | undefined {
	const { key } = kindOf(question);
	return typeof key === "string" ? undefined : key;
}
