/** The options, signal handling and progress bar that all batch commands share. */
import { existsSync } from "node:fs";
import { dirname } from "node:path";
import type { Command } from "commander";
import { type RunLimits, runLimitsDefault } from "../../../engine/run/headless-run.ts";
import { type Part, parsePart } from "../../../shared/batch/part.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { statIfExists } from "../../files/stat.ts";
import { withInterruptSignal } from "../interrupts.ts";
import { requireNoOverwrite } from "../output-file.ts";
import { type PoolFlags, parseMilliseconds } from "../pool-flags.ts";
import { Progress } from "../progress.ts";
import { parseWholeNumber } from "../run-flags.ts";
import type { StandbyPool } from "../standby-pool.ts";
import type { Terminal } from "../terminal.ts";

export interface RunLimitFlags {
	readonly maxEvents: string;
	readonly watchdog?: string;
}

export function addRunLimitOptions(command: Command): Command {
	return command
		.option("--max-events <n>", "events for each run", String(runLimitsDefault.eventsMax))
		.option(
			"--watchdog <duration>",
			"in labs with faulty programs, stop a node that does not respond for this time (default: 5s)",
		);
}

export function parseRunLimits({ maxEvents, watchdog }: RunLimitFlags): RunLimits {
	return {
		eventsMax: parseWholeNumber("--max-events", maxEvents, { min: 1 }),
		watchdogMs: watchdog === undefined ? undefined : parseMilliseconds("--watchdog", watchdog),
	};
}

/** For commands whose parts are journals next to `--out`. @returns null without `--part` */
export function parsePartFlags({
	part,
	merge,
	out,
}: Pick<PoolFlags, "part" | "merge"> & { readonly out?: string }): Part | null {
	if (part !== undefined && merge === true) throw new QuorateError("usage", "Use --part or --merge, not both");
	if ((part !== undefined || merge === true) && out === undefined)
		throw new QuorateError("usage", "--part and --merge need --out FILE");
	return part === undefined ? null : parsePart(part);
}

/** A part writes only its journal, so the file itself may exist. */
export function requireWritableOut(
	out: string,
	{ force, part, example }: { readonly force?: boolean; readonly part?: string; readonly example: string },
): void {
	if (out === "" || statIfExists(out)?.isDirectory() === true)
		throw new QuorateError("usage", `--out needs the name of a file, such as ${example}`);
	if (!existsSync(dirname(out))) throw new QuorateError("usage", `${out} cannot be written: folder not found`);
	if (part === undefined) requireNoOverwrite(out, force === true);
}

export interface BatchContext {
	readonly terminal: Terminal;
	readonly standbyPool: StandbyPool;
}

export interface BatchControls {
	/** Aborted by Ctrl-C, SIGTERM and SIGHUP. */
	readonly signal: AbortSignal;
	readonly progress: Progress;
}

/** Runs `work` with a progress bar and signal handling, and closes the pool afterwards. */
export async function withBatchControls<Result>(
	{
		terminal,
		label,
		pool,
	}: { readonly terminal: Terminal; readonly label: string; readonly pool: { close(): Promise<void> } },
	work: (controls: BatchControls) => Promise<Result>,
): Promise<Result> {
	const progress = new Progress(terminal, label);
	try {
		return await withInterruptSignal(terminal, (signal) => work({ signal, progress }));
	} finally {
		progress.end();
		await pool.close();
	}
}
