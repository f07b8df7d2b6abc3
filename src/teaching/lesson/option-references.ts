/** Recognises options whose meaning depends on the order of a question's options, such as "Both A and B". Pure. */

export interface OptionList {
	readonly text: string;
	readonly options: readonly { readonly text: string }[];
	/** The options appear in this order. */
	readonly hasFixedOrder?: true | undefined;
}

/** Longer options are read only up to here, so that a hostile file cannot slow down the patterns. */
const scannedCharsMax = 200;
const plain = (text: string): string => text.slice(0, scannedCharsMax).replaceAll(/[*_`]/g, "").trim();

/** Whether an option refers to all the others, as "None of these" does. Such an option must stay last. */
export const refersToOtherOptions = ({ text }: { readonly text: string }): boolean =>
	/^(all|none|both|neither) of (these|them|the above)\b/i.test(text);

const noun = "(?:option|answer|choice|statement|alternative)s?";
const label = String.raw`\(?(?:[a-l]|1[0-2]|[1-9])\)?(?![\w-])`;
const ordinal = "(?:first|second|third|fourth|fifth|last|previous|preceding|next|following)";
const connectives = new Set(
	`all and are both but correct either except false is neither none nor not of only or right true wrong
	option options answer answers choice choices statement statements alternative alternatives`.split(/\s+/),
);

const labelPatterns = [
	new RegExp(`^(?:both|either|neither) ${label} (?:and|or|nor|&) ${label}`, "i"),
	new RegExp(String.raw`\b${noun} (?:\([a-l]\)|[b-l]\b|a(?=$|[,.]| (?:and|or|is)\b)|[1-9]\b(?! ?\w{4}))`, "i"),
];
const wordPatterns = [
	new RegExp(
		String.raw`\b${ordinal} (?:(?:two|three|four) |and (?:the )?${ordinal} )?(?:option|choice|alternative)s?\b`,
		"i",
	),
	new RegExp(
		String.raw`^(?:only |both )?(?:of )?the ${ordinal} (?:two|three|four|and (?:the )?${ordinal})(?: ${noun})?\.?$`,
		"i",
	),
	new RegExp(String.raw`\b(?:the|${noun}|as) (?:above|below)(?:$|[,.]| (?:is|are|but|except|and|${noun})\b)`, "i"),
];

const wordsOf = (text: string): readonly string[] => text.split(/[\s,.;&+/()]+/).filter((word) => word !== "");
const isLabel = (word: string): boolean => /^(?:[a-l]|1[0-2]|[1-9])$/i.test(word);

/** The letters or numbers by which an option names others. A letter on its own is a name, such as that of a node. */
function namedLabels(optionText: string): readonly string[] {
	const text = plain(optionText);
	const words = wordsOf(text);
	const hasOnlyLabels = words.length > 1 && words.every((word) => isLabel(word) || connectives.has(word.toLowerCase()));
	const labels = words.filter(isLabel);
	// "1.5", "Only 2" and "2 of 3" are quantities.
	const isQuantity = /\d/.test(text) && (labels.length < 2 || !/\b(and|n?or)\b|&/i.test(text));
	if (hasOnlyLabels && !isQuantity) return labels;
	return labelPatterns.flatMap((pattern) => wordsOf(pattern.exec(text)?.[0] ?? "").filter(isLabel));
}

/** A single "None of the above" at the end means the same after any shuffle. */
export function namesPositions({ options }: Pick<OptionList, "options">): boolean {
	return options.some((option, index) => {
		const isClosing = refersToOtherOptions(option) && index === options.length - 1;
		const isOnlyClosing = isClosing && (options.length === 3 || !/^(both|neither)/i.test(option.text));
		const hasWords = !isOnlyClosing && wordPatterns.some((pattern) => pattern.test(plain(option.text)));
		const isAboveAnother = isClosing && /above/i.test(option.text) && options.slice(0, -1).some(refersToOtherOptions);
		return hasWords || isAboveAnother || namedLabels(option.text).length > 0;
	});
}

const letters = "ABCDEFGHIJKL";
export type LabelStyle = "ABC" | "abc" | "123";

/**
 * How to label the options, so that "Both A and B" can be read. Null if no option names a label, if the author has
 * typed the labels, or if the letters are names: of nodes in the question, or as in "Only A", "Only B", "A and B".
 */
export function labelStyleOf({ text, options }: OptionList): LabelStyle | null {
	const named = options.map((option) => namedLabels(option.text));
	const labels = named.flat();
	const [first] = labels;
	if (first === undefined) return null;
	const isNumbered = /\d/.test(first);
	const isPosition = (each: string): boolean =>
		named[isNumbered ? Number(each) - 1 : letters.indexOf(each.toUpperCase())]?.length === 0;
	const otherTexts = [text, ...options.flatMap((option, index) => (named[index]?.length === 0 ? option.text : []))];
	const otherWords = otherTexts.flatMap((each) => each.split(/[^\w-]+/));
	const isName = (each: string): boolean => !/^[aA\d]/.test(each) && otherWords.includes(each);
	if (isNumbered && otherTexts.slice(1).some((each) => /^\d/.test(each))) return null;
	const hasOwnLabels = /^\(?[aA1](?:[).:]\s|$)/.test(plain(options[0]?.text ?? ""));
	if (hasOwnLabels || !labels.every(isPosition) || labels.some(isName)) return null;
	if (isNumbered) return "123";
	return first === first.toUpperCase() ? "ABC" : "abc";
}

export function optionLabel(style: LabelStyle, position: number): string {
	if (style === "123") return String(position + 1);
	return (style === "ABC" ? letters : letters.toLowerCase()).charAt(position);
}
