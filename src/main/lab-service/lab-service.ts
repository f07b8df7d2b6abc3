/**
 * The backend of the window, shared by all hosts. Owns the runs, the session library, jobs and file transfers; handles
 * calls and pushes updates to the connected windows. Independent of the transport. Must never block its thread.
 */

import { copyFile, realpath, writeFile } from "node:fs/promises";
import { basename } from "node:path";
import type { OpenedFile } from "../../contract/opened-file.ts";
import type { OwnLabView } from "../../contract/own-lab-calls.ts";
import type { Push } from "../../contract/pushes.ts";
import type { StepOutcome, WindowTestStep } from "../../contract/self-test.ts";
import { engineVersion } from "../../core/event-log.ts";
import type { SerialisedError } from "../../shared/errors.ts";
import { recogniseFile } from "../../shared/text/file-kind.ts";
import { assignmentLimits } from "../../teaching/assignment/assignment.ts";
import { lessonFormatInfo } from "../../teaching/lesson/lesson-formats.ts";
import { areAnswersOff } from "../catalog/answer-policy.ts";
import { sweepTemporaryFolders } from "../database/temporary-folder.ts";
import { readTextFile } from "../files/text-file.ts";
import type { StoredLab } from "../log-queries/labs.ts";
import { ReaderClient } from "../log-queries/reader-client.ts";
import { ErrorLog } from "../run/error-log.ts";
import { standbyClusters } from "../simulation/cluster-client.ts";
import type { ExecutorName } from "../simulation/cluster-protocol.ts";
import { WorkPool } from "../teaching/assignment/work-pool.ts";
import { Batches } from "./batches/batch-calls.ts";
import { hasAnswers, requireAccess } from "./connection/answer-access.ts";
import { type CallHandlers, emptyReply } from "./connection/call-handlers.ts";
import { Connection, isClassOwner, type Owner, type WindowPort } from "./connection/connection.ts";
import { Connections } from "./connection/connections.ts";
import { courseHandlers } from "./course/course-calls.ts";
import { InstalledCourses } from "./course/installed-courses.ts";
import { LabEditor } from "./editor/lab-editor.ts";
import { OwnLabs } from "./editor/own-labs.ts";
import { Jobs } from "./jobs/jobs.ts";
import { learnerHandlers } from "./learners/learner-calls.ts";
import { hideOthersLabs } from "./learners/owned-work.ts";
import { SpaceWatch } from "./library/free-space.ts";
import { Library } from "./library/library.ts";
import { SessionFileAccess } from "./library/session-file-access.ts";
import { kindToOpen } from "./library/session-files.ts";
import { SummaryCache } from "./library/summary-cache.ts";
import { assignmentCalls } from "./marking/assignment-calls.ts";
import { Assignments } from "./marking/assignments.ts";
import { AttachedSessions } from "./progress/attached-sessions.ts";
import { ProgressService } from "./progress/progress-service.ts";
import type { ResourceUsage } from "./resource-usage.ts";
import { CauseFinder } from "./runs/cause-finder.ts";
import { logCalls } from "./runs/log-calls.ts";
import { ReadyThreads } from "./runs/ready-threads.ts";
import { runCalls } from "./runs/run-calls.ts";
import { pushRunChanges } from "./runs/run-pushes.ts";
import { Runs } from "./runs/runs.ts";
import { exportCalls } from "./sessions/export-calls.ts";
import { fileCalls } from "./sessions/file-calls.ts";
import { FileSaver } from "./sessions/file-saver.ts";
import { sessionCalls } from "./sessions/session-calls.ts";
import { SessionDocuments } from "./sessions/session-documents.ts";
import { trashCalls } from "./sessions/trash-calls.ts";
import { FileTransfers } from "./transfers/file-transfers.ts";
import { type HostCapabilities, requireDesktop } from "./transfers/host-capabilities.ts";

export interface LabServiceOptions {
	readonly host: HostCapabilities;
	readonly libraryFolder: string;
	/** Default: chosen per run from its lab and speed. With `inline`, no threads are kept ready for the next run. */
	readonly executor?: ExecutorName;
}

