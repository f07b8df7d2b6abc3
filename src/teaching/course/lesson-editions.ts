/** Continues the histories of a course's lessons, and says what a new edition means for students' work. Pure. */

import { required } from "../../shared/errors.ts";
import { ownValue } from "../lesson/editions/history.ts";
import { layoutOf, namedBlocks, optionTexts, stampStep } from "../lesson/editions/layout.ts";
import { compareOptions, continueHistory, type Editions } from "../lesson/editions/next-edition.ts";
import { findStep } from "../lesson/editions/resolve-work.ts";
import type { Lesson } from "../lesson/lesson.ts";
import { findKind } from "../lesson/questions/question-kinds.ts";
import type { Course } from "./course.ts";

/** A lesson's first language is its original, which holds the history for all. */
const findOriginal = (lessons: readonly Lesson[], id: string): Lesson | undefined =>
	lessons.find((lesson) => lesson.id === id);

/** The originals of the lessons that both editions have. */
export function pairEditions(lessons: readonly Lesson[], previous: Course | undefined): readonly Editions[] {
	return lessons.flatMap((lesson) => {
		const former = findOriginal(previous?.lessons ?? [], lesson.id);
		return former !== undefined && lesson === findOriginal(lessons, lesson.id) ? { former, lesson } : [];
	});
}

/** @param confirmed the ids of the rewordings that the teacher has confirmed */
export function continueLessons(
	lessons: readonly Lesson[],
	previous: Course | undefined,
	confirmed: readonly string[],
): Pick<Course, "lessons" | "omittedLessons"> {
	const historyOf = (lesson: Lesson): Lesson["history"] => {
		const former = findOriginal(previous?.lessons ?? [], lesson.id);
		if (former === undefined) return ownValue(previous?.omittedLessons, lesson.id);
		const hasSameLayout = JSON.stringify(layoutOf(former)) === JSON.stringify(layoutOf(lesson));
		return hasSameLayout ? former.history : continueHistory({ former, lesson }, confirmed);
	};
	const released = pairEditions(previous?.lessons ?? [], previous).map(
		(unchanged) => [unchanged.former.id, continueHistory(unchanged, [])] as const,
	);
	const omitted = [...Object.entries(previous?.omittedLessons ?? {}), ...released].filter(
		([id]) => findOriginal(lessons, id) === undefined,
	);
	return {
		lessons: lessons.map((lesson) => ({
			...lesson,
			history: lesson === findOriginal(lessons, lesson.id) ? historyOf(lesson) : undefined,
		})),
		...(omitted.length > 0 && { omittedLessons: Object.fromEntries(omitted) }),
	};
}

export function describeLostWork(editions: Editions): readonly string[] {
	const { former, lesson } = editions;
	const blocks = namedBlocks(lesson);
	const ofQuestions = [...namedBlocks({ ...former, earlier: null })].flatMap(([name, { kind }]) => {
		const subject = `The question “${name}” of “${lesson.title}”`;
		if (!blocks.has(name)) return `${subject} is gone, so students will no longer see their answers to it.`;
		if (blocks.get(name)?.kind !== kind) return `${subject} is now of another kind, so students are asked again.`;
		const { removed, added } = compareOptions(editions, name);
		if (findKind({ kind })?.arrangesOptions && removed.length + added.length > 0)
			return `${subject} has other items, so students put them in order again.`;
		return removed.map((text) => `${subject} no longer has “${text}”, so students who chose that are asked again.`);
	});
	const continued = { ...lesson, history: continueHistory(editions, []) };
	const ofSteps = former.steps
		.filter((_, index) => findStep(continued, required(stampStep(layoutOf(former), index), "a step")) === undefined)
		.map(
			({ heading }) => `The step “${heading}” of “${lesson.title}” is gone. Students keep their work on the others.`,
		);
	return [...ofQuestions, ...ofSteps];
}

/** Translations match by position, so options that move differently in two languages would exchange answers. */
export function describeMisplacedOptions(lessons: readonly Lesson[], previous: Course | undefined): readonly string[] {
	const findMoves = (lesson: Lesson, name: string): readonly number[] => {
		const former = previous?.lessons.find(({ id, language }) => id === lesson.id && language === lesson.language);
		const [before, after] = [former, lesson].map((each) => each && namedBlocks(each).get(name));
		return before && after ? optionTexts(before).map((text) => optionTexts(after).indexOf(text)) : [];
	};
	return lessons.flatMap((lesson) =>
		[...namedBlocks(lesson).keys()].flatMap((name) => {
			const expected = findMoves(findOriginal(lessons, lesson.id) ?? lesson, name);
			const isMisplaced = (to: number, from: number): boolean =>
				to >= 0 && ![undefined, -1, to].includes(expected[from]);
			const problem = `The options of “${name}” have moved differently in the translation “${lesson.title}”.`;
			return findMoves(lesson, name).some(isMisplaced) ? `${problem} Use one order, or saved answers will change.` : [];
		}),
	);
}
