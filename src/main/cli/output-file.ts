/** Checks on an export's destination, made before anything is written. */
import { existsSync } from "node:fs";
import { QuorateError } from "../../shared/errors.ts";
import { type FileKind, fileKinds } from "../../shared/text/file-kind.ts";
import { readFileIdentity } from "../files/identity.ts";
import { recognisePath } from "../files/text-file.ts";
import { sidecarSuffixes } from "../session-store/sidecar-files.ts";
import type { Terminal } from "./terminal.ts";

/** The kinds of files that a command can generate again. The others are sources or saved work, and may be in use. */
const generatedKinds: readonly FileKind[] = ["page", "scormPackage", "table"];

function refuseOutput(path: string, noun: string): never {
	throw new QuorateError("usage", `${path} is ${noun}, so this command does not replace it`, {
		kept: "It was not changed.",
		advice: "Use another name.",
	});
}

/** Applies even with `--force`. @throws QuorateError `usage` if the path is a session, a lab, a key or the like */
export function requireNoSavedWork(path: string): void {
	const suffix = sidecarSuffixes.find((candidate) => path.endsWith(candidate));
	if (suffix !== undefined && recognisePath(path.slice(0, -suffix.length)) === "session")
		refuseOutput(path, "reserved for the session beside it");
	const kind = existsSync(path) ? recognisePath(path) : null;
	if (kind !== null && !generatedKinds.includes(kind)) refuseOutput(path, fileKinds[kind].noun);
}

interface CommandFiles {
	readonly output: string | undefined;
	readonly input: string | undefined;
}

/** Sees through links and other spellings of a path. @throws QuorateError `usage` if both are the same file */
export function requireDistinctFiles({ output, input }: CommandFiles): void {
	if (output === undefined || input === undefined || !existsSync(output) || !existsSync(input)) return;
	if (readFileIdentity(output) === readFileIdentity(input)) refuseOutput(output, "also the input");
}

/** @throws QuorateError `usage` if the file exists and may not be replaced */
export function requireNoOverwrite(path: string, canReplace: boolean): void {
	requireNoSavedWork(path);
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
