/** The ways in which a line ends without its output. Pure. */
import type { Task } from "../../../core/node-api.ts";

/**
 * `refused`: a mistake of the user. `full`: a limit of the cluster. After these two, nothing was changed. `ioError`: no
 * progress for too long. `interrupted`: by Ctrl+C or `kill`.
 */
export type ShellErrorCode = "refused" | "full" | "ioError" | "interrupted";

/** Its message is the answer for the user. */
export class ShellError extends Error {
	readonly code: ShellErrorCode;

	constructor(code: ShellErrorCode, message: string) {
		super(message);
		this.code = code;
	}
}

export function refuse(message: string): never {
	throw new ShellError("refused", message);
}

const shownMax = 60;

/** The user's own text, for a message. */
export function shown(text: string): string {
	const characters = [...text];
	if (characters.length === 0) return "''";
	return characters.length > shownMax ? `${characters.slice(0, shownMax).join("")}...` : text;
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
