/** Replaces a session file. The old one is deleted only after the new one has been created. */

import { existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { recogniseDatabase } from "../../shared/text/file-kind.ts";
import { moveSync, removeSync } from "../files/held-file.ts";
import { uniqueNameFor } from "../files/random-suffix.ts";
import { readHead } from "../files/text-file.ts";
import { requireOwnSidecars } from "./sidecar-files.ts";

/** The session file and the journals of an unclosed session. */
const suffixes = ["", "-wal", "-journal"];

/**
 * The caller must hold the session lock: closing any descriptor of a file releases all of the process's locks on it,
 * and this process might be writing it.
 * @param create creates the new session; if it throws, the old one is restored
 * @throws QuorateError `usage` if the existing file is not a session
 */
export function replaceSession<Result>(path: string, create: () => Result): Result {
	if (!existsSync(path)) return create();
	const head = readHead(path);
	// An empty file is safe to replace, and so is a damaged session.
	if (head.length > 0 && recogniseDatabase(head) !== "session") {
		throw new QuorateError("usage", `${path} is not a Quorate session file, so --force does not replace it`, {
			kept: "The file was not changed.",
			advice: "Use another name.",
		});
	}
	requireOwnSidecars(path);
	const backup = join(dirname(path), `${uniqueNameFor(path)}.old`);
	const move = (from: string, to: string): void => {
		for (const suffix of suffixes) if (existsSync(from + suffix)) moveSync(from + suffix, to + suffix);
	};
	move(path, backup);
	try {
		const created = create();
		for (const suffix of suffixes) removeSync(backup + suffix);
		return created;
	} catch (error) {
		move(backup, path);
		throw error;
	}
}
