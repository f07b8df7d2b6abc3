/**
 * An assignment stores each picture once for all cases of a lesson. The students' file has the pictures that its texts
 * use, and the key adds those that only answers use. Pure.
 */

import type { Lesson } from "../lesson/lesson.ts";
import { type Pictures, type PicturesField, picturesUsedBy } from "../lesson/pictures/pictures.ts";

export const withoutPictures = ({ pictures: _, ...lesson }: Lesson): Lesson => lesson;

const displayedParts = ({ steps, goals, terms, recap }: Lesson): unknown => [steps, goals, terms, recap];

/** The pictures that the cases use, except those that are stored already. */
export function picturesOfCases(cases: readonly Lesson[], stored: Pictures = {}): PicturesField {
	const available = cases.flatMap(({ pictures = {} }) => Object.entries(pictures));
	const unstored = available.filter(([name]) => !(name in stored));
	return picturesUsedBy(cases.map(displayedParts), Object.fromEntries(unstored));
}

interface KeyPictures {
	readonly assignment?: { readonly parts: readonly PicturesField[] };
	readonly parts: readonly (PicturesField & { readonly cases: readonly Lesson[] })[];
}

/** All pictures of a key, by lesson id. */
export function picturesByLesson({ assignment, parts }: KeyPictures): { readonly [lesson: string]: Pictures } {
	return Object.fromEntries(
		parts.map(({ cases, pictures }, index) => [cases[0]?.id, { ...assignment?.parts[index]?.pictures, ...pictures }]),
	);
}
