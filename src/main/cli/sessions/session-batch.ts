/**
 * Batch processing for commands that accept several sessions: files, folders (recursively) and files with several runs.
 * Each session gets one line of output, and an unreadable one does not stop the batch.
 */

import { readdirSync } from "node:fs";
import { basename, dirname, join, relative, resolve } from "node:path";
import { QuorateError } from "../../../shared/errors.ts";
import { FileError } from "../../files/file-error.ts";
import { statIfExists } from "../../files/stat.ts";
import { toQuorateError } from "../../files/unknown-error.ts";
import { completePlan } from "../../run/complete-plan.ts";
import { openSession, type Session } from "../../session-store/reader.ts";
import { reportCrash } from "../crash-report.ts";
import { type ExitCode, exitCodeOf, exitCodes } from "../exit-codes.ts";
import type { Terminal } from "../terminal.ts";
import { type ReadFlags, withSession } from "./sessions.ts";

const extension = ".quorate";

interface SessionFile {
	readonly path: string;
	/** Path relative to the argument, without extension. */
	readonly name: string;
}

/** Identifies one session of a batch. */
export interface BatchItem {
	/** For display: the path, plus the run number if the file has several. */
	readonly label: string;
	/** Base name for output files, without extension. */
	readonly name: string;
}

export interface SessionsFlags extends ReadFlags {
	readonly json?: boolean;
}

/** `batchItem` is null if only one session was given; the handler then prints its full output. */
export type SessionHandler = (session: Session, batchItem: BatchItem | null) => Promise<ExitCode> | ExitCode;

function findSessionFiles(folder: string): readonly SessionFile[] {
	const paths = readdirSync(folder, { recursive: true, withFileTypes: true })
		.filter((entry) => entry.isFile() && entry.name.toLowerCase().endsWith(extension))
		.map((entry) => join(entry.parentPath, entry.name))
		.sort();
	if (paths.length === 0) throw new QuorateError("session-not-found", `No session files in the folder ${folder}`);
	return paths.map((path) => ({ path, name: withoutExtension(relative(folder, path)) }));
}

function withoutExtension(path: string): string {
	return path.toLowerCase().endsWith(extension) ? path.slice(0, -extension.length) : path;
}

const isFolder = (path: string): boolean => statIfExists(path)?.isDirectory() === true;

/** From least to most severe. A session that fails verification is worse than an unreadable one. */
const exitCodesBySeverity: readonly ExitCode[] = [
	exitCodes.ok,
	exitCodes.notVerified,
	exitCodes.usage,
	exitCodes.verifyDiffers,
	exitCodes.internal,
	exitCodes.interrupted,
];

class WorstExitCode {
	code: ExitCode = exitCodes.ok;

	add(code: ExitCode): void {
		if (exitCodesBySeverity.indexOf(code) > exitCodesBySeverity.indexOf(this.code)) this.code = code;
	}
}

/**
 * Calls `use` with each session in turn.
 * @returns the most severe exit code
 * @throws QuorateError if a single file was given and cannot be used
 */
export async function forEachSession(
	paths: readonly string[],
	flags: SessionsFlags,
	terminal: Terminal,
	use: SessionHandler,
): Promise<ExitCode> {
	const [firstPath] = paths;
	if (firstPath !== undefined && paths.length === 1 && !isFolder(firstPath)) {
		const { code, runCount } = await withSession(firstPath, flags, terminal, async (session) => ({
			code: session.runCount === 1 ? await use(session, null) : exitCodes.ok,
			runCount: session.runCount,
		}));
		if (runCount === 1) return code;
	}
	const worst = new WorstExitCode();
	for (const path of paths) {
		try {
			const files = isFolder(path) ? findSessionFiles(path) : [{ path, name: withoutExtension(basename(path)) }];
			for (const file of files) {
				await forEachRun(file, { flags, terminal, use, worst });
				if (terminal.isPipeClosed || worst.code === exitCodes.interrupted) return worst.code;
			}
		} catch (error) {
			worst.add(printSessionError(path, error, { flags, terminal }));
		}
	}
	return worst.code;
}

interface OutputContext {
	readonly flags: SessionsFlags;
	readonly terminal: Terminal;
}

/** Prints an error in place of the session's line of output. */
function printSessionError(path: string, error: unknown, { flags, terminal }: OutputContext): ExitCode {
	const { code, message, kept, advice: defaultAdvice } = toQuorateError(error);
	const advice = code === "internal" ? reportCrash(error) : defaultAdvice;
	if (flags.json === true) terminal.line(JSON.stringify({ file: path, error: { code, message, kept, advice } }));
	else {
		const isAboutFile = error instanceof FileError && error.path === resolve(path);
		const shortMessage = isAboutFile ? `this file ${error.predicate}` : message;
		terminal.line(`${path}: ${terminal.style("ERROR", "red")}: ${shortMessage}. ${kept} ${advice}`.trimEnd());
	}
	return exitCodeOf(code);
}

/** Opens one run of a file. Damage is reported only for the first. */
async function withRun<Result>(
	{ path, run }: { readonly path: string; readonly run: number },
	{ flags, terminal }: OutputContext,
	use: (session: Session) => Promise<Result> | Result,
): Promise<Result> {
	if (run === 0) return withSession(path, flags, terminal, use);
	const session = openSession(path, {
		run,
		damaged: flags.salvage === true ? "prefix" : "refuse",
		completePlan,
	});
	try {
		return await use(session);
	} finally {
		session.close();
	}
}

async function forEachRun(
	{ path, name }: SessionFile,
	context: OutputContext & { readonly use: SessionHandler; readonly worst: WorstExitCode },
): Promise<void> {
	const { flags, terminal, use, worst } = context;
	for (let run = 0, runCount = 1; run < runCount; run++) {
		try {
			const code = await withRun({ path, run }, { flags, terminal }, (session) => {
				runCount = session.runCount;
				const isSingleRun = runCount === 1;
				return use(session, {
					label: isSingleRun ? path : `${path}, run ${run + 1}`,
					name: isSingleRun ? name : join(dirname(name), `${basename(name)}-${run + 1}`),
				});
			});
			worst.add(code);
		} catch (error) {
			worst.add(printSessionError(path, error, context));
		}
	}
}
