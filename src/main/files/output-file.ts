/** Streams an export or another output of a command through the atomic writer, with messages for users. */
import { writeSync } from "node:fs";
import type { FileHandle } from "node:fs/promises";
import { dirname, join } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { writeAtomically } from "./atomic-file.ts";
import { translateFileSystemError } from "./file-errors.ts";
import { uniqueNameFor } from "./random-suffix.ts";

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
	for (let offset = 0; offset < bytes.length;) {
		const written = partialWrite(bytes, offset);
		if (!(written > 0))
			throw new QuorateError("disk-full", "Disk full", {
				kept: "No incomplete export is left.",
				advice: "Free some space, or save to another disk.",
			});
		offset += written;
	}
}

/** Predictable, so that the file of a terminated thread can be removed. Only for Quorate's private folders. */
export function partialPathOf(path: string): string {
	return `${path}.partial`;
}

/** Not hidden, so that the user sees the large remainder of a killed export. */
export function visiblePartialPath(path: string): string {
	return join(dirname(path), `${uniqueNameFor(path)}.partial`);
}

export const isVisiblePartialPath = (path: string): boolean => /\.[0-9a-f]{12}\.partial$/.test(path);

export interface FileOptions {
	/** Truncated if it exists. By default, a unique name beside the target. */
	readonly partialPath?: string;
	/** Called periodically. Throw to abort the export. */
	readonly onYield?: () => void | Promise<void>;
	/** File mode, subject to the umask. */
	readonly mode?: number;
}

/** @throws QuorateError `disk-full`, `usage` (missing folder or no write permission), or any error of `produce` */
export async function writeOutputFile(
	path: string,
	produce: (sink: ByteSink) => void | Promise<void>,
	{ onYield, mode, partialPath = visiblePartialPath(path) }: FileOptions = {},
): Promise<number> {
	let bytesWritten = 0;
	const write = async ({ fd }: FileHandle): Promise<void> =>
		produce({
			write: (bytes) => {
				writeFully(bytes, (buffer, offset) => writeSync(fd, buffer, offset));
				bytesWritten += bytes.length;
				return onYield?.();
			},
			...(onYield === undefined ? {} : { onYield }),
		});
	try {
		await writeAtomically(path, { write, partialPath, mode });
		return bytesWritten;
	} catch (error) {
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
