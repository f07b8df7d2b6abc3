/** Handlers of the calls that move or remove a learner with everything that they own. */
import { lstat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import { mayBeSamePerson, ownerIdOf } from "../../../contract/learner-names.ts";
import type { LearnerView, learnerCalls } from "../../../contract/progress-calls.ts";
import { QuorateError, required } from "../../../shared/errors.ts";
import { guessKindByName } from "../../../shared/text/file-kind.ts";
import { makeFolder } from "../../files/durable-folder.ts";
import { sha256Hex } from "../../files/hash.ts";
import { remove } from "../../files/held-file.ts";
import { randomSuffix } from "../../files/random-suffix.ts";
import { recognisePath } from "../../files/text-file.ts";
import { ErrorLog } from "../../run/error-log.ts";
import type { ArchiveSource } from "../../teaching/progress/archive-file.ts";
import type { Batches } from "../batches/batch-calls.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Connection, Owner } from "../connection/connection.ts";
import type { Connections } from "../connection/connections.ts";
import type { Jobs } from "../jobs/jobs.ts";
import { newRecord } from "../library/owner-records.ts";
import type { AttachedSessions } from "../progress/attached-sessions.ts";
import type { ProgressService } from "../progress/progress-service.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import type { HostCapabilities } from "../transfers/host-capabilities.ts";
import { listMaterial, type MaterialDependencies, restoreMaterial } from "./opened-material.ts";
import { eraseOwnedFiles, listOwnedFiles, transferOwnership } from "./owned-work.ts";
import { archivedRecord, filesOfKind, type RestoreDependencies, restoreFiles } from "./restore-files.ts";

export interface LearnerCallsDependencies extends RestoreDependencies, MaterialDependencies {
	readonly host: HostCapabilities;
	readonly connections: Connections;
	readonly files: FileTransfers;
	readonly jobs: Jobs;
	readonly batches: Batches;
	readonly progress: ProgressService;
	readonly attached: AttachedSessions;
}

interface NamedFile {
	readonly path: string;
	readonly name: string;
}

/** A staged file that has not changed for this long belongs to no upload that is still going on. */
const abandonedAfterMs = 60_000;

export function learnerHandlers(dependencies: LearnerCallsDependencies): CallHandlers<keyof typeof learnerCalls> {
	const { library, files, progress, attached, connections } = dependencies;
	const announceChanges = (): void => {
		connections.broadcast("library", {});
		connections.broadcast("ownFiles", {});
	};
	return {
		"progress.selectOwner": ({ owner }, connection) => {
			selectOwner(dependencies, connection, owner);
			return {};
		},
		"progress.archive": (request) => createArchive(dependencies, request),
		"progress.remove": async (request) => {
			await removeLearner(dependencies, request).finally(announceChanges);
			return {};
		},
		"progress.import": async ({ upload, current }, connection) => {
			const file = await files.end(connection, upload);
			try {
				const kind = recognisePath(file.path) ?? (guessKindByName(file.name) === "archive" ? "archive" : null);
				if (kind === "session") return await progress.restoreHandIn(file, current);
				if (kind === "archive") return await importArchive(dependencies, file, current).finally(announceChanges);
				return { learner: await importProgress(dependencies, file, current).finally(announceChanges) };
			} finally {
				files.discard(file.path);
			}
		},
		"progress.importArchive": async ({ ticket, current }) => {
			const reply = await importArchive(dependencies, files.get(ticket), current).finally(announceChanges);
			files.assign(ticket, reply.learner.id);
			return reply;
		},
		"progress.restoreHandIn": async ({ session, current }) => {
			const reply = await progress.restoreHandIn({ path: library.requirePath(session), name: session }, current);
			const { id } = reply.learner;
			if (library.ownerOf(session) !== id) library.owners.write(session, newRecord(id));
			connections.broadcast("library", {});
			return reply;
		},
		"progress.adopt": async (request) => ({
			learner: await joinLearners(dependencies, request).finally(announceChanges),
		}),
		"progress.readAttachedNotes": async ({ learner, links }) => ({
			notes: (await attached.find(learner, links)).sessions.flatMap(({ notes }) => notes),
		}),
	};
}

function selectOwner({ host }: LearnerCallsDependencies, connection: Connection, owner: Owner): void {
	connection.owner = owner;
	host.onOwnerChanged?.();
}

/** Ends the runs that record into the learner's sessions. @returns those sessions */
async function endRuns({ library, runs }: LearnerCallsDependencies, learner: string): Promise<readonly string[]> {
	const sessions = await library.listOwned(learner);
	await Promise.all(runs.all.flatMap(({ id, session }) => (sessions.includes(session) ? runs.stop(id) : [])));
	return sessions;
}

/** Viewing a session changes its layout and position, which are not worth saving the archive again. */
async function stampOf(progressFile: Uint8Array, sources: readonly ArchiveSource[]): Promise<string> {
	const parts: unknown[] = [sha256Hex(progressFile)];
	for (const { entry, path } of sources) {
		if (entry.kind === "layout" || entry.kind === "position") continue;
		const { size, mtimeMs } = await lstat(path);
		parts.push([path, size, mtimeMs]);
	}
	return sha256Hex(JSON.stringify(parts));
}

/** Leaves each session complete in its one file. @throws QuorateError `session-locked` if another program records one */
async function closeSessions(dependencies: LearnerCallsDependencies, learner: string): Promise<void> {
	const { library, access } = dependencies;
	for (const session of (await endRuns(dependencies, learner)).filter((name) => library.has(name))) {
		await access.release(session);
		// A journal that could not be merged may hold the latest notes.
		if (await library.whileLocked(session, () => library.filesOf(session).length > 1))
			throw new QuorateError("session-locked", `The session "${session}" is in use by another program`, {
				kept: "Nothing was removed.",
				advice: "Close that program, then try again.",
			});
	}
}

async function createArchive(
	dependencies: LearnerCallsDependencies,
	{ learner, name }: CallRequest<"progress.archive">,
): Promise<CallReply<"progress.archive">> {
	const { library, files, progress } = dependencies;
	await closeSessions(dependencies, learner);
	const progressFile = await progress.exportFile(learner);
	const sources = await listOwnedFiles(library, learner);
	// Before the files are read, so that a change in between is noticed.
	const stamp = await stampOf(progressFile, sources);
	const view = (await progress.listLearners()).find(({ id }) => id === learner);
	// Not part of the stamp, because it is shared and stays on this computer.
	const material = view === undefined ? [] : await listMaterial(dependencies, view);
	const [path, progressPath] = [files.newPath(), files.newPath()];
	try {
		await writeFile(progressPath, progressFile, { mode: 0o600 });
		const all = [...sources, ...material, { entry: { kind: "progress" }, path: progressPath } as const];
		for (const file of filesOfKind(await progress.transfer.call("writeArchive", path, all), "session")) {
			const record = archivedRecord(learner, file);
			// The learner may cancel and work on. A full disk must not keep them from taking their work away.
			if (record.revisions?.at(-1) !== file.entry.revisions.at(-1))
				unlessDiskFull(() => library.owners.write(file.entry.name, record));
		}
	} catch (error) {
		files.discard(path);
		throw error;
	} finally {
		files.discard(progressPath);
	}
	const download = { path, name, mediaType: "application/octet-stream", isPrivate: true, owner: learner };
	return { ticket: files.addDownload(download).ticket, stamp };
}

function unlessDiskFull(write: () => void): void {
	try {
		write();
	} catch (error) {
		if (!(error instanceof QuorateError) || error.code !== "disk-full") throw error;
	}
}

/** The learner `from` is removed last, so that nothing is without an owner after a failure, and it can be repeated. */
async function joinLearners(
	{ library, batches, progress }: LearnerCallsDependencies,
	request: CallRequest<"progress.adopt">,
): Promise<LearnerView> {
	const { from, learner: to } = request;
	if (from === to) throw new QuorateError("usage", "This work is yours already");
	const learner = await progress.copyWork(request);
	await transferOwnership(library, { from, to });
	// Saved sweeps and searches can be run again.
	await batches.erase(from);
	await progress.remove(from);
	return learner;
}

/** @param currentId the window's learner, who may have typed their name again and worked before opening their file */
async function importProgress(
	dependencies: LearnerCallsDependencies,
	file: NamedFile,
	currentId: string | null,
): Promise<LearnerView> {
	const imported = await dependencies.progress.importFile(file);
	const current = (await dependencies.progress.listLearners()).find(({ id }) => id === currentId);
	if (current === undefined || current.id === imported.id || !mayBeSamePerson(current, imported)) return imported;
	return joinLearners(dependencies, { learner: current.id, from: imported.id });
}

async function importArchive(
	dependencies: LearnerCallsDependencies,
	{ path, name }: NamedFile,
	current: string | null,
): Promise<CallReply<"progress.import">> {
	const { library, progress } = dependencies;
	const folder = join(library.incomingFolder(), `${process.pid}-archive-${randomSuffix()}`);
	try {
		await makeFolder(folder);
		const files = await progress.transfer.call("extractArchive", { path, name }, folder);
		const progressFile = { path: required(files.at(-1), "the progress file").path, name };
		const learner = await importProgress(dependencies, progressFile, current);
		if (ownerIdOf(learner) !== null) await restoreFiles(dependencies, learner.id, files);
		await restoreMaterial(dependencies, files);
		return { learner };
	} finally {
		await remove(folder, { recursive: true });
	}
}

/** The progress goes last: after a failure, the learner can still select their name and try again. */
async function removeLearner(
	dependencies: LearnerCallsDependencies,
	{ learner, stamp }: CallRequest<"progress.remove">,
): Promise<void> {
	const { library, access, runs, jobs, batches, files, progress, connections, host } = dependencies;
	if (stamp !== undefined) await requireUnchanged(dependencies, learner, stamp);
	const sessions = await endRuns(dependencies, learner);
	await jobs.cancelAllOf(learner);
	for (const [run, window] of connections.scratchOwners) if (window.owner === learner) await runs.stop(run);
	for (const session of sessions) runs.forgetSession(session);
	await eraseOwnedFiles(library, access, learner);
	await batches.erase(learner);
	// A killed process leaves the code of a lesson's run, or half of an upload.
	await library.scratch.sweep();
	await library.sweepIncoming(Date.now(), abandonedAfterMs);
	ErrorLog.erase(library.folder);
	await progress.remove(learner);
	files.evictAllOf(learner);
	for (const window of connections.all) if (window.owner === learner) selectOwner(dependencies, window, null);
	host.forgetOwner?.(learner);
}

/** @throws QuorateError `usage` if the archive with this stamp lacks some of the work */
async function requireUnchanged(dependencies: LearnerCallsDependencies, learner: string, stamp: string): Promise<void> {
	const { library, progress } = dependencies;
	await closeSessions(dependencies, learner);
	if (stamp === (await stampOf(await progress.exportFile(learner), await listOwnedFiles(library, learner)))) return;
	throw new QuorateError("usage", "Your work has changed since you saved the file", {
		kept: "Nothing was removed.",
		advice: "Save the file again.",
	});
}
