/** Finds the targets in a check as it is written, with its parameters and without a plan. Pure. */

export interface Word {
	readonly from: number;
	readonly to: number;
	readonly text: string;
	/** The grammar allows exactly one target here. */
	readonly isSingle?: boolean;
}

/**
 * The tokens of the command and check grammars. The scanner cannot be used here, because it splits `${victim}` at the
 * braces.
 */
const wordPattern = /"(?:[^"\\]|\\.)*"|[“”„][^“”„"]*[“”]|[<>=!≤≥≠]+|(?:\$\{[^{}]*\}|(?!->)[^\s,{}"<>=!#→≤≥≠])+/g;

export function wordsOf(line: string): readonly Word[] {
	const spaced = line.replaceAll("->", "  ");
	return [...spaced.matchAll(wordPattern)].map(({ 0: text, index }) => ({
		text,
		from: index,
		to: index + text.length,
	}));
}

const listStartPattern = /^(of|at|to|from|requestsTo|crash|restart|boot|pause|resume|=)$/;
const listEndPattern = /^(after|before|between|over|and|because|with|wait|then)$|^[<>=!≤≥≠+-]/;

export function checkTargets(words: readonly Word[]): readonly Word[] {
	if (words[0]?.text === "time") return checkTargets(words.slice(/^(first|last)$/.test(words[2]?.text ?? "") ? 3 : 2));
	// After these subjects, `of` introduces a span.
	const hasSpan = /^(errors?|throughput|p\d.*)$/.test(words[0]?.text ?? "") && words[1]?.text === "of";
	let isInList = false;
	return words.slice(hasSpan ? 3 : 0).filter(({ text }, index, all) => {
		if (text === "leader" && all[index + 1]?.text === "of") return false;
		const startsList = listStartPattern.test(text);
		if (startsList || listEndPattern.test(text)) isInList = startsList;
		return isInList && !startsList;
	});
}
