/** A lesson in the editor: its Markdown, and the files that lie beside it. Pure. */
import { bytes, count, type Infer, labId, list, text, z } from "../../shared/encoding/schema.ts";
import { findPathProblem, isWasmPath } from "../../shared/program/source-path.ts";
import { lesson } from "../lesson/lesson.ts";
import { isPicturePath } from "../lesson/pictures/picture-paths.ts";

export const lessonFileName = "lesson.md";

/** A document must fit into one frame from the window. Its text may exceed a lesson's limit, so that drafts keep it. */
export const documentLimits = { textChars: 262_144, files: 200, fileBytes: 3 * 1_048_576 } as const;

/** A picture, a lab or a program, under a path that stays inside the lesson's folder on every system. */
export const isSiblingName = (name: string): boolean =>
	isPicturePath(name) || (!isWasmPath(name) && findPathProblem(name.replace(/\.ya?ml$/, ".js")) === undefined);

export const siblingFile = z.strictObject({
	name: text(200).refine(isSiblingName),
	bytes: bytes(documentLimits.fileBytes),
});
export type SiblingFile = Infer<typeof siblingFile>;

/** The library's lesson that Save replaces, and the SHA-256 of each file that the edits are based on. */
export const lessonBase = z.strictObject({ lesson: labId, versions: z.record(text(200), text(64)) });

export const lessonDocument = z.strictObject({
	text: text(documentLimits.textChars),
	files: list(siblingFile, documentLimits.files),
	base: lessonBase.nullable(),
});
export type LessonDocument = Infer<typeof lessonDocument>;

/** A listed lesson to copy, a lesson of the library to change, or a listed lab to write about. */
export const lessonOrigin = z.strictObject({ kind: z.enum(["copy", "library", "lab"]), id: labId });
export type LessonOrigin = Infer<typeof lessonOrigin>;

export const lessonProblem = z.strictObject({
	/** `info` is a measured result, and nothing to correct. */
	severity: z.enum(["error", "warning", "info"]),
	line: count,
	message: z.string(),
});
export type LessonProblem = Infer<typeof lessonProblem>;

/** A parsed lesson with the one-based line of each step's heading, and of each block by step. */
export const lessonOutline = z.strictObject({ lesson, headingLines: z.array(count), lines: z.array(z.array(count)) });
export type LessonOutline = Infer<typeof lessonOutline>;

/** The indices of the step and the block that contain a line; -1 before the first. */
export function locateLine(
	{ headingLines, lines }: LessonOutline,
	line: number,
): { readonly step: number; readonly block: number } {
	const step = headingLines.findLastIndex((start) => start <= line);
	return { step, block: (lines[step] ?? []).findLastIndex((start) => start <= line) };
}

/** An added file replaces its namesake. Some file systems ignore case. */
export function mergeFiles(files: readonly SiblingFile[], added: readonly SiblingFile[]): readonly SiblingFile[] {
	return [...new Map([...files, ...added].map((file) => [file.name.toLowerCase(), file])).values()];
}

/** Names a lesson in the editor, even while it does not parse. */
export const titleOf = (markdown: string): string =>
	/^title: *(["']?)(.{1,200}?)\1 *$/m.exec(markdown)?.[2] ?? lessonFileName;
