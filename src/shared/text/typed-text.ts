/**
 * Tolerant handling of text that users type or paste: normalises Unicode spaces, hyphens, line endings and unit
 * spellings, splits text into content lines, and builds error hints for look-alike characters and misformatted numbers.
 * Pure.
 */

/** Line endings other than LF and CR LF. */
const lineEnds = /\r(?!\n)|[\v\f\u0085\u2028\u2029]/g;
/** Fixed-width and non-breaking spaces. */
const spaces = /[\u00a0\u1680\u2000-\u200a\u202f\u205f\u3000]/g;
/** Typographic hyphens and the minus sign. */
const hyphens = /[\u2010\u2011\u2212]/g;
/** Zero-width characters, which often come with text copied from web pages and messengers. */
const invisible = /[\u00ad\u200b\u200e\u200f\u202a-\u202e\u2060\u2066-\u2069\ufeff]/g;

export interface NormalisedText {
	readonly text: string;
	/** Maps an offset in `text` to the offset in the original. */
	originalOffset(offset: number): number;
}

/** Converts exotic line endings to LF, preserving CR LF and the length of the text. */
export function normaliseLineEnds(text: string): string {
	return text.replace(lineEnds, "\n");
}

/** Normalises spaces, hyphens and line endings, and removes invisible characters. */
export function normaliseText(original: string): NormalisedText {
	const removedOffsets = [...original.matchAll(invisible)].map(({ index }) => index);
	const text = normaliseLine(normaliseLineEnds(original));
	if (removedOffsets.length === 0) return { text, originalOffset: (offset) => offset };
	return {
		text,
		originalOffset(offset) {
			let adjustedOffset = offset;
			for (const position of removedOffsets) {
				if (position > adjustedOffset) break;
				adjustedOffset++;
			}
			return adjustedOffset;
		},
	};
}

/** Like `normaliseText`, for a single line. */
export function normaliseLine(line: string): string {
	return line.replace(spaces, " ").replace(hyphens, "-").replace(invisible, "");
}

/**
 * Writes the characters that normalisation would change as `\uXXXX`. For a command whose only such characters are in a
 * quoted text, which must stay as it was typed.
 */
export function escapeNormalised(line: string): string {
	const toEscape = (character: string): string => `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}`;
	return [lineEnds, spaces, hyphens, invisible].reduce((text, pattern) => text.replace(pattern, toEscape), line);
}

interface LookAlike {
	readonly characters: string;
	readonly name: string;
	/** Either one replacement for all `characters`, or one for each. */
	readonly replacement: string | readonly string[];
}

const lookAlikes: readonly LookAlike[] = [
	{ characters: "“”„‟«»″", name: "a curly quotation mark", replacement: '"' },
	{ characters: "‘’‚‛‹›′´", name: "a curly apostrophe", replacement: "'" },
	{ characters: "‒–—―", name: "a long dash", replacement: "-" },
	{ characters: "•·◦▪‣●○", name: "a bullet", replacement: "-" },
	{ characters: "…", name: "an ellipsis", replacement: "..." },
	{ characters: "×", name: "a multiplication sign", replacement: "x" },
	{ characters: "→⇒➔➝", name: "an arrow", replacement: "->" },
	{ characters: "≤≥≠", name: "a mathematical sign", replacement: ["<=", ">=", "!="] },
	{ characters: "АВЕКМНОРСТУХаеорсухіј", name: "a Cyrillic letter", replacement: [..."ABEKMHOPCTYXaeopcyxij"] },
	{ characters: "ΑΒΕΖΗΙΚΜΝΟΡΤΥΧο", name: "a Greek letter", replacement: [..."ABEZHIKMNOPTYXo"] },
];

/** A probably mistyped character and its offset. */
export interface Typo {
	readonly at: number;
	/** For example `"–" is a long dash; type - instead`. */
	readonly message: string;
}

/** Converts a full-width character, as typed on East Asian keyboards, to ASCII. */
function fromFullWidth(character: string): string | undefined {
	const code = character.charCodeAt(0);
	return code >= 0xff01 && code <= 0xff5e ? String.fromCharCode(code - 0xfee0) : undefined;
}

function explainLookAlike(character: string): string | undefined {
	const ascii = fromFullWidth(character);
	if (ascii !== undefined) return `"${character}" is a full-width character; type ${ascii} instead`;
	for (const { characters, name, replacement } of lookAlikes) {
		const index = characters.indexOf(character);
		if (index >= 0)
			return `"${character}" is ${name}; type ${typeof replacement === "string" ? replacement : replacement[index]} instead`;
	}
	return undefined;
}

/** Finds the first probably mistyped character in a rejected text. */
export function findTypo(text: string): Typo | undefined {
	for (let at = 0; at < text.length; at++) {
		const character = text[at] as string;
		if (character > "~") {
			const message = explainLookAlike(character);
			if (message !== undefined) return { at, message };
		}
		if (character === "," && /^\d,\d/.test(text.slice(Math.max(0, at - 1), at + 2)))
			return { at, message: commaMessage(text, at) };
	}
	return undefined;
}

