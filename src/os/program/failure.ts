/** Describes why a program stopped, in terms of its own files and of the message that it was handling. */
import type { Program } from "../../shared/program/program.ts";
import { formatProgramError, type SourceLine } from "../../shared/program/program-error.ts";
import { isPythonPath } from "../../shared/program/source-path.ts";
import { errorHint } from "./error-hints.ts";
import { shorten } from "./program-log.ts";

/** What led to a step. Timers, calls and disk operations inherit the cause of the step that started them. */
export interface Cause {
	/** Null for the start of the node. */
	readonly message: { readonly from: string; readonly type: string; readonly json: string } | null;
	readonly isTimer: boolean;
	/** Without a message: the default function has awaited something, so the start can be long ago. */
	readonly isResumed?: true;
}

export interface Failure {
	readonly message: string;
	/** In the sandbox's format. */
	readonly stack?: string;
}

export const startCause: Cause = { message: null, isTimer: false };
export const resumedStartCause: Cause = { ...startCause, isResumed: true };

const messageLengthMax = 1_000;
const bodyLengthMax = 200;
const callersMax = 5;

/**
 * Copies only the start of the body, which is all that an error quotes. Timers retain their cause outside the sandbox's
 * limit, so whole bodies, which a slice would retain too, could fill the heap of a node thread.
 */
export function messageCause(from: string, type: string, json: string): Cause {
	return {
		message: { from, type, json: json.length <= bodyLengthMax ? json : [...json.slice(0, bodyLengthMax + 1)].join("") },
		isTimer: false,
	};
}

function describeCause({ message, isTimer, isResumed }: Cause, { entry }: Program): string {
	const prefix = isTimer ? "in a timer set " : "";
	const main = isPythonPath(entry) ? "main" : "the default function";
	if (message === null) return `${prefix}${isResumed ? `after an await in ${main}` : "while starting"}`;
	const body = message.json === "" ? "" : `: ${shorten(message.json, bodyLengthMax)}`;
	return `${prefix}while handling ${shorten(message.type, bodyLengthMax) || "a message"} from ${message.from}${body}`;
}

/** The distinct frames that are in the program's files, innermost first. */
export function findOwnFrames(stack: string, { modules, wasm }: Program): SourceLine[] {
	const frames = new Map<string, SourceLine>();
	for (const frame of stack.split("\n")) {
		const position = /:(\d{1,9})(?::\d+)?\)?$/.exec(frame);
		if (position === null) continue;
		const place = frame.slice(0, position.index);
		// The sandbox of a WebAssembly program lists only the program's own frames.
		const path =
			wasm === undefined
				? modules.find(({ path }) => place.endsWith(`(${path}`) || place.trim() === `at ${path}`)?.path
				: place.trim().slice("at ".length);
		if (path !== undefined) frames.set(`${path}:${position[1]}`, { path, line: Number(position[1]) });
	}
	return [...frames.values()];
}

export function describeFailure({ message, stack = "" }: Failure, program: Program, cause: Cause): string {
	const [innermost, ...callers] = findOwnFrames(stack, program);
	const lineText =
		innermost && program.modules.find(({ path }) => path === innermost.path)?.code.split("\n")[innermost.line - 1];
	const hint = errorHint(message, lineText ?? "");
	return formatProgramError({
		...(innermost ?? { path: program.entry, line: null }),
		message: shorten(hint === "" ? message : `${message}. ${hint}`, messageLengthMax),
		// A module waits only for its earliest deadline, so the step that set a timer is unknown.
		context: program.wasm !== undefined && cause.isTimer ? "after a sleep or a timer" : describeCause(cause, program),
		callers: callers.slice(0, callersMax),
	});
}
