/**
 * The commands that count, wc and words, and what they share with grep. With files they start a process, whose tasks run
 * beside the blocks. After a pipe, the user's own node does all the work. Pure.
 */
import type { Task } from "../../../../core/node-api.ts";
import { required } from "../../../../shared/errors.ts";
import { bytesOfText } from "../../../common/byte-text.ts";
import { compareCodePoints } from "../../../common/utf8.ts";
import { addTallies, type Filter, type Tally, tallyText } from "../../../jobs/filters.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import type { Process } from "../system.ts";
import { locateOperands, type Operand, takeRest } from "./inputs.ts";

/** An operand that cannot be read has the tally of an empty text. */
export type Counted = Operand & { readonly bytes: number; readonly tally: Tally };

interface FilterCommand extends Omit<UnixCommand, "run" | "start"> {
	filterOf(call: Call): Filter;
	/** Default: all arguments. */
	fileNamesOf?(call: Call): readonly string[];
	/** Ends the line if the work would be too much. */
	checkWork?(call: Call, operands: readonly Operand[]): void;
	/** Prints, complains of the operands that cannot be read, and sets the status. */
	report(call: Call, inputs: readonly Counted[]): void;
}

const hasBlocks = (operand: Operand): operand is Extract<Operand, { kind: "file" }> =>
	operand.kind === "file" && operand.file.bytes > 0;

function startTasks(call: Call, filter: Filter, operands: readonly Operand[]): Task<Process<readonly Tally[]>> {
	return call.system.startFilter(
		filter,
		operands.filter(hasBlocks).map(({ file }) => file),
	);
}

/** @param tallies of the files with blocks */
function* countAll(call: Call, filter: Filter, operands: readonly Operand[], tallies: Tally[]): Task<Counted[]> {
	const inputs: Counted[] = [];
	for (const operand of operands) {
		if (hasBlocks(operand)) {
			inputs.push({ ...operand, bytes: operand.file.bytes, tally: required(tallies.shift(), "a file's tally") });
			continue;
		}
		const text = operand.kind === "stream" ? takeRest(operand.input) : "";
		const bytes = bytesOfText(text).length;
		if (bytes > 0) yield* call.system.computeLocally(bytes);
		inputs.push({ ...operand, bytes, tally: tallyText(filter, text) });
	}
	return inputs;
}

export function filterCommand({ filterOf, fileNamesOf, checkWork, report, ...command }: FilterCommand): UnixCommand {
	const namesOf = (call: Call): readonly string[] => fileNamesOf?.(call) ?? call.args;
	function* locate(call: Call): Task<readonly Operand[]> {
		const operands = yield* locateOperands(call, namesOf(call));
		checkWork?.(call, operands);
		return operands;
	}
	function* start(call: Call): Task<Process<string>> {
		if (namesOf(call).length === 0) call.unsupported("name a file");
		const filter = filterOf(call);
		const operands = yield* locate(call);
		const process = yield* startTasks(call, filter, operands);
		return {
			...process,
			*result() {
				report(call, yield* countAll(call, filter, operands, [...(yield* process.result())]));
				return "";
			},
		};
	}
	function* run(call: Call): Task<string> {
		const filter = filterOf(call);
		const operands = yield* locate(call);
		const hasFiles = operands.some(({ kind }) => kind === "file");
		const tallies = hasFiles ? yield* (yield* startTasks(call, filter, operands)).result() : [];
		report(call, yield* countAll(call, filter, operands, [...tallies]));
		return "";
	}
	return { ...command, argumentsMax: unlimited, start, run };
}

/** GNU wc does not know the size of a pipe or a directory, and leaves this much room. */
const unknownSizeWidth = 7;

function reportCounts(call: Call, inputs: readonly Counted[]): void {
	const chosen = (["l", "w", "m", "c"] as const).filter((letter) => call.has(letter));
	const letters = chosen.length === 0 ? (["l", "w", "c"] as const) : chosen;
	const sumBytes = (some: readonly Counted[]): number => some.reduce((sum, { bytes }) => sum + bytes, 0);
	const lacksSize = (input: Counted): boolean =>
		input.kind === "directory" || (input.kind === "stream" && !input.input.isFile);
	const knownBytes = sumBytes(inputs.filter((input) => !lacksSize(input)));
	const columnWidth = Math.max(String(knownBytes).length, inputs.some(lacksSize) ? unknownSizeWidth : 0);
	const width = letters.length === 1 && inputs.length === 1 ? 0 : columnWidth;
	const printRow = ({ name, bytes, tally }: Pick<Counted, "name" | "bytes" | "tally">): void => {
		const counts = { l: tally.lines, w: tally.words, m: tally.characters, c: bytes };
		const cells = letters.map((letter) => String(counts[letter]).padStart(width));
		call.print(`${(call.args.length === 0 ? cells : [...cells, name]).join(" ")}\n`);
	};
	for (const input of inputs) {
		if ("reason" in input) call.complain(input.name, input.reason);
		if (input.kind !== "missing") printRow(input);
	}
	if (inputs.length > 1)
		printRow({ name: "total", bytes: sumBytes(inputs), tally: addTallies(inputs.map(({ tally }) => tally)) });
}

export const wc = filterCommand({
	word: "wc",
	usage: "[-l] [-w] [-c] [-m] [FILE...]",
	means: "Counts lines, words and bytes.",
	example: "wc book.txt",
	options: { l: "the lines", w: "the words", c: "the bytes", m: "the characters" },
	filterOf: () => ({ name: "wc", pattern: "", flags: "" }),
	report: reportCounts,
});

function reportWordCounts(call: Call, inputs: readonly Counted[]): void {
	for (const input of inputs) if ("reason" in input) call.complain(input.name, input.reason);
	const { wordCounts } = addTallies(inputs.map(({ tally }) => tally));
	const sorted = wordCounts.toSorted(([a, countA], [b, countB]) => countB - countA || compareCodePoints(a, b));
	const width = String(sorted[0]?.[1]).length;
	call.print(textOfLines(sorted.map(([word, count]) => `${String(count).padStart(width)} ${word}`)));
}

export const words = filterCommand({
	word: "words",
	usage: "[FILE...]",
	means: "Counts how often each word occurs, and prints the most frequent one first.",
	example: "words book.txt | head -3",
	filterOf: () => ({ name: "words", pattern: "", flags: "" }),
	report: reportWordCounts,
});
