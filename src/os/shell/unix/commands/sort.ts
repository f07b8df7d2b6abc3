/** sort and uniq. They compare bytes, as GNU's do in the locale C.UTF-8. Pure. */
import { linesOf } from "../../../jobs/filters.ts";
import { type Call, textOfLines, type UnixCommand, unlimited } from "../call.ts";
import { shown } from "../shell-error.ts";
import { convertTexts, fromByteString, openOperands, readOperand, readSeparator, toByteString } from "./inputs.ts";

interface Key {
	/** Fields, from 1. */
	readonly first: number;
	readonly last: number;
	/** Of the options `n`, `r` and `f`. */
	readonly letters: string;
}

/** Of the indexes of two lines. */
type Order = (a: number, b: number) => number;

/** It stays a text, because a long number would be rounded. */
interface Decimal {
	readonly sign: number;
	readonly whole: string;
	readonly fraction: string;
}

const keysMax = 4;

const compareBytes = (a: string, b: string): number => (a < b ? -1 : Number(a > b));
const upperCaseAscii = (text: string): string => text.replace(/[a-z]+/g, (letters) => letters.toUpperCase());

/** The number at the start of a text, or 0. */
function readDecimal(text: string): Decimal {
	const [, minus, whole = "", fraction = ""] = /^[ \t]*(-?)0*(\d*)(?:\.(\d*[1-9]))?/.exec(text) ?? [];
	if (whole === "" && fraction === "") return { sign: 0, whole, fraction };
	return { sign: minus === "-" ? -1 : 1, whole, fraction };
}

function compareDecimals(a: Decimal, b: Decimal): number {
	if (a.sign !== b.sign) return a.sign - b.sign;
	return (
		a.sign * (a.whole.length - b.whole.length || compareBytes(a.whole, b.whole) || compareBytes(a.fraction, b.fraction))
	);
}

function readKeys(call: Call): readonly Key[] {
	const common = [..."nrf"].filter((letter) => call.has(letter)).join("");
	if (call.valuesOf("k").length > keysMax) call.decline(`the maximum is ${keysMax} keys`);
	const keys = call.valuesOf("k").map((text) => {
		const [, first, early = "", last = unlimited, late = ""] = /^(\d+)([nrf]*)(?:,(\d+)([nrf]*))?$/.exec(text) ?? [];
		if (first === undefined) call.unsupported(`the key ${shown(text)} is not supported; write 2, 2,2 or 2,2nr`);
		if (Number(first) === 0 || Number(last) === 0) call.refuse("the first field has the number 1");
		return { first: Number(first), last: Number(last), letters: early + late || common };
	});
	return keys.length > 0 ? keys : [{ first: 1, last: unlimited, letters: common }];
}

/** Without a separator, each field begins with the blanks before it. */
function keyOf(line: string, { first, last }: Key, separator: string | undefined): string {
	if (first === 1 && last === unlimited) return line;
	const fields = separator === undefined ? (line.match(/[ \t]*[^ \t]+|[ \t]+/g) ?? []) : line.split(separator);
	return fields.slice(first - 1, last).join(separator ?? "");
}

function orderBy(lines: readonly string[], key: Key, separator: string | undefined): Order {
	const direction = key.letters.includes("r") ? -1 : 1;
	const texts = lines.map((line) => keyOf(line, key, separator));
	if (key.letters.includes("n")) {
		const numbers = texts.map(readDecimal);
		return (a, b) => direction * compareDecimals(numbers[a] as Decimal, numbers[b] as Decimal);
	}
	const folded = key.letters.includes("f") ? texts.map(upperCaseAscii) : texts;
	return (a, b) => direction * compareBytes(folded[a] as string, folded[b] as string);
}

function sortLines(call: Call, lines: readonly string[]): readonly string[] {
	const separator = readSeparator(call, "t");
	const orders = readKeys(call).map((key) => orderBy(lines, key, separator));
	// Lines with equal keys are ordered as wholes, unless only the first of them is kept.
	if (!call.has("u")) orders.push(orderBy(lines, { first: 1, last: unlimited, letters: call.has("r") ? "r" : "" }, ""));
	const compare: Order = (a, b) => orders.reduce((result, order) => result || order(a, b), 0);
	const sorted = [...lines.keys()].sort(compare);
	const isFirst = (index: number, at: number): boolean => at === 0 || compare(sorted[at - 1] as number, index) !== 0;
	return (call.has("u") ? sorted.filter(isFirst) : sorted).map((index) => lines[index] as string);
}

export const sort: UnixCommand = {
	word: "sort",
	usage: "[-nruf] [-t CHAR] [-k FIELD] [FILE...]",
	means: "Sorts lines by their characters' codes, so capitals come first.",
	example: "sort -t , -k 2,2n book.txt",
	options: {
		n: "by the number at their start",
		r: "in reverse order",
		u: "equal lines only once",
		f: "capitals do not matter",
		t: "this character separates the fields",
		k: "from this field on; 2,2 is only field 2",
	},
	valueOptions: "tk",
	argumentsMax: unlimited,
	failureStatus: 2,
	check(call) {
		readKeys(call);
		readSeparator(call, "t");
	},
	*run(call) {
		const operands = yield* openOperands(call);
		for (const operand of operands) if ("reason" in operand) call.refuseArgument(operand.name, operand.reason);
		const texts: string[] = [];
		for (const operand of operands) texts.push(toByteString((yield* readOperand(call, operand)) ?? ""));
		return fromByteString(textOfLines(sortLines(call, texts.flatMap(linesOf))));
	},
};

/** As in GNU uniq. */
const countWidth = 7;

function mergeRepeats(call: Call, text: string): string {
	const runs: { readonly line: string; readonly key: string; count: number }[] = [];
	for (const line of linesOf(text)) {
		const key = call.has("i") ? upperCaseAscii(line) : line;
		const last = runs.at(-1);
		if (last?.key === key) last.count++;
		else runs.push({ line, key, count: 1 });
	}
	const kept = runs.filter(({ count }) => !call.has(count === 1 ? "d" : "u"));
	return textOfLines(
		kept.map(({ line, count }) => (call.has("c") ? `${String(count).padStart(countWidth)} ${line}` : line)),
	);
}

export const uniq: UnixCommand = {
	word: "uniq",
	usage: "[-c] [-d] [-u] [-i] [FILE]",
	means: "Merges equal lines that follow each other.",
	example: "sort book.txt | uniq -c",
	options: {
		c: "with the number of times",
		d: "only the lines that are repeated",
		u: "only the lines that are not repeated",
		i: "capitals do not matter",
	},
	argumentsMax: 1,
	run: (call) => convertTexts(call, (text) => mergeRepeats(call, text)),
};
