/** Extracts the files to open from command-line arguments, and decides how to open each. */

import { existsSync } from "node:fs";
import { isAbsolute, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { QuorateError } from "../../../shared/errors.ts";
import { type FileKind, guessKindByName, requireOpenable } from "../../../shared/text/file-kind.ts";
import { recognisePath } from "../../files/text-file.ts";
import { openSession } from "../../session-store/reader.ts";

/** Linux desktops pass files as URLs (`file:///home/ada/my%20run.quorate`). Other arguments are returned unchanged. */
function toPath(arg: string): string {
	if (!/^file:\/\//i.test(arg)) return arg;
	try {
		return fileURLToPath(arg);
	} catch {
		return arg; // remote host or malformed URL
	}
}

/** An unknown or missing file counts as a session, whose reader words the error. @throws QuorateError */
export function kindToOpen(path: string): FileKind {
	const kind = recognisePath(path) ?? guessKindByName(path) ?? "session";
	requireOpenable(kind, path);
	return kind;
}

function hasKnownContent(path: string): boolean {
	try {
		return recognisePath(path) !== null;
	} catch {
		return false; // unreadable, or not a path at all
	}
}

/**
 * Selects files by extension or content, and makes their paths absolute.
 * @param args may include unrelated flags
 */
export function findFilesToOpen(args: readonly string[], cwd: string): readonly string[] {
	return args
		.filter((arg) => !arg.startsWith("-"))
		.map(toPath)
		.map((path) => (isAbsolute(path) ? path : resolve(cwd, path)))
		.filter((path) => guessKindByName(path) !== null || hasKnownContent(path));
}

/**
 * Validates explicitly named files before start-up, whatever their extension. A damaged session is accepted if part of
 * it is intact, because the window can show that part.
 * @returns absolute paths
 * @throws QuorateError `session-not-found` for a missing file, `session-unsupported` for an unknown file or format,
 * `session-damaged` if it is too damaged to open, `lab-invalid` if it opens in another program
 */
export function validateFileArgs(args: readonly string[], cwd: string): readonly string[] {
	return args.map((arg) => {
		const path = resolve(cwd, toPath(arg));
		if (!existsSync(path))
			throw new QuorateError("session-not-found", `File not found: ${arg}`, { kept: "Quorate was not started." });
		if (kindToOpen(path) !== "session") return path; // the window reports its errors
		openSession(path, { damaged: "prefix", depth: "structure" }).close();
		return path;
	});
}
