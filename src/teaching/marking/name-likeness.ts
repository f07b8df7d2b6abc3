/** Rates how well two spellings fit one person. Good enough to confirm a student number, but not to find one. Pure. */
import { normalisedWords } from "./names.ts";

export const likeness = {
	none: 0,
	/** The first names have nothing in common, like `Bob` and `Robert`, or like those of siblings. */
	surname: 1,
	/** One first name is short for the other, or a name is left out. */
	shortForm: 2,
	/** Only the order, the accents or the transliteration differ. */
	same: 3,
} as const;

/** Letters that Unicode does not decompose into a base letter and an accent. */
const plainLetters = new Map(
	Object.entries({ ß: "ss", æ: "a", œ: "o", ø: "o", ł: "l", đ: "d", ð: "d", ı: "i", þ: "th" }),
);

/** `Müller`, `Mueller` and `Muller` are all `muller`. */
function foldedWords(name: string): readonly string[] {
	return normalisedWords(name).map((word) =>
		word.replaceAll(/[^a-z]/gu, (letter) => plainLetters.get(letter) ?? letter).replaceAll(/(?<=[aou])e|(?<=a)a/g, ""),
	);
}

/** The words before a comma, or else all but the first. */
function surnameWords(name: string): readonly string[] {
	const [beforeComma = "", afterComma] = name.split(",");
	return afterComma === undefined ? foldedWords(name).slice(1) : foldedWords(beforeComma);
}

const innerPartCharsMin = 3;

/** `tina` is a part of `christina`; `tom` has the initial and some further letters of `thomas`. */
function isShortFor(short: string, long: string): boolean {
	if (short.length >= innerPartCharsMin && long.includes(short)) return true;
	let matchedCount = 0;
	for (const letter of long) if (letter === short[matchedCount]) matchedCount++;
	return short[0] === long[0] && matchedCount === short.length;
}

/** @returns a value of `likeness` */
export function rateLikeness(first: string, second: string): number {
	const [wordsA, wordsB] = [foldedWords(first), foldedWords(second)];
	const [surnameA, surnameB] = [surnameWords(first), surnameWords(second)];
	const [lastA, lastB] = [surnameA.at(-1) ?? "", surnameB.at(-1) ?? ""];
	// A list may have the surname first, without a comma.
	if (!wordsB.includes(lastA) && !wordsA.includes(lastB)) return likeness.none;
	const onlyA = wordsA.filter((word) => !wordsB.includes(word));
	const onlyB = wordsB.filter((word) => !wordsA.includes(word));
	if (onlyA.length === 0 && onlyB.length === 0) return likeness.same;
	const hasShortForm = onlyA.some((a) => onlyB.some((b) => isShortFor(a, b) || isShortFor(b, a)));
	if (hasShortForm || onlyA.length === 0 || onlyB.length === 0) return likeness.shortForm;
	return surnameB.includes(lastA) || surnameA.includes(lastB) ? likeness.surname : likeness.none;
}
