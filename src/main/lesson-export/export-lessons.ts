/** Exports lessons in the formats for teachers. Simulates each lesson, which takes a second or more. */
import type { LessonFormat } from "../../shared/lesson/lesson-formats.ts";
import type { ParsedLesson } from "../../shared/lesson/parse-lesson.ts";
import { createPlanCache } from "../run/lesson-catalog.ts";
import { fillLesson } from "./filled-lesson.ts";
import { moodleXml } from "./moodle-xml.ts";
import { qtiPackage } from "./qti.ts";
import { teacherDocument } from "./teacher-page.ts";

/** @throws QuorateError `lab-invalid` if a lesson's runs contradict its claims */
export function exportLessons(parsed: readonly ParsedLesson[], format: LessonFormat): Uint8Array {
	const planOf = createPlanCache();
	const lessons = parsed.map((lesson) => fillLesson(lesson, planOf));
	const encode = (text: string): Uint8Array => new TextEncoder().encode(text);
	switch (format) {
		case "page":
			return encode(teacherDocument(lessons));
		case "moodle":
			return encode(moodleXml(lessons));
		case "qti":
			return qtiPackage(lessons);
	}
}
