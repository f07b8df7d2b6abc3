/**
 * Starts the threads and the recording of a prepared task, registers the run, and forwards its events to the listener.
 */

import { availableParallelism } from "node:os";
import { statusIntervalMs } from "../../../application/contract/pushes.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { withAttachments } from "../../../shared/plan/attachments.ts";
import type { RunTask } from "../../simulation/cluster-protocol.ts";
import { FileWatch } from "./file-watch.ts";
import { LiveRun } from "./live-run.ts";
import { fingerprintOfTask, newFileRecording } from "./new-recording.ts";
import type { RunAttachments } from "./run-attachments.ts";
import type { RunsDependencies } from "./run-dependencies.ts";
import { type RunEntry, toRunView } from "./run-entry.ts";
import type { RunRegistry } from "./run-registry.ts";
import { cpuShareOf } from "./run-shares.ts";

/** The fields of an entry that are known before the run starts. */
export type RunSetup = Omit<RunEntry, "id" | "branch" | "salvage" | "live" | "opened">;

/** Node threads replay about this many events in a third of a second. */
const threadReplayEventsMax = 10_000;

/**
 * Node threads are several times slower than one thread, and a node cannot move between threads. So a run that begins
 * with a long replay starts on its fallback executor, if it has one.
 */
export function withFastReplay(task: RunTask, replayedEvents: number): RunTask {
	const { fallback } = task.executor;
	if (fallback === undefined || replayedEvents <= threadReplayEventsMax) return task;
	return { ...task, executor: { ...fallback, inlineReason: "longReplay" } };
}

export class RunLauncher {
	readonly #dependencies: RunsDependencies;
	readonly #registry: RunRegistry;
	readonly #attachments: RunAttachments;
	/** Session file watches of live runs, by run id. */
	readonly fileWatches = new Map<string, FileWatch>();
	/** Runs whose threads exist, but which the registry does not have yet. */
	readonly #starting = new Set<LiveRun>();
	#isClosed = false;

	constructor(dependencies: RunsDependencies, registry: RunRegistry, attachments: RunAttachments) {
		this.#dependencies = dependencies;
		this.#registry = registry;
		this.#attachments = attachments;
	}

	/** Adds a recording into a new session file to the task. */
	withNewSessionFile(
		baseTask: RunTask,
		setup: Omit<RunSetup, "fingerprint">,
		lessonTitle?: string,
	): RunSetup & { readonly task: RunTask } {
		const { library, nowMs } = this.#dependencies;
		const recording = newFileRecording(library.pathOf(setup.session), {
			...setup,
			lessonTitle,
			executor: baseTask.executor.name,
			createdMs: nowMs(),
		});
		const task = { ...baseTask, recording };
		return { ...setup, fingerprint: fingerprintOfTask(task, ""), task };
	}

	reserveNameAndRecord({ task, ...setup }: RunSetup & { readonly task: RunTask }): Promise<RunEntry> {
		return this.#registry.withReservedName(setup.session, () => this.startRecording(task, setup));
	}

	async startRecording(task: RunTask, setup: RunSetup): Promise<RunEntry> {
		let entry: RunEntry | null = null;
		const { listener, errors, readyThreads } = this.#dependencies;
		const withEntry = (action: (current: RunEntry) => void): void => {
			// Look the entry up again, because its session may have been renamed.
			if (entry !== null) action(this.#registry.find(entry.id) ?? entry);
		};
		if (setup.scratch === undefined) await this.#registry.limit.ensureLiveSlot({ isStarting: true });
		if (this.#isClosed) throw new QuorateError("cancelled", "Quorate is closing");
		const named = this.#attachments.namedBy([...task.commands, ...task.initialCommands], task.plan.attachments);
		const plan = withAttachments(task.plan, named);
		readyThreads.cancel();
		const live = new LiveRun(
			{ ...task, plan, statusEveryMs: statusIntervalMs, reportsLines: true, tracksLiveState: true },
			{
				onStatus: (_, status) => {
					withEntry((current) => {
						// No status updates the share during a pause, and an outdated one would delay Play.
						current.live?.control.setShare(status.mode === "running" ? this.#cpuShare(current) : 1);
						listener.onStatus(current, status);
					});
				},
				onLines: (_, lines, omitted) => withEntry((current) => listener.onLines(current, lines, omitted)),
				onPaused: (_, paused) =>
					withEntry((current) => {
						this.#registry.limit.touch(current.id);
						listener.onPaused(current, paused);
						// The status that says so comes after this message.
						this.expectRepeat(current, { isPaused: true });
					}),
				onWatchdogHalt: (_, line) => withEntry((current) => listener.onWatchdogHalt(current, line)),
				onReplayProgress: (ratio) => listener.onReplayProgress({ session: setup.session, parent: setup.parent, ratio }),
				onEnd: (endedRun) => {
					if (endedRun.failure !== null) endedRun.failure = errors.toUserError(endedRun.failure);
					withEntry((current) => {
						listener.onRun(toRunView(current));
						this.expectRepeat(current);
					});
				},
			},
		);
		const { branch, path } = await this.#waitForRecording(live);
		const fileWatch = new FileWatch(path, () => withEntry((current) => listener.onFileGone(current)));
		void live.ended.then(() => fileWatch.close());
		entry = { id: this.#registry.nextRunId(), branch, salvage: false, live, opened: null, ...setup };
		this.fileWatches.set(entry.id, fileWatch);
		this.#registry.add(entry);
		// One Undo is often followed by another.
		if (task.fork !== null) this.expectRepeat(entry);
		return entry;
	}

	async #waitForRecording(live: LiveRun): Promise<Awaited<LiveRun["recorded"]>> {
		this.#starting.add(live);
		try {
			const recording = await live.recorded;
			// Listeners query the file immediately, so wait until the branch is visible.
			if (live.task.recording?.kind === "from-fork") await live.readable;
			return recording;
		} finally {
			this.#starting.delete(live);
		}
	}

	/** Stops the runs that are starting, and refuses new ones. Their threads would keep the process alive. */
	async close(): Promise<void> {
		this.#isClosed = true;
		await Promise.all([...this.#starting].map((live) => live.stop()));
	}

	/** Loads the threads that a branch of this run at its present time would need. */
	expectRepeat({ live }: RunEntry, { isPaused = false } = {}): void {
		if (live === null) return;
		const { executor, plan } = withFastReplay(live.task, live.events);
		// Loading node threads would make a playing run stutter.
		if (!isPaused && live.mode === "running" && executor.name === "threads") return;
		this.#dependencies.readyThreads.expectRepeat(executor.name, plan.nodes.length);
	}

	#cpuShare({ id: runId }: RunEntry): number {
		const { isWatched, isWaitingForWindow } = this.#dependencies;
		// Unlike a pause, this keeps the run's goal and breakpoint.
		if (isWaitingForWindow(runId)) return 0;
		const unwatched = this.#registry.all.filter(
			(entry) => entry.live?.mode === "running" && !isWatched(entry.id),
		).length;
		return cpuShareOf({
			isWatched: isWatched(runId),
			isAnyWatched: this.#registry.all.some((entry) => isWatched(entry.id)),
			unwatched,
			cores: availableParallelism(),
		});
	}
}
