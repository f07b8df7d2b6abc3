/**
 * A program's log. Lines past a limit are dropped instead of stopping the node, because many programs log every
 * message.
 */
import type { NodeContext } from "../../core/node-api.ts";
import { formatThousands } from "../../shared/units.ts";
import { type LogLevel, logLineLengthMax, logLinesMax, stepLogLinesMax } from "./protocol.ts";

/** Also replaces lone surrogates, which UTF-8 cannot encode. */
export function shorten(text: string, lengthMax: number): string {
	return (text.length > lengthMax ? `${text.slice(0, lengthMax)}…` : text).toWellFormed();
}

export class ProgramLog {
	readonly #ctx: NodeContext;
	#lineCount = 0;
	#stepLineCount = 0;

	constructor(ctx: NodeContext) {
		this.#ctx = ctx;
	}

	beginStep(): void {
		this.#stepLineCount = 0;
	}

	write(level: LogLevel, text: string): void {
		if (++this.#lineCount > logLinesMax) return;
		if (++this.#stepLineCount <= stepLogLinesMax) this.#ctx.log(shorten(text, logLineLengthMax), level);
		else if (this.#stepLineCount === stepLogLinesMax + 1)
			this.#ctx.log(`The log keeps only the first ${stepLogLinesMax} lines of a step.`, "warn");
		if (this.#lineCount === logLinesMax)
			this.#ctx.log(`The log keeps only the first ${formatThousands(logLinesMax)} lines after a node starts.`, "warn");
	}
}
