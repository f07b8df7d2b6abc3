/** Separates a term from its lessons in the library, so that the next term can go on with them. */
import type { AssignmentKey } from "../../../teaching/assignment/assignment.ts";
import { noChoices } from "../../../teaching/assignment/correction/correction.ts";
import type { LessonDocument } from "../../../teaching/lesson-editor/lesson-document.ts";
import { readDocument, toOwnDocument } from "../lesson-catalog/lesson-documents.ts";
import { LibraryCorrection } from "../marking/library-correction.ts";
import { WorkingCopies } from "../marking/working-copies.ts";
import type { Drafts } from "./drafts.ts";

/** Adds a lesson to the library. @returns a free id, derived from the given one */
export type LessonAdder = (id: string, document: LessonDocument) => Promise<string>;

interface Dependencies {
	readonly library: string;
	readonly drafts: Drafts;
	readonly addLesson: LessonAdder;
}

/**
 * An assignment is left with its key. If the key cannot give a lesson back as it is now, the assignment gets a
 * duplicate of it. Changes that may be meant for a third assignment stay shared, so that the teacher is still asked.
 * Call before the next term's keys are stored, because they would count as such third assignments.
 * @returns the ids of the lessons for the next term, by key and part
 */
export async function passOnLessons(
	keys: readonly AssignmentKey[],
	{ library, drafts, addLesson }: Dependencies,
): Promise<readonly (readonly (string | null)[])[]> {
	const request = { lessons: [], skipped: [], choices: noChoices, library, drafts };
	const reviews = keys.map(({ assignment }) => new LibraryCorrection({ ...request, assignment: assignment.id }));
	for (const { key, lessons } of reviews) {
		const copies = new WorkingCopies(library, key);
		for (const [part, { workingCopy, hasChanges, isForOthers }] of lessons.entries()) {
			const original = copies.original(part);
			if (workingCopy === null) {
				if (!hasChanges && original !== undefined) copies.unlink(part);
			} else if (!isForOthers) {
				const document = readDocument({ kind: "library", id: workingCopy, library });
				// A question that is written but not yet added is no change to the key.
				const isInKey = !hasChanges && original !== undefined && toOwnDocument(original).text === document.text;
				if (isInKey) copies.unlink(part);
				else copies.link(part, await addLesson(workingCopy, document));
			}
		}
	}
	return reviews.map(({ lessons }) => lessons.map(({ workingCopy }) => workingCopy));
}
