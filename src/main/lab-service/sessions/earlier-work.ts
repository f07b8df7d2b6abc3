/**
 * Unsaved changes that may belong to a file that was just opened. Equal content does not make two files one document,
 * so only the user can give such a working copy to another file.
 */
import type { CallReply } from "../../../contract/calls.ts";
import { earlierWorkMax } from "../../../contract/file-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { SessionRevision } from "../../session-store/revision.ts";
import { newRecord } from "../library/owner-records.ts";
import type { FileSaverDependencies } from "./file-saver.ts";
import { listWorkingCopies, type OriginFile, readOrigin, type WorkingCopy, writeOrigin } from "./session-origin.ts";

export function nullIfUnreadable(error: unknown): null {
	if (error instanceof QuorateError && error.code !== "internal") return null;
	throw error;
}

export class EarlierWork {
	readonly #dependencies: FileSaverDependencies;

	constructor(dependencies: FileSaverDependencies) {
		this.#dependencies = dependencies;
	}

	/** The latest first. Empty once the session has changes of its own, or the user has declined. */
	async list(session: string): Promise<CallReply<"files.earlierWork">["copies"]> {
		const { library } = this.#dependencies;
		const copies = await this.#findCandidates(session);
		const described = await Promise.all(
			copies.map(async ({ session: earlier, file }) => ({
				session: earlier,
				fileName: file.name,
				path: file.path,
				changedMs: Math.floor((await library.entry(earlier))?.changedMs ?? 0),
			})),
		);
		return described.sort((a, b) => b.changedMs - a.changedMs).slice(0, earlierWorkMax);
	}

	/**
	 * @param earlier the working copy that takes over the file of `session`; null keeps them apart
	 * @throws QuorateError `usage` if `list` no longer offers it
	 */
	async decide(session: string, earlier: string | null): Promise<void> {
		const { library, onChange } = this.#dependencies;
		const candidates = await this.#findCandidates(session);
		const origin = readOrigin(library, session);
		if (earlier === null) {
			// The next upload can come from anybody.
			if (origin?.file?.path != null) writeOrigin(library, session, { ...origin, isSeparate: true });
			return;
		}
		const chosen = candidates.find((copy) => copy.session === earlier);
		if (chosen === undefined || origin?.file == null)
			throw new QuorateError("usage", "Those changes can no longer be added to this file", {
				kept: "They are still in their own session.",
			});
		if (library.ownerOf(earlier) === null) library.owners.write(earlier, newRecord(library.ownerOf(session)));
		writeOrigin(library, earlier, {
			fingerprint: origin.fingerprint,
			file: { ...origin.file, work: chosen.file.work },
		});
		library.deleteViewFile("origin", session);
		onChange();
	}

	async #findCandidates(session: string): Promise<readonly WorkingCopy[]> {
		const { library } = this.#dependencies;
		const origin = readOrigin(library, session);
		if (origin?.file == null || origin.isSeparate) return [];
		const hasChanges = async (name: string, file: OriginFile): Promise<boolean> => {
			const revision = await this.#readRevision(name);
			return revision?.fingerprint === origin.fingerprint && revision.work !== file.work;
		};
		const others = (await listWorkingCopies(library, origin.file, library.ownerOf(session))).filter(
			(copy) => copy.session !== session,
		);
		if (others.length === 0 || (await hasChanges(session, origin.file))) return [];
		const candidates: WorkingCopy[] = [];
		for (const copy of others) if (await hasChanges(copy.session, copy.file)) candidates.push(copy);
		return candidates;
	}

	async #readRevision(session: string): Promise<SessionRevision | null> {
		const { library, runs, fileReader } = this.#dependencies;
		await runs.flush(session);
		return fileReader.query("revision", { path: library.pathOf(session) }).catch(nullIfUnreadable);
	}
}
