/** Checks on an export's destination, made before anything is written. */
import { existsSync } from "node:fs";
import { QuorateError } from "../../shared/errors.ts";
import type { Terminal } from "./terminal.ts";

/** @throws QuorateError `usage` if the file exists and may not be replaced */
export function requireNoOverwrite(path: string, canReplace: boolean): void {
	if (existsSync(path) && !canReplace)
		throw new QuorateError("usage", `${path} already exists`, {
			kept: "It was not changed.",
			advice: "Use another name, or --force to replace it.",
		});
}

/** @throws QuorateError `usage` if stdout is an interactive terminal */
export function rejectBinaryOnTerminal(format: string, terminal: Terminal): void {
	if (terminal.isInteractive)
		throw new QuorateError("usage", `${format} is a binary format`, {
			advice: "Use --out FILE, or send the output to another program.",
		});
}
