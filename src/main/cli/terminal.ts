/**
 * Wraps stdout (results) and stderr (diagnostics): TTY detection, colour, backpressure and closed pipes. Every command
 * prints through it, and it escapes the control characters with which a stranger's file could take over the terminal.
 */
import { randomInt } from "node:crypto";
import type { WriteStream } from "node:tty";

/** Follows each control character that Quorate wrote itself. It is never printed, so no file can contain it. */
const ownMark = String(randomInt(2 ** 47, 2 ** 48 - 1));
const controlCharacter = new RegExp(String.raw`([^\P{Cc}\n\t]|[\u202a-\u202e\u2066-\u2069])(${ownMark})?`, "gu");

/** Marks an escape sequence as Quorate's own, so that the terminal gets it. */
export const control = (sequence: string): string => sequence.replaceAll(/\p{Cc}/gu, `$&${ownMark}`);

/** JSON has the same escapes, so JSON keeps its values. */
function escapeControls(text: string): string {
	return text
		.replaceAll("\r\n", "\n")
		.replaceAll(controlCharacter, (_, character: string, mark: string | undefined) =>
			mark === undefined ? `\\u${character.charCodeAt(0).toString(16).padStart(4, "0")}` : character,
		);
}

export type Style = "bold" | "dim" | "red" | "green" | "yellow" | "cyan";

const styleCodes: { readonly [style in Style]: readonly [on: number, off: number] } = {
	bold: [1, 22],
	dim: [2, 22],
	red: [31, 39],
	green: [32, 39],
	yellow: [33, 39],
	cyan: [36, 39],
};

export class Terminal {
	readonly #out: WriteStream;
	readonly #err: WriteStream;
	readonly #env: NodeJS.ProcessEnv;
	readonly #exportDecoder = new TextDecoder();
	#isPipeClosed = false;
	#pipeClosedListener: (() => void) | null = null;

	constructor(
		out: WriteStream = process.stdout,
		err: WriteStream = process.stderr,
		env: NodeJS.ProcessEnv = process.env,
	) {
		this.#out = out;
		this.#err = err;
		this.#env = env;
		for (const stream of [out, err]) {
			stream.on("error", (error: NodeJS.ErrnoException) => {
				// A closed pipe (`| head`) or terminal is not an error.
				if (error.code !== "EPIPE" && error.code !== "EIO" && error.code !== "ERR_STREAM_DESTROYED") throw error;
				this.#isPipeClosed = true;
				this.#pipeClosedListener?.();
			});
		}
	}

	/** Sets the listener for a closed output pipe. Called at once if the pipe is already closed. */
	onPipeClosed(listener: () => void): void {
		this.#pipeClosedListener = listener;
		if (this.#isPipeClosed) listener();
	}

	get isPipeClosed(): boolean {
		return this.#isPipeClosed;
	}

	/** True if stdout is a terminal that supports cursor movement. */
	get isInteractive(): boolean {
		return this.#out.isTTY === true && this.#env.TERM !== "dumb";
	}

	get columns(): number {
		return Math.max(40, this.#out.columns ?? 80);
	}

	get rows(): number {
		return Math.max(10, this.#out.rows ?? 24);
	}

	/** Any non-empty NO_COLOR disables colour (https://no-color.org). */
	get hasColour(): boolean {
		if ((this.#env.NO_COLOR ?? "") !== "") return false;
		if ((this.#env.FORCE_COLOR ?? "") !== "") return this.#env.FORCE_COLOR !== "0";
		return this.isInteractive;
	}

	style(text: string, ...styles: readonly Style[]): string {
		if (!this.hasColour) return text;
		return styles.reduce(
			(styled, style) => control(`\x1b[${styleCodes[style][0]}m`) + styled + control(`\x1b[${styleCodes[style][1]}m`),
			text,
		);
	}

	/** Writes to stdout. @returns false on backpressure; await `drained` before writing more */
	write(text: string): boolean {
		return this.#isPipeClosed || this.#out.write(escapeControls(text));
	}

	/** Writes a part of an exported file to stdout. A pipe or a file gets exactly these bytes. */
	writeExport(bytes: Uint8Array): boolean {
		if (this.#out.isTTY === true) return this.write(this.#exportDecoder.decode(bytes, { stream: true }));
		return this.#isPipeClosed || this.#out.write(bytes);
	}

	line(text = ""): boolean {
		return this.write(`${text}\n`);
	}

	drained(): Promise<void> {
		if (this.#isPipeClosed || !this.#out.writableNeedDrain) return Promise.resolve();
		return new Promise((resolve) => {
			const done = (): void => {
				this.#out.off("drain", done);
				this.#out.off("error", done);
				resolve();
			};
			this.#out.on("drain", done);
			this.#out.on("error", done);
		});
	}

	/** Writes a line to stderr. */
	note(text: string): void {
		this.#err.write(escapeControls(`${text}\n`));
	}
}
