/**
 * Logs internal errors (bugs) with their stacks to a text file, and converts them to a message that names the file.
 * Thread: main; other threads forward their errors with the stack.
 */

import { appendFileSync, renameSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { QuorateError, type SerialisedError, serialiseError } from "../../shared/errors.ts";
import { makeFolderSync } from "../files/durable-folder.ts";
import { translateFileSystemError } from "../files/file-errors.ts";
import { removeSync } from "../files/held-file.ts";
import { statIfExists } from "../files/stat.ts";

const fileName = "quorate-errors.log";
/** A larger log is rotated to `.old`. */
const bytesMax = 1_000_000;
const stackCharsMax = 20_000;

function sizeOf(path: string): number {
	return statIfExists(path)?.size ?? 0;
}

function formatError(error: unknown): string {
	if (!(error instanceof Error)) return `${String(error)}\n(no stack: what was thrown is no Error)`;
	const stack = error.stack ?? `${error.name}: ${error.message}`;
	return error.cause === undefined ? stack : `${stack}\ncaused by: ${formatError(error.cause)}`;
}

/** Keyed by the thrown object, so that an error is logged once however often it is reported. */
const loggedErrors = new WeakMap<object, SerialisedError>();

export class ErrorLog {
	readonly #write: (text: string) => string | null;

	/** @param target the log's folder, or a function that logs an entry and returns where the user finds it */
	constructor(target: string | ((text: string) => string), fallbackFolder = tmpdir()) {
		this.#write = typeof target === "string" ? (text) => this.#append(text, [target, fallbackFolder]) : target;
	}

	/** Converts an error to its user-facing form, logging it if it is internal. */
	toView(error: unknown): SerialisedError {
		const serialised = serialiseError(translateFileSystemError(error) ?? error);
		if (serialised.code !== "internal") return serialised;
		const key = typeof error === "object" && error !== null ? error : undefined;
		const cached = key === undefined ? undefined : loggedErrors.get(key);
		if (cached !== undefined) return cached;
		const path = this.#write(formatError(error));
		const logAdvice =
			path === null ? "The error log could not be written." : `Please report this error. Details: ${path}`;
		const logged: SerialisedError = {
			...serialised,
			advice: serialised.advice === "" ? logAdvice : `${serialised.advice} ${logAdvice}`,
		};
		if (key !== undefined) loggedErrors.set(key, logged);
		return logged;
	}

	/** Deletes the log, whose messages may quote a learner's work. */
	static erase(folder: string): void {
		for (const name of [fileName, `${fileName}.old`]) removeSync(join(folder, name));
	}

	/** For fire-and-forget work: logs internal errors and ignores expected ones. */
	readonly logUnexpected = (error: unknown): void => void this.toView(error);

	/** Like `toView`, but returns an error that can be thrown without being logged again. */
	toUserError(error: unknown): QuorateError {
		const view = this.toView(error);
		const userError = new QuorateError(view.code, view.message, view);
		loggedErrors.set(userError, view);
		return userError;
	}

	/** Uses the first writable folder. @returns the log's path; null if no folder is writable */
	#append(text: string, folders: readonly string[]): string | null {
		const runtime = `Node ${process.versions.node}, ${process.platform} ${process.arch}`;
		const entry = `${new Date().toISOString()}  ${runtime}\n${text.slice(0, stackCharsMax)}\n\n`;
		for (const folder of folders) {
			const path = join(folder, fileName);
			try {
				makeFolderSync(folder, { isDurable: false });
				if (sizeOf(path) > bytesMax) renameSync(path, `${path}.old`);
				appendFileSync(path, entry);
				return path;
			} catch {
				// Not writable: try the next folder.
			}
		}
		return null;
	}
}
