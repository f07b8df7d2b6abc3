/**
 * The log, stdout and stderr, and `console`. Only a Maelstrom program's stdout carries messages; everything else is
 * logged.
 */
import { type LogLevel, logLineLengthMax } from "../protocol.ts";
import { currentStack } from "./errors.ts";
import { format, inspect } from "./format.ts";
import { emit } from "./host.ts";
import { state } from "./state.ts";

export function log(level: LogLevel, values: readonly unknown[]): void {
	// The service would drop the line, and formatting is most of the work of many programs.
	if (state.logLinesLeft-- > 0) emit(["log", level, format(...values).slice(0, logLineLengthMax + 1)]);
}

function writeStdoutLine(line: string): void {
	if (state.mode === "stdio") emit(["stdout", line, line.startsWith('{"') ? "" : currentStack()]);
	else log("info", [line]);
}

class LineBuffer {
	readonly #onLine: (line: string) => void;
	#partial = "";

	constructor(onLine: (line: string) => void) {
		this.#onLine = onLine;
	}

	write(text: string): void {
		let start = 0;
		for (let end = text.indexOf("\n"); end >= 0; end = text.indexOf("\n", start)) {
			this.#onLine(this.#partial + text.slice(start, end));
			this.#partial = "";
			start = end + 1;
		}
		this.#partial += text.slice(start);
	}
}

export const stdout = new LineBuffer(writeStdoutLine);
export const stderr = new LineBuffer((line) => log("info", [line]));

function print(...values: unknown[]): void {
	if (state.mode === "stdio") stdout.write(`${format(...values)}\n`);
	else log("info", values);
}

/** A Maelstrom program has only stderr for its log, so a line there is no sign of trouble. */
const printTo =
	(level: LogLevel) =>
	(...values: unknown[]): void =>
		log(state.mode === "stdio" ? "info" : level, values);

const ignore = (): void => undefined;

export const guestConsole = {
	log: print,
	info: print,
	debug: print,
	table: print,
	dir: (value: unknown): void => print(inspect(value)),
	warn: printTo("warn"),
	error: printTo("error"),
	trace: printTo("debug"),
	assert(condition: unknown, ...values: unknown[]): void {
		if (!condition) log("warn", ["Assertion failed", ...values]);
	},
	group: ignore,
	groupEnd: ignore,
	time: ignore,
	timeEnd: ignore,
};