const queuedPushesMax = 16;
/** A shipped lab that uses most parts of the compiler. */
const warmUpLab = "front-door";

export class LabService {
	readonly library: Library;
	readonly files: FileTransfers;
	readonly errors: ErrorLog;
	readonly documents: SessionDocuments;
	readonly #saver: FileSaver;
	readonly #space: SpaceWatch;
	readonly #progress: ProgressService;
	readonly #assignments: Assignments;
	readonly #ownLabs = new OwnLabs({
		read: (path, fileName) => this.#fileReader.query("ownLab", { path, fileName }),
		onChange: (lab) => {
			this.#connections.broadcast("ownLab", { lab });
			this.#connections.broadcast("ownFiles", {});
		},
		onError: (error) => void this.errors.toView(error),
	});
	readonly #host: HostCapabilities;
	readonly #connections = new Connections();
	/** Serves log queries. */
	readonly #reader = new ReaderClient();
	/** Compiles labs and inspects session files, on a separate thread so that neither kind of work delays the other. */
	readonly #fileReader = new ReaderClient();
	/** Exports lessons, which takes seconds. Its thread starts on first use. */
	readonly #lessonExporter = new ReaderClient();
	/** Runs the lesson engine's simulations. One thread, because it caches them. */
	readonly #lessonWorker = new WorkPool({ threads: 1 });
	/** Host pushes that are waiting for a window. Each returns whether the window got it. */
	#queuedPushes: ((connection: Connection) => boolean)[] = [];
	readonly #readyThreads: ReadyThreads;
	readonly #runs: Runs;
	readonly #causes: CauseFinder;
	readonly #jobs: Jobs;
	readonly #summaries: SummaryCache;
	readonly #access: SessionFileAccess;
	readonly #editor: LabEditor;
	readonly #handlers: CallHandlers;
	#onSelfTestReport: ((outcome: StepOutcome) => void) | null = null;

	constructor({ host, libraryFolder, executor }: LabServiceOptions) {
		this.#host = host;
		this.library = new Library(
			libraryFolder,
			async (path, target) => void (await this.#fileReader.query("copy", { path, target })),
		);
		void this.library.sweepIncoming(Date.now());
		void this.library.scratch.sweep();
		void sweepTemporaryFolders(Date.now());
		this.#space = new SpaceWatch(this.library);
		this.files = new FileTransfers(() => this.library.incomingFolder());
		this.errors = new ErrorLog(host.logError ?? libraryFolder);
		this.#progress = new ProgressService(this.library, this.files, this.#fileReader);
		this.#assignments = new Assignments({
			files: this.files,
			libraryFolder,
			onBug: (error) => void this.errors.toView(error),
		});
		const errorView = (error: unknown): SerialisedError => this.errors.toView(error);
		this.#summaries = new SummaryCache(this.#fileReader, errorView);
		this.#jobs = new Jobs({
			files: this.files,
			onChange: (job, owner) => this.#connections.broadcast("job", { job }, owner),
			errorView,
		});
		this.#readyThreads = new ReadyThreads(executor === "inline" ? null : standbyClusters, () => {
			this.#fileReader
				.query("compile", { library: this.library.folder, lab: warmUpLab })
				.catch(this.errors.logUnexpected);
		});
		this.#runs = new Runs({
			library: this.library,
			reader: this.#reader,
			fileReader: this.#fileReader,
			readyThreads: this.#readyThreads,
			executor: executor === undefined ? {} : { name: executor },
			errors: this.errors,
			nowMs: () => Date.now(),
			isWatched: (run) => this.#connections.isSeen(run),
			isWaitingForWindow: (run) => this.#connections.isWatched(run) && !this.#connections.isSeen(run),
			listener: pushRunChanges(this.#connections, this.#space, this.library),
		});
		this.#causes = new CauseFinder(this.#runs, this.#reader);
		this.#access = new SessionFileAccess({
			library: this.library,
			reader: this.#reader,
			fileReader: this.#fileReader,
			errors: this.errors,
			isRecording: (session) => this.#runs.isRecording(session),
		});
		const saving = {
			host,
			library: this.library,
			runs: this.#runs,
			files: this.files,
			fileReader: this.#fileReader,
			onChange: (): void => this.#connections.broadcast("library", {}),
		};
		this.#saver = new FileSaver(saving);
		this.documents = new SessionDocuments({ ...saving, saver: this.#saver });
		this.#editor = new LabEditor({
			library: this.library,
			ownLabs: this.#ownLabs,
			runs: this.#runs,
			files: this.files,
			reader: this.#reader,
			readyThreads: this.#readyThreads,
			onChange: () => this.#connections.broadcast("ownFiles", {}),
		});
		this.#handlers = this.#createHandlers();
	}

	/** Loads the thread that lists the labs beside the page, because the start page waits for both. */
	expectWindow(): void {
		void this.#fileReader.start();
	}

	/** Resource counts, for leak tests. */
	get resourceUsage(): ResourceUsage {
		const { uploads, files, bytes: fileBytes } = this.files.resourceCounts;
		const { pending, live, known: runs, lruSize } = this.#runs.resourceCounts;
		const { running: runningJobs, known: jobs } = this.#jobs.resourceCounts;
		const connections = [...this.#connections.all];
		return {
			transient: {
				windows: connections.length,
				watched: connections.reduce((sum, { watched }) => sum + watched.length, 0),
				calls: connections.reduce((sum, { pendingCallCount }) => sum + pendingCallCount, 0),
				pendingRequests:
					this.#reader.pendingCount + this.#fileReader.pendingCount + this.#summaries.pendingCount + pending,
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
				hasOpenDialog: this.#host.desktop !== undefined,
				areAnswersOff: port.isGuest === true || areAnswersOff(),
				...(this.#host.lacks && { lacks: this.#host.lacks }),
				// A closed tab is only away if its close frame was lost, as happens while the host is sending.
				windows: [...this.#connections.all].filter(({ isAway }) => !isAway).length,
			}),
			handle: async (call, request, caller, signal) => {
				requireAccess(call, request, caller);
				this.#requireVisibleSession(request, caller);
				return (this.#handlers[call] as (request: unknown, caller: Connection, signal: AbortSignal) => unknown)(
					request,
					caller,
					signal,
				);
			},
			onGreeted: (greeted) => {
				this.#queuedPushes = this.#queuedPushes.filter((deliver) => !deliver(greeted));
				void this.#space.readIfLow().then((freeBytes) => {
					if (freeBytes !== null) greeted.push("lowSpace", { freeBytes });
				});
			},
			errorView: (error) => this.errors.toView(error),
			nowMs: () => performance.now(),
		});
		this.#connections.all.add(connection);
		return connection;
	}

	/** A window may finish with a session that it shows, even if that has just got another owner. */
	#requireVisibleSession(request: unknown, caller: Connection): void {
		const { session, runId } = request as { readonly session?: unknown; readonly runId?: unknown };
		const guestsRun = caller.isGuest ? this.#runs.all.find(({ id }) => id === runId) : undefined;
		if (guestsRun !== undefined && isClassOwner(this.library.ownerOf(guestsRun.session)))
			this.library.requireVisible(guestsRun.session, caller.owner);
		if (typeof session !== "string" || caller.canSee(this.library.ownerOf(session))) return;
		if (!this.#runs.all.some((run) => run.session === session && caller.watches(run.id)))
			this.library.requireVisible(session, caller.owner);
	}

	/** Stops the window's scratch runs. For its other runs, see `Runs.onWindowGone`. */
	disconnect(connection: Connection): void {
		connection.end();
		this.#connections.all.delete(connection);
		for (const run of connection.watched) this.#runs.onWindowGone(run);
		for (const [run, owner] of this.#connections.scratchOwners)
			if (owner === connection) this.#runs.stop(run).catch(this.errors.logUnexpected);
		this.files.abortAllOf(connection).catch(this.errors.logUnexpected);
		if (this.#connections.all.size === 0) void this.#readyThreads.release();
	}

	/** Opens any of Quorate's files that the window can show. @throws QuorateError for other files */
	async openFile(path: string, owner: Owner = null): Promise<OpenedFile> {
		const opened = await this.#readFile(path, owner);
		// An archive and a progress file bring their own learner, so they are not part of the current one's work.
		if (
			opened.archive === undefined &&
			(opened.text === undefined || recogniseFile(opened.text.content) !== "progress")
		)
			this.#host.desktop?.onDocumentUsed(path, owner);
		return opened;
	}

	async #readFile(path: string, owner: Owner): Promise<OpenedFile> {
		const realPath = await realpath(path).catch(() => path); // the file's reader reports the error
		// Reading a session of the library here would release the locks of its recorder.
		const kind = this.library.nameOf(realPath) === null ? kindToOpen(path) : "session";
		if (kind === "session") return { session: await this.documents.openPath(path, owner) };
		if (kind === "lab") return { lab: await this.openLab(path) };
		if (kind === "lesson") return { lesson: await this.#editor.lessons.readFile(path) };
		const name = basename(path);
		if (kind === "archive") {
			const copy = this.files.newPath();
			await copyFile(path, copy);
			return { archive: this.files.addDownload({ path: copy, name, mediaType: "application/octet-stream" }).ticket };
		}
		return { text: { name, content: readTextFile(path, { fileName: name, bytesMax: assignmentLimits.fileBytes }) } };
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

	/** Broadcasts a push from the host. If no connected window may have it, queues it for the first one that may. */
	pushFromHost<Name extends "openFile" | "menu" | "notice" | "selfTest">(push: Name, content: Push<Name>): void {
		const isSecret = push === "openFile" && hasAnswers(content as OpenedFile);
		const deliver = (connection: Connection): boolean => {
			if (!connection.isGreeted || (isSecret && connection.isGuest)) return false;
			connection.push(push, content);
			return true;
		};
		const isDelivered = [...this.#connections.all].map(deliver).includes(true);
		if (!isDelivered && this.#queuedPushes.length < queuedPushesMax) this.#queuedPushes.push(deliver);
	}

	/** Has the window perform a step, once it is connected. */
	runSelfTestStep(step: WindowTestStep): Promise<StepOutcome> {
		return new Promise((resolve) => {
			this.#onSelfTestReport = resolve;
			this.pushFromHost("selfTest", { step });
		});
	}

	/** Stops all runs, jobs and threads, and closes the recordings. */
	async close(): Promise<void> {
		for (const connection of this.#connections.all) this.disconnect(connection);
		await this.documents.idle;
		await this.#saver.idle;
		await this.#readyThreads.close();
		await this.#editor.close();
		this.#ownLabs.close();
		await this.#jobs.closeAll();
		await this.#causes.whenIdle();
		// Close the readers first: the last connection to a session checkpoints its WAL, and that must be the writer.
		await Promise.all([
			this.#reader.close(),
			this.#fileReader.close(),
			this.#lessonExporter.close(),
			this.#lessonWorker.close(),
		]);
		await this.#runs.closeAll();
		await this.#assignments.close();
		await this.#progress.close();
		await this.files.close();
	}

	#createHandlers(): CallHandlers {
		const library = this.library.folder;
		const common = {
			library: this.library,
			runs: this.#runs,
			access: this.#access,
			files: this.files,
			fileReader: this.#fileReader,
			onChange: (): void => this.#connections.broadcast("library", {}),
		};
		const attached = new AttachedSessions({
			...common,
			progress: this.#progress,
			flush: (session) => this.#runs.flush(session),
		});
		const courses = new InstalledCourses({
			libraryFolder: library,
			fileReader: this.#fileReader,
			listLearners: () => this.#progress.listLearners(),
			describeError: (error) => this.errors.toView(error).message,
			onChange: () => this.#connections.broadcast("ownFiles", {}),
		});
		const batches = new Batches(library, {
			jobs: this.#jobs,
			runs: this.#runs,
			files: this.files,
			reader: this.#reader,
			fileReader: this.#fileReader,
			onSaveError: (error) => void this.errors.toView(error),
		});
		return {
			...runCalls({
				...common,
				connections: this.#connections,
				restoreModules: (labText) => this.#editor.modules.labWithModules(labText),
				resolveLabSource: (sourceId) => this.#resolveLabSource(sourceId),
			}),
			...logCalls(this.#runs, this.#reader),
			...exportCalls({
				host: this.#host,
				runs: this.#runs,
				jobs: this.#jobs,
				causes: this.#causes,
				reader: this.#reader,
				documents: this.documents,
			}),
			...sessionCalls({ ...common, summaries: this.#summaries }),
			...trashCalls({ ...common, errors: this.errors, trashFile: this.#host.trashFile }),
			...fileCalls({
				host: this.#host,
				library: this.library,
				files: this.files,
				saver: this.#saver,
				documents: this.documents,
				openFile: (path, owner) => this.openFile(path, owner),
			}),
			...assignmentCalls({
				...common,
				attached,
				assignments: this.#assignments,
				lessonWorker: this.#lessonWorker,
				appVersion: this.#host.appVersion,
			}),
			...courseHandlers({
				...common,
				addLesson: (id, document) => this.#editor.lessons.add(id, document),
				libraryFolder: library,
				exporter: this.#lessonExporter,
				assignments: this.#assignments,
				courses,
			}),
			...this.#progress.handlers(),
			...this.#editor.handlers(),
			...batches.handlers(),
			...learnerHandlers({
				...common,
				attached,
				batches,
				courses,
				host: this.#host,
				connections: this.#connections,
				jobs: this.#jobs,
				progress: this.#progress,
				adoptLab: (source, preferredId) => this.#editor.adoptLab(source, preferredId),
			}),

			"desktop.setPageState": (...call) => requireDesktop(this.#host).handlers["desktop.setPageState"](...call),
			"desktop.pickFiles": (...call) => requireDesktop(this.#host).handlers["desktop.pickFiles"](...call),
			"desktop.showInFolder": (...call) => requireDesktop(this.#host).handlers["desktop.showInFolder"](...call),

			"selfTest.report": ({ outcome }) => emptyReply(this.#onSelfTestReport?.(outcome)),
			"errors.report": ({ stack }) => ({ advice: this.errors.toView(windowError(stack)).advice }),

			"labs.list": async (_, { owner }) => {
				const labs = await this.#fileReader.query("labs", { library });
				// The user is about to open a run, whose views all query its log.
				void this.#reader.start();
				this.#readyThreads.expectRun();
				return hideOthersLabs(library, labs, owner);
			},
			"labs.prepare": () => emptyReply(this.#readyThreads.expectRun()),
			"labs.describe": ({ lab, sourceId }) =>
				this.#fileReader.query("lab", { library, lab, stored: this.#resolveLabSource(sourceId) }),

			"labs.warnings": async ({ lab, sourceId, variant, parameters, untilUs, ...others }) => {
				const options = {
					lab,
					stored: this.#resolveLabSource(sourceId),
					variant: variant ?? undefined,
					parameters,
					untilUs: untilUs ?? undefined,
				};
				const { warnings } = await this.#fileReader.query("compile", { ...options, ...others, library });
				return { warnings };
			},

			"lessons.list": (request, { isGuest }) => this.#fileReader.query("lessons", { ...request, library, isGuest }),
			"lessons.simulate": (request) => this.#lessonWorker.run("simulate", request),
			"lessons.tryScales": (request) => this.#lessonWorker.run("readTryScales", request),
			"lessons.read": (request, { isGuest }) => this.#fileReader.query("lesson", { ...request, library, isGuest }),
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

			"causes.find": (request, connection, signal) =>
				this.#causes.find(request, {
					signal,
					onProgress: (found) => connection.push("causes", { runId: request.runId, atUs: request.atUs, found }),
				}),

			"nodes.inspect": (request, _, signal) => this.#runs.inspect(request, signal),

			"jobs.verify": async ({ session, branch }, { owner }) => {
				await this.#runs.flush(session);
				return { job: this.#jobs.verify({ path: this.library.requirePath(session), branch }, owner) };
			},
			"jobs.coupling": () => ({ job: this.#jobs.coupling() }),
			"jobs.cancel": async ({ jobId }) => ({ job: await this.#jobs.cancel(jobId) }),
		};
	}
}

/** Wraps a stack trace reported by the page. */
function windowError(stack: string): Error {
	const error = new Error("in the window");
	error.stack = `in the window: ${stack}`;
	return error;
}
