/** `grep`. It treats every file as text, as GNU's does with `-a`. Pure. */
import { PatternError } from "../../../../shared/text/grep-pattern.ts";
import { formatThousands } from "../../../../shared/units.ts";
import { type Filter, matcherOf } from "../../../jobs/filters.ts";
import { type Call, textOfLines } from "../call.ts";
import { type Counted, filterCommand } from "./filters.ts";
import { type Operand, sizeOf } from "./inputs.ts";

/** The record of each task contains the pattern, and one message holds 64 of them. */
const patternLengthMax = 4_096;
/** The size of a regular expression times the bytes that it searches. The worst pattern then takes a few seconds. */
const workMax = 50_000_000;

function readFilter(call: Call): Filter {
	const [pattern = ""] = call.args;
	if (call.has("E") && call.has("F")) call.refuse("give either -E or -F");
	if (pattern.length > patternLengthMax)
		call.decline(`a pattern has at most ${formatThousands(patternLengthMax)} characters`);
	if (!pattern.isWellFormed()) call.decline("a pattern must be valid UTF-8");
	const needsNoLines = call.has("c") || call.has("l") || call.has("q");
	const flags = [..."EFiwvo"].filter((letter) => call.has(letter)).join("") + (needsNoLines ? "c" : "");
	const filter: Filter = { name: "grep", pattern, flags };
	try {
		matcherOf(filter);
	} catch (error) {
		if (!(error instanceof PatternError)) throw error;
		return error.code === "invalid" ? call.refuse(error.message) : call.decline(error.message);
	}
	return filter;
}

function checkWork(call: Call, operands: readonly Operand[]): void {
	if (matcherOf(readFilter(call)).size * sizeOf(operands) > workMax)
		call.decline("the pattern is too long for this much text; shorten it, or search fewer files");
}

function formatMatches(call: Call, { name, tally: { matchCount, matches } }: Counted): string {
	const label = name === "-" ? "(standard input)" : name;
	if (call.has("l")) return matchCount > 0 ? `${label}\n` : "";
	const prefix = call.args.length > 2 ? `${label}:` : "";
	if (call.has("c")) return `${prefix}${matchCount}\n`;
	if (call.has("o") && matches.some(([, part]) => part === ""))
		call.decline("a line is too long for -o with this pattern; leave out | and ( ), or split the line with tr");
	return textOfLines(matches.map(([number, line]) => (call.has("n") ? `${prefix}${number}:${line}` : prefix + line)));
}

function reportMatches(call: Call, inputs: readonly Counted[]): void {
	const hasMatch = ({ tally }: Counted): boolean => tally.matchCount > 0;
	call.status = inputs.some(hasMatch) ? 0 : 1;
	for (const input of inputs) {
		if ("reason" in input) call.complain(input.name, input.reason);
		if (call.has("q") && hasMatch(input)) {
			call.status = 0;
			return;
		}
		if (!call.has("q") && input.kind !== "missing") call.print(formatMatches(call, input));
	}
}

export const grep = filterCommand({
	word: "grep",
	usage: "[-icnvwolq] [-E|-F] PATTERN [FILE...]",
	means: "Prints the lines that match a regular expression, such as fire or '^[A-Z].*s$'.",
	example: "grep -c fire book.txt",
	options: {
		i: "capitals do not matter",
		c: "only the number of lines",
		n: "with line numbers",
		v: "the lines without a match",
		w: "only whole words match",
		o: "only the matches, one on each line",
		l: "only the names of the files with a match",
		q: "prints nothing; for && and ||",
		E: "+ ? | ( ) { } work without a backslash",
		F: ". and * and the like are plain text",
	},
	argumentsMin: 1,
	failureStatus: 2,
	check: readFilter,
	filterOf: readFilter,
	fileNamesOf: ({ args }) => args.slice(1),
	checkWork,
	report: reportMatches,
});
