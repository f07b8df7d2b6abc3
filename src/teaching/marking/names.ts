/** Compares people's names as students type them and as learning platforms (Moodle, Canvas) write them. Pure. */
import { exceedsGroupSize, fullNamesIn, splitNames, splitNumbers } from "../assignment/student.ts";
import type { Uploader } from "./records.ts";

/** Lower case, without accents and punctuation. */
export function normalisedWords(name: string): readonly string[] {
	return (
		name
			.normalize("NFKD")
			.toLowerCase()
			.replaceAll(/[\u0300-\u036f'’"`/:]/g, "")
			.match(/[\p{L}\p{M}\p{N}]+/gu) ?? []
	);
}

/** Ignores case, accents, punctuation and word order: `Núñez, José` is `jose nunez`. */
export const nameKey = (name: string): string => normalisedWords(name).toSorted().join(" ") || name;

/**
 * Whether the words of one name are a subset of the other's. Sufficient to confirm an id or a number, but not to look
 * up a student.
 */
export function namesAgree(first: string, second: string): boolean {
	const [shorter = [], longer = []] = [normalisedWords(first), normalisedWords(second)].sort(
		(a, b) => a.length - b.length,
	);
	return shorter.length > 0 && shorter.every((word) => longer.includes(word));
}

/**
 * Whether `person` is the uploader named in a platform's file name. Canvas joins surname and given names without
 * spaces.
 */
export function isUploaderName({ platform, name }: Uploader, person: string): boolean {
	if (platform === "moodle") return nameKey(name) === nameKey(person);
	const joined = normalisedWords(name).join("");
	const words = normalisedWords(person);
	return words.length > 0 && words.every((word) => joined.includes(word));
}

/** Moodle's word for a hidden name, in its most common languages. A worksheet gives the word in any language. */
const participantPattern =
	/^(participante?s?|teilnehmer(in(nen)?)?|partecipante|deelnemer|deltag[ae]re?|deltaker|osallistuja|uczestnik|участник|参加者|参与者)$/;

export const isAnonymousUploader = ({ platform, name }: Uploader): boolean =>
	platform === "moodle" && participantPattern.test(normalisedWords(name).join(""));

/** A person as named in a hand-in. */
export interface Author {
	readonly name: string;
	readonly number: string;
}

/**
 * Commas separate the members of a group, but `Holt, Mira` is one person. If the assignment is for one person, only
 * clear evidence makes a name a group.
 */
export function splitAuthors(typed: Author, isKnown: (name: string) => boolean, groupSize?: number): readonly Author[] {
	const names = splitNames(typed.name);
	const looksLikeGroup =
		groupSize === 1
			? fullNamesIn(typed.name).some(isKnown) || exceedsGroupSize(typed, groupSize)
			: names.some(isKnown) || names.every((name) => normalisedWords(name).length > 1);
	if (names.length < 2 || isKnown(typed.name) || !looksLikeGroup)
		return [{ name: typed.name, number: typed.number.trim() }];
	const numbers = splitNumbers(typed.number);
	return names.map((name, index) => ({ name, number: numbers.length === names.length ? (numbers[index] ?? "") : "" }));
}

/** Independent of the computer's locale. */
export const compareText = (a: string, b: string): number => (a < b ? -1 : Number(a > b));

export const nameSortKey = (name: string): string =>
	normalisedWords(name)
		.join(" ")
		.replaceAll(/\d+/g, (digits) => digits.padStart(10, "0"));
