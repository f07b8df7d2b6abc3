/** Exports lessons in the formats for teachers. Simulates each lesson, which takes a second or more. */

import { QuorateError } from "../../../shared/errors.ts";
import { isDesign, programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import type { LessonFormat } from "../../../teaching/lesson/lesson-formats.ts";
import type { ParsedLesson } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import { createPlanCache } from "../lesson-catalog/lesson-catalog.ts";
import { exportableQuestions, type FilledLesson, fillLesson } from "./filled-lesson.ts";
import { moodleXml } from "./moodle-xml.ts";
import { qtiPackage } from "./qti.ts";
import { teacherDocument } from "./teacher-page.ts";

/** Leaves out exercises that have no other question. */
function forQuestionBank(lessons: readonly FilledLesson[]): readonly FilledLesson[] {
	const included = lessons.filter(
		(filled) => programBlocksOf(filled.lesson.steps).length === 0 || exportableQuestions(filled).length > 0,
	);
	if (included.length > 0) return included;
	const subject = lessons.every(({ lesson }) => programBlocksOf(lesson.steps).every(isDesign)) ? "design" : "program";
	throw new QuorateError("usage", `This exercise has no question to export: only Quorate can test a ${subject}`, {
		advice: "Make an assignment from it instead.",
	});
}

/**
 * @throws QuorateError `lab-invalid` if a lesson's runs contradict its claims, `usage` if a question bank would have
 * only programs
 */
export function exportLessons(parsed: readonly ParsedLesson[], format: LessonFormat): Uint8Array {
	const planOf = createPlanCache();
	const lessons = parsed.map((lesson) => fillLesson(lesson, planOf));
	const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
	switch (format) {
		case "page":
			return encode(teacherDocument(lessons));
		case "moodle":
			return encode(moodleXml(forQuestionBank(lessons)));
		case "qti":
			return qtiPackage(forQuestionBank(lessons));
	}
}