/** A comma is a decimal separator in some locales (`1,5`) and a thousands separator in others (`1,000`). */
function commaMessage(text: string, at: number): string {
	const digitsBefore = /\d+$/.exec(text.slice(0, at))?.[0] ?? "";
	const groups = /^(?:,\d{3})+(?!\d)/.exec(text.slice(at))?.[0];
	if (groups !== undefined && digitsBefore !== "0")
		return `"," between digits; type ${digitsBefore}${groups.replaceAll(",", "")} for thousands, or a point for a fraction`;
	const digitsAfter = /^\d+/.exec(text.slice(at + 1))?.[0] ?? "";
	return `"," in a number; type a point instead: ${digitsBefore}.${digitsAfter}`;
}

/** Suffix for an error message, such as ` ("–" is a long dash; type - instead)`, or empty. */
export function typoHint(text: string): string {
	const typo = findTypo(text);
	return typo === undefined ? "" : ` (${typo.message})`;
}

/** Splits a text into lines, omitting blank lines and `#` comments. */
export function contentLines(text: string): readonly string[] {
	return normaliseLineEnds(text)
		.split(/\r?\n/)
		.filter((line) => !/^\s*(#|$)/.test(line));
}

/** Hint for a number with digit separators, such as `; type 1000`, or empty. */
function digitsHint(text: string): string {
	return /^[+-]?[1-9]\d{0,2}(?:[ _'’.]\d{3})+$/.test(text) ? `; type ${text.replace(/[ _'’.]/g, "")}` : "";
}

/** Hint for a number that a file contains as a string, or empty. */
export function numberHint(value: unknown): string {
	if (typeof value !== "string") return "";
	const digits = digitsHint(value);
	if (digits !== "") return digits;
	return /^[+-]?\d+(?:\.\d+)?$/.test(value) ? `; type ${value} without quotation marks` : "";
}

/** `1.000` parses as one, but was probably meant as a thousand. */
export function isAmbiguousNumber(text: string): boolean {
	return /^[+-]?[1-9]\d{0,2}(\.000)+$/.test(text);
}

/** Replaces the long dashes that word processors make of hyphens. For names and numbers, not for prose. */
export function normaliseDashes(text: string): string {
	return text.replace(/[‒–—―]/g, "-");
}

/** Groups of three digits. A single point or comma could be a decimal separator, so those need two groups. */
const groupedDigits = /^[1-9]\d{0,2}(?:([ _'’])\d{3}(?:\1\d{3})*|([.,])\d{3}(?:\2\d{3})+)(?![\d.,])/;
/** `1,000` and `12,500` are ambiguous; `0,125`, `1,5` and `1234,567` are not. */
const decimalComma = /^(?![1-9]\d{0,2},\d{3}(?!\d))(\d+),(\d+)(?![\d.,])/;

/**
 * Rewrites the number at the start of a text where its meaning is certain: `–2s` as `-2s`, `0,5s` as `0.5s`, `.5` as
 * `0.5`, `10 000` as `10000` and `4×` as `4x`. Returns other text, including the ambiguous `1,000`, unchanged.
 */
export function normaliseNumber(text: string): string {
	const [, sign, rest] = /^([+‒–—―-]?)(\.?\d.*)$/s.exec(text) ?? [];
	if (sign === undefined || rest === undefined) return text;
	const number = rest.replace(groupedDigits, (digits) => digits.replace(/\D/g, "")).replace(decimalComma, "$1.$2");
	return normaliseDashes(sign) + number.replace(/^\./, "0.").replace(/×$/, "x");
}

/**
 * Parses a number as `normaliseNumber` reads it; undefined for other text and for the ambiguous `1,000` and `1.000`.
 */
export function tryParseNumber(text: string): number | undefined {
	const number = normaliseNumber(text.trim());
	const isNumber =
		/^[+-]?\d+(\.\d+)?(e[+-]?\d+)?$/.test(number) && !isAmbiguousNumber(number) && Number.isFinite(Number(number));
	return isNumber ? Number(number) : undefined;
}

/** Canonical unit spellings in labs, commands and settings. */
const units = [
	"us",
	"ms",
	"s",
	"min",
	"h",
	"d",
	"%",
	"ppm",
	"x",
	"bit/s",
	"kbit/s",
	"Mbit/s",
	"Gbit/s",
	"B",
	"kB",
	"MB",
	"GB",
	"KiB",
	"MiB",
	"GiB",
];
const rates = ["B/s", "kB/s", "MB/s", "GB/s", "KiB/s", "MiB/s", "GiB/s"];
const unitsByLowerCase = new Map([...units, ...rates].map((unit) => [unit.toLowerCase(), unit]));

/** Case-insensitive unit lookup. Rejects a lower-case b in byte units, because it may mean bits. */
function canonicalUnit(unitText: string): string | undefined {
	const unit = unitsByLowerCase.get(unitText.toLowerCase().replace(/[µμ]/g, "u"));
	const isBytes = unit !== undefined && /^[kMG]?B/.test(unit);
	return isBytes && !unitText.includes("B") ? undefined : unit;
}

/** Normalises `10 S` and `10 s` to `10s`; returns other text unchanged. */
export function normaliseQuantity(text: string): string {
	const [, number, unitText] =
		/^\s*([+-]?(?:\d+(?:\.\d+)?|\.\d+)(?:e[+-]?\d+)?)\s*([a-zµμ%]+(?:\/s)?)\s*$/i.exec(text) ?? [];
	const unit = unitText === undefined ? undefined : canonicalUnit(unitText);
	return unit === undefined ? text : `${number}${unit}`;
}
