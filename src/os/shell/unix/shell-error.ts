/** The ways in which a command fails. Pure. */
import type { Task } from "../../../core/node-api.ts";

export { shown } from "../../../shared/shell/problem.ts";

/**
 * `refused`: one command fails, as it would in bash. Its message goes to the standard error, and the line goes on. The
 * others end the whole line, and no `2>` hides them. `unsupported`: bash would do it, and this shell cannot. `full`: a
 * limit of the cluster. `ioError`: no progress for too long. `interrupted`: by Ctrl+C or `kill`.
 */
export type ShellErrorCode = "refused" | "unsupported" | "full" | "ioError" | "interrupted";

/** Its message is the answer for the user. */
export class ShellError extends Error {
	readonly code: ShellErrorCode;
	/** The value of `$?`. */
	readonly status: number;

	constructor(code: ShellErrorCode, message: string, status = 1) {
		super(message);
		this.code = code;
		this.status = status;
	}
}

export const notFoundStatus = 127;

export function refuse(message: string): never {
	throw new ShellError("refused", message);
}

export function unsupported(message: string): never {
	throw new ShellError("unsupported", message);
}

/** Any other error is a bug, and crashes the node. */
export function* catchShellError<Value>(task: Task<Value>): Task<Value | ShellError> {
	try {
		return yield* task;
	} catch (error) {
		if (error instanceof ShellError) return error;
		throw error;
	}
}

/** Catches only the failure of one command. */
export function* catchFailure<Value>(task: Task<Value>): Task<Value | ShellError> {
	const outcome = yield* catchShellError(task);
	if (outcome instanceof ShellError && outcome.code !== "refused") throw outcome;
	return outcome;
}
