/** Writes every file that the desktop's user saves, and decides what it may replace. Independent of Electron. */
import { constants, createReadStream, existsSync } from "node:fs";
import { access, chmod, realpath, stat } from "node:fs/promises";
import { basename, dirname, join, sep } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { SerialQueue } from "../../../shared/serial-queue.ts";
import { archiveExtension, fileKinds } from "../../../shared/text/file-kind.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { completeExtension, fileTypeOf } from "../../files/file-type.ts";
import { type ByteSink, visiblePartialPath, writeOutputFile } from "../../files/output-file.ts";
import { privateFileMode } from "../../files/permissions.ts";
import { recognisePath } from "../../files/text-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { requireAbsent } from "../../session-store/open-for-writing.ts";
import type { Owner } from "../connection/connection.ts";
import { type Library, lockForMove } from "../library/library.ts";
import { newRecord } from "../library/owner-records.ts";
import type { Runs } from "../runs/runs.ts";
import type { Download, FileTransfers } from "../transfers/file-transfers.ts";
import { type HostCapabilities, requireDesktop, type SaveProposal } from "../transfers/host-capabilities.ts";

export type SaveOutcome = CallReply<"files.save">;

export interface FileSaverDependencies {
	readonly host: HostCapabilities;
	readonly library: Library;
	readonly runs: Runs;
	readonly files: FileTransfers;
	readonly fileReader: ReaderClient;
	/** The list of sessions has changed. */
	onChange(): void;
}

const writePermissions = 0o222;

function refusal(message: string): QuorateError {
	return new QuorateError("usage", message, {
		kept: "Nothing was saved, and that file was not changed.",
		advice: "Save again with another name.",
	});
}

/** A rename would replace a link, instead of the file that it leads to. */
async function resolveLinks(path: string): Promise<string> {
	const existing = await realpath(path).catch(nullIfMissing);
	if (existing !== null) return existing;
	const folder = await realpath(dirname(path)).catch(nullIfMissing);
	return folder === null ? path : join(folder, basename(path));
}

/** Asked in advance, because a rename replaces even a read-only file. */
export async function isReadOnly(path: string): Promise<boolean> {
	if (((await stat(path)).mode & writePermissions) === 0) return true;
	const results = await Promise.allSettled([access(path, constants.W_OK), access(dirname(path), constants.W_OK)]);
	return results.some(({ status }) => status === "rejected");
}

/** Students must not get the answers, and marking needs the key. */
function keepKeyAndAssignmentApart({ source, target }: { readonly source: string; readonly target: string }): void {
	const saved = recognisePath(source);
	if (saved !== "key" && saved !== "assignment") return;
	const replaced = recognisePath(target);
	if (saved === "key" && (replaced === "assignment" || replaced === "course"))
		throw refusal(`${basename(target)} is ${fileKinds[replaced].noun}, so the key must not replace it`);
	if (saved === "assignment" && replaced === "key")
		throw refusal(`${basename(target)} is a key, so the assignment must not replace it`);
}

export class FileSaver {
	readonly #dependencies: FileSaverDependencies;
	readonly #writes = new SerialQueue();

	constructor(dependencies: FileSaverDependencies) {
		this.#dependencies = dependencies;
	}

	/** Resolves when the writes that have begun are complete. */
	get idle(): Promise<void> {
		return this.#writes.settled;
	}

