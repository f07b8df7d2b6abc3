/**
 * The backend of the window, shared by both hosts. Owns the runs, the session library, jobs and file transfers; handles calls and
 * pushes updates to the connected windows. Independent of the transport. Must never block its thread.
 */

import { writeFile } from "node:fs/promises";
import { basename } from "node:path";
import { engineVersion } from "../../core/event-log.ts";
import type { CallName, CallReply, CallRequest } from "../../shared/contract/calls.ts";
import type { HostName } from "../../shared/contract/frames.ts";
import type { OwnLabView } from "../../shared/contract/own-lab-calls.ts";
import type { Push, PushName } from "../../shared/contract/pushes.ts";
import { QuorateError, type SerialisedError } from "../../shared/errors.ts";
import { exportFormatInfo } from "../../shared/export-formats.ts";
import { lessonFormatInfo } from "../../shared/lesson/lesson-formats.ts";
import { WorkPool } from "../assignment/work-pool.ts";
import type { StoredLab } from "../log-queries/labs.ts";
import { ReaderClient, type RequestOptions } from "../log-queries/reader-client.ts";
import type { LogCall, QueryParams } from "../log-queries/reader-protocol.ts";
import { areAnswersOff, requireAnswersOn } from "../run/answer-policy.ts";
import { ErrorLog } from "../run/error-log.ts";
import { readTextFile } from "../run/text-file.ts";
import type { ExecutorName } from "../simulation/cluster-protocol.ts";
import { type AssignmentCall, assignmentCalls } from "./assignment-calls.ts";
import { Assignments } from "./assignments.ts";
import { batchHandlers } from "./batch-calls.ts";
import { type CallHandlers, emptyReply } from "./call-handlers.ts";
import { Connection, type WindowPort } from "./connection.ts";
import { type Download, FileTransfers } from "./file-transfers.ts";
import { Jobs } from "./jobs.ts";
import { LabEditor } from "./lab-editor.ts";
import { Library } from "./library.ts";
import { messageShapesOf } from "./message-shapes.ts";
import { OwnLabs } from "./own-labs.ts";
import { ProgressService } from "./progress-service.ts";
import type { ResourceUsage } from "./resource-usage.ts";
import { type RunEntry, type RunView, toRunView } from "./run-entry.ts";
import { Runs } from "./runs.ts";
import { type SessionCall, sessionCalls } from "./session-calls.ts";
import { SessionFileAccess } from "./session-file-access.ts";
import { isLabFile } from "./session-files.ts";
import { SummaryCache } from "./summary-cache.ts";

/** Platform features that the host (Electron or web) provides. */
export interface HostCapabilities {
	readonly name: HostName;
	readonly appVersion: string;
	readonly platform: string;
	/** Shows a save dialog and writes the file, or returns a download URL. */
	saveFile(file: Download): Promise<CallReply<"files.save">>;
	/** Shows an open dialog; null if cancelled. Absent if the host has no dialog. */
	showOpenDialog?(): Promise<string | null>;
	/** Moves a file to the system trash. If absent, the library's own trash folder is used. */
	trashFile?(path: string): Promise<void>;
}

export interface LabServiceOptions {
	readonly host: HostCapabilities;
	readonly libraryFolder: string;
	/** Default: chosen per run from its lab and speed. */
	readonly executor?: ExecutorName;
}

const queuedPushesMax = 16;

