/** `cut` prints some fields or bytes of each line. As in GNU's, `-c` counts bytes. Pure. */
import { linesOf } from "../../../jobs/filters.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import { convertTexts, fromByteString, readSeparator, toByteString } from "./inputs.ts";

/** As for `slice`. */
type Range = [start: number, end: number];

/** In order, and without overlaps. */
function readRanges(call: Call, list: string): readonly Range[] {
	const ranges = list.split(/[, \t]/).map((item): Range => {
		const [from = "", to = from] = item.split("-");
		const [first, last] = [Number(from || 1), to === "" ? unlimited : Number(to)];
		if (!/^(\d+(-\d*)?|-\d+)$/.test(item) || first === 0 || last < first)
			call.refuseArgument(list, "expected numbers from 1, such as 2 or 1,3 or 2-4");
		return [first - 1, last];
	});
	const merged: Range[] = [];
	for (const range of ranges.sort(([a], [b]) => a - b)) {
		const previous = merged.at(-1);
		if (previous !== undefined && range[0] <= previous[1]) previous[1] = Math.max(previous[1], range[1]);
		else merged.push(range);
	}
	return merged;
}

const rangesMax = 100;

/** @returns a function from a line to the parts that stay */
function readCutter(call: Call): (line: string) => string {
	const [list, ...others] = [...call.valuesOf("f"), ...call.valuesOf("c")];
	if (list === undefined || others.length > 0) call.refuseWithUsage("give one list, with either -f or -c");
	if (call.has("d") && call.has("c")) call.refuseWithUsage("-d works only with -f");
	const separator = readSeparator(call, "d") ?? "\t";
	const ranges = readRanges(call, list);
	if (ranges.length > rangesMax) call.decline(`a list has at most ${rangesMax} parts`);
	const rangesWithin = ({ length }: { readonly length: number }): readonly Range[] =>
		ranges.filter(([start]) => start < length);
	if (call.has("c"))
		return (line) =>
			rangesWithin(line)
				.map((range) => line.slice(...range))
				.join("");
	return (line) => {
		const fields = line.split(separator);
		if (fields.length === 1) return line;
		return rangesWithin(fields)
			.flatMap((range) => fields.slice(...range))
			.join(separator);
	};
}

export const cut: UnixCommand = {
	word: "cut",
	usage: "[-d CHAR] -f LIST | -c LIST [FILE...]",
	means: "Prints some fields of each line. A list is such as 2 or 1,3 or 2-4.",
	example: "cut -d ' ' -f 1,3 book.txt",
	options: {
		d: "this separates the fields, not a tab",
		f: "these fields",
		c: "these bytes; a-z and 0-9 take one each",
	},
	valueOptions: "dfc",
	argumentsMax: unlimited,
	check: readCutter,
	run(call) {
		const cutLine = readCutter(call);
		return convertTexts(call, (text) => fromByteString(textOfLines(linesOf(toByteString(text)).map(cutLine))));
	},
};
