/** `quorate lessons --format`: exports teacher pages or LMS question banks to a file or standard output. */

import { QuorateError } from "../../../shared/errors.ts";
import { lessonFormatInfo, lessonFormats } from "../../../teaching/lesson/lesson-formats.ts";
import { formatWarnings, type ParsedLesson } from "../../../teaching/lesson/parsing/parse-lesson.ts";
import { requireFileType } from "../../files/file-type.ts";
import { writeOutputFile } from "../../files/output-file.ts";
import {
	type LessonText,
	listLessons,
	parseWithLabs,
	readLesson,
} from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { exportLessons } from "../../teaching/lesson-export/export-lessons.ts";
import { type ExitCode, exitCodes } from "../exit-codes.ts";
import type { LibraryFlag } from "../library-flag.ts";
import { rejectBinaryOnTerminal, requireNoOverwrite } from "../output-file.ts";
import { parseChoice } from "../run-flags.ts";
import type { Terminal } from "../terminal.ts";
import { readLessonArgument } from "./lesson-argument.ts";

export interface LessonExportFlags extends LibraryFlag {
	readonly format: string;
	readonly out?: string;
	readonly force?: boolean;
}

/** @param name a lesson id or file path; if undefined, all shipped lessons are exported into one file */
export async function exportLessonsCommand(
	name: string | undefined,
	{ format: formatName, out, force, ...flags }: LessonExportFlags,
	terminal: Terminal,
): Promise<ExitCode> {
	const format = parseChoice("format", formatName, lessonFormats);
	requireFileType(out, lessonFormatInfo[format].extension);
	if (out !== undefined) requireNoOverwrite(out, force === true);
	else if (lessonFormatInfo[format].isBinary) rejectBinaryOnTerminal(format, terminal);
	const parsed =
		name === undefined
			? listLessons("en").lessons.map(({ id }) => readLesson(id))
			: [parseAndWarn(readLessonArgument(name, flags, terminal), terminal)];
	if (parsed.length === 0) throw new QuorateError("usage", "There are no lessons");
	const bytes = exportLessons(parsed, format);
	if (out === undefined) terminal.writeExport(bytes);
	else {
		await writeOutputFile(out, (sink) => sink.write(bytes));
		terminal.note(`Saved as ${out}`);
	}
	return exitCodes.ok;
}

function parseAndWarn(text: LessonText, terminal: Terminal): ParsedLesson {
	const parsed = parseWithLabs(text);
	for (const warning of formatWarnings(parsed, text.fileName)) terminal.note(warning);
	return parsed;
}
