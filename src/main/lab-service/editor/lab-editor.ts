/**
 * Handles the lab editor's calls. Reads and writes files asynchronously, and leaves all parsing of labs to reader
 * threads.
 */

import type { CallName, CallReply } from "../../../contract/calls.ts";
import {
	guideCharsMax,
	type LabDocument,
	type LabOrigin,
	newLabDocument,
	toNewFiles,
} from "../../../contract/editor-calls.ts";
import type { Push } from "../../../contract/pushes.ts";
import { registry } from "../../../os/registry.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { endInvariantsOf } from "../../../shared/lab/services.ts";
import { detachFiles } from "../../../shared/program/attached-files.ts";
import { programMessageName } from "../../../shared/program/message.ts";
import { diskPathOf } from "../../../shared/program/source-path.ts";
import { labFile, libraryLabsFolder } from "../../catalog/lab-catalog.ts";
import { makeFolder } from "../../files/durable-folder.ts";
import { translateFileSystemError } from "../../files/file-errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { programFileBytes } from "../../programs/wasm-files.ts";
import { libraryLessonsFolder } from "../../teaching/lesson-catalog/lesson-catalog.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Connection } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";
import { WriteLock } from "../library/write-lock.ts";
import type { ReadyThreads } from "../runs/ready-threads.ts";
import { currentPlan } from "../runs/run-attachments.ts";
import type { Runs } from "../runs/runs.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { makeDesignTask, readDesignTask } from "./design-tasks.ts";
import { Drafts } from "./drafts.ts";
import { FolderWatch } from "./folder-watch.ts";
import { encodeLab, requireEditable } from "./lab-bytes.ts";
import { LabChecker } from "./lab-checker.ts";
import { LabFiles, labIdFor } from "./lab-files.ts";
import { LessonEditor } from "./lesson-editor.ts";
import { materialTrashCalls } from "./material-trash.ts";
import { ModuleCache } from "./module-cache.ts";
import type { OwnLabs } from "./own-labs.ts";
import { type PackedFile, packFolder } from "./pack-folder.ts";
import { findTaskFault, tryTask } from "./task-neighbours.ts";
import { TaskTester } from "./task-tester.ts";

type EditorCall = CallName & `${"editor" | "drafts" | "lessonEditor"}.${string}`;

export interface LabEditorDependencies {
	readonly library: Library;
	readonly ownLabs: OwnLabs;
	readonly runs: Runs;
	readonly files: FileTransfers;
	/** Serves log queries. */
	readonly reader: ReaderClient;
	readonly readyThreads: ReadyThreads;
	/** A lab or lesson of the user has changed, here or in another program. */
	onChange(): void;
}

function describeServices(): CallReply<"editor.services">["services"] {
	return [...registry.values()].map((service) => ({
		name: service.name,
		settings: service.settings ?? [],
		needs: service.needs ?? {},
		freePlay: { config: service.freePlay?.config ?? {} },
		// Checks name the type in the body of such a message instead.
		names: service.names.filter((name) => name !== programMessageName),
		invariants: (service.invariants ?? []).map(({ name }) => name),
		endInvariants: endInvariantsOf(service),
		invariantSentences: Object.fromEntries((service.invariants ?? []).map(({ name, shows }) => [name, shows])),
	}));
}

/** A lab with programs or attachments is a folder, so it becomes an archive. */
function packLab(document: LabDocument, id: string): PackedFile {
	const { bytes } = encodeLab(document);
	if (document.files === undefined) return { bytes, name: `${id}.yaml`, mediaType: "application/yaml" };
	const programs = document.files.map((file) => ({ name: diskPathOf(file.path), bytes: programFileBytes(file) }));
	return packFolder(id, [{ name: labFile, bytes }, ...programs]);
}

const rejectAsUserError = (error: unknown): Promise<never> => Promise.reject(translateFileSystemError(error) ?? error);

export class LabEditor {
	readonly modules = new ModuleCache();
	readonly lessons: LessonEditor;
	readonly #dependencies: LabEditorDependencies;
	readonly #checker = new LabChecker();
	readonly #lock: WriteLock;
	readonly #labs: LabFiles;
	readonly #drafts: Drafts;
	readonly #watch: FolderWatch;

