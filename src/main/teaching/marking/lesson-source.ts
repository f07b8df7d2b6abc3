/** Turns the source that a key has of one of its lessons back into a lesson file. */

import { required } from "../../../shared/errors.ts";
import type { AssignmentKey, KeyPart } from "../../../teaching/assignment/assignment.ts";
import { picturesByLesson } from "../../../teaching/assignment/part-pictures.ts";
import { hiddenNameOf } from "../../../teaching/lesson/pictures/hidden-names.ts";
import { storedNameOf } from "../../../teaching/lesson/pictures/picture-paths.ts";
import { base64Of, findPicturePaths } from "../../../teaching/lesson/pictures/pictures.ts";
import { lessonFileName } from "../../../teaching/lesson-editor/lesson-document.ts";
import { firstCases } from "../assignment/correct-assignment.ts";
import type { LessonText } from "../lesson-catalog/lesson-catalog.ts";

export function lessonTextOf(key: AssignmentKey, part: number, source: NonNullable<KeyPart["source"]>): LessonText {
	const { id } = required(firstCases(key)[part], "a part");
	const pictures = picturesByLesson(key)[id] ?? {};
	const pictureFiles = Object.fromEntries(
		findPicturePaths(source.text).flatMap((path) => {
			const url = pictures[storedNameOf(path)] ?? pictures[hiddenNameOf(storedNameOf(path))];
			return url === undefined ? [] : [[path, Buffer.from(base64Of(url), "base64")]];
		}),
	);
	return { ...source, pictureFiles, id, fileName: lessonFileName, language: "en" };
}
