/**
 * Assigns each student a random seed and a case (the version of a lesson for one set of numbers), by hashing the
 * assignment id with the student's number, or name if there is no number. Every computer gets the same result without a
 * stored list. Pure.
 */

import type { Lesson } from "../lesson/lesson.ts";
import { stableHash } from "../lesson/shuffle.ts";
import type { Assignment } from "./assignment.ts";

export interface Student {
	/** One name, or those of a group with commas between them. */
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

/** The parts of a typed name that may each be a person. */
export const splitNames = (name: string): readonly string[] =>
	name
		.split(/[,;&]| and /)
		.map((part) => part.trim())
		.filter((part) => part !== "");

/** The parts with several words. `Vance, Tom` has none. */
export const fullNamesIn = (name: string): readonly string[] => splitNames(name).filter((part) => /\s/.test(part));

export const splitNumbers = (number: string): readonly string[] => number.split(/[,;&]/).map((part) => part.trim());

/** Whether there are certainly too many people. With one number, `García López, José María` can be one person. */
export function exceedsGroupSize({ name, number }: Student, groupSize: number): boolean {
	if (groupSize > 1) return splitNames(name).length > groupSize;
	const count = fullNamesIn(name).length;
	return count > 2 || (count === 2 && splitNumbers(number).length === 2);
}

export const describeGroupSize = (groupSize: number): string =>
	groupSize === 1
		? "This assignment is for one person."
		: `Up to ${groupSize} names, with commas between them. Your own name comes first. Write “Ada Lovelace”, because “Lovelace, Ada” looks like two names.`;

export interface AssignedCase {
	/** Index of the case among those of its lesson. */
	readonly index: number;
	readonly lesson: Lesson;
	readonly seed: number;
}

/** The student's case and seed for each lesson of the assignment. */
export function assignCases({ id, parts }: Assignment, student: Student): readonly AssignedCase[] {
	const identity = identityOf(student);
	return parts.map(({ cases, pictures }) => {
		const candidates = cases.flatMap(({ lesson, seeds }, index) => seeds.map((seed) => ({ index, lesson, seed })));
		const assigned = candidates[
			stableHash(`${id}\n${cases[0]?.lesson.id}\n${identity}`) % candidates.length
		] as AssignedCase;
		return pictures === undefined ? assigned : { ...assigned, lesson: { ...assigned.lesson, pictures } };
	});
}
