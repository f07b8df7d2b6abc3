/**
 * Writes an export atomically: to a temporary file that is renamed when complete, and removed on error or cancellation.
 */
import { closeSync, fsyncSync, openSync, renameSync, rmSync, writeSync } from "node:fs";
import { QuorateError } from "../../shared/errors.ts";
import { translateFileSystemError } from "./file-errors.ts";

export interface ByteSink {
	/** A returned promise is awaited before the next write (backpressure). */
	write(bytes: Uint8Array): void | Promise<void>;
	/** Called periodically, even when there is no output. Throw to abort the export. */
	onYield?(): void | Promise<void>;
}

/** Writes bytes starting at `offset` and returns the number written, like `writeSync`. */
export type PartialWrite = (bytes: Uint8Array, offset: number) => number;

/**
 * Retries short writes: a full disk reports its error only on the next call.
 * @throws QuorateError `disk-full` if a write makes no progress
 */
export function writeFully(bytes: Uint8Array, partialWrite: PartialWrite): void {
	for (let offset = 0; offset < bytes.length; ) {
		const written = partialWrite(bytes, offset);
		if (!(written > 0))
			throw new QuorateError("disk-full", "Disk full", {
				kept: "No incomplete export is left.",
				advice: "Free some space, or save to another disk.",
			});
		offset += written;
	}
}

export function partialPathOf(path: string): string {
	return `${path}.partial`;
}

export interface FileOptions {
	/** Called periodically. Throw to abort the export. */
	readonly onYield?: () => void | Promise<void>;
	/** File mode, subject to the umask. */
	readonly mode?: number;
}

/** @throws QuorateError `disk-full`, `usage` (missing folder or no write permission), or any error of `write` */
export async function writeFileAtomically(
	path: string,
	write: (sink: ByteSink) => Promise<void>,
	{ onYield, mode = 0o666 }: FileOptions = {},
): Promise<number> {
	const partial = partialPathOf(path);
	let file: number | undefined;
	let bytesWritten = 0;
	try {
		file = openSync(partial, "w", mode);
		const descriptor = file;
		await write({
			write: (bytes) => {
				writeFully(bytes, (buffer, offset) => writeSync(descriptor, buffer, offset));
				bytesWritten += bytes.length;
				return onYield?.();
			},
			...(onYield === undefined ? {} : { onYield }),
		});
		fsyncSync(file);
		closeSync(file);
		file = undefined;
		renameSync(partial, path);
		return bytesWritten;
	} catch (error) {
		if (file !== undefined) closeSync(file);
		rmSync(partial, { force: true });
		throw toWriteError(path, error);
	}
}

/** Maps file system errors to QuorateError. Returns other errors unchanged. */
function toWriteError(path: string, error: unknown): unknown {
	if (error instanceof QuorateError) return error;
	const kept = "No other file was changed, and no incomplete export is left.";
	const advice = "Check the path and your permissions for the folder.";
	if ((error as NodeJS.ErrnoException).code === "ENOENT")
		return new QuorateError("usage", `${path} cannot be written: folder not found`, { kept, advice });
	const pathError = translateFileSystemError(error, path);
	if (pathError === undefined) return error;
	const { code, message } = pathError;
	return code === "disk-full"
		? new QuorateError(code, message, { kept, advice: "Free some space, or save to another disk." })
		: new QuorateError("usage", message, { kept, advice });
}
