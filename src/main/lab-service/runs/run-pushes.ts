/** Turns changes of runs into pushes to the windows. */
import type { Push } from "../../../shared/contract/pushes.ts";
import type { SerialisedError } from "../../../shared/errors.ts";
import type { Connections } from "../connection/connections.ts";
import type { LiveRun } from "./live-run.ts";
import type { RunStatus, RunsListener } from "./run-dependencies.ts";
import { type RunEntry, toRunView } from "./run-entry.ts";

export function pushRunChanges(connections: Connections): RunsListener {
	return {
		onRun: (run) => {
			for (const connection of connections.all) {
				if (run.isScratch === true && connections.scratchOwners.get(run.run) !== connection) continue;
				connection.push("run", { run });
				if (run.error !== null)
					connection.push("notice", { run: run.run, tone: "fault", text: run.error.message, error: run.error });
			}
			if (run.isScratch !== true) connections.broadcast("library", {});
		},
		onClosed: (run) => {
			connections.scratchOwners.delete(run);
			connections.broadcast("runClosed", { run });
		},
		onStatus: (entry, status) => {
			if (!connections.isWatched(entry.run) || entry.live === null) return;
			connections.pushToWatchers(entry.run, "status", statusPush(entry, entry.live, status));
		},
		onLines: ({ run }, lines, omitted) => connections.pushToWatchers(run, "lines", { run, lines, omitted }),
		onPaused: ({ run }, { virtualUs, reason }) => connections.pushToWatchers(run, "paused", { run, virtualUs, reason }),
		onEvicted: ({ run, session }) =>
			connections.broadcast("notice", { run, tone: "warning", text: evictionMessage(session), error: null }),
		onFileGone: ({ run, session }) => {
			const error = fileGoneError(session);
			connections.broadcast("notice", { run, tone: "fault", text: error.message, error });
			connections.broadcast("library", {});
		},
		onWatchdogHalt: ({ run }, line) =>
			connections.broadcast("notice", {
				run,
				tone: "warning",
				text: `Node stopped by the watchdog (${line}). The run is repeated up to this point.`,
				error: null,
			}),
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

function evictionMessage(session: string): string {
	return `The run of "${session}" was ended to make room for another one, because it was paused and hidden. It is saved. To continue it, open the session.`;
}
