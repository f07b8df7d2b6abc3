/**
 * Redraws the status table in place while event lines scroll above it. Each frame is a single write that overwrites
 * lines instead of clearing the screen, to avoid flicker.
 */
import type { EventLine, RunStatus } from "../../simulation/cluster-protocol.ts";
import { control, type Terminal } from "../terminal.ts";
import { eventLineText, omittedText } from "./event-line-text.ts";
import { frameLines, truncateLine } from "./live-frame.ts";
import type { RunView } from "./run-view.ts";

const hideCursor = control("\x1b[?25l");
const showCursor = control("\x1b[?25h");
const clearToLineEnd = control("\x1b[K");
const clearBelow = control("\x1b[J");
/** Synchronized output (DEC mode 2026); terminals without it ignore these. */
const beginFrame = control("\x1b[?2026h");
const endFrame = control("\x1b[?2026l");

export class LiveView implements RunView {
	readonly statusEveryMs = 66;
	readonly wantsLines = true;
	readonly #terminal: Terminal;
	#title = "";
	#status: RunStatus | null = null;
	#drawnRows = 0;
	readonly #restoreCursor = (): void => void this.#terminal.write(showCursor);

	constructor(terminal: Terminal) {
		this.#terminal = terminal;
	}

	begin(title: string): void {
		this.#title = title;
		this.#terminal.write(hideCursor);
		process.once("exit", this.#restoreCursor); // restore the cursor on any exit
	}

	onStatus(status: RunStatus): void {
		this.#status = status;
		this.#draw([]);
	}

	onLines(lines: readonly EventLine[], omitted: number): void {
		const texts = lines.map((line) => eventLineText(this.#terminal, line));
		if (omitted > 0) texts.push(omittedText(omitted));
		this.#draw(texts);
	}

	note(text: string): void {
		this.#draw([text]);
	}

	/** The last table stays on the screen; the report follows below. */
	end(): void {
		this.#draw([]);
		this.#drawnRows = 0;
		process.off("exit", this.#restoreCursor);
		this.#terminal.write(`${showCursor}\n`);
	}

	#draw(scrollingLines: readonly string[]): void {
		const { columns, rows } = this.#terminal;
		const size = { columns, rows: rows - 1 };
		const paint = this.#terminal.style.bind(this.#terminal);
		const table = this.#status === null ? [] : frameLines(this.#title, this.#status, size, paint);
		// A program's output has lines of its own, which may wrap.
		const fit = (text: string): string[] => (text.includes("\n") ? text.split("\n") : [truncateLine(text, columns)]);
		const lines = [...scrollingLines.flatMap(fit), ...table];
		const cursorUp = this.#drawnRows > 0 ? control(`\x1b[${this.#drawnRows}A\r`) : "";
		this.#terminal.write(
			`${beginFrame}${cursorUp}${lines.map((line) => `${line}${clearToLineEnd}\n`).join("")}${clearBelow}${endFrame}`,
		);
		this.#drawnRows = table.length;
	}
}