export class LabService {
	readonly library: Library;
	readonly files: FileTransfers;
	readonly errors: ErrorLog;
	readonly #progress: ProgressService;
	readonly #assignments: Assignments;
	readonly #ownLabs = new OwnLabs({
		read: (path, fileName) => this.#fileReader.query("ownLab", { path, fileName }),
		onChange: (lab) => {
			this.#broadcast("ownLab", { lab, isOpened: false });
			this.#broadcast("ownFiles", {});
		},
		onError: (error) => void this.errors.toView(error),
	});
	readonly #host: HostCapabilities;
	readonly #connections = new Set<Connection>();
	/** Serves log queries. */
	readonly #reader = new ReaderClient();
	/** Compiles labs and inspects session files, on a separate thread so that neither kind of work delays the other. */
	readonly #fileReader = new ReaderClient();
	/** Exports lessons, which takes seconds. Its thread starts on first use. */
	readonly #lessonExporter = new ReaderClient();
	/** Runs the lesson engine's simulations. One thread, because it caches them. */
	readonly #lessonWorker = new WorkPool({ threads: 1 });
	/** Host pushes that are waiting for the first window to connect. */
	readonly #queuedPushes: ((connection: Connection) => void)[] = [];
	readonly #runs: Runs;
	/** The window that started each scratch run (a lesson's temporary run), by run id. */
	readonly #scratchOwners = new Map<string, Connection>();
	readonly #jobs: Jobs;
	readonly #summaries: SummaryCache;
	readonly #access: SessionFileAccess;
	readonly #editor: LabEditor;
	readonly #handlers: CallHandlers;

	constructor({ host, libraryFolder, executor }: LabServiceOptions) {
		this.#host = host;
		this.library = new Library(libraryFolder, async (path, target) => void (await this.#fileReader.query("copy", { path, target })));
		void this.library.sweepIncoming(Date.now());
		void this.library.scratch.sweep();
		this.files = new FileTransfers(() => this.library.incomingFolder());
		this.errors = new ErrorLog(libraryFolder);
		this.#progress = new ProgressService(libraryFolder, this.files);
		this.#assignments = new Assignments({ files: this.files, libraryFolder, onBug: (error) => void this.errors.toView(error) });
		const errorView = (error: unknown): SerialisedError => this.errors.toView(error);
		this.#summaries = new SummaryCache(this.#fileReader, errorView);
		this.#jobs = new Jobs({ files: this.files, onChange: (job) => this.#broadcast("job", { job }), errorView });
		this.#runs = new Runs({
			library: this.library,
			reader: this.#reader,
			fileReader: this.#fileReader,
			executor: executor === undefined ? {} : { name: executor },
			errors: this.errors,
			nowMs: () => Date.now(),
			isWatched: (run) => this.#isWatched(run),
			listener: {
				onRun: (run) => {
					for (const connection of this.#connections) {
						if (run.isScratch === true && this.#scratchOwners.get(run.run) !== connection) continue;
						connection.push("run", { run });
						if (run.error !== null) connection.push("notice", { run: run.run, tone: "fault", text: run.error.message, error: run.error });
					}
					if (run.isScratch !== true) this.#broadcast("library", {});
				},
				onClosed: (run) => {
					this.#scratchOwners.delete(run);
					this.#broadcast("runClosed", { run });
				},
				onStatus: (entry, status) => {
					if (!this.#isWatched(entry.run) || entry.live === null) return;
					const { wallMs, paceRatio } = status;
					this.#pushToWatchers(entry.run, "status", {
						run: toRunView(entry),
						speed: entry.live.control.speed,
						wallMs,
						paceRatio,
						now: entry.live.currentView(status),
					});
				},
				onLines: ({ run }, lines, omitted) => this.#pushToWatchers(run, "lines", { run, lines, omitted }),
				onPaused: ({ run }, { virtualUs, reason }) => this.#pushToWatchers(run, "paused", { run, virtualUs, reason }),
				onEvicted: ({ run, session }) => this.#broadcast("notice", { run, tone: "warning", text: evictionMessage(session), error: null }),
				onFileGone: ({ run, session }) => {
					const error = fileGoneError(session);
					this.#broadcast("notice", { run, tone: "fault", text: error.message, error });
					this.#broadcast("library", {});
				},
				onWatchdogHalt: ({ run }, line) =>
					this.#broadcast("notice", {
						run,
						tone: "warning",
						text: `Node stopped by the watchdog (${line}). The run is repeated up to this point.`,
						error: null,
					}),
			},
		});
		this.#access = new SessionFileAccess({
			library: this.library,
			reader: this.#reader,
			fileReader: this.#fileReader,
			errors: this.errors,
			isRecording: (session) => this.#runs.isRecording(session),
		});
		this.#editor = new LabEditor({
			library: this.library,
			ownLabs: this.#ownLabs,
			runs: this.#runs,
			files: this.files,
			reader: this.#reader,
			onChange: () => this.#broadcast("ownFiles", {}),
		});
		this.#handlers = this.#createHandlers();
	}

	/** Resource counts, for leak tests. */
	get resourceUsage(): ResourceUsage {
		const { uploads, files, bytes: fileBytes } = this.files.resourceCounts;
		const { pending, live, known: runs, lruSize } = this.#runs.resourceCounts;
		const { running: runningJobs, known: jobs } = this.#jobs.resourceCounts;
		const connections = [...this.#connections];
		return {
			transient: {
				windows: connections.length,
				watched: connections.reduce((sum, { watched }) => sum + watched.length, 0),
				calls: connections.reduce((sum, { pendingCallCount }) => sum + pendingCallCount, 0),
				pendingRequests: this.#reader.pendingCount + this.#fileReader.pendingCount + this.#summaries.pendingCount + pending,
				uploads,
				runningJobs,
				live,
			},
			retained: { runs, lruSize, jobs, files, fileBytes },
		};
	}

	connect(port: WindowPort): Connection {
		const connection = new Connection({
			port,
			welcome: () => ({
				appVersion: this.#host.appVersion,
				engineVersion,
				host: this.#host.name,
				platform: this.#host.platform,
				hasOpenDialog: this.#host.showOpenDialog !== undefined,
				areAnswersOff: areAnswersOff(),
				windows: this.#connections.size,
			}),
			handle: async (call, request, caller, signal) => {
				if (revealsAnswers(call)) requireAnswersOn();
				return (this.#handlers[call] as (request: unknown, caller: Connection, signal: AbortSignal) => unknown)(request, caller, signal);
			},
			onGreeted: (greeted) => {
				for (const deliver of this.#queuedPushes.splice(0)) deliver(greeted);
			},
			errorView: (error) => this.errors.toView(error),
			nowMs: () => performance.now(),
		});
		this.#connections.add(connection);
		return connection;
	}

	/** Runs continue after their window disconnects, except for its scratch runs. */
	disconnect(connection: Connection): void {
		connection.end();
		this.#connections.delete(connection);
		for (const run of connection.watched) this.#runs.onUnwatched(run);
		for (const [run, owner] of this.#scratchOwners) if (owner === connection) this.#runs.stop(run).catch(this.errors.logUnexpected);
		this.files.abortAllOf(connection).catch(this.errors.logUnexpected);
	}

	/** Imports a session file into the library, unless it is already there. @returns the session name */
	async importSession(path: string): Promise<string> {
		const existingName = this.library.nameOf(path);
		if (existingName !== null) return existingName;
		await this.#fileReader.query("check", { path });
		const session = await this.library.importFile(path, path.split(/[\\/]/).at(-1) ?? "session");
		this.#broadcast("library", {});
		return session;
	}

	/** Opens a local lab file and watches it for changes. */
	openLab(path: string): Promise<OwnLabView> {
		return this.#ownLabs.openPath(path);
	}

	/** @param sourceId the id of an open user lab (`o1`), or of a run (`r1`) whose lab is reused */
	#resolveLabSource(sourceId: string | undefined): StoredLab | undefined {
		if (sourceId === undefined) return undefined;
		return sourceId.startsWith("o") ? this.#ownLabs.sourceOf(sourceId) : this.#runs.labSource(sourceId);
	}

	/** Broadcasts a push from the host. If no window is connected, queues it for the first one. */
	pushFromHost<Name extends "openSession" | "ownLab" | "menu" | "notice">(push: Name, content: Push<Name>): void {
		if ([...this.#connections].some(({ isGreeted }) => isGreeted)) this.#broadcast(push, content);
		else if (this.#queuedPushes.length < queuedPushesMax) this.#queuedPushes.push((connection) => connection.push(push, content));
	}

	/** Stops all runs, jobs and threads, and closes the recordings. */
	async close(): Promise<void> {
		for (const connection of this.#connections) this.disconnect(connection);
		await this.#editor.close();
		this.#ownLabs.close();
		await this.#jobs.closeAll();
		// Close the readers first: the last connection to a session checkpoints its WAL, and that must be the writer.
		await Promise.all([this.#reader.close(), this.#fileReader.close(), this.#lessonExporter.close(), this.#lessonWorker.close()]);
		await this.#runs.closeAll();
		await this.#assignments.close();
		await this.#progress.close();
		await this.files.close();
	}

	#createHandlers(): CallHandlers {
		const library = this.library.folder;
		return {
			...this.#createSessionHandlers(),
			...this.#createAssignmentHandlers(),
			...this.#progress.handlers(),
			...this.#editor.handlers(),
			...batchHandlers({
				jobs: this.#jobs,
				runs: this.#runs,
				files: this.files,
				fileReader: this.#fileReader,
				libraryFolder: library,
				onSaveError: (error) => void this.errors.toView(error),
			}),

			"errors.report": ({ stack }) => ({ advice: this.errors.toView(windowError(stack)).advice }),

			"labs.list": () => this.#fileReader.query("labs", { library }),
			"labs.describe": ({ lab, like: sourceId }) => this.#fileReader.query("lab", { library, lab, stored: this.#resolveLabSource(sourceId) }),

			"labs.remarks": async ({ lab, like: sourceId, variant, parameters, untilUs, ...others }) => {
				const options = { lab, stored: this.#resolveLabSource(sourceId), variant: variant ?? undefined, parameters, untilUs: untilUs ?? undefined };
				const { warnings } = await this.#fileReader.query("compile", { ...options, ...others, library });
				return { remarks: [...warnings] };
			},

			"runs.start": async (request, connection, signal) => {
				const entry = await this.#runs.start(request, this.#resolveLabSource(request.like));
				if (entry.scratch !== undefined) {
					// After a cancelled call or a disconnect, no window knows the run's id.
					if (signal.aborted) await this.#runs.stop(entry.run);
					else this.#scratchOwners.set(entry.run, connection);
				}
				return this.#runReply(entry);
			},
			"runs.list": () => ({ runs: this.#runs.all.filter(({ scratch }) => scratch === undefined).map((entry) => toRunView(entry)) }),
			"runs.open": async (request) => this.#runReply(await this.#runs.open(request)),
			"runs.describe": ({ run }) => {
				const entry = this.#runs.get(run);
				return { run: toRunView(entry), plan: entry.plan, bodies: messageShapesOf(entry.plan) };
			},
			"runs.setup": ({ run }) => {
				const { plan, labText } = this.#runs.get(run);
				return this.#fileReader.query("setup", { plan, labText });
			},
			"runs.again": async (request) => this.#runReply(await this.#runs.rerun(request)),
			"runs.continue": (request) =>
				this.#access.withExclusiveAccess(this.library.requirePath(request.session), async () => this.#runReply(await this.#runs.continue(request))),
			"runs.fork": async (request) => {
				const fork = (): Promise<RunEntry> => this.#runs.fork(request);
				const { session } = this.#runs.get(request.run);
				// A fork into a separate file only reads this one.
				const entry = await (request.separate ? fork() : this.#access.withExclusiveAccess(this.library.pathOf(session), fork));
				return { ...this.#runReply(entry), refusals: (await entry.live?.forkRejections) ?? [] };
			},
			"runs.stop": async ({ run }) => this.#runReply(await this.#runs.stop(run)),
			"runs.watch": ({ run }, connection) => {
				const entry = this.#runs.get(run);
				connection.watch(run);
				const status = entry.live?.status;
				if (status != null && entry.live !== null) {
					const { wallMs, paceRatio } = status;
					connection.push("status", { run: toRunView(entry), speed: entry.live.control.speed, wallMs, paceRatio, now: entry.live.currentView(status) });
				}
				return {};
			},
			"runs.unwatch": ({ run }, connection) => {
				connection.unwatch(run);
				this.#runs.onUnwatched(run);
				return {};
			},

			"runs.play": ({ run }) => emptyReply(this.#runs.live(run).control.play()),
			"runs.pause": ({ run }) => emptyReply(this.#runs.live(run).control.pause()),
			"runs.stepEvent": ({ run }) => emptyReply(this.#runs.live(run).control.stepEvent()),
			"runs.stepMessage": ({ run }) => emptyReply(this.#runs.live(run).control.stepMessage()),
			"runs.setSpeed": ({ run, speed }) => emptyReply(this.#runs.live(run).control.setSpeed(speed)),
			"runs.runUntil": ({ run, untilUs, waitFor }) => {
				const live = this.#runs.live(run);
				const nodeName = waitFor?.kind === "event" ? waitFor.node : null;
				if (nodeName !== null && !live.plan.nodes.some(({ name }) => name === nodeName)) throw new QuorateError("usage", `Node not found: "${nodeName}"`);
				return emptyReply(live.control.runUntil({ untilUs, waitFor }));
			},
			"runs.toEnd": ({ run }) => {
				const { scratch, plan } = this.#runs.get(run);
				const { control } = this.#runs.live(run);
				// A scratch run has no end, and would fill the disk.
				return emptyReply(scratch === undefined ? control.toEnd() : control.runUntil({ untilUs: plan.untilUs, waitFor: null }));
			},
			"runs.command": ({ run, line, atUs }) => this.#runs.live(run).command(line, atUs),

			"log.events": (request, _, signal) => this.#queryLog("log.events", request, { signal }),
			"log.event": (request, _, signal) => this.#queryLog("log.event", request, { signal }),
			"log.causality": (request, _, signal) => this.#queryLog("log.causality", request, { signal }),
			"log.density": (request, connection, signal) =>
				this.#queryLog("log.density", request, { signal, onProgress: (done, total) => connection.push("reading", { run: request.run, done, total }) }),
			"log.messages": (request, _, signal) => this.#queryLog("log.messages", request, { signal }),
			"log.view": (request, _, signal) => this.#queryLog("log.view", request, { signal }),
			"log.board": (request, _, signal) => this.#runs.facts(request, signal),
			"log.step": (request, _, signal) => this.#queryLog("log.step", request, { signal }),
			"log.traces": (request, _, signal) => this.#queryLog("log.traces", request, { signal }),
			"log.spans": (request, _, signal) => this.#queryLog("log.spans", request, { signal }),
			"log.xray": (request, _, signal) => this.#queryLog("log.xray", request, { signal }),
			"log.series": (request, _, signal) => this.#queryLog("log.series", request, { signal }),
			"log.clocks": (request, _, signal) => this.#queryLog("log.clocks", request, { signal }),
			"log.compare": async ({ run, other }, _, signal) => {
				const [location, otherLocation] = await Promise.all([this.#runs.locateLog(run), this.#runs.locateLog(other)]);
				return this.#reader.query("log.compare", { location, other: otherLocation }, { signal });
			},

			"log.chart": (request, _, signal) => this.#queryLog("log.chart", request, { signal }),

			"lessons.list": (request) => this.#fileReader.query("lessons", { ...request, library }),
			"lessons.simulate": (request) => this.#lessonWorker.run("simulate", request),
			"lessons.read": (request) => this.#fileReader.query("lesson", { ...request, library }),
			"lessons.export": async (request, _, signal) => {
				const { lesson, format } = request;
				const { bytes } = await this.#lessonExporter.query("lessonExport", { ...request, library }, { signal });
				const { extension, mediaType } = lessonFormatInfo[format];
				const { ticket } = this.files.addDownloadFromBytes(bytes, { name: `${lesson}.${extension}`, mediaType });
				return { ticket, page: format === "page" ? new TextDecoder().decode(bytes) : "" };
			},

			"ownLabs.open": async ({ own, name, bytes }) => {
				const path = this.files.newPath();
				try {
					await writeFile(path, bytes);
					return { lab: await this.#ownLabs.openCopy(path, { own, name, bytes }) };
				} finally {
					this.files.discard(path);
				}
			},

			"nodes.inspect": (request) => this.#runs.inspect(request),

			"jobs.verify": async ({ session, branch }) => {
				await this.#runs.flush(session);
				return { job: this.#jobs.verify({ path: this.library.requirePath(session), branch }) };
			},
			"jobs.export": async ({ run, ...request }) => {
				const { extension, mediaType } = exportFormatInfo[request.format];
				const name = `${this.#runs.get(run).session}.${extension}`;
				return { job: this.#jobs.export({ request: { location: await this.#runs.locateLog(run), request }, name, mediaType }) };
			},
			"jobs.coupling": () => ({ job: this.#jobs.coupling() }),
			"jobs.cancel": async ({ job }) => ({ job: await this.#jobs.cancel(job) }),

			"files.save": ({ ticket }) => this.#host.saveFile(this.files.get(ticket)),
			"files.session": async ({ session }) => {
				// Copy the file: the download may happen much later and must not block its writer or readers.
				const path = this.files.newPath();
				await this.#runs.flush(session);
				await this.#fileReader.query("copy", { path: this.library.requirePath(session), target: path });
				const { ticket, name, bytes } = this.files.addDownload({ path, name: `${session}.quorate`, mediaType: "application/vnd.quorate.session" });
				return { ticket, name, bytes };
			},
			"files.keep": ({ name, mediaType, bytes }) => ({ ticket: this.files.addDownloadFromBytes(bytes, { name, mediaType }).ticket }),
			"files.open": async () => {
				if (this.#host.showOpenDialog === undefined)
					throw new QuorateError("not-here", "The browser cannot open this dialog", { advice: "Use “Open a file…” on the start screen." });
				const path = await this.#host.showOpenDialog();
				if (path === null) return { session: null, lab: null };
				if (/\.json$/i.test(path))
					return { session: null, lab: null, text: { name: basename(path), content: readTextFile(path, { fileName: basename(path), bytesMax: 33_554_432 }) } };
				return isLabFile(path) ? { session: null, lab: await this.openLab(path) } : { session: await this.importSession(path), lab: null };
			},
			"uploads.begin": async (request, connection, signal) => ({ upload: await this.files.begin(connection, request, signal) }),
			"uploads.part": async ({ upload, part }, connection) => ({ received: await this.files.appendChunk(connection, upload, part) }),
			"uploads.end": async ({ upload }, connection) => {
				const { path, name } = await this.files.end(connection, upload);
				try {
					await this.#fileReader.query("check", { path });
				} catch (error) {
					this.files.discard(path);
					throw error;
				}
				const session = this.library.adopt(path, name);
				this.#libraryChanged();
				return { session };
			},
			"uploads.abort": async ({ upload }, connection) => {
				await this.files.abort(connection, upload);
				return {};
			},
		};
	}

	#createSessionHandlers(): CallHandlers<SessionCall> {
		return sessionCalls({
			library: this.library,
			runs: this.#runs,
			access: this.#access,
			summaries: this.#summaries,
			fileReader: this.#fileReader,
			trashFile: this.#host.trashFile,
			onChange: () => this.#libraryChanged(),
		});
	}

	#createAssignmentHandlers(): CallHandlers<AssignmentCall> {
		return assignmentCalls({
			assignments: this.#assignments,
			library: this.library,
			files: this.files,
			runs: this.#runs,
			fileReader: this.#fileReader,
			lessonWorker: this.#lessonWorker,
			appVersion: this.#host.appVersion,
			onChange: () => this.#libraryChanged(),
		});
	}

	/** Runs a log query. A live run is flushed first, so the result covers every event so far. */
	async #queryLog<Name extends LogCall>(call: Name, { run, ...request }: CallRequest<Name>, options: RequestOptions): Promise<CallReply<Name>> {
		const query = { location: await this.#runs.locateLog(run), request };
		return (await this.#reader.query(call, query as unknown as QueryParams<Name>, options)) as CallReply<Name>;
	}

	#runReply(entry: RunEntry): { readonly run: RunView } {
		return { run: toRunView(entry) };
	}

	#libraryChanged(): Record<string, never> {
		this.#broadcast("library", {});
		return {};
	}

	#isWatched(run: string): boolean {
		for (const connection of this.#connections) if (connection.watches(run)) return true;
		return false;
	}

	#pushToWatchers<Name extends PushName>(run: string, push: Name, content: Push<Name>): void {
		for (const connection of this.#connections) if (connection.watches(run)) connection.push(push, content);
	}

	#broadcast<Name extends PushName>(push: Name, content: Push<Name>): void {
		for (const connection of this.#connections) connection.push(push, content);
	}
}

/** Includes marking, because the library stores the answer keys that were opened in it. */
function revealsAnswers(call: CallName): boolean {
	return call === "lessons.export" || call === "assignments.make" || call.startsWith("marking.");
}

/** Wraps a stack trace reported by the page. */
function windowError(stack: string): Error {
	const error = new Error("in the window");
	error.stack = `in the window: ${stack}`;
	return error;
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
