/**
 * A self-overwriting progress bar with a count ("3 of 10 ...") and the time left. It is drawn only if stdout is a
 * terminal.
 */

import { formatShortDuration } from "../../shared/time-text.ts";
import { usPerSecond } from "../../shared/units.ts";
import { bar, formatCount } from "./format.ts";
import { control, type Terminal } from "./terminal.ts";

const toLineStart = control("\r");
const clearToLineEnd = control("\x1b[K");
const barWidth = 20;
const redrawMs = 100;
/** An earlier estimate would mostly measure the start of the threads. */
const estimateAfterMs = 2_000;

export class Progress {
	readonly #terminal: Terminal;
	readonly #label: string;
	/** The first report. Work done before it was resumed, and says nothing about the speed. */
	#start: { readonly atMs: number; readonly done: number } | null = null;
	#isShown = false;
	/** The rows that the findings take up above the line. */
	#findingRows = 0;
	#drawnMs = Number.NEGATIVE_INFINITY;

	constructor(terminal: Terminal, label: string) {
		this.#terminal = terminal;
		this.#label = label;
	}

	show(done: number, total: number, nowMs = performance.now()): void {
		if (!this.#terminal.isInteractive || (done < total && nowMs - this.#drawnMs < redrawMs)) return;
		this.#drawnMs = nowMs;
		this.#start ??= { atMs: nowMs, done };
		const elapsedMs = nowMs - this.#start.atMs;
		const doneSince = done - this.#start.done;
		const secondsLeft =
			elapsedMs < estimateAfterMs || doneSince <= 0 ? 0 : Math.ceil(((total - done) * elapsedMs) / doneSince / 1_000);
		const estimate = secondsLeft > 0 ? `, about ${formatShortDuration(secondsLeft * usPerSecond)} left` : "";
		const line = `${bar(total === 0 ? 1 : done / total, barWidth)} ${formatCount(done)} of ${formatCount(total)} ${this.#label}${estimate}`;
		this.showText(line);
	}

	/** For work whose total is not known. */
	showText(line: string): void {
		if (!this.#terminal.isInteractive) return;
		this.#isShown = true;
		// A wrapped line could not be overwritten.
		this.#terminal.write(toLineStart + line.slice(0, this.#terminal.columns - 1) + clearToLineEnd);
	}

	/** A part of the result that will follow. On a terminal it stays until `end`; otherwise it goes to stderr. */
	showFinding(line: string): void {
		if (!this.#terminal.isInteractive) {
			this.#terminal.note(line);
			return;
		}
		this.#terminal.write(`${toLineStart}${clearToLineEnd}${line}\n`);
		this.#findingRows += Math.ceil(line.length / this.#terminal.columns);
	}

	/** Erases the line and the findings. */
	end(): void {
		if (this.#isShown) this.#terminal.write(toLineStart + clearToLineEnd);
		if (this.#findingRows > 0) this.#terminal.write(control(`\x1b[${this.#findingRows}A\x1b[J`));
		this.#findingRows = 0;
		this.#isShown = false;
		this.#start = null;
	}
}
