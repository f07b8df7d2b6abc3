/**
 * Assigns each student a random seed and a case (the version of a lesson for one set of numbers), by hashing the
 * assignment id with the student's number, or name if there is no number. Every computer gets the same result without a
 * stored list. Pure.
 */

import type { Lesson } from "../lesson/lesson.ts";
import { stableHash } from "../lesson/shuffle.ts";
import type { Assignment } from "./assignment.ts";

export interface Student {
	/** One to three names, separated by commas. */
	readonly name: string;
	/** Student number; may be empty. */
	readonly number: string;
}

/** Normalised identity: equal for `Ada  Lovelace` and `ada lovelace`, and for a group's names in any order. */
export function identityOf({ name, number }: Student): string {
	const normalise = (text: string): string => text.normalize("NFKC").toLowerCase().trim().replaceAll(/\s+/g, " ");
	if (normalise(number) !== "") return `number ${normalise(number)}`;
	const people = name.split(",").map(normalise);
	return `name ${people
		.filter((person) => person !== "")
		.sort()
		.join(", ")}`;
}

export interface AssignedCase {
	/** Index of the case among those of its lesson. */
	readonly index: number;
	readonly lesson: Lesson;
	readonly seed: number;
}

/** The student's case and seed for each lesson of the assignment. */
export function assignCases({ id, parts }: Assignment, student: Student): readonly AssignedCase[] {
	const identity = identityOf(student);
	return parts.map(({ cases }) => {
		const candidates = cases.flatMap(({ lesson, seeds }, index) => seeds.map((seed) => ({ index, lesson, seed })));
		return candidates[stableHash(`${id}\n${cases[0]?.lesson.id}\n${identity}`) % candidates.length] as AssignedCase;
	});
}
