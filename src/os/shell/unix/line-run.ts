/** What one typed line has printed and started so far, and the limits of its work. Pure. */
import type { Task } from "../../../core/node-api.ts";
import { formatThousands } from "../../../shared/units.ts";
import { type Call, checkOutputLength } from "./call.ts";
import type { Session } from "./session.ts";
import { catchShellError, ShellError, unsupported } from "./shell-error.ts";
import { type Chunk, isTerminal, type Sink } from "./streams.ts";
import type { Process, System } from "./system.ts";

/** Each round of a loop counts again. */
const commandsMax = 10_000;
/** Of all outputs and values of variables. The invariant repeats a whole line within one event. */
const charactersMax = 64_000_000;

/** A process that `&` has started. */
export interface Background {
	readonly process: Process<string>;
	readonly call: Call;
	/** The command without its `&`. */
	readonly source: string;
}

/** Waits for the process. @returns all that its command prints */
export function* outputOf({ process, call }: Background): Task<string> {
	const last = yield* process.result();
	return call.written.map(({ text }) => text).join("") + last;
}

export function describeEnd({ process, call, source }: Background, error: ShellError | null): string {
	const failure = error?.code === "interrupted" ? "Terminated" : "Failed";
	const verdict = error !== null ? failure : call.status === 0 ? "Done" : `Exit ${call.status}`;
	return `[${process.pid}] ${verdict}  ${source}`;
}

/** 128 and the number of SIGTERM. */
const terminatedStatus = 143;

export class LineRun {
	readonly system: System;
	/** The session before the line, and after each change. */
	readonly sessions: Session[];
	/** What the shell's own commands have written to the terminal. */
	readonly output: Chunk[] = [];
	/** Those that no `wait` of this line has collected. */
	background: readonly Background[] = [];
	/** The latest command has failed with a message on the terminal. */
	hasFailed = false;
	clearsScreen = false;
	/** False if the line has `noPythonMark`. */
	hasPython = true;
	#commandCount = 0;
	#characterCount = 0;
	#outputLength = 0;

	constructor(system: System, session: Session) {
		this.system = system;
		this.sessions = [session];
	}

	*beginCommand(): Task {
		if (++this.#commandCount > commandsMax)
			unsupported(
				`sh: the line was stopped after ${formatThousands(commandsMax)} commands; use Python for a long loop`,
			);
		this.hasFailed = false;
		yield* this.system.beginCommand();
	}

	spend(length: number): void {
		this.#characterCount += length;
		if (this.#characterCount > charactersMax)
			unsupported(
				`sh: the line was stopped after ${formatThousands(charactersMax)} characters of output; use Python for so much text`,
			);
	}

	write(sink: Sink, text: string): void {
		if (text === "") return;
		this.spend(text.length);
		if (!isTerminal(sink)) {
			checkOutputLength(sink.text.length + text.length);
			sink.text += text;
			return;
		}
		this.#outputLength += text.length;
		checkOutputLength(this.#outputLength);
		this.output.push({ stream: sink, text });
		this.system.print(text);
	}

	/**
	 * Prints the results of processes that this line has started, so that they come before the output of later commands.
	 * @param pids none stands for all
	 * @returns the exit status of the last one that is named
	 */
	*collect(pids: readonly number[]): Task<number> {
		const statuses = new Map<number, number>();
		for (const job of this.background.filter(({ process }) => pids.length === 0 || pids.includes(process.pid))) {
			// Only the cluster knows whether it was killed.
			const failure = yield* this.system.report(function* () {
				const outcome = yield* catchShellError(job.process.ended());
				return outcome instanceof ShellError ? `${describeEnd(job, outcome)}\n${outcome.message}`.trimEnd() : "";
			});
			this.write(failure === "" ? "stdout" : "stderr", failure === "" ? yield* outputOf(job) : `${failure}\n`);
			statuses.set(job.process.pid, failure === "" ? job.call.status : terminatedStatus);
			this.background = this.background.filter((other) => other !== job);
		}
		return statuses.get(pids.at(-1) ?? 0) ?? 0;
	}
}
