/**
 * A program's log. Lines past a limit are dropped instead of stopping the node, because many programs log every
 * message.
 */
import { formatThousands } from "../../shared/units.ts";
import { type LogLevel, logLineLengthMax, logLinesMax, stepLogLinesMax } from "./protocol.ts";

/** Also replaces lone surrogates, which UTF-8 cannot encode. */
export function shorten(text: string, lengthMax: number): string {
	return (text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text).toWellFormed();
}

/** Maelstrom's libraries log one line for each message. The log can thus grow only as fast as the rest of the run. */
const earnedLines = 3;

export class ProgramLog {
	readonly #record: (text: string, level: LogLevel) => void;
	readonly #isRefilled: boolean;
	#linesLeft = logLinesMax;
	#stepLineCount = 0;
	#hasRunOut = false;

	constructor(record: (text: string, level: LogLevel) => void, isRefilled: boolean) {
		this.#record = record;
		this.#isRefilled = isRefilled;
	}

	get linesLeft(): number {
		return this.#linesLeft;
	}

	/** For each step and each sent message. */
	earn(): void {
		if (this.#isRefilled) this.#linesLeft = Math.min(logLinesMax, this.#linesLeft + earnedLines);
	}

	beginStep(): void {
		this.#stepLineCount = 0;
	}

	write(level: LogLevel, text: string): void {
		if (this.#linesLeft === 0) return;
		if (++this.#stepLineCount <= stepLogLinesMax) this.#record(shorten(text, logLineLengthMax), level);
		else if (this.#stepLineCount === stepLogLinesMax + 1)
			this.#record(`The log keeps only the first ${stepLogLinesMax} lines of a step.`, "warn");
		if (--this.#linesLeft > 0 || this.#hasRunOut) return;
		this.#hasRunOut = true;
		const kept = this.#isRefilled
			? `${earnedLines} lines for each step and each sent message from here on`
			: `the first ${formatThousands(logLinesMax)} lines after a node starts`;
		this.#record(`The log keeps only ${kept}.`, "warn");
	}
}
