/** Finds the pictures that a parsed lesson names but cannot display. Nothing is saved for students with one. Pure. */
import { QuorateError } from "../../../shared/errors.ts";
import type { Lesson } from "../lesson.ts";
import { checkMarkdown, type MarkdownProblem } from "../parsing/markdown-check.ts";
import { type LoadedPictures, type Pictures, textsIn } from "./pictures.ts";

/** @param problems as `ParsedLesson` has them; a lesson from a course or an assignment has none */
export function findMissingPictures(
	lesson: Lesson,
	problems: LoadedPictures["problems"] = new Map(),
): readonly MarkdownProblem[] {
	const { steps, goals, terms, recap, lecture, experiment, earlier } = lesson;
	const findIn = (content: unknown, pictures: Pictures = {}): readonly MarkdownProblem[] =>
		textsIn(content)
			.filter((text) => text.includes("!["))
			.flatMap((text) => checkMarkdown(text, { pictures, problems }))
			.filter(({ isMissingPicture }) => isMissingPicture);
	return [
		...findIn([steps, goals, terms, recap, lecture, experiment], lesson.pictures),
		...findIn(earlier?.question, earlier?.pictures),
	];
}

export const describeProblem = ({ title }: Lesson, { raw, message }: MarkdownProblem): string =>
	`“${title}”, at ${raw.slice(0, 200)}: ${message}`;

/** @throws QuorateError `lab-invalid` */
export function requirePictures(lesson: Lesson, problems: LoadedPictures["problems"]): Lesson {
	const missing = findMissingPictures(lesson, problems).map((problem) => describeProblem(lesson, problem));
	if (missing.length === 0) return lesson;
	throw new QuorateError("lab-invalid", [...new Set(missing)].join("\n"), { advice: "Correct or remove the picture." });
}
