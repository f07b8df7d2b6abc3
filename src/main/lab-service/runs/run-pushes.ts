/** Turns changes of runs into pushes to the windows. */

import type { Push } from "../../../contract/pushes.ts";
import { watchdogNotice } from "../../../shared/command/command-notices.ts";
import type { SerialisedError } from "../../../shared/errors.ts";
import type { Connections } from "../connection/connections.ts";
import type { SpaceWatch } from "../library/free-space.ts";
import type { Library } from "../library/library.ts";
import type { LiveRun } from "./live-run.ts";
import type { RunStatus, RunsListener } from "./run-dependencies.ts";
import { type RunEntry, toRunView } from "./run-entry.ts";

export function pushRunChanges(connections: Connections, space: SpaceWatch, library: Library): RunsListener {
	const warnOfLowSpace = async (): Promise<void> => {
		const freeBytes = await space.readIfLower();
		if (freeBytes !== null) connections.broadcast("lowSpace", { freeBytes });
	};
	return {
		onRun: (run) => {
			void warnOfLowSpace();
			const owner = library.ownerOf(run.session);
			for (const connection of connections.all) {
				if (!connection.canSee(owner)) continue;
				if (run.isScratch === true && connections.scratchOwners.get(run.id) !== connection) continue;
				connection.push("run", { run });
				if (run.error !== null)
					connection.push("notice", { runId: run.id, tone: "fault", text: run.error.message, error: run.error });
			}
			if (run.isScratch !== true) connections.broadcast("library", {});
		},
		onClosed: (runId) => {
			connections.scratchOwners.delete(runId);
			connections.broadcast("runClosed", { runId });
		},
		onStatus: (entry, status) => {
			void warnOfLowSpace();
			if (!connections.isWatched(entry.id) || entry.live === null) return;
			connections.pushToWatchers(entry.id, "status", statusPush(entry, entry.live, status));
		},
		onLines: ({ id: runId }, lines, omitted) => connections.pushToWatchers(runId, "lines", { runId, lines, omitted }),
		onPaused: ({ id: runId }, { virtualUs, reason }) =>
			connections.pushToWatchers(runId, "paused", { runId, virtualUs, reason }),
		onReplayProgress: (progress) =>
			connections.broadcast("replayProgress", progress, library.ownerOf(progress.session)),
		onFileGone: ({ id: runId, session }) => {
			const error = fileGoneError(session);
			connections.broadcast("notice", { runId, tone: "fault", text: error.message, error }, library.ownerOf(session));
			connections.broadcast("library", {});
		},
		onWatchdogHalt: ({ id: runId, plan, session }, line) =>
			connections.broadcast(
				"notice",
				{
					runId,
					tone: "warning",
					text: watchdogNotice(line, plan),
					error: null,
				},
				library.ownerOf(session),
			),
	};
}

export function statusPush(entry: RunEntry, live: LiveRun, status: RunStatus): Push<"status"> {
	const { wallMs, paceRatio } = status;
	return { run: toRunView(entry), speed: live.control.speed, wallMs, paceRatio, now: live.currentView(status) };
}

function fileGoneError(session: string): SerialisedError {
	return {
		code: "session-not-found",
		message: `The file of "${session}" was moved, deleted or replaced during the run`,
		kept: "The run continues, but it is no longer saved in the session folder.",
		advice: "Move the file back, or duplicate the session.",
	};
}
