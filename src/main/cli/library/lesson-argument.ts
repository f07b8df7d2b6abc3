/** Reads the lesson that a command names. */
import {
	type LessonText,
	readNamedLessonText,
	takenLessonNameWarnings,
} from "../../teaching/lesson-catalog/lesson-catalog.ts";
import { type LibraryFlag, libraryOf } from "../library-flag.ts";
import type { Terminal } from "../terminal.ts";

/** @param name a lesson's name or file @throws QuorateError `lab-not-found` */
export function readLessonArgument(name: string, flags: LibraryFlag, terminal: Terminal): LessonText {
	for (const warning of takenLessonNameWarnings(name, libraryOf(flags))) terminal.note(`quorate: ${warning}`);
	return readNamedLessonText(name, libraryOf(flags));
}
