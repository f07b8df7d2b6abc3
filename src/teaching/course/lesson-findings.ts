/** Reports the problems of a lesson's check as findings about its course. Pure. */

import type { Assignment } from "../assignment/assignment.ts";
import type { Lesson } from "../lesson/lesson.ts";
import { checkMarkdown } from "../lesson/parsing/markdown-check.ts";
import type { ParsedLesson } from "../lesson/parsing/parse-lesson.ts";
import { withHiddenPictureNames } from "../lesson/pictures/hidden-names.ts";
import { describeProblem, findMissingPictures } from "../lesson/pictures/missing-pictures.ts";
import { textsIn } from "../lesson/pictures/pictures.ts";
import { blockTexts } from "../lesson/text/expressions.ts";
import type { CourseFinding } from "./course-review.ts";

/** For a lesson of the library. A missing picture prevents saving. */
export function checkParsedLesson({ lesson, warnings, pictureProblems }: ParsedLesson): readonly CourseFinding[] {
	const missing = findMissingPictures(lesson, pictureProblems);
	const name = lesson.language === "en" ? `“${lesson.title}”` : `“${lesson.title}” (${lesson.language})`;
	return [
		...missing.map((problem): CourseFinding => ({ severity: "error", message: describeProblem(lesson, problem) })),
		...warnings
			.filter(({ message }) => !missing.some((problem) => problem.message === message))
			.map(
				({ line, message }): CourseFinding => ({ severity: "warning", message: `${name}, line ${line}: ${message}` }),
			),
	];
}

/** For a lesson of a saved course, which keeps working as it is. Its source is gone, so there are no lines. */
export function checkSavedLesson(lesson: Lesson): readonly CourseFinding[] {
	const texts = textsIn(lesson.steps.flatMap(({ blocks }) => blocks.map(blockTexts)));
	const others = texts.flatMap((text) => checkMarkdown(text, { pictures: lesson.pictures ?? {}, problems: new Map() }));
	const messages = [...findMissingPictures(lesson), ...others].map((problem) => describeProblem(lesson, problem));
	return [...new Set(messages)].map((message) => ({ severity: "warning", message }));
}

/** Without the assignment's key, a change in the library cannot reach its copy of a lesson. */
export function checkAssignedCopy(
	{ title }: Assignment,
	{ assigned, lesson }: Record<"assigned" | "lesson", Lesson>,
): readonly CourseFinding[] {
	const textsOf = ({ steps }: Lesson): readonly string[] =>
		steps.flatMap(({ heading, blocks }) => [heading, ...blocks.flatMap((block) => blockTexts(block).before)]);
	const present = new Set(["", ...textsOf(lesson), ...textsOf(withHiddenPictureNames(lesson))]);
	if (textsOf(assigned).every((text) => present.has(text))) return [];
	const message = `“${lesson.title}” in your library differs from its copy in the assignment “${title}”. To pass on your changes, open the assignment's key first.`;
	return [{ severity: "warning", message }];
}
