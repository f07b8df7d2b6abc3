/**
 * Answers the progress calls. Appends have a thread of their own, so they never queue behind an import or a log query.
 */

import { access } from "node:fs/promises";
import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { LearnerView, progressCalls, UnreadableFile } from "../../../contract/progress-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { fileKinds } from "../../../shared/text/file-kind.ts";
import { readAssignmentFile } from "../../catalog/assignment-file.ts";
import type { QueryParams } from "../../log-queries/log-reader.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { format1Folder } from "../../teaching/progress/format-1-folder.ts";
import { ProgressClient } from "../../teaching/progress/progress-client.ts";
import type { ProgressStore } from "../../teaching/progress/progress-store.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Library } from "../library/library.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { CodeCopies } from "./code-copies.ts";
import {
	AssignmentSummaries,
	readStoredAssignment,
	removeStoredAssignment,
	storeAssignment,
} from "./stored-assignments.ts";

export class ProgressService {
	readonly #folder: string;
	readonly #library: Library;
	readonly #files: FileTransfers;
	readonly #reader: ReaderClient;
	readonly #store: ProgressClient<"store">;
	readonly transfer: ProgressClient<"transfer">;
	readonly #codeCopies: CodeCopies;
	readonly #assignments: AssignmentSummaries;
	#migration: Promise<readonly UnreadableFile[]> | null = null;

	constructor(library: Library, files: FileTransfers, reader: ReaderClient) {
		const libraryFolder = library.folder;
		this.#library = library;
		this.#reader = reader;
		this.#folder = libraryFolder;
		this.#files = files;
		this.#assignments = new AssignmentSummaries(libraryFolder);
		this.#store = new ProgressClient(libraryFolder, "store");
		this.transfer = new ProgressClient(libraryFolder, "transfer");
		this.#codeCopies = new CodeCopies(libraryFolder, {
			read: async (key) => (await this.#store.call("read", key)).log,
			append: (request) => this.#store.call("append", request),
		});
	}

	handlers(): CallHandlers<keyof typeof progressCalls> {
		return {
			"progress.list": async () => ({
				unreadable: await this.#migrateOnce(),
				learners: await this.#store.call("list"),
			}),
			"progress.create": (request) => this.#store.call("create", request),
			"progress.rename": (request) => this.#store.call("rename", request),
			"progress.reset": (request) => this.#store.call("reset", request),
			"progress.selectWork": (request) => this.#store.call("selectWork", request),
			"progress.read": (request) => this.#store.call("read", request),
			"progress.append": (request) => this.#store.call("append", request),
			"progress.syncCode": (request) => this.#codeCopies.sync(request),
			"progress.recordHandIn": (request) => this.#store.call("recordHandIn", request),
			"progress.listHandIns": async (request) => {
				await this.#codeCopies.syncAll(request.learner).catch((error: unknown) => {
					// The assignment's page warns of a copy that cannot be read.
					if (!(error instanceof QuorateError) || error.code === "internal") throw error;
				});
				return this.#store.call("listHandIns", request);
			},
			"progress.storeAssignment": async ({ upload }, connection) => {
				const file = await this.#files.end(connection, upload);
				try {
					return emptyReply(storeAssignment(this.#folder, readAssignmentFile(file)));
				} finally {
					this.#files.discard(file.path);
				}
			},
			"progress.listAssignments": async () => ({ assignments: await this.#assignments.list() }),
			"progress.readAssignment": ({ assignment }) => {
				const stored = readStoredAssignment(this.#folder, assignment);
				return { json: stored && JSON.stringify(stored) };
			},
			"progress.removeAssignment": ({ assignment }) => emptyReply(removeStoredAssignment(this.#folder, assignment)),
			"progress.export": async ({ learner, name }) => {
				const bytes = await this.exportFile(learner);
				return { ticket: this.#files.addDownloadFromBytes(bytes, { name, mediaType: "text/plain" }).ticket };
			},
			"progress.joinPlatform": (request) => this.transfer.call("joinPlatform", request),
			"progress.encodeCopy": (request) => this.transfer.call("encodeCopy", request),
			"progress.readHandIn": async ({ session }) => {
				const read = await this.#reader.query("handIn", { path: this.#library.requirePath(session), name: session });
				return { handIn: read && { title: read.title, student: read.student, answers: read.answers } };
			},
		};
	}

	/** Includes the changes of other editors. */
	async exportFile(learner: string): Promise<Uint8Array> {
		await this.#codeCopies.syncAll(learner);
		return this.transfer.call("exportFile", learner);
	}

	async importFile(file: QueryParams<"handIn">): Promise<LearnerView> {
		await this.#migrateOnce();
		return this.transfer.call("importFile", { path: file.path, name: file.name });
	}

	/** Includes the changes of other editors. The learner `from` keeps their progress, but not their files. */
	async copyWork(request: CallRequest<"progress.adopt">): Promise<LearnerView> {
		await this.#codeCopies.syncAll(request.from);
		const learner = await this.transfer.call("copyWork", request);
		await this.#codeCopies.move(request);
		return learner;
	}

	async remove(learner: string): Promise<void> {
		await this.#codeCopies.remove(learner);
		await this.#store.call("remove", { learner });
	}

	hasAttached(link: Parameters<ProgressStore["hasAttached"]>[0]): Promise<boolean> {
		return this.#store.call("hasAttached", link);
	}

	async restoreHandIn(file: QueryParams<"handIn">, current: string | null): Promise<CallReply<"progress.import">> {
		const handIn = await this.#reader.query("handIn", file);
		if (handIn === null)
			throw new QuorateError("usage", `${file.name} is a session, not a hand-in or a progress file`, {
				advice: fileKinds.session.advice,
			});
		await this.#migrateOnce();
		return { learner: await this.transfer.call("restoreHandIn", handIn, current), assignment: handIn.assignment };
	}

	listLearners(): Promise<readonly LearnerView[]> {
		return this.#store.call("list");
	}

	async close(): Promise<void> {
		await this.#codeCopies.idle;
		await Promise.all([this.#store.close(), this.transfer.close()]);
	}

	/** The result is cached unless something failed, so a repaired file or a freed disk needs no restart. */
	async #migrateOnce(): Promise<readonly UnreadableFile[]> {
		this.#migration ??= access(join(this.#folder, format1Folder)).then(
			() => this.transfer.call("migrate"),
			() => [],
		);
		try {
			const unreadable = await this.#migration;
			if (unreadable.length > 0) this.#migration = null;
			return unreadable;
		} catch (error) {
			this.#migration = null;
			throw error;
		}
	}
}
