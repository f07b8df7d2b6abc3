/**
 * A line while it runs. It ends once: with its result, with Ctrl+C, or with an I/O error after too long without
 * progress. The task that interprets it may still wait for a reply then; it stops at its next request.
 */
import type { Alarm, NodeContext, Signal, Task } from "../../../core/node-api.ts";
import type { FactValue } from "../../../shared/fact.ts";
import { interruptLine, routeTaken } from "../fact-names.ts";
import type { LineResult } from "./interpreter.ts";
import { ShellError, type ShellErrorCode } from "./shell-error.ts";

export const patienceTimer = "shell.patience";
export const ioErrorText = "Input/output error";

export type Route = Pick<FactValue<typeof routeTaken>, "kind"> &
	Partial<Pick<FactValue<typeof routeTaken>, "path" | "machines" | "bytes" | "process">>;

export class RunningLine {
	readonly key: string;
	readonly text: string;
	/** The number of changes to files that it has begun. */
	changes = 0;
	readonly reports: string[] = [];
	/** The process that it has started. */
	pid: number | undefined;
	readonly #ctx: NodeContext;
	readonly #patienceUs: number;
	readonly #alarm: Alarm;
	readonly #outcome: Signal<LineResult | ShellError>;
	#word = "sh";
	#argument: string | null = null;
	#hasRoute = false;

	constructor(ctx: NodeContext, line: { readonly key: string; readonly text: string }, patienceUs: number) {
		this.key = line.key;
		this.text = line.text;
		this.#ctx = ctx;
		this.#patienceUs = patienceUs;
		this.#outcome = ctx.signal();
		this.#alarm = ctx.alarm(patienceTimer, () => this.end(this.error("ioError", ioErrorText)));
	}

	get hasEnded(): boolean {
		return this.#outcome.fired;
	}

	outcome(): Task<LineResult | ShellError> {
		return this.#outcome.wait();
	}

	end(outcome: LineResult | ShellError): void {
		this.#alarm.stop();
		this.#outcome.fire(outcome);
	}

	interrupt(): void {
		this.end(new ShellError("interrupted", interruptLine));
	}

	/** Stops the task that interprets the line. Nobody sees the error. */
	throwIfEnded(): void {
		if (this.hasEnded) throw new ShellError("interrupted", interruptLine);
	}

	focus(word: string, argument: string | null): void {
		this.#word = word;
		this.#argument = argument;
	}

	/** The command and its argument, such as `cat: notes.txt`. */
	get subject(): string {
		return this.#argument === null ? this.#word : `${this.#word}: ${this.#argument}`;
	}

	error(code: ShellErrorCode, reason: string): ShellError {
		return new ShellError(code, `${this.subject}: ${reason}`);
	}

	/** The time until an I/O error starts again. */
	noteProgress(): void {
		if (!this.hasEnded) this.#alarm.set(this.#patienceUs);
	}

	/** For a wait that has a time limit of its own, or needs none. */
	*withoutLimit<Value>(task: Task<Value>): Task<Value> {
		this.#alarm.stop();
		const value = yield* task;
		this.throwIfEnded();
		this.noteProgress();
		return value;
	}

	/** The way to the name servers does not replace a longer one of the same line. */
	publishRoute({ kind, path = null, machines = [], bytes = 0, process = null }: Route): void {
		const isShort = kind === "local" || kind === "names";
		if ((isShort && this.#hasRoute) || (this.hasEnded && kind !== "local")) return;
		this.#hasRoute = true;
		this.#ctx.fact(routeTaken, { line: this.key, kind, word: this.#word, path, machines, bytes, process });
	}
}
