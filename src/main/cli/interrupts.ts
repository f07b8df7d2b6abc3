/**
 * Signal handling for CLI commands. The first Ctrl-C requests a graceful stop, which loses no data; the second exits at
 * once. SIGHUP and SIGTERM only ever request a graceful stop. Thread: main.
 */
import { duplicateSignalDetector } from "../server/duplicate-signal.ts";
import { exitCodes } from "./exit-codes.ts";
import type { Terminal } from "./terminal.ts";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;

export class Interrupts {
	#count = 0;
	readonly #handle: (signal: NodeJS.Signals) => void;

	constructor(terminal: Terminal, stop: () => void, print: (text: string) => void) {
		const isDuplicate = duplicateSignalDetector();
		this.#handle = (signal) => {
			if (isDuplicate()) return;
			this.#count++;
			if (this.#count > 1 && signal === "SIGINT") process.exit(exitCodes.interrupted);
			if (this.#count > 1) return;
			print("Stopping. Press Ctrl-C again to quit now.");
			stop();
		};
		for (const signal of signals) process.on(signal, this.#handle);
		// Also stop when the output pipe closes.
		terminal.onPipeClosed(() => {
			if (this.#count === 0) stop();
		});
	}

	/** Number of signals received. */
	get count(): number {
		return this.#count;
	}

	release(): void {
		for (const signal of signals) process.off(signal, this.#handle);
	}
}

/** Runs `work` with an abort signal that the first interrupt triggers. */
export async function withInterruptSignal<Result>(
	terminal: Terminal,
	work: (signal: AbortSignal) => Promise<Result>,
): Promise<Result> {
	const abortController = new AbortController();
	const interrupts = new Interrupts(
		terminal,
		() => abortController.abort(),
		(text) => terminal.note(`\n${text}`),
	);
	try {
		return await work(abortController.signal);
	} finally {
		interrupts.release();
	}
}
