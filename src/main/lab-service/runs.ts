/**
 * Starts, forks, continues, opens and stops the runs that windows can view, and reports their events to a listener. A scratch run is
 * a temporary run of a lesson or the workbench, whose file is deleted when it stops. Runs on the service's thread and never blocks it.
 */

import { randomInt } from "node:crypto";
import { availableParallelism } from "node:os";
import type { CallReply, CallRequest } from "../../shared/contract/calls.ts";
import { statusIntervalMs } from "../../shared/contract/pushes.ts";
import { QuorateError } from "../../shared/errors.ts";
import type { LabOverrides } from "../../shared/lab/compile.ts";
import type { NoteChange } from "../../shared/session.ts";
import { formatDurationUs, usMax } from "../../shared/units.ts";
import type { StoredLab } from "../log-queries/labs.ts";
import type { ReaderClient } from "../log-queries/reader-client.ts";
import type { ErrorLog } from "../run/error-log.ts";
import type { LabText } from "../run/lab-catalog.ts";
import { defaultTask, type ExecutorOverrides, seedDefault } from "../run/options.ts";
import { fingerprintOf, type LogLocation } from "../session-store/log-location.ts";
import type { RunTask, Speed } from "../simulation/cluster-protocol.ts";
import { FileWatch } from "./file-watch.ts";
import type { Library } from "./library.ts";
import { LiveRenames } from "./live-renames.ts";
import { LiveRun, type LiveRunListener } from "./live-run.ts";
import { fingerprintOfTask, localTimestamp, newFileRecording } from "./new-recording.ts";
import { PastNodeState } from "./past-node-state.ts";
import { isActive, type RunEntry, type RunView, requireLive, toRunView } from "./run-entry.ts";
import { tooManyError } from "./run-limit.ts";
import { RunRegistry } from "./run-registry.ts";
import { cpuShareOf } from "./run-shares.ts";

export interface RunsListener {
	onRun(view: RunView): void;
	onClosed(run: string): void;
	onStatus(entry: RunEntry, status: Parameters<LiveRunListener["onStatus"]>[1]): void;
	onLines(entry: RunEntry, lines: Parameters<LiveRunListener["onLines"]>[1], omitted: number): void;
	onPaused(entry: RunEntry, paused: Parameters<LiveRunListener["onPaused"]>[1]): void;
	onWatchdogHalt(entry: RunEntry, line: string): void;
	/** The run was stopped to make room for another. */
	onEvicted(entry: RunEntry): void;
	/** The run's session file was moved, deleted or replaced externally. */
	onFileGone(entry: RunEntry): void;
}

export interface RunsDependencies {
	readonly library: Library;
	/** Serves log queries. */
	readonly reader: ReaderClient;
	/** Compiles labs and prepares runs, without delaying log queries. */
	readonly fileReader: ReaderClient;
	readonly executor: ExecutorOverrides;
	readonly listener: RunsListener;
	readonly errors: ErrorLog;
	isWatched(run: string): boolean;
	nowMs(): number;
}

/** The fields of an entry that are known before the run starts. */
type RunSetup = Omit<RunEntry, "run" | "branch" | "salvage" | "live" | "opened">;

/** A run that a sweep or a search has executed. */
interface Reproduction {
	readonly lab: LabText;
	readonly overrides: LabOverrides;
	readonly seed: number;
	readonly speed: Speed;
	/** The run is repeated unpaced up to this time. Null: to its end, which may be far, so the user can pause or stop it. */
	readonly pauseAtUs: number | null;
}

/** Limit across all windows. Each scratch run has its own threads. */
const scratchRunsMax = 48;

export class Runs {
	readonly #dependencies: RunsDependencies;
	readonly #registry: RunRegistry;
	readonly #nodeStates: PastNodeState;
	/** Session file watches of live runs, by run id. */
	readonly #fileWatches = new Map<string, FileWatch>();
	readonly #renames: LiveRenames;
	/** Scratch runs that are starting; shutdown waits for them. */
	readonly #scratchStarts = new Set<Promise<RunEntry>>();

