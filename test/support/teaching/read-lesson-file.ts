/** Reads and parses a lesson file, with the library labs that it names. */
import { parseWithLabs, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";

export const readLessonFile = (path: string) => parseWithLabs(readLessonText(path));
