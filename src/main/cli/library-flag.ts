/** The `--library` option of the commands that find labs and lessons by name. */
import { defaultLibraryFolder } from "../lab-service/library/library.ts";
import { type LessonText, readNamedLessonText, takenLessonNameWarnings } from "../run/lesson-catalog.ts";
import type { Terminal } from "./terminal.ts";

export interface LibraryFlag {
	readonly library?: string;
}

export const libraryOption = [
	"--library <folder>",
	"folder with your labs and lessons (default: Quorate in your home folder)",
] as const;

export const libraryOf = ({ library }: LibraryFlag): string => library ?? defaultLibraryFolder();

/** @param name a lesson's name or file @throws QuorateError `lab-not-found` */
export function readLessonArgument(name: string, flags: LibraryFlag, terminal: Terminal): LessonText {
	for (const warning of takenLessonNameWarnings(name, libraryOf(flags))) terminal.note(`quorate: ${warning}`);
	return readNamedLessonText(name, libraryOf(flags));
}
