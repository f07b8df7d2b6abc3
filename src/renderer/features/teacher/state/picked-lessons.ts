/**
 * Groups the files that a teacher picks for an assignment by lesson. Lessons often use the same names, such as
 * lab.yaml, so each has its own. Pure.
 */

import type { CallRequest } from "../../../../contract/calls.ts";
import { lessonIdFor } from "../../../../teaching/lesson/lesson-id.ts";
import type { LabFiles } from "../../../../teaching/lesson/parsing/lab-validator.ts";
import type { PictureFiles } from "../../../../teaching/lesson/pictures/pictures.ts";

export interface PickedFile {
	readonly fileName: string;
	readonly text: string;
}

export interface PickedLesson extends PickedFile {
	readonly id: string;
	readonly title: string | undefined;
	readonly labFiles: LabFiles;
	readonly pictureFiles?: PictureFiles | undefined;
}

export interface PickedLessons {
	readonly lessons: readonly PickedLesson[];
	/** The lessons that were picked last. Files that are picked without a lesson are theirs. */
	readonly latestIds: readonly string[];
	/** Files that were picked before their lesson. */
	readonly pendingFiles: LabFiles;
	readonly pendingPictures?: PictureFiles;
}

export const noPickedLessons: PickedLessons = { lessons: [], latestIds: [], pendingFiles: {} };

const isLabFile = ({ fileName }: PickedFile): boolean => /\.(ya?ml|[cm]?[jt]s|py|json)$/i.test(fileName);
const parseTitle = (text: string): string | undefined =>
	/^title:\s*(["']?)(.*)\1$/.exec(/^title:.*$/m.exec(text)?.[0].trim() ?? "")?.[2];

/** @param takenIds the ids of the other lessons in the assignment */
export function addPickedFiles(
	picked: PickedLessons,
	files: readonly PickedFile[],
	takenIds: readonly string[],
	pictures: PictureFiles = {},
): PickedLessons {
	const addedPictures = { ...picked.pendingPictures, ...pictures };
	const added: LabFiles = {
		...picked.pendingFiles,
		...Object.fromEntries(files.filter(isLabFile).map(({ fileName, text }) => [fileName, text])),
	};
	let { lessons } = picked;
	const pickedIds: string[] = [];
	for (const { fileName, text } of files.filter((file) => !isLabFile(file))) {
		// Many lessons are named lesson.md, so only the title distinguishes a revised file from another lesson.
		const title = parseTitle(text);
		const replaced = lessons.find((other) => other.fileName === fileName && other.title === title);
		const id = replaced?.id ?? lessonIdFor(fileName, [...takenIds, ...lessons.map((other) => other.id)]);
		lessons = [
			...lessons.filter((other) => other !== replaced),
			{ id, title, fileName, text, labFiles: replaced?.labFiles ?? {}, pictureFiles: replaced?.pictureFiles },
		];
		pickedIds.push(id);
	}
	const latestIds = pickedIds.length > 0 ? pickedIds : picked.latestIds;
	return {
		lessons: lessons.map((lesson) =>
			latestIds.includes(lesson.id)
				? {
						...lesson,
						labFiles: { ...lesson.labFiles, ...added },
						pictureFiles: { ...lesson.pictureFiles, ...addedPictures },
					}
				: lesson,
		),
		latestIds,
		pendingFiles: latestIds.length > 0 ? {} : added,
		...(latestIds.length === 0 && { pendingPictures: addedPictures }),
	};
}

export function removePickedLesson(picked: PickedLessons, id: string): PickedLessons {
	return {
		...picked,
		lessons: picked.lessons.filter((lesson) => lesson.id !== id),
		latestIds: picked.latestIds.filter((other) => other !== id),
	};
}

export const toLessonRequests = ({ lessons }: PickedLessons): CallRequest<"assignments.make">["lessons"] =>
	lessons.map(({ id, text, labFiles, pictureFiles }) => ({ lesson: id, text, labFiles, pictureFiles, questions: [] }));
