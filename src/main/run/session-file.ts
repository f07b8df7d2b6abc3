/** Validates the path of a new session file. */
import { existsSync } from "node:fs";
import { QuorateError } from "../../shared/errors.ts";
import { checkedPath } from "../session-store/session-path.ts";

/**
 * Fails early if a session cannot be created at the path; the writer checks again.
 * @throws QuorateError `session-exists`, `session-not-found` (no such folder), `usage`
 */
export function requireNewSessionPath(givenPath: string): void {
	const path = checkedPath(givenPath);
	if (!existsSync(path)) return;
	throw new QuorateError("session-exists", `${givenPath} already exists`, {
		kept: "The file was not changed.",
		advice: "Use another name, or --force to replace it.",
	});
}
