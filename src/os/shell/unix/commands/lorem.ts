/** `lorem` prints a text of any size, for experiments with large files. Pure. */
import { parseSize } from "../../../../shared/text/sizes.ts";
import { contentFor } from "../../../common/content.ts";
import type { UnixCommand } from "../call.ts";

/** 100 blocks of the default size, which is the largest file. */
const sizeMax = { bytes: 1_638_400, text: "1600KB" } as const;
const lineLength = 44;

/** The most frequent word comes first. */
const vocabulary =
	`the of and a to in is it that one computer file machine user block copy rack never knows many work data
each runs fails when fire name server waits answer disk core task moves another network message slow fast reads
writes three two lost saved counts words`.split(/\s/);

/** A word for each value of a byte. As in real texts, the word of rank n occurs about 1/n as often as the first. */
function createWordTable(): readonly string[] {
	const byteValues = 256;
	const total = vocabulary.reduce((sum, _, rank) => sum + 1 / (rank + 1), 0);
	const table = vocabulary.flatMap((word, rank) =>
		Array<string>(Math.floor(byteValues / total / (rank + 1))).fill(word),
	);
	return [...table, ...vocabulary].slice(0, byteValues);
}

/** Every text is the beginning of the same longer one, and ends with a line end. */
function loremText(bytes: number): string {
	if (bytes === 0) return "";
	const table = createWordTable();
	const parts: string[] = [];
	let length = 0;
	let column = 0;
	// A word and its space have at least two bytes.
	for (const byte of contentFor("lorem", 0, Math.ceil(bytes / 2))) {
		const word = table[byte] as string;
		const isLineFull = column + word.length >= lineLength;
		parts.push(word, isLineFull ? "\n" : " ");
		column = isLineFull ? 0 : column + word.length + 1;
		length += word.length + 1;
		if (length >= bytes) break;
	}
	return `${parts.join("").slice(0, bytes - 1)}\n`;
}

export const lorem: UnixCommand = {
	word: "lorem",
	usage: "SIZE",
	means: `Prints made-up text of this size, up to ${sizeMax.text}. It is always the same text.`,
	example: "lorem 384KB > book.txt",
	argumentsMin: 1,
	argumentsMax: 1,
	run(call) {
		const [size = ""] = call.args;
		const bytes = parseSize(size.replace(/([KM])$/i, "$1B"));
		if (bytes === undefined) return call.refuseArgument(size, "a size is a whole number with B or KB, such as 384KB");
		if (bytes > sizeMax.bytes) call.refuseArgument(size, `too large; the maximum is ${sizeMax.text}`);
		return loremText(bytes);
	},
};