	constructor(dependencies: RunsDependencies) {
		this.#dependencies = dependencies;
		const { isWatched, listener } = dependencies;
		this.#nodeStates = new PastNodeState(dependencies);
		this.#renames = new LiveRenames({ readers: [dependencies.reader, dependencies.fileReader] });
		this.#registry = new RunRegistry({
			library: dependencies.library,
			isWatched,
			onRun: (view) => listener.onRun(view),
			onRemoved: (run) => {
				this.#fileWatches.delete(run);
				listener.onClosed(run);
			},
			onEvicted: (entry) => listener.onEvicted(entry),
		});
	}

	get all(): readonly RunEntry[] {
		return this.#registry.all;
	}

	/** Counts of pending requests and tracked runs. */
	get resourceCounts(): { readonly pending: number; readonly live: number; readonly known: number; readonly lruSize: number } {
		const pendingRequests = this.all.reduce((sum, { live }) => sum + (live?.pendingRequestCount ?? 0), 0);
		return {
			pending: pendingRequests + this.#registry.starting + this.#nodeStates.count,
			live: this.all.filter(isActive).length,
			known: Math.max(this.all.length, this.#fileWatches.size),
			lruSize: this.#registry.limit.lruSize,
		};
	}

	/** @throws QuorateError `run-not-found` */
	get(run: string): RunEntry {
		return this.#registry.get(run);
	}

	/** @throws QuorateError `run-not-found`, `run-not-live` */
	live(run: string): LiveRun {
		return requireLive(this.get(run));
	}

	isRecording(session: string): boolean {
		return this.#registry.isStarting(session) || this.#registry.writerOf(session) !== undefined;
	}

	/** Locates a run's log, after flushing it if the run is live. */
	async locateLog(run: string): Promise<LogLocation> {
		await this.get(run).live?.flush();
		await this.#renames.settled(() => this.get(run).session);
		return this.#logLocation(run);
	}

	/** Flushes buffered events to the session file. */
	async flush(session: string): Promise<void> {
		await Promise.all(this.all.map((entry) => (entry.session === session ? entry.live?.flush() : undefined)));
	}

	#logLocation(run: string): LogLocation {
		const entry = this.get(run);
		const { session, branch, salvage, fingerprint, live, opened } = entry;
		const committedEvents = live?.committedEvents ?? opened?.branch.head.eventCount ?? 0;
		return { path: this.#dependencies.library.pathOf(session), branch, salvage, fingerprint, committedEvents };
	}

	/** The lab source saved with a run; the installed lab with that id may differ. */
	labSource(run: string): StoredLab {
		const { labText, guide } = this.get(run);
		return { text: labText, guide };
	}

	/** @param savedLab source from a run or from the user's own lab, used instead of the installed lab */
	async start(options: CallRequest<"runs.start">, savedLab?: StoredLab): Promise<RunEntry> {
		if (options.scratch !== true) await this.#registry.limit.ensureLiveSlot();
		const { lab, variant, parameters, untilUs, story: scenario, exploreRaces, speed, startPaused, detail } = options;
		const seed = options.seed === "random" ? randomInt(1, 1_000_000_000) : (options.seed ?? seedDefault);
		const { plan, labText, guide } = await this.#dependencies.fileReader.query("compile", {
			library: this.#dependencies.library.folder,
			lab,
			stored: options.labText === undefined ? savedLab : { text: options.labText, guide: options.guide ?? "" },
			variant: variant ?? undefined,
			parameters,
			untilUs: untilUs ?? undefined,
			story: scenario,
			// `undefined` keeps the lab's own setting.
			exploreRaces: exploreRaces || undefined,
			withoutScenario: options.withoutScenario,
			invariants: options.invariants,
		});
		const { library, nowMs } = this.#dependencies;
		library.makeFolder();
		const baseTask = { ...defaultTask({ plan, seed, executor: this.#dependencies.executor, speed }), startPaused };
		const setup = { parent: null, plan, seed, detail, labText, guide };
		if (options.scratch === true) {
			const scratch = { title: options.lessonTitle || plan.labId, isWorkbench: options.workbench === true };
			return this.#startScratch(scratch.isWorkbench ? baseTask : { ...baseTask, untilUs: usMax }, { ...setup, scratch });
		}
		if (options.session !== null && (library.has(options.session) || this.#registry.isStarting(options.session)))
			throw new QuorateError("session-exists", `A session with the name "${options.session}" already exists`, {
				kept: "It was not changed.",
				advice: "Use another name.",
			});
		const session =
			options.session ??
			this.#registry.uniqueSessionName(`${options.lessonTitle ?? plan.labId}${variant === null ? "" : `-${variant}`} ${localTimestamp(nowMs())}`);
		return this.#reserveNameAndRecord(this.#withNewSessionFile(baseTask, { ...setup, session }));
	}

	async reproduce({ lab, overrides, seed, speed, pauseAtUs }: Reproduction): Promise<RunEntry> {
		const { library, fileReader, executor, nowMs } = this.#dependencies;
		await this.#registry.limit.ensureLiveSlot();
		const { plan, labText, guide } = await fileReader.query("compile", { ...overrides, library: library.folder, lab: lab.fileName, stored: lab });
		library.makeFolder();
		// The executor is that of a run at full speed, because this run begins as one.
		const task = { ...defaultTask({ plan, seed, executor, speed: "max" }), speed, catchUpUs: pauseAtUs ?? 0, startPaused: true };
		const session = this.#registry.uniqueSessionName(`${plan.labId} seed ${seed} ${localTimestamp(nowMs())}`);
		const entry = await this.#reserveNameAndRecord(this.#withNewSessionFile(task, { session, parent: null, plan, seed, detail: "full", labText, guide }));
		// A check that is decided at the end fails only once the run has ended.
		if ((pauseAtUs === null || pauseAtUs >= plan.untilUs) && isActive(entry)) entry.live?.control.toEnd();
		return entry;
	}

	/** Adds a recording into a new session file to the task. */
	#withNewSessionFile(baseTask: RunTask, setup: Omit<RunSetup, "fingerprint">, lessonTitle?: string): RunSetup & { readonly task: RunTask } {
		const { library, nowMs } = this.#dependencies;
		const recording = newFileRecording(library.pathOf(setup.session), { ...setup, lessonTitle, executor: baseTask.executor.name, createdMs: nowMs() });
		const task = { ...baseTask, recording };
		return { ...setup, fingerprint: fingerprintOfTask(task, ""), task };
	}

	async #startScratch(baseTask: RunTask, setup: Omit<RunSetup, "fingerprint" | "session">): Promise<RunEntry> {
		const scratchCount = this.all.filter(({ scratch }) => scratch !== undefined).length + this.#scratchStarts.size;
		if (scratchCount >= scratchRunsMax) throw tooManyError("runs of lessons", "Close a window that shows a lesson.");
		const scratchFiles = this.#dependencies.library.scratch;
		const { task, ...runSetup } = this.#withNewSessionFile(baseTask, { ...setup, session: scratchFiles.reserve() });
		const startPromise = this.#startRecording(task, runSetup);
		this.#scratchStarts.add(startPromise);
		try {
			return await startPromise;
		} catch (error) {
			scratchFiles.remove(runSetup.session);
			throw error;
		} finally {
			this.#scratchStarts.delete(startPromise);
		}
	}

	/** Replays a scratch run into the main branch of a new library session. */
	async #forkScratch(parent: RunEntry, title: string, { atUs, commands, untilUs, separate, speed, startPaused }: CallRequest<"runs.fork">): Promise<RunEntry> {
		if (!separate) throw new QuorateError("usage", "The run of a lesson cannot have branches", { advice: "Use “Explore with all tools” first." });
		const { plan, seed, detail, labText, guide } = parent;
		const { executor, nowMs } = this.#dependencies;
		// The workbench's run has usually ended, but its commands are still known.
		const live = parent.live ?? requireLive(parent);
		requireReached(live, atUs);
		if (untilUs !== null && untilUs < atUs)
			throw new QuorateError("usage", `A branch from ${formatDurationUs(atUs)} is not possible: the run ends at ${formatDurationUs(untilUs)}`);
		const task: RunTask = {
			...defaultTask({ plan, seed, executor, speed }),
			startPaused,
			commands: live.commands.filter((command) => command.atUs <= atUs || atUs === live.virtualUs),
			untilUs: untilUs ?? (atUs < plan.untilUs ? plan.untilUs : Math.min(usMax, atUs + plan.untilUs)),
			catchUpUs: atUs,
			initialCommands: commands.map((line) => ({ atUs, line })),
		};
		const session = this.#registry.uniqueSessionName(`${title} ${localTimestamp(nowMs())}`);
		return this.#reserveNameAndRecord(this.#withNewSessionFile(task, { session, parent: null, plan, seed, detail, labText, guide }, title));
	}

	/** Starts a branch of a run; see `runs.fork` in the contract. */
	async fork(request: CallRequest<"runs.fork">): Promise<RunEntry> {
		const { run, atUs, commands, untilUs, separate, speed, startPaused } = request;
		const parent = this.get(run);
		if (parent.scratch !== undefined) return this.#forkScratch(parent, parent.scratch.title, request);
		await this.#registry.limit.ensureLiveSlot({ replacedSession: separate ? null : parent.session });
		const { plan, seed, detail, labText, guide, live } = parent;
		const { library, nowMs, executor } = this.#dependencies;
		const scenario = commands.map((line) => `${formatDurationUs(atUs)} ${line}`);
		const session = separate ? this.#registry.uniqueSessionName(`${parent.session} branch`) : parent.session;
		if (!separate) await this.#stopWriters(parent.session);
		if (separate && live !== null && !live.isOver) {
			requireReached(live, atUs);
			const baseTask = defaultTask({ plan, seed, executor, speed });
			const task: RunTask = {
				...baseTask,
				startPaused,
				commands: live.commands.filter((command) => command.atUs < atUs),
				untilUs: untilUs ?? live.task.untilUs,
				fork: { atUs, expected: null },
				initialCommands: commands.map((line) => ({ atUs, line })),
			};
			return this.#reserveNameAndRecord(this.#withNewSessionFile(task, { session, parent: run, plan, seed, detail, labText, guide }));
		}
		const task = await this.#dependencies.fileReader.query("prepareFork", {
			options: {
				path: library.pathOf(parent.session),
				branch: parent.branch,
				atUs,
				untilUs: untilUs ?? undefined,
				story: scenario,
				save: separate ? { path: library.pathOf(session), detail, createdMs: nowMs() } : null,
				executor,
				speed,
			},
		});
		return this.#reserveNameAndRecord({
			session,
			parent: run,
			plan,
			seed,
			detail,
			labText,
			guide,
			fingerprint: fingerprintOfTask(task, parent.fingerprint),
			task: { ...task, startPaused },
		});
	}

	/** Resumes an interrupted recording. */
	async continue({ session, branch, speed, startPaused }: CallRequest<"runs.continue">): Promise<RunEntry> {
		await this.#registry.limit.ensureLiveSlot();
		const path = this.#dependencies.library.requirePath(session);
		if (this.isRecording(session))
			throw new QuorateError("session-locked", "This session is used by another run", {
				kept: "That run continues.",
				advice: "Open that run, or end it first.",
			});
		const location: LogLocation = { path, branch, salvage: false, committedEvents: 0 };
		const { plan, header, labText, guide } = await this.#dependencies.fileReader.query("open", { location });
		await this.#dependencies.fileReader.query("forget", { path });
		const task = await this.#dependencies.fileReader.query("prepareContinue", { path, branch, executor: this.#dependencies.executor, speed });
		const { seed, detail } = header;
		return this.#reserveNameAndRecord({
			session,
			parent: null,
			plan,
			seed,
			detail,
			labText,
			guide,
			fingerprint: fingerprintOf(header),
			task: { ...task, startPaused },
		});
	}

	async rerun({ session: savedSession, branch }: CallRequest<"runs.again">): Promise<RunEntry> {
		const { library, fileReader, executor } = this.#dependencies;
		const { commands, reachedUs, untilUs, ...setup } = await fileReader.query("prepareRerun", { path: library.requirePath(savedSession), branch });
		await this.#registry.limit.ensureLiveSlot();
		const task: RunTask = { ...defaultTask({ ...setup, executor, speed: 1 }), commands, untilUs, catchUpUs: reachedUs, startPaused: true };
		return this.#reserveNameAndRecord(
			this.#withNewSessionFile(task, { ...setup, parent: null, session: this.#registry.uniqueSessionName(`${savedSession} again`) }),
		);
	}

	/** Opens a recorded branch for viewing. */
	async open({ session, branch, salvage }: CallRequest<"runs.open">): Promise<RunEntry> {
		const existing = this.all.find((entry) => entry.session === session && entry.branch === branch && (entry.live !== null || entry.salvage === salvage));
		if (existing?.live != null && !existing.live.isOver) return existing;
		const path = this.#dependencies.library.requirePath(session);
		const opened = await this.#dependencies.reader.query("open", { location: { path, branch, salvage, committedEvents: 0 } });
		// An entry with this session name may refer to a file that has since been replaced.
		if (existing !== undefined && existing.fingerprint === fingerprintOf(opened.header)) return existing;
		this.#registry.limit.ensureEntrySlot();
		const entry: RunEntry = {
			run: this.#registry.nextRunId(),
			session,
			branch,
			parent: null,
			plan: opened.plan,
			seed: opened.header.seed,
			detail: opened.header.detail,
			labText: opened.labText,
			guide: opened.guide,
			salvage,
			fingerprint: fingerprintOf(opened.header),
			live: null,
			opened,
		};
		this.#registry.add(entry);
		return entry;
	}

	/** Updates the runs of a session that was renamed. */
	onSessionRenamed(session: string, newName: string): void {
		this.#registry.onSessionRenamed(session, newName);
	}

	/**
	 * Renames a session while it is being recorded; its run continues.
	 * @returns false if no run of this service is recording it
	 * @throws QuorateError if the move failed; the session then keeps its name
	 */
	async renameLive(session: string, newName: string): Promise<boolean> {
		const writer = this.#registry.writerOf(session);
		if (writer === undefined) return false;
		if (this.#renames.isMoving(session) || this.#registry.isStarting(session) || this.#registry.isStarting(newName)) throw sessionStartingError();
		const [path, target] = [this.#dependencies.library.pathOf(session), this.#dependencies.library.pathOf(newName)];
		const move = { session, path, target, live: requireLive(writer), watch: this.#fileWatches.get(writer.run) };
		await this.#registry.withReservedName(newName, () => this.#renames.move(move, () => this.onSessionRenamed(session, newName)));
		return true;
	}

	async stop(run: string): Promise<RunEntry> {
		const entry = this.get(run);
		await entry.live?.stop();
		if (entry.scratch !== undefined) await this.#deleteScratch(entry);
		return entry;
	}

	async #deleteScratch({ run, session }: RunEntry): Promise<void> {
		const { library, reader, errors } = this.#dependencies;
		const remove = async (): Promise<void> => {
			library.scratch.remove(session);
			this.#registry.forget(run);
		};
		await reader.withExclusiveAccess(library.pathOf(session), remove).catch((error: unknown) => {
			errors.logUnexpected(error); // on shutdown the reader is already closed
			return remove();
		});
	}

	/** A node's current or past state. */
	inspect({ run, ...request }: CallRequest<"nodes.inspect">): Promise<CallReply<"nodes.inspect">> {
		return this.#nodeStates.inspect(this.get(run), request);
	}

	/** Facts published up to `atUs`; null means the latest. */
	async facts({ run, ...request }: CallRequest<"log.board">, signal: AbortSignal): Promise<CallReply<"log.board">> {
		const { live } = this.get(run);
		if (request.atUs === null && live !== null && !live.isOver) {
			try {
				const { atUs, entries, omitted } = await live.facts(request.names);
				return { atUs, entries, omitted };
			} catch (error) {
				if (!live.isOver) throw error; // the run has just ended: read its file instead
			}
		}
		return this.#dependencies.reader.query("log.board", { location: await this.locateLog(run), request }, { signal });
	}

	/** Stops every run and closes its recording. */
	async closeAll(): Promise<void> {
		await Promise.allSettled(this.#scratchStarts);
		const stopPromises = this.all.map(async ({ run }) => {
			await this.stop(run).catch(this.#dependencies.errors.logUnexpected);
			this.#registry.forget(run);
		});
		await Promise.all(stopPromises);
	}

	/** A session file has one writer, so stop the current one before recording another branch. */
	async #stopWriters(session: string): Promise<void> {
		const writers = this.all.filter((entry) => entry.session === session && isActive(entry));
		await Promise.all(writers.map(({ live }) => live?.stop()));
		if (this.#registry.isStarting(session)) throw sessionStartingError();
	}

	/**
	 * Passes a new or changed note to the run that is recording the session.
	 * @returns false if there is no such run
	 * @throws QuorateError `usage` if the session has no such branch
	 */
	changeNote(session: string, note: NoteChange): boolean {
		const writer = this.#registry.writerOf(session);
		if (writer === undefined) return false;
		if (note.branch > writer.branch) throw new QuorateError("usage", `Branch not found: ${note.branch}`);
		requireLive(writer).changeNote(note);
		return true;
	}

	/** A window stopped watching the run. */
	onUnwatched(run: string): void {
		this.#registry.limit.touch(run);
	}

	#reserveNameAndRecord({ task, ...setup }: RunSetup & { readonly task: RunTask }): Promise<RunEntry> {
		return this.#registry.withReservedName(setup.session, () => this.#startRecording(task, setup));
	}

	async #startRecording(task: RunTask, setup: RunSetup): Promise<RunEntry> {
		let entry: RunEntry | null = null;
		let fileWatch: FileWatch | null = null;
		const { listener, errors, nowMs } = this.#dependencies;
		const withEntry = (action: (current: RunEntry) => void): void => {
			// Look the entry up again, because its session may have been renamed.
			if (entry !== null) action(this.#registry.find(entry.run) ?? entry);
		};
		if (setup.scratch === undefined) await this.#registry.limit.ensureLiveSlot({ isStarting: true });
		const live = new LiveRun(
			{ ...task, statusEveryMs: statusIntervalMs, reportsLines: true, tracksLiveState: true },
			{
				onStatus: (_, status) => {
					fileWatch?.poll();
					withEntry((current) => {
						current.live?.control.setShare(this.#cpuShare(current));
						listener.onStatus(current, status);
					});
				},
				onLines: (_, lines, omitted) => withEntry((current) => listener.onLines(current, lines, omitted)),
				onPaused: (_, paused) =>
					withEntry((current) => {
						this.#registry.limit.touch(current.run);
						listener.onPaused(current, paused);
					}),
				onWatchdogHalt: (_, line) => withEntry((current) => listener.onWatchdogHalt(current, line)),
				onEnd: (endedRun) => {
					if (endedRun.failure !== null) endedRun.failure = errors.toUserError(endedRun.failure);
					withEntry((current) => listener.onRun(toRunView(current)));
				},
			},
		);
		const { branch, path } = await live.recorded;
		// Listeners query the file immediately, so wait until the branch is visible.
		if (task.recording?.kind === "from-fork") await live.readable;
		fileWatch = new FileWatch(path, () => withEntry((current) => listener.onFileGone(current)), nowMs);
		entry = { run: this.#registry.nextRunId(), branch, salvage: false, live, opened: null, ...setup };
		this.#fileWatches.set(entry.run, fileWatch);
		this.#registry.add(entry);
		return entry;
	}

	#cpuShare({ run }: RunEntry): number {
		const { isWatched } = this.#dependencies;
		const unwatched = this.all.filter((entry) => entry.live?.mode === "running" && !isWatched(entry.run)).length;
		return cpuShareOf({ isWatched: isWatched(run), isAnyWatched: this.all.some((entry) => isWatched(entry.run)), unwatched, cores: availableParallelism() });
	}
}

function requireReached({ virtualUs }: LiveRun, atUs: number): void {
	if (atUs > virtualUs)
		throw new QuorateError("usage", `The run has only reached ${formatDurationUs(virtualUs)}, so no branch can begin at ${formatDurationUs(atUs)}`);
}

function sessionStartingError(): QuorateError {
	return new QuorateError("session-locked", "Another run of this session is starting", { advice: "Try again in a moment." });
}
