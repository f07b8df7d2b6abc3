/** Writes a crash report after an internal error: seed, repro command and stack trace. */
import { mkdtempSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { engineVersion } from "../../core/event-log.ts";
import { toQuorateError } from "../files/unknown-error.ts";
import { printError } from "./errors.ts";
import { type ExitCode, exitCodeOf } from "./exit-codes.ts";
import type { Terminal } from "./terminal.ts";

export interface CrashContext {
	readonly lab?: string;
	readonly variant?: string;
	readonly seed?: number;
	/** Command that reproduces the run. This key is written to the report. */
	readonly again?: string;
	/** Path of the session file, if the run was being recorded. */
	readonly saved?: string | null;
}

/** @returns the report's path, or undefined if it could not be written */
function writeCrashReport(error: Error, context: CrashContext): string | undefined {
	const report = {
		what: "Quorate had an internal error. This file shows how to repeat it.",
		engineVersion,
		node: process.version,
		platform: `${process.platform} ${process.arch}`,
		words: process.argv.slice(2),
		...context,
		error: error.message,
		stack: error.stack ?? "",
	};
	const name = `quorate-crash-${process.pid}.json`;
	for (const folder of [process.cwd, () => mkdtempSync(join(tmpdir(), "quorate-"))]) {
		try {
			const path = join(folder(), name);
			writeFileSync(path, `${JSON.stringify(report, null, "\t")}\n`, { flag: "wx" });
			return path;
		} catch {
			// not writable: try the next folder
		}
	}
	return undefined;
}

/** Writes a crash report. @returns a message with its path */
export function reportCrash(error: unknown, context: CrashContext = {}): string {
	const path = writeCrashReport(error instanceof Error ? error : toQuorateError(error), context);
	return path === undefined ? "The error report could not be written." : `Please report this error. Details: ${path}`;
}

/** Prints the error that ended a run, and writes a crash report if it is internal. */
export function printRunError(error: unknown, context: CrashContext, terminal: Terminal): ExitCode {
	const quorateError = toQuorateError(error);
	printError(quorateError, terminal);
	if (quorateError.code === "internal") {
		const seed = context.seed === undefined ? "" : `Seed: ${context.seed}. `;
		terminal.note(`  ${seed}${reportCrash(error, context)}`);
		if (context.saved) terminal.note(`  The events before the error are saved in ${context.saved}.`);
	}
	return exitCodeOf(quorateError.code);
}
