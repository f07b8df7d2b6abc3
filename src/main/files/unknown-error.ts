/**
 * Converts any thrown value to a QuorateError. File system errors about a path or disk become user errors. Anything
 * else becomes an internal error with its original stack.
 */
import { QuorateError } from "../../shared/errors.ts";
import { translateFileSystemError } from "./file-errors.ts";

export function toQuorateError(error: unknown): QuorateError {
	if (error instanceof QuorateError) return error;
	const fileError = translateFileSystemError(error);
	if (fileError !== undefined) return fileError;
	const internal = new QuorateError(
		"internal",
		error instanceof Error ? `${error.name}: ${error.message}` : String(error),
	);
	if (error instanceof Error && error.stack !== undefined) internal.stack = error.stack;
	return internal;
}
