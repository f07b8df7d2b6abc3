/** Extracts session and lab files from command-line arguments. */
import { existsSync } from "node:fs";
import { isAbsolute, resolve } from "node:path";
import { fileURLToPath } from "node:url";
import { QuorateError } from "../../../shared/errors.ts";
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

export const isLabFile = (path: string): boolean => /\.ya?ml$/i.test(path);

/**
 * Selects session and lab files by extension and makes their paths absolute.
 * @param args may include unrelated flags
 */
export function findSessionAndLabFiles(args: readonly string[], cwd: string): readonly string[] {
	return args
		.filter((arg) => !arg.startsWith("-"))
		.map(toPath)
		.filter((path) => path.toLowerCase().endsWith(".quorate") || isLabFile(path))
		.map((path) => (isAbsolute(path) ? path : resolve(cwd, path)));
}

/**
 * Validates explicitly named files before start-up, whatever their extension. A damaged session is accepted if part of
 * it is intact, because the window can show that part.
 * @returns absolute paths
 * @throws QuorateError `session-not-found` for a missing file, `session-unsupported` if it is not a session of a
 * supported format, `session-damaged` if it is too damaged to open
 */
export function validateFileArgs(args: readonly string[], cwd: string): readonly string[] {
	return args.map((arg) => {
		const path = resolve(cwd, toPath(arg));
		if (!existsSync(path))
			throw new QuorateError("session-not-found", `File not found: ${arg}`, { kept: "Quorate was not started." });
		if (isLabFile(path)) return path; // the window reports a lab's errors
		openSession(path, { damaged: "prefix", depth: "structure" }).close();
		return path;
	});
}
