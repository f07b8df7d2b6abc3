/** A self-overwriting progress line ("3 of 10 ..."). Prints nothing unless stdout is a terminal. */
import type { Terminal } from "./terminal.ts";

export class Progress {
	readonly #terminal: Terminal;
	readonly #label: string;
	#isShown = false;

	constructor(terminal: Terminal, label: string) {
		this.#terminal = terminal;
		this.#label = label;
	}

	show(done: number, total: number): void {
		if (!this.#terminal.isInteractive) return;
		this.#isShown = true;
		this.#terminal.write(`\r${done} of ${total} ${this.#label}`);
	}

	/** Erases the line. */
	end(): void {
		if (this.#isShown) this.#terminal.write("\r\u001b[K");
		this.#isShown = false;
	}
}