	constructor(dependencies: LabEditorDependencies) {
		const { library, ownLabs, files, onChange } = dependencies;
		this.#dependencies = dependencies;
		this.#lock = new WriteLock(library.folder);
		this.#labs = new LabFiles({ library, ownLabs, lock: this.#lock });
		this.#drafts = new Drafts({ libraryFolder: library.folder, ownLabs, lock: this.#lock });
		this.lessons = new LessonEditor({ library, lock: this.#lock, files, onChange });
		this.#watch = new FolderWatch([libraryLabsFolder(library.folder), libraryLessonsFolder(library.folder)], onChange);
	}

	/** Moves a lab's folder, which is on the library's disk, into the library. @returns its id there */
	adoptLab(source: string, preferredId: string): Promise<string> {
		return this.#lock.run(async () => {
			await makeFolder(libraryLabsFolder(this.#dependencies.library.folder));
			return this.#labs.adopt(source, preferredId);
		});
	}

	/** Waits for the saves and drafts that are being written. */
	async close(): Promise<void> {
		this.#watch.close();
		await Promise.all([this.#checker.close(), this.lessons.close(), this.#lock.idle]);
	}

	handlers(): CallHandlers<EditorCall> {
		const { library, files, runs, reader, onChange } = this.#dependencies;
		const taskStore = { library, reader, lock: this.#lock };
		const withTester =
			<Request, Reply>(work: (tester: TaskTester, request: Request) => Promise<Reply>) =>
			(request: Request, connection: Connection, signal: AbortSignal): Promise<Reply> => {
				const onProgress = (progress: Push<"taskProgress">): void => connection.push("taskProgress", progress);
				return TaskTester.use({ reader, signal, onProgress }, (tester) => work(tester, request));
			};
		return {
			...this.lessons.handlers(),
			...materialTrashCalls({ library, lock: this.#lock }, onChange),
			"editor.services": () => ({ services: describeServices() }),
			"editor.check": async ({ place, ...request }, _, signal) => {
				this.modules.touch(request.files ?? []);
				const reply = await this.#checker.check({ ...request, folder: place && this.#labs.folderOf(place) }, signal);
				// A lab that is being edited will soon be run.
				this.#dependencies.readyThreads.expectRun();
				if (reply.programs === undefined) return reply;
				return {
					...reply,
					programs: { ...reply.programs, saved: this.modules.filesWithReferences(reply.programs.saved) },
				};
			},
			"editor.read": async ({ origin }) => ({
				document: this.modules.documentWithReferences(await this.#read(origin).catch(rejectAsUserError)),
			}),
			"editor.save": async ({ document, newName }, { owner }) => {
				const reply = await this.#labs
					.save(this.modules.documentWithModules(document), newName, owner)
					.finally(onChange);
				if (reply.kind !== "saved" || reply.written === undefined) return reply;
				return { ...reply, written: this.modules.filesWithReferences(reply.written) };
			},
			"editor.export": ({ document, name }) => {
				const { bytes, ...download } = packLab(this.modules.documentWithModules(document), labIdFor(name));
				return { ticket: files.addDownloadFromBytes(bytes, download).ticket };
			},
			"editor.locateProgram": async ({ place, path }) => ({ path: await this.#labs.locateProgram(place, path) }),
			"editor.tryTask": withTester(tryTask),
			"editor.findTaskFault": withTester(findTaskFault),
			"editor.readTask": ({ lesson }) => readDesignTask(taskStore, lesson).catch(rejectAsUserError),
			"editor.makeTask": withTester((tester, request) => makeDesignTask(tester, request, taskStore).finally(onChange)),
			"editor.scenario": async ({ runId }, _, signal) => {
				const location = await runs.locateLog(runId);
				const entry = runs.get(runId);
				const request = { location, plan: currentPlan(entry), labText: entry.labText };
				const { files, ...reply } = await reader.query("scenario", request, { signal });
				return files.size === 0 ? reply : { ...reply, files: this.modules.filesWithReferences(toNewFiles(files)) };
			},

			"drafts.list": async (_, { owner }) => ({ drafts: await this.#drafts.list(owner).catch(rejectAsUserError) }),
			"drafts.read": async ({ draft }, { owner }) => {
				const found = await this.#drafts.read(draft, owner).catch(rejectAsUserError);
				return { found: found && { ...found, document: this.modules.documentWithReferences(found.document) } };
			},
			"drafts.write": (request, { owner }) =>
				this.#drafts.write({ ...request, document: this.modules.documentWithModules(request.document) }, owner),
			"drafts.discard": (request, { owner }) => this.#drafts.discard(request, owner).then(() => ({})),
		};
	}

	async #read(origin: LabOrigin): Promise<LabDocument> {
		if (origin.kind !== "run") return this.#labs.read(origin);
		const { scratch, labText, guide } = this.#dependencies.runs.get(origin.runId);
		// The lesson decides when its run may be explored.
		if (scratch !== undefined)
			throw new QuorateError("usage", "The lab of a lesson cannot be edited", {
				advice: "Use “Explore with all tools” first.",
			});
		const { text, files } = detachFiles(labText);
		return newLabDocument(requireEditable(text, "The lab"), guide.length > guideCharsMax ? "" : guide, files);
	}
}
