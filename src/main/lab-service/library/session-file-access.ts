/**
 * Coordinates exclusive access to session files. Readers must release a file before it is written, renamed or deleted,
 * although windows keep querying it.
 */
import { QuorateError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { ErrorLog } from "../../run/error-log.ts";
import type { Library } from "./library.ts";

export type TrashFile = (path: string) => Promise<void>;

export interface SessionFileAccessDependencies {
	readonly library: Library;
	/** Serves log queries, and keeps files open. */
	readonly reader: ReaderClient;
	/** Inspects files without keeping them open. */
	readonly fileReader: ReaderClient;
	readonly errors: ErrorLog;
	isRecording(session: string): boolean;
}

export class SessionFileAccess {
	readonly #dependencies: SessionFileAccessDependencies;
	/** Resolves when the journals left by killed processes have been merged into their session files. */
	readonly #recoveryDone: Promise<void>;

	constructor(dependencies: SessionFileAccessDependencies) {
		this.#dependencies = dependencies;
		this.#recoveryDone = this.#recoverUnclosed();
	}

	async #recoverUnclosed(): Promise<void> {
		const { library, fileReader, errors } = this.#dependencies;
		for (const session of await library.listUnclosed()) {
			// Fails if another process is writing or the disk is full. The session is then read with its journal, and retried
			// at the next start.
			await fileReader.query("settle", { path: library.pathOf(session) }).catch(errors.logUnexpected);
		}
	}

	/** Runs `work` while the reader has released the file; its queries wait meanwhile. */
	async withExclusiveAccess<Result>(path: string, work: () => Promise<Result>): Promise<Result> {
		await this.#recoveryDone;
		return this.#dependencies.reader.withExclusiveAccess(path, work);
	}

	/**
	 * Makes the reader release a session that no run is recording. By default also merges a leftover journal into the
	 * file.
	 * @throws QuorateError `session-locked` while a run of this service is recording it
	 */
	async release(session: string, journal: "merge" | "leave" = "merge"): Promise<void> {
		const { library, reader, fileReader, isRecording } = this.#dependencies;
		if (isRecording(session))
			throw new QuorateError("session-locked", "This session is in use", {
				kept: "Its run continues.",
				advice: "End the run first. It stays saved.",
			});
		const path = library.requirePath(session);
		await this.#recoveryDone;
		await reader.query("forget", { path });
		if (journal === "merge" && library.isUnclosed(session)) await fileReader.query("settle", { path });
	}

	/**
	 * Moves a session to the system's trash, or else to the library's own.
	 * @param trashFile undefined if the host cannot use the system's trash
	 * @throws QuorateError `session-locked` while it is being recorded or held
	 */
	async moveToTrash(session: string, trashFile: TrashFile | undefined): Promise<"system" | "library"> {
		const { library, fileReader, errors } = this.#dependencies;
		await this.release(session, "leave");
		const path = library.requirePath(session);
		if (trashFile !== undefined && library.isUnclosed(session))
			await fileReader.query("settle", { path }).catch(errors.logUnexpected);
		return library.whileLocked(session, async () => {
			// A journal that cannot be merged must stay with its file, which the system's trash does not promise.
			const isSingleFile = library.filesOf(session).length === 1;
			// Network drives and many USB sticks have no trash. Electron's error does not tell the reason.
			if (isSingleFile) await trashFile?.(path).catch(() => {});
			if (library.has(session)) {
				library.trash(session, Date.now());
				return "library";
			}
			library.deleteLayout(session);
			return "system";
		});
	}

	/** Deletes a session for good. @throws QuorateError `session-locked` while it is being recorded or held */
	async erase(session: string): Promise<void> {
		const { library } = this.#dependencies;
		if (library.has(session)) await this.release(session, "leave");
		await library.whileLocked(session, () => library.erase(session));
	}
}
