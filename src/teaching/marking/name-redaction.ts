/**
 * Removes students' names, numbers and group names from free text, such as the signature of an answer or the header of
 * a program. A name that is also an ordinary word goes only where it is written like a name: elsewhere, the gap would
 * spoil the answer and reveal the name. Pure.
 */
import { type Author, normalisedWords } from "./names.ts";
import { answerDigest } from "./uploads.ts";

export interface RedactedAnswer {
	readonly answer: string;
	/** The digest of the text that the student wrote; absent if `answer` is that text. */
	readonly originalDigest?: string;
	readonly untimedAnswer?: string | undefined;
}

/** Identifies an answer, with or without its names, so that the teacher's marks outlast anonymous marking. */
export const digestOfAnswer = ({ answer, originalDigest, untimedAnswer }: RedactedAnswer): string =>
	untimedAnswer === undefined ? (originalDigest ?? answerDigest(answer)) : answerDigest(untimedAnswer);

/** A valid identifier, so that a program still parses. */
export const placeholder = "NAME";
/** A shorter number can be part of an answer. */
const numberCharsMin = 5;
const wordPattern = /[\p{L}\p{M}\p{N}]+(?:['’]\p{L}{2,})?/gu;
/** The parts of an identifier: `adaTimer2`. */
const partPattern = /\p{Lu}?[\p{Ll}\p{M}]+|\p{Lu}+(?!\p{Ll})|\p{N}+/gu;
/** Between the words of a name: `Ada Lovelace`, `Lovelace, Ada`, `ada.lovelace`, `ada_lovelace`. */
const gapPattern = /^(\.|[,_-]? {0,2})$/;
/** Chinese, Japanese and Korean names. */
const unspacedNamePattern = /^[\p{sc=Han}\p{sc=Hiragana}\p{sc=Katakana}\p{sc=Hangul}]{2,}$/u;

/** Parts of names that are also words of English, of programs or of the subject. Words of two letters all count too. */
const commonWords = new Set(
	`ack add all and are art bad ban bar base bell best big bill bin bit black block blue bond book bridge bright brown
	call can case chance chase cook cross dash dat date dawn day dean del den der dev die don drew due early else even
	ever false far fast few field fine for free good grace grant gray green group guy hall hand hard has hay head her
	high hill him his hop hope house job jobs just key king lamport lane last law lay lead lee let light line link little
	lock log long love low mai main major man many map mark marks master match max may men min minor more much nan near
	net new nice node noon north not now null old one our page park pass pat peer per ping pong pool port post power
	price prior promise put quick raft ran ray read real red rest rich ring rob rose round run said say see seed set
	sharp she short sign small son song soon south spring stone strong sum summer sun sure swift tan team ten test than
	the then tin ton too top true try two val van von wait wall was way weeks well west white will win winter wise won
	wood yet you young`.split(/\s+/),
);

const keyOf = (word: string): string => normalisedWords(word).join("");
const isCapitalised = (word: string): boolean => !/^\p{Ll}/u.test(word);

export const wordsIn = (text: string): ReadonlySet<string> => new Set(text.match(wordPattern));

/** Any two words of one person's name, joined in either order. */
function wordPairs({ name }: Author): readonly string[] {
	const words = normalisedWords(name);
	return words.flatMap((first, index) => words.flatMap((second, other) => (index === other ? [] : first + second)));
}

/** An initial identifies nobody. */
export function singleWords({ name, number }: Author): readonly string[] {
	return [
		...normalisedWords(name).filter((word) => /^\D{2}/.test(word)),
		...normalisedWords(number).filter((word) => word.length >= numberCharsMin),
	];
}

interface Word {
	readonly word: string;
	readonly key: string;
	readonly start: number;
	readonly end: number;
}

/** How clearly a word's place in the text marks it as a name. */
function placeOf(text: string, { word, start, end }: Word): "signature" | "name" | "other" {
	const before = text.slice(Math.max(0, start - 20), start);
	const after = text.slice(end, end + 20);
	if (!isCapitalised(word) || /\w\.$/.test(before) || /^(\.\w|[(<[_]| ?=)/.test(after)) return "other";
	const beginsSentence = /(^|[.!?:\n/*#"'`(–—-])\s*$/.test(before);
	const endsLine = /^[.!) \t]*($|\r?\n|\*\/)/.test(after);
	if (endsLine && (beginsSentence || /(,|\bby) *$/.test(before))) return "signature";
	return beginsSentence && !/^(['’]s\b| here\b)/.test(after) ? "other" : "name";
}

interface AnswerContext {
	/** Every spelling of the names of those who handed in. */
	readonly authors: readonly Author[];
	readonly groupNames: readonly string[];
	/** The words of the questions and the expected answers, as written. */
	readonly lessonWords: ReadonlySet<string>;
}

/** Groups are often named after the subject, so only the whole name goes, and only where it is written like one. */
function redactGroupName(text: string, name: string, lessonWords: ReadonlySet<string>): string {
	const words = [...(name.match(wordPattern) ?? [])];
	const isPlainWord = words.length === 1 && (name.length <= 2 || !/\p{L}/u.test(name) || commonWords.has(keyOf(name)));
	if (isPlainWord || words.every((word) => lessonWords.has(word))) return text;
	const pattern = new RegExp(`(?<![\\p{L}\\p{N}])${words.join("[ _&.-]{0,3}")}(?![\\p{L}\\p{N}])`, "giu");
	const isJoined = (found: string): boolean => words.length > 1 && !found.includes(" ");
	return text.replaceAll(pattern, (found) =>
		isCapitalised(found) || isJoined(found) || found === name ? placeholder : found,
	);
}

/** These scripts have no spaces that would end a word. */
function redactUnspacedNames(text: string, { name }: Author): string {
	return [name.replaceAll(" ", ""), ...name.split(/[ ,]/)]
		.filter((part) => unspacedNamePattern.test(part))
		.reduce((rest, part) => rest.replaceAll(part, placeholder), text);
}

export type NameRedactor = (text: string, context: AnswerContext) => string;

/**
 * A classmate's name counts only if it is capitalised, so that a made-up name cannot hide words in other answers.
 * @param classWords parts of names that other students use as ordinary words
 */
export function createNameRedactor(classmates: readonly Author[], classWords: ReadonlySet<string>): NameRedactor {
	const classPairs = new Set(classmates.flatMap(wordPairs));
	const classSingles = new Set(classmates.flatMap(singleWords));
	return (original, { authors, groupNames, lessonWords }) => {
		const ownPairs = new Set(authors.flatMap(wordPairs));
		const ownSingles = new Set(authors.flatMap(singleWords));
		const withoutGroups = groupNames.reduce((rest, name) => redactGroupName(rest, name, lessonWords), original);
		const text = authors.reduce(redactUnspacedNames, withoutGroups);
		const isOrdinary = (word: string, key = keyOf(word)): boolean =>
			key.length <= 2 || commonWords.has(key) || classWords.has(key) || lessonWords.has(key) || lessonWords.has(word);
		const isOwnName = (word: string): boolean => ownSingles.has(keyOf(word)) && !isOrdinary(word);
		const isPair = (key: string, parts: readonly string[]): boolean =>
			ownPairs.has(key) || (classPairs.has(key) && parts.every(isCapitalised));
		const isName = (found: Word): boolean => {
			const { word, key } = found;
			if (isOwnName(word) || (!isOrdinary(word) && isPair(key, [word]))) return true;
			if (!ownSingles.has(key)) return classSingles.has(key) && isCapitalised(word) && !isOrdinary(word);
			const place = placeOf(text, found);
			return place === "signature" || (place === "name" && !lessonWords.has(word) && word !== word.toUpperCase());
		};
		let redacted = "";
		let previous: Word | undefined;
		let shownPrevious = "";
		for (const { 0: word, index: start } of text.matchAll(wordPattern)) {
			const found = { word, key: keyOf(word), start, end: start + word.length };
			const gap = text.slice(previous?.end ?? 0, start);
			const pair = [previous?.word ?? "", word];
			// `do an election` by An Do.
			const isProse = gap === " " && pair.every((part) => !isCapitalised(part) && isOrdinary(part));
			if (previous !== undefined && gapPattern.test(gap) && !isProse && isPair(previous.key + found.key, pair))
				shownPrevious = placeholder;
			else {
				redacted += shownPrevious + gap;
				shownPrevious = isName(found)
					? placeholder
					: word.replaceAll(partPattern, (part) => (isOwnName(part) ? placeholder : part));
			}
			previous = found;
		}
		return redacted + shownPrevious + text.slice(previous?.end ?? 0);
	};
}
