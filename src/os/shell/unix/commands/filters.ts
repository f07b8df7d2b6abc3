/**
 * The commands that count and search: wc, grep, words. With files they start a process, whose tasks run beside the
 * blocks. After a pipe, the user's own node does all the work. Pure.
 */
import type { Task } from "../../../../core/node-api.ts";
import { required } from "../../../../shared/errors.ts";
import { bytesOfText } from "../../../common/byte-text.ts";
import { compareCodePoints } from "../../../common/utf8.ts";
import { addTallies, type Filter, type Tally, tallyText } from "../../../jobs/filters.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import type { Process } from "../system.ts";

interface Counted {
	/** Null for the text from a pipe. */
	readonly name: string | null;
	readonly bytes: number;
	readonly tally: Tally;
}

interface FilterCommand extends Omit<UnixCommand, "run" | "start"> {
	prepare(call: Call): { readonly filter: Filter; readonly fileNames: readonly string[] };
	format(call: Call, inputs: readonly Counted[]): string;
}

function toCommand({ prepare, format, ...command }: FilterCommand): UnixCommand {
	function* start(call: Call): Task<Process<string>> {
		const { filter, fileNames } = prepare(call);
		if (fileNames.length === 0) call.refuseWithUsage("name a file");
		const files = yield* call.locateFiles(fileNames);
		const paths = files.map(({ path }) => path);
		const process = yield* call.system.startFilter(filter, paths);
		return {
			pid: process.pid,
			*result() {
				const tallies = yield* process.result();
				const inputs = files.map((file, index) => ({ ...file, tally: required(tallies[index], "a file's tally") }));
				return format(call, inputs);
			},
		};
	}
	function* run(call: Call): Task<string> {
		const { filter, fileNames } = prepare(call);
		if (fileNames.length > 0) return yield* (yield* start(call)).result();
		const text = call.requireInput();
		const bytes = bytesOfText(text).length;
		yield* call.system.computeLocally(bytes);
		return format(call, [{ name: null, bytes, tally: tallyText(filter, text) }]);
	}
	return { ...command, argumentsMax: unlimited, start, run };
}

/** GNU wc does not know the size of a pipe, and leaves this much room. */
const pipeColumnWidth = 7;

function formatCounts(call: Call, inputs: readonly Counted[]): string {
	const chosen = (["l", "w", "m", "c"] as const).filter((letter) => call.has(letter));
	const letters = chosen.length === 0 ? (["l", "w", "c"] as const) : chosen;
	const total: Counted = {
		name: "total",
		bytes: inputs.reduce((sum, { bytes }) => sum + bytes, 0),
		tally: addTallies(inputs.map(({ tally }) => tally)),
	};
	const columnWidth = inputs[0]?.name === null ? pipeColumnWidth : String(total.bytes).length;
	const width = letters.length === 1 && inputs.length === 1 ? 0 : columnWidth;
	const formatRow = ({ name, bytes, tally }: Counted): string => {
		const counts = { l: tally.lines, w: tally.words, m: tally.characters, c: bytes };
		const cells = letters.map((letter) => String(counts[letter]).padStart(width));
		return (name === null ? cells : [...cells, name]).join(" ");
	};
	return textOfLines((inputs.length > 1 ? [...inputs, total] : inputs).map(formatRow));
}

export const wc = toCommand({
	word: "wc",
	usage: "[-l] [-w] [-c] [-m] [FILE...]",
	means: "Counts lines, words and bytes.",
	example: "wc book.txt",
	options: { l: "the lines", w: "the words", c: "the bytes", m: "the characters" },
	prepare: ({ args }) => ({ filter: { name: "wc", pattern: "", flags: "" }, fileNames: args }),
	format: formatCounts,
});

/** With a meaning in basic or in extended regular expressions. */
const specialCharacter = /[.*[\]^$\\|+?(){}]/;

function formatMatches(call: Call, inputs: readonly Counted[]): string {
	const lines = inputs.flatMap(({ name, tally }) => {
		const prefix = inputs.length > 1 ? `${name}:` : "";
		if (call.has("c")) return [prefix + tally.matchCount];
		return tally.matches.map(([number, line]) => (call.has("n") ? `${prefix}${number}:${line}` : prefix + line));
	});
	return textOfLines(lines);
}

export const grep = toCommand({
	word: "grep",
	usage: "[-i] [-c] [-n] [-v] [-F] TEXT [FILE...]",
	means: "Prints the lines that contain a text. It has no regular expressions.",
	example: "grep -c fire book.txt",
	options: {
		i: "capitals do not matter",
		c: "only the number of lines",
		n: "with line numbers",
		v: "the lines without the text",
		F: ". and * and the like are plain text",
	},
	argumentsMin: 1,
	prepare(call) {
		const [pattern = "", ...fileNames] = call.args;
		const [special] = specialCharacter.exec(pattern) ?? [];
		if (special !== undefined && !call.has("F"))
			call.refuse(`regular expressions are not supported; use grep -F to search for a text with ${special}`);
		const flags = ["i", "c", "v"].filter((letter) => call.has(letter)).join("");
		return { filter: { name: "grep", pattern, flags }, fileNames };
	},
	format: formatMatches,
});

function formatWordCounts(_call: Call, inputs: readonly Counted[]): string {
	const { wordCounts } = addTallies(inputs.map(({ tally }) => tally));
	const sorted = wordCounts.toSorted(([a, countA], [b, countB]) => countB - countA || compareCodePoints(a, b));
	const width = String(sorted[0]?.[1]).length;
	return textOfLines(sorted.map(([word, count]) => `${String(count).padStart(width)} ${word}`));
}

export const words = toCommand({
	word: "words",
	usage: "[FILE...]",
	means: "Counts how often each word occurs, and prints the most frequent one first.",
	example: "words book.txt | head -3",
	prepare: ({ args }) => ({ filter: { name: "words", pattern: "", flags: "" }, fileNames: args }),
	format: formatWordCounts,
});
