/** Output while a run executes. `LiveView` serves terminals, `PlainView` pipes, and `SilentView` `--json`. */
import type { EventLine, RunStatus } from "../../simulation/cluster-protocol.ts";
import type { Terminal } from "../terminal.ts";
import { eventLineText, omittedText } from "./event-line-text.ts";

export interface RunView {
	/** Wall time between status updates; 0 disables them. */
	readonly statusEveryMs: number;
	readonly wantsLines: boolean;
	begin(title: string): void;
	onStatus(status: RunStatus): void;
	onLines(lines: readonly EventLine[], omitted: number): void;
	/** Prints a message that is not an event. */
	note(text: string): void;
	/** Prepares the terminal for the final report. */
	end(): void;
}

/** Prints only notes, to stderr, because stdout is reserved for the JSON result. */
export class SilentView implements RunView {
	readonly statusEveryMs = 0;
	readonly wantsLines = false;
	readonly #terminal: Terminal;

	constructor(terminal: Terminal) {
		this.#terminal = terminal;
	}

	begin(): void {}
	onStatus(): void {}
	onLines(): void {}
	note(text: string): void {
		this.#terminal.note(text);
	}
	end(): void {}
}

/** A line for each notable event. */
export class PlainView implements RunView {
	readonly statusEveryMs = 0;
	readonly wantsLines = true;
	readonly #terminal: Terminal;

	constructor(terminal: Terminal) {
		this.#terminal = terminal;
	}

	begin(title: string): void {
		this.#terminal.line(title);
	}

	onStatus(): void {}

	onLines(lines: readonly EventLine[], omitted: number): void {
		for (const line of lines) this.#terminal.line(eventLineText(this.#terminal, line));
		if (omitted > 0) this.#terminal.line(omittedText(omitted));
	}

	note(text: string): void {
		this.#terminal.note(text);
	}

	end(): void {
		this.#terminal.line();
	}
}
