/** The commands that print texts on the user's own node: echo, cat, head, tail, sort. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { textOfBytes } from "../../../common/byte-text.ts";
import { compareCodePoints } from "../../../common/utf8.ts";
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
	takesText: true,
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
		texts.push(textOfBytes(yield* call.system.read(path)));
	}
	return texts;
}

export const cat: UnixCommand = {
	word: "cat",
	usage: "FILE...",
	means: "Prints files.",
	argumentsMax: unlimited,
	*run(call) {
		if (call.args.length === 0 && call.streams.input === null)
			call.refuse("cannot read from the keyboard; name a file, or write one with echo TEXT > FILE");
		return (yield* readTexts(call)).join("");
	},
};

const printsSomeLines = {
	usage: "[-n LINES] [FILE...]",
	options: { n: "this many lines; -3 is short for -n 3" },
	valueOption: "n",
	argumentsMax: unlimited,
} as const;

function readLineCount(call: Call, pattern: RegExp): string {
	const count = call.valueOf("n") ?? defaultLineCount;
	return pattern.test(count) ? count : call.refuse(`${shown(count)} is not a supported number of lines`);
}

/** @param select gets the lines of each text, with their line ends */
function* printParts(call: Call, select: (lines: readonly string[]) => readonly string[]): Task<string> {
	const parts = (yield* readTexts(call)).map((text) => select(text.match(/[^\n]*\n|[^\n]+/g) ?? []).join(""));
	if (parts.length === 1) return parts.join("");
	return parts.map((part, index) => `==> ${call.args[index]} <==\n${part}`).join("\n");
}

export const head: UnixCommand = {
	...printsSomeLines,
	word: "head",
	means: "Prints the first ten lines.",
	run(call) {
		const count = Number(readLineCount(call, /^\d+$/));
		return printParts(call, (lines) => lines.slice(0, count));
	},
};

export const tail: UnixCommand = {
	...printsSomeLines,
	word: "tail",
	means: "Prints the last ten lines.",
	*run(call) {
		const text = readLineCount(call, /^\+?\d+$/);
		const count = Number(text);
		if (call.hasShortCount && call.args.length > 1) call.refuse(`with several files, write -n ${shown(text)}`);
		if (text.startsWith("+")) return yield* printParts(call, (lines) => lines.slice(Math.max(0, count - 1)));
		const output = yield* printParts(call, (lines) => lines.slice(Math.max(0, lines.length - count)));
		// GNU tail then leaves out the headings too.
		return count === 0 ? "" : output;
	},
};

interface SortedLine {
	readonly text: string;
	/** The number at its start, or 0. It stays a text, because a long one would be rounded. */
	readonly sign: number;
	readonly whole: string;
	readonly fraction: string;
}

function withNumber(text: string): SortedLine {
	const [, minus, whole = "", fraction = ""] = /^[ \t]*(-?)0*(\d*)(?:\.(\d*[1-9]))?/.exec(text) ?? [];
	if (whole === "" && fraction === "") return { text, sign: 0, whole, fraction };
	return { text, sign: minus === "-" ? -1 : 1, whole, fraction };
}

function compareNumbers(a: SortedLine, b: SortedLine): number {
	if (a.sign !== b.sign) return a.sign - b.sign;
	const byWhole = a.whole.length - b.whole.length || compareCodePoints(a.whole, b.whole);
	return a.sign * (byWhole || compareCodePoints(a.fraction, b.fraction));
}

function compareTexts(a: SortedLine, b: SortedLine): number {
	return compareCodePoints(a.text, b.text);
}

export const sort: UnixCommand = {
	word: "sort",
	usage: "[-n] [-r] [-u] [FILE...]",
	means: "Sorts lines by their characters' codes, so capitals come first.",
	options: { n: "by the number at their start", r: "in reverse order", u: "equal lines only once" },
	argumentsMax: unlimited,
	*run(call) {
		const compareKeys = call.has("n") ? compareNumbers : compareTexts;
		const isUnique = call.has("u");
		const direction = call.has("r") ? -1 : 1;
		const lines = (yield* readTexts(call))
			.flatMap(linesOf)
			.map(withNumber)
			.sort((a, b) => direction * (compareKeys(a, b) || (isUnique ? 0 : compareTexts(a, b))));
		const isFirst = (line: SortedLine, index: number): boolean =>
			index === 0 || compareKeys(lines[index - 1] as SortedLine, line) !== 0;
		return textOfLines((isUnique ? lines.filter(isFirst) : lines).map(({ text }) => text));
	},
};
