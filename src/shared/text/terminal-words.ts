/** Splits a line for a laptop's shell into words. Pure. */

export interface Token {
	readonly text: string;
	/** Text in quotes is never an option. */
	readonly isQuoted: boolean;
}

/** @returns the words of a line, `"two words"` being one; undefined when a closing quotation mark is missing */
export function splitWords(line: string): Token[] | undefined {
	if ((line.split('"').length - 1) % 2 === 1) return undefined;
	return [...line.matchAll(/"([^"]*)"|([^\s"]+)/g)].map(([, quoted, plain]) => ({
		text: quoted ?? plain ?? "",
		isQuoted: quoted !== undefined,
	}));
}

/** The command and the arguments of a valid line, without its options. */
export function plainWordsOf(line: string): readonly string[] {
	const words: string[] = [];
	let isValueNext = false;
	for (const { text, isQuoted } of splitWords(line) ?? []) {
		const isOption = !isQuoted && text.startsWith("--");
		if (!isOption && !isValueNext) words.push(text);
		isValueNext = isOption && !text.includes("=");
	}
	return words;
}
