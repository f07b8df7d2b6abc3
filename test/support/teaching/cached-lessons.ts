/** Reads each built-in lesson once for all test files of a process, because validating it compiles its labs. */

import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { ParsedLesson } from "../../../src/teaching/lesson/parsing/parse-lesson.ts";

const lessonCache = new Map<string, ParsedLesson>();

/** The result is shared, so it must not be changed. */
export function readCachedLesson(id: string): ParsedLesson {
	const parsed = lessonCache.get(id) ?? readLesson(id);
	lessonCache.set(id, parsed);
	return parsed;
}
