/**
 * Treats session files as documents. Opening one gives its working copy in the library, to which all changes go. Only
 * saving writes to the file.
 */

import { existsSync } from "node:fs";
import { realpath } from "node:fs/promises";
import { basename, dirname } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { SerialQueue } from "../../../shared/serial-queue.ts";
import { fileStamp } from "../../files/file-stamp.ts";
import { hashFile } from "../../files/hash.ts";
import type { SessionRevision } from "../../session-store/revision.ts";
import type { Owner } from "../connection/connection.ts";
import { newRecord } from "../library/owner-records.ts";
import { requireDesktop, type SaveProposal } from "../transfers/host-capabilities.ts";
import { EarlierWork, nullIfUnreadable } from "./earlier-work.ts";
import { type FileSaver, type FileSaverDependencies, isReadOnly, type SaveOutcome } from "./file-saver.ts";
import {
	type FileIdentity,
	isSameFile,
	isStillInPlace,
	listWorkingCopies,
	readCreatedMs,
	readOrigin,
	writeOrigin,
} from "./session-origin.ts";
import { savePosition } from "./viewed-position.ts";

export interface SessionDocumentsDependencies extends FileSaverDependencies {
	readonly saver: FileSaver;
}

/** The reasons why Save becomes Save As. */
const obstacleTexts = {
	missing: (name: string) => `${name} was moved or deleted`,
	damaged: (name: string) => `${name} is damaged`,
	changed: (name: string) => `${name} has changed since you opened it`,
	replaced: (name: string) => `${name} is not the file that you opened, but a copy of it`,
	handIn: (name: string) => `${name} is a hand-in`,
	readOnly: (name: string) => `${name} is read-only`,
	inUse: (name: string) => `${name} is open as another session`,
	damagedCopy: (name: string) => `Quorate's copy of ${name} is damaged`,
} as const;
type Obstacle = keyof typeof obstacleTexts;

/** A temporary copy of a session, which a live run does not change. */
interface Snapshot extends SessionRevision {
	readonly path: string;
}

export class SessionDocuments {
	readonly #dependencies: SessionDocumentsDependencies;
	/** Keeps a double click from making two working copies. No task waits for a dialog. */
	readonly #queue = new SerialQueue();
	readonly #earlierWork: EarlierWork;

	constructor(dependencies: SessionDocumentsDependencies) {
		this.#dependencies = dependencies;
		this.#earlierWork = new EarlierWork(dependencies);
	}

	/** Resolves when the opens and saves that have begun are complete. */
	get idle(): Promise<void> {
		return this.#queue.settled;
	}

