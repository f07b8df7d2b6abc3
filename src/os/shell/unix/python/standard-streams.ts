/** The standard input and output of a Python program, which its tasks share. */
import type { Task } from "../../../../core/node-api.ts";
import { encodeUtf8, joinBytes } from "../../../common/utf8.ts";
import type { RunningLine } from "../running-line.ts";
import type { PythonRun } from "../system.ts";

export class StandardStreams {
	readonly #line: RunningLine;
	readonly #isCaptured: boolean;
	readonly #captured: Uint8Array[] = [];
	/** Null: the terminal. */
	#input: Uint8Array | null;
	outputBytes = 0;

	constructor(line: RunningLine, { input, isCaptured }: PythonRun) {
		this.#line = line;
		this.#input = input;
		this.#isCaptured = isCaptured;
	}

	/** The output for a pipe or a file. */
	get captured(): Uint8Array {
		return joinBytes(this.#captured);
	}

	write(stream: "stdout" | "stderr", bytes: Uint8Array): void {
		this.outputBytes += bytes.length;
		if (stream === "stdout" && this.#isCaptured) this.#captured.push(bytes);
		else this.#line.screen.write(bytes);
	}

	/** @returns no bytes at the end of the input */
	*read(): Task<Uint8Array> {
		const piped = this.#input;
		if (piped !== null) {
			this.#input = new Uint8Array();
			return piped;
		}
		const typed = yield* this.#line.readTyped();
		const bytes = encodeUtf8(typed === null ? "" : `${typed}\n`);
		if (!this.#line.hasEnded) this.#line.screen.write(bytes);
		return bytes;
	}
}
