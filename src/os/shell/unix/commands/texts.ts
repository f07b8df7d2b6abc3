/** The commands that print texts on the user's own node: echo, cat, head, tail, sort. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { compareCodePoints, decodeUtf8 } from "../../../common/utf8.ts";
import { linesOf } from "../../../jobs/filters.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";
import { formatSize } from "./sizes.ts";

/** All that one command reads is held in memory. */
const inputBytesMax = 4_194_304;
const defaultLineCount = "10";
const escapes: { readonly [letter: string]: string } = { n: "\n", t: "\t", "\\": "\\" };

export const echo: UnixCommand = {
	word: "echo",
	usage: "[-n] [-e] TEXT",
	means: "Prints a text. With -e, \\n begins a new line; with -n, the line does not end.",
	example: "echo milk and eggs > notes.txt",
	options: "raw",
	argumentsMax: unlimited,
	run(call) {
		const words = [...call.args];
		let letters = "";
		while (/^-[neE]+$/.test(words[0] ?? "")) letters += words.shift();
		const text = words.join(" ");
		const replaceEscape = (sequence: string, letter: string): string =>
			escapes[letter] ?? call.refuse(`${sequence} is not supported; -e knows \\n, \\t and \\\\`);
		const hasEscapes = letters.lastIndexOf("e") > letters.lastIndexOf("E");
		return (hasEscapes ? text.replace(/\\(.)/gu, replaceEscape) : text) + (letters.includes("n") ? "" : "\n");
	},
};

/** The texts of the files that are named, or else the one from the pipe. */
function* readTexts(call: Call): Task<readonly string[]> {
	if (call.args.length === 0) return [call.requireInput()];
	const files = yield* call.locateFiles(call.args);
	if (files.reduce((sum, { bytes }) => sum + bytes, 0) > inputBytesMax)
		call.refuse(`the files are too large together; the maximum is ${formatSize(inputBytesMax)}`);
	const texts: string[] = [];
	for (const { name, path } of files) {
		call.focus(name);
		texts.push(decodeUtf8(yield* call.system.read(path)));
	}
	return texts;
}

export const cat: UnixCommand = {
	word: "cat",
	usage: "FILE...",
	means: "Prints files.",
	argumentsMax: unlimited,
	*run(call) {
		return (yield* readTexts(call)).join("");
	},
};

/** @param select gets the lines with their line ends, and the value of `-n` */
function partOfText(
	command: Pick<UnixCommand, "word" | "means">,
	countPattern: RegExp,
	select: (lines: readonly string[], count: string) => readonly string[],
): UnixCommand {
	return {
		...command,
		usage: "[-n LINES] [FILE...]",
		options: { n: "this many lines instead of ten; -3 is short for -n 3" },
		valueOption: "n",
		argumentsMax: unlimited,
		*run(call) {
			const count = call.valueOf("n") ?? defaultLineCount;
			if (!countPattern.test(count)) call.refuse(`${shown(count)} is not a supported number of lines`);
			const parts = (yield* readTexts(call)).map((text) =>
				select(text.match(/[^\n]*\n|[^\n]+/g) ?? [], count).join(""),
			);
			return parts.length === 1
				? parts.join("")
				: parts.map((part, index) => `==> ${call.args[index]} <==\n${part}`).join("\n");
		},
	};
}

export const head = partOfText({ word: "head", means: "Prints the first ten lines." }, /^\d+$/, (lines, count) =>
	lines.slice(0, Number(count)),
);

export const tail = partOfText({ word: "tail", means: "Prints the last ten lines." }, /^\+?\d+$/, (lines, count) =>
	lines.slice(Math.max(0, count.startsWith("+") ? Number(count) - 1 : lines.length - Number(count))),
);

/** As in Unix, a line that does not begin with a number counts as 0. */
function leadingNumber(line: string): number {
	return Number(/^[ \t]*(-?(\d+\.?\d*|\.\d+))/.exec(line)?.[1] ?? 0);
}

export const sort: UnixCommand = {
	word: "sort",
	usage: "[-n] [-r] [-u] [FILE...]",
	means: "Sorts lines by their characters' codes, so capitals come first.",
	options: { n: "by the number at their start", r: "in reverse order", u: "equal lines only once" },
	argumentsMax: unlimited,
	*run(call) {
		const compareKeys = call.has("n")
			? (a: string, b: string): number => Math.sign(leadingNumber(a) - leadingNumber(b)) || 0
			: compareCodePoints;
		const isUnique = call.has("u");
		const direction = call.has("r") ? -1 : 1;
		const lines = (yield* readTexts(call))
			.flatMap(linesOf)
			.sort((a, b) => direction * (compareKeys(a, b) || (isUnique ? 0 : compareCodePoints(a, b))));
		const isFirst = (line: string, index: number): boolean =>
			index === 0 || compareKeys(lines[index - 1] as string, line) !== 0;
		return textOfLines(isUnique ? lines.filter(isFirst) : lines);
	},
};
