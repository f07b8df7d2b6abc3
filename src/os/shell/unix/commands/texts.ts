/** The commands that print texts on the user's own node: echo, cat, head, tail. Pure. */
import type { Task } from "../../../../core/node-api.ts";
import { type Call, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";
import { convertTexts, type Operand, openOperands, readOperand } from "./inputs.ts";

const defaultLineCount = "10";
const escapes: { readonly [letter: string]: string } = { n: "\n", t: "\t", "\\": "\\" };
/** The other letters that have a meaning after a backslash in bash. */
const foreignEscape = /[abceEfruUvx0]/;

function echoText(call: Call): string {
	const firstWord = call.args.findIndex((word) => !/^-[neE]+$/.test(word));
	const optionCount = firstWord < 0 ? call.args.length : firstWord;
	const letters = call.args.slice(0, optionCount).join("");
	const replaceEscape = (sequence: string, letter: string): string => {
		if (foreignEscape.test(letter)) call.decline(`${sequence} is not supported; -e knows \\n, \\t and \\\\`);
		return escapes[letter] ?? sequence;
	};
	const hasEscapes = letters.lastIndexOf("e") > letters.lastIndexOf("E");
	const words = call.args
		.slice(optionCount)
		.map((word) => (hasEscapes ? word.replace(/\\(.)/gu, replaceEscape) : word));
	return words.join(" ") + (letters.includes("n") ? "" : "\n");
}

export const echo: UnixCommand = {
	word: "echo",
	usage: "[-n] [-e] TEXT",
	means: "Prints a text. With -e, \\n begins a new line; with -n, the line does not end.",
	example: "echo milk and eggs > notes.txt",
	options: "raw",
	takesText: true,
	argumentsMax: unlimited,
	check: echoText,
	run: echoText,
};

export const cat: UnixCommand = {
	word: "cat",
	usage: "FILE...",
	means: "Prints files.",
	argumentsMax: unlimited,
	run(call) {
		if (call.args.length === 0 && call.streams.input === null)
			call.decline(
				"cannot read from the keyboard; name a file, or write one with echo TEXT > FILE or cat > FILE <<END",
			);
		return convertTexts(call, (text) => text);
	},
};

const printsSomeLines = {
	usage: "[-n LINES] [FILE...]",
	options: { n: "this many lines; -3 is short for -n 3" },
	valueOptions: "n",
	argumentsMax: unlimited,
} as const;

function readLineCount(call: Call, pattern: RegExp): string {
	const count = call.valueOf("n") ?? defaultLineCount;
	if (pattern.test(count)) return count;
	const problem = `${shown(count)} is not a supported number of lines`;
	return /^\s*[-+]?\d/.test(count) ? call.decline(problem) : call.refuse(problem);
}

/** With their line ends. */
const splitLines = (text: string): readonly string[] => text.match(/[^\n]*\n|[^\n]+/g) ?? [];

function* printParts(call: Call, printPart: (operand: Operand) => Task): Task<string> {
	let gap = "";
	for (const operand of yield* openOperands(call)) {
		if (call.args.length > 1 && operand.kind !== "missing") {
			call.print(`${gap}==> ${operand.name === "-" ? "standard input" : operand.name} <==\n`);
			gap = "\n";
		}
		yield* printPart(operand);
	}
	return "";
}

const readHeadCount = (call: Call): number => Number(readLineCount(call, /^\d+$/));

export const head: UnixCommand = {
	...printsSomeLines,
	word: "head",
	means: "Prints the first ten lines.",
	check: readHeadCount,
	run(call) {
		const count = readHeadCount(call);
		return printParts(call, function* (operand) {
			if (count === 0 && operand.kind !== "missing") return;
			const text = (yield* readOperand(call, operand)) ?? "";
			const part = splitLines(text).slice(0, count).join("");
			call.print(part);
			// GNU head seeks back in a file. What it has read from a pipe is lost.
			if (operand.kind === "stream" && operand.input.isFile) operand.input.rest = text.slice(part.length);
		});
	},
};

function readTailCount(call: Call): string {
	const text = readLineCount(call, /^\+?\d+$/);
	const [first = ""] = call.args;
	if (/^\+\d/.test(first)) call.unsupported(`write -n ${shown(first)}`);
	if (call.hasShortCount && call.args.length > 1) call.refuse(`with several files, write -n ${shown(text)}`);
	return text;
}

export const tail: UnixCommand = {
	...printsSomeLines,
	word: "tail",
	means: "Prints the last ten lines. With -n +2, it begins at the second line.",
	check: readTailCount,
	run(call) {
		const text = readTailCount(call);
		const count = Number(text);
		const isFromStart = text.startsWith("+");
		// GNU tail then opens no file.
		if (count === 0 && !isFromStart) return "";
		return printParts(call, function* (operand) {
			const lines = splitLines((yield* readOperand(call, operand)) ?? "");
			call.print(lines.slice(Math.max(0, isFromStart ? count - 1 : lines.length - count)).join(""));
		});
	},
};