	/** @returns the name of the file's session, which belongs to `owner` unless the file is in the library */
	openPath(givenPath: string, owner: Owner): Promise<string> {
		const { library, fileReader } = this.#dependencies;
		return this.#queue.add(async () => {
			const revision = await fileReader.query("check", { path: givenPath });
			const path = await realpath(givenPath);
			const name = basename(path);
			const librarySession = library.nameOf(path);
			if (librarySession !== null) return this.#openInLibrary(librarySession, { ...revision, path }, owner);
			const content = revision.seal ?? (await hashFile(path));
			const file = { name, path, content, createdMs: readCreatedMs(path) };
			return this.#findOrImport(file, { ...revision, owner }, () => library.importFile(path, name, owner));
		});
	}

	/** Takes over the uploaded file. @returns the name of its session */
	openUpload({ path, name }: { readonly path: string; readonly name: string }, owner: Owner): Promise<string> {
		const { library, fileReader, files } = this.#dependencies;
		const opened = this.#queue.add(async () => {
			const revision = await fileReader.query("check", { path, name });
			const content = revision.seal ?? (await hashFile(path));
			return this.#findOrImport({ name, path: null, content }, { ...revision, owner }, async () =>
				library.adopt(path, name, newRecord(owner)),
			);
		});
		return opened.finally(() => files.discard(path));
	}

	listEarlierWork(session: string): ReturnType<EarlierWork["list"]> {
		return this.#queue.add(() => this.#earlierWork.list(session));
	}

	decideOnEarlierWork(session: string, earlier: string | null): Promise<void> {
		return this.#queue.add(() => this.#earlierWork.decide(session, earlier));
	}

	async fileOf(session: string): Promise<CallReply<"files.ofSession">["file"]> {
		const { library, runs, fileReader } = this.#dependencies;
		const origin = readOrigin(library, session);
		if (origin === undefined) return null;
		await runs.flush(session);
		const path = library.pathOf(session);
		const revision = await fileReader.query("revision", { path }).catch(nullIfUnreadable);
		if (revision?.fingerprint !== origin.fingerprint) return null;
		if (origin.file === null) return { name: basename(path), hasUnsavedChanges: false, isLibraryFile: true };
		return { name: origin.file.name, hasUnsavedChanges: revision.work !== origin.file.work, isLibraryFile: false };
	}

	/** Copies a session up to its present, with every run and field. @returns a temporary path, which the caller owns */
	async copy(session: string): Promise<string> {
		const { library, runs, fileReader, files } = this.#dependencies;
		const target = files.newPath();
		await runs.flush(session);
		await fileReader.query("copy", { path: library.requirePath(session), target });
		return target;
	}

	/** Copies a session that is being recorded, because reading its own file would release the recorder's locks. */
	async locateForReading(path: string): Promise<string> {
		const { library, runs } = this.#dependencies;
		const session = library.nameOf(await realpath(path));
		return session !== null && runs.isRecording(session) ? this.copy(session) : path;
	}

	/** @param explain tells the user why the save dialog appears although the session has a file */
	async save(session: string, explain: (reason: string) => void, owner: Owner = null): Promise<SaveOutcome> {
		requireDesktop(this.#dependencies.host);
		const attempt = await this.#queue.add(() => this.#saveInPlace(session, owner));
		if (attempt === null) return this.saveAs(session, owner);
		const { path, obstacle } = attempt;
		if (obstacle === null) return this.#reportSaved(path, owner);
		const reason = obstacleTexts[obstacle](basename(path));
		explain(reason);
		const name = `${basename(path, ".quorate")}${obstacle === "missing" ? "" : " copy"}.quorate`;
		return this.saveAs(session, owner, { name, folder: dirname(path), title: `Save As: ${reason}` });
	}

	async saveAs(session: string, owner: Owner, proposal: SaveProposal = this.#propose(session)): Promise<SaveOutcome> {
		const { library, saver, fileReader } = this.#dependencies;
		const path = library.requirePath(session);
		const target = await saver.chooseTarget(proposal, { session, owner });
		if (target === null) return { kind: "cancelled" };
		await this.#queue.add(async () => {
			if (library.nameOf(target) === session) {
				const { fingerprint } = await fileReader.query("revision", { path });
				writeOrigin(library, session, { fingerprint, file: null });
				return;
			}
			await this.#withSnapshot(session, async (snapshot) => {
				await saver.write({ path: snapshot.path, owner }, target);
				await this.#recordSave(session, snapshot, target);
			});
		});
		return this.#reportSaved(target, owner);
	}

	/** A file in the library is its own working copy, unless another session was saved to it. */
	async #openInLibrary(session: string, { path, seal, fingerprint }: Snapshot, owner: Owner): Promise<string> {
		const { library } = this.#dependencies;
		library.requireVisible(session, owner);
		const copies =
			seal === null ? [] : await listWorkingCopies(library, { name: basename(path), path, content: seal }, owner);
		const saved = copies.find((copy) => copy.file.path === path && library.has(copy.session));
		if (saved !== undefined) return saved.session;
		const hasOrigin = readOrigin(library, session)?.fingerprint === fingerprint;
		if (!hasOrigin && !(await isReadOnly(path))) writeOrigin(library, session, { fingerprint, file: null });
		return session;
	}

	async #findOrImport(
		opened: FileIdentity,
		{ fingerprint, seal, owner }: SessionRevision & { readonly owner: Owner },
		importFile: () => Promise<string>,
	): Promise<string> {
		const { library, runs, fileReader, onChange } = this.#dependencies;
		for (const { session, file } of await listWorkingCopies(library, opened, owner)) {
			// The learner's changes must not go into a shared copy. If that has changes, the window asks about them.
			if (library.ownerOf(session) !== owner) continue;
			await runs.flush(session);
			const copy = await fileReader.query("check", { path: library.pathOf(session) }).catch(nullIfUnreadable);
			// A working copy that has become damaged must not hide its intact file.
			if (copy?.fingerprint !== fingerprint || (copy.seal === null && seal !== null)) continue;
			if (isSameFile(file, opened)) return session;
			// Its changes may be another user's, so the window asks about them.
			if (copy.work !== file.work) continue;
			if (opened.path !== null) writeOrigin(library, session, { fingerprint, file: { ...file, ...opened } });
			return session;
		}
		const session = await importFile();
		runs.forgetSession(session);
		onChange();
		const { work, openingBranch } = await fileReader.query("revision", { path: library.pathOf(session) });
		writeOrigin(library, session, { fingerprint, file: { ...opened, work } });
		savePosition(library, { session, fingerprint, branch: openingBranch }, null, { isUnseen: true });
		return session;
	}

	/** @returns null if the session has no file */
	async #saveInPlace(
		session: string,
		owner: Owner,
	): Promise<{ readonly path: string; readonly obstacle: Obstacle | null } | null> {
		const { library, saver, runs } = this.#dependencies;
		const origin = readOrigin(library, session);
		if (origin === undefined) return null;
		if (origin.file === null) {
			await runs.flush(session);
			return { path: library.requirePath(session), obstacle: null };
		}
		const { file } = origin;
		const { path, name, content } = file;
		if (path === null) return null;
		return this.#withSnapshot(session, async (snapshot) => {
			if (snapshot.fingerprint !== origin.fingerprint) return null;
			const stamp = await fileStamp(path);
			const obstacle = await this.#findObstacle({ ...file, path }, snapshot);
			if (obstacle !== null || snapshot.seal === content) return { path, obstacle };
			await saver.write({ path: snapshot.path, owner }, path, async () => {
				if ((await fileStamp(path)) === stamp) return;
				throw new QuorateError("usage", obstacleTexts.changed(name), {
					kept: "It was not replaced.",
					advice: "Save again.",
				});
			});
			await this.#recordSave(session, snapshot, path);
			return { path, obstacle: null };
		});
	}

	async #findObstacle(opened: FileIdentity & { readonly path: string }, snapshot: Snapshot): Promise<Obstacle | null> {
		const { path, content } = opened;
		const { fileReader, saver } = this.#dependencies;
		if (!existsSync(path)) return "missing";
		const file = await fileReader.query("check", { path }).catch(nullIfUnreadable);
		if (file?.seal === null) return "damaged";
		if (file?.seal !== content) return "changed";
		if (!isStillInPlace(opened)) return "replaced";
		if (file.isHandIn) return "handIn";
		if (await isReadOnly(path)) return "readOnly";
		if (saver.isOpenSession(path)) return "inUse";
		return snapshot.seal === null ? "damagedCopy" : null;
	}

	async #withSnapshot<Result>(session: string, use: (snapshot: Snapshot) => Promise<Result>): Promise<Result> {
		const { fileReader, files } = this.#dependencies;
		const path = await this.copy(session);
		try {
			return await use({ ...(await fileReader.query("check", { path, name: session })), path });
		} finally {
			files.discard(path);
		}
	}

	async #recordSave(session: string, snapshot: Snapshot, path: string): Promise<void> {
		const { library, onChange } = this.#dependencies;
		const { fingerprint, seal, work } = snapshot;
		const content = seal ?? (await hashFile(snapshot.path));
		const file = { name: basename(path), path, createdMs: readCreatedMs(path), content, work };
		// A duplicate of this session may have had the same file.
		for (const other of await listWorkingCopies(library, file, library.ownerOf(session)))
			if (other.file.path === path && other.session !== session) library.deleteViewFile("origin", other.session);
		writeOrigin(library, session, { fingerprint, file });
		onChange();
	}

	#propose(session: string): SaveProposal {
		const path = readOrigin(this.#dependencies.library, session)?.file?.path;
		if (path == null) return { name: `${session}.quorate` };
		return { name: `${basename(path, ".quorate")}.quorate`, folder: dirname(path) };
	}

	#reportSaved(path: string, owner: Owner): SaveOutcome {
		requireDesktop(this.#dependencies.host).onDocumentUsed(path, owner);
		return this.#dependencies.saver.reportSaved(path);
	}
}
