/**
 * Recognises the same student in the assignments of a course. Their ids differ when an assignment has its own list or
 * none, and Moodle renumbers the participants for each assignment. A doubtful student gets a separate row. Pure.
 */
import { likeness, rateLikeness } from "./name-likeness.ts";
import { nameKey } from "./names.ts";
import type { Student } from "./records.ts";
import { numberKey, numbersAgree } from "./student-numbers.ts";

export interface TermStudent extends Student {
	/** False if the number is only what the student typed beside a name that a list confirms. */
	readonly isNumberCertain: boolean;
}

interface Criterion {
	/** Only students with the same key are compared. An empty key matches nobody. */
	keyOf(student: TermStudent): string;
	fits(a: TermStudent, b: TermStudent): boolean;
}

const hasCertainNumber = ({ number, isNumberCertain }: TermStudent): boolean => isNumberCertain && number !== "";

/** The most reliable first. */
const criteria: readonly Criterion[] = [
	{ keyOf: ({ account }) => (account?.platform === "canvas" ? account.id : ""), fits: () => true },
	{ keyOf: ({ name, number }) => (number === "" ? "" : `${nameKey(name)}\n${number}`), fits: () => true },
	{
		keyOf: ({ number }) => numberKey(number),
		fits: (a, b) => numbersAgree(a.number, b.number) && rateLikeness(a.name, b.name) > likeness.none,
	},
	{ keyOf: ({ name }) => nameKey(name), fits: (a, b) => !(hasCertainNumber(a) && hasCertainNumber(b)) },
];

/** @returns the pairs in which neither student fits another one equally well */
export function pairStudents<From extends TermStudent, To extends TermStudent>(
	from: readonly From[],
	to: readonly To[],
): ReadonlyMap<From, To> {
	const pairs = new Map<From, To>();
	for (const { keyOf, fits } of criteria) {
		const taken = new Set(pairs.values());
		const free = Map.groupBy(
			to.filter((student) => !taken.has(student) && keyOf(student) !== ""),
			keyOf,
		);
		const candidates = from
			.filter((student) => !pairs.has(student))
			.map((student) => ({
				student,
				matches: free.get(keyOf(student))?.filter((other) => fits(student, other)) ?? [],
			}));
		const claims = Map.groupBy(
			candidates.flatMap(({ matches }) => matches),
			(match) => match,
		);
		for (const { student, matches } of candidates) {
			const [match, ...others] = matches;
			if (match !== undefined && others.length === 0 && claims.get(match)?.length === 1) pairs.set(student, match);
		}
	}
	return pairs;
}
