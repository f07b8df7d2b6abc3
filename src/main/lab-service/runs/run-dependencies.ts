/** The parts of the lab service that runs use, and the listener that they report to. */
import type { Push } from "../../../contract/pushes.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { ErrorLog } from "../../run/error-log.ts";
import type { ExecutorOverrides } from "../../run/options.ts";
import type { Library } from "../library/library.ts";
import type { LiveRunListener } from "./live-run.ts";
import type { ReadyThreads } from "./ready-threads.ts";
import type { RunEntry, RunView } from "./run-entry.ts";

export type RunStatus = Parameters<LiveRunListener["onStatus"]>[1];

export interface RunsListener {
	onRun(view: RunView): void;
	onClosed(runId: string): void;
	onStatus(entry: RunEntry, status: RunStatus): void;
	onLines(entry: RunEntry, lines: Parameters<LiveRunListener["onLines"]>[1], omitted: number): void;
	onPaused(entry: RunEntry, paused: Parameters<LiveRunListener["onPaused"]>[1]): void;
	onWatchdogHalt(entry: RunEntry, line: string): void;
	onReplayProgress(progress: Push<"replayProgress">): void;
	/** The run's session file was moved, deleted or replaced externally. */
	onFileGone(entry: RunEntry): void;
}

export interface RunsDependencies {
	readonly library: Library;
	/** Serves log queries. */
	readonly reader: ReaderClient;
	/** Compiles labs and prepares runs, without delaying log queries. */
	readonly fileReader: ReaderClient;
	readonly readyThreads: ReadyThreads;
	readonly executor: ExecutorOverrides;
	readonly listener: RunsListener;
	readonly errors: ErrorLog;
	isWatched(runId: string): boolean;
	/** The only windows that show the run have lost their connection, and may come back. */
	isWaitingForWindow(runId: string): boolean;
	nowMs(): number;
}