	async save(file: Download): Promise<SaveOutcome> {
		const target = await this.chooseTarget({ name: file.name }, file);
		if (target === null) return { kind: "cancelled" };
		if (this.#dependencies.library.nameOf(target) !== file.session) await this.write(file, target);
		return this.reportSaved(target);
	}

	/**
	 * @returns null if the user cancels. The path may be the library's own file of `content.session`, which needs no write.
	 * @throws QuorateError if the chosen file must not be replaced
	 */
	async chooseTarget(
		proposal: SaveProposal,
		content: Partial<Pick<Download, "path" | "session" | "owner">>,
	): Promise<string | null> {
		const { host, library } = this.#dependencies;
		const desktop = requireDesktop(host);
		const typed = await desktop.showSaveDialog(proposal);
		if (typed === null) return null;
		const completed = completeExtension(typed, proposal.name);
		const target = await resolveLinks(completed);
		if (proposal.name.endsWith(archiveExtension)) await this.#requireOutsideLibrary(target);
		if (!existsSync(target) || library.nameOf(target) === content.session) return target;
		await this.#requireReplaceable(target);
		const replaced = library.nameOf(target);
		if (replaced !== null && !library.isVisible(replaced, content.owner ?? null))
			throw refusal(`${basename(target)} is another student's session`);
		if (content.path !== undefined) keepKeyAndAssignmentApart({ source: content.path, target });
		const hasAsked = desktop.asksBeforeReplacing && completed === typed;
		if (hasAsked || (await desktop.confirmReplace(completed))) return target;
		return this.chooseTarget({ ...proposal, folder: dirname(typed) }, content);
	}

	/**
	 * Copies a temporary file to its target atomically.
	 * @param check the last check before the target is replaced; throws to keep it
	 */
	write(
		file: Pick<Download, "path" | "isPrivate" | "owner">,
		target: string,
		check?: () => Promise<void>,
	): Promise<void> {
		const produce = async (sink: ByteSink): Promise<void> => {
			for await (const chunk of createReadStream(file.path)) await sink.write(chunk as Uint8Array);
			if (existsSync(target)) await this.#requireReplaceable(target);
			await check?.();
		};
		const copy = async (): Promise<void> => {
			const mode = file.isPrivate === true ? privateFileMode : (await stat(target).catch(nullIfMissing))?.mode;
			const partialPath = visiblePartialPath(target);
			const options = mode === undefined ? { partialPath } : { partialPath, mode };
			const folder = this.#dependencies.files.temporaryFolder();
			await folder.guardPartialFile(partialPath, () => writeOutputFile(target, produce, options));
			// Restores what the umask has removed. Some file systems have no permissions.
			if (mode !== undefined) await chmod(target, mode).catch(() => {});
		};
		const isSession = fileTypeOf(target) === "quorate" || recognisePath(file.path) === "session";
		return this.#writes.add(() => (isSession ? this.#withSessionLock(target, file.owner ?? null, copy) : copy()));
	}

	reportSaved(path: string): SaveOutcome {
		requireDesktop(this.#dependencies.host).onFileSaved(path);
		return { kind: "saved", name: basename(path), path };
	}

	/** Whether the path is a session of the library that a window has opened or is recording. */
	isOpenSession(path: string): boolean {
		const { library, runs } = this.#dependencies;
		const session = library.nameOf(path);
		return runs.all.some((run) => run.session === session);
	}

	/** The next learner would find an archive there, or finishing would delete it. */
	async #requireOutsideLibrary(target: string): Promise<void> {
		if (!target.startsWith(join(await realpath(this.#dependencies.library.folder), sep))) return;
		throw new QuorateError("usage", "Your work cannot be saved in Quorate's own folder", {
			kept: "Nothing was saved or removed.",
			advice: "Save it where you can reach it from another computer, such as on a USB stick.",
		});
	}

	async #requireReplaceable(target: string): Promise<void> {
		const name = basename(target);
		if (!(await stat(target)).isFile()) throw refusal(`${name} already exists, and is not a file`);
		if (this.isOpenSession(target)) throw refusal(`${name} is a session that Quorate has open`);
		if (await isReadOnly(target)) throw refusal(`${name} is read-only`);
	}

	/** @throws QuorateError `session-locked` while another program records into the target */
	async #withSessionLock(target: string, owner: Owner, write: () => Promise<void>): Promise<void> {
		const { library, fileReader, onChange } = this.#dependencies;
		// SQLite would apply a leftover journal of the old file to the new one.
		if (existsSync(target)) await fileReader.query("settle", { path: target });
		const lock = lockForMove(target);
		try {
			if (!existsSync(target)) requireAbsent(target);
			await write();
		} finally {
			lock?.release();
		}
		const session = library.nameOf(target);
		if (session === null) return;
		library.deleteLayout(session);
		library.owners.write(session, newRecord(owner));
		onChange();
	}
}
