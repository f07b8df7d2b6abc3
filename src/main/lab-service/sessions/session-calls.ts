/** Handlers of the `sessions.*` and `notes.*` calls, except those in trash-calls.ts. */
import type { CallName } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Owner } from "../connection/connection.ts";
import type { Library, LibraryEntry } from "../library/library.ts";
import type { SessionFileAccess } from "../library/session-file-access.ts";
import type { SummaryCache } from "../library/summary-cache.ts";
import { sessionStartingError } from "../runs/run-registry.ts";
import type { Runs } from "../runs/runs.ts";
import { loadFileNames } from "./session-origin.ts";
import { matchSession } from "./session-search.ts";
import type { TrashCall } from "./trash-calls.ts";
import { loadPosition, readViewedTimes, savePosition } from "./viewed-position.ts";

export type SessionCall = Exclude<CallName & `${"sessions" | "notes"}.${string}`, TrashCall>;

/** Only the first sessions of a list carry thumbnail data, which would otherwise dominate the reply. */
const thumbnailsMax = 500;

export interface SessionCallsDependencies {
	readonly library: Library;
	readonly runs: Runs;
	readonly access: SessionFileAccess;
	readonly summaries: SummaryCache;
	readonly fileReader: ReaderClient;
	/** The list of sessions has changed. */
	onChange(): void;
}

/** The most recently used first. */
async function listByUse(library: Library, owner: Owner): Promise<readonly (LibraryEntry & { viewedMs?: number })[]> {
	const [entries, viewedTimes] = await Promise.all([library.list(owner), readViewedTimes(library)]);
	const usedMs = ({ session, changedMs }: LibraryEntry): number => viewedTimes.get(session) ?? changedMs;
	return entries
		.map((entry) => (viewedTimes.has(entry.session) ? { ...entry, viewedMs: usedMs(entry) } : entry))
		.sort((a, b) => usedMs(b) - usedMs(a));
}

export function sessionCalls({
	library,
	runs,
	access,
	summaries,
	fileReader,
	onChange,
}: SessionCallsDependencies): CallHandlers<SessionCall> {
	/** Notes added to a live run get negative ids until the file assigns real ones. */
	let provisionalNoteId = 0;
	const move = async (session: string, newName: string): Promise<void> => {
		const isRenamedLive = await runs.renameLive(session, newName).catch((error: unknown) => {
			if (error instanceof QuorateError && error.code === "run-not-live") return false;
			throw error;
		});
		if (isRenamedLive) library.moveLayout(session, newName);
		else {
			await access.release(session);
			await library.whileLocked(session, () => library.rename(session, newName));
			runs.onSessionRenamed(session, newName);
		}
	};
	const rename = async (session: string, newName: string): Promise<void> => {
		library.requireRenamable(session, newName);
		if (runs.isRecording(newName)) throw sessionStartingError();
		// Both names have the record during the move, so that the session is never shared.
		library.owners.write(newName, library.owners.read(session));
		try {
			await move(session, newName);
		} finally {
			for (const name of [session, newName]) if (!library.has(name)) library.owners.write(name, null);
		}
		onChange();
	};
	return {
		"sessions.list": async (_, { owner }) => ({
			folder: library.folder,
			sessions: await Promise.all(
				(await listByUse(library, owner)).map((entry, index) =>
					summaries.get(entry, library.pathOf(entry.session), {
						isLive: runs.isRecording(entry.session),
						hasThumbnail: index < thumbnailsMax,
					}),
				),
			),
		}),
		// The list has filled the cache, so this reads only the files of live runs.
		"sessions.search": async ({ query }, { owner }) => {
			const [entries, fileNamesOf] = await Promise.all([listByUse(library, owner), loadFileNames(library)]);
			const hits = entries.map(async (entry) => {
				const { session } = entry;
				const isLive = runs.isRecording(session);
				if (isLive) await runs.flush(session);
				const { content, notes } = await summaries.summaryOf(entry, library.pathOf(session), isLive);
				return matchSession({ session, title: content?.title ?? "", fileNames: fileNamesOf(session), notes }, query);
			});
			return { hits: (await Promise.all(hits)).filter((hit) => hit !== undefined) };
		},
		"sessions.attachments": async ({ session }) => {
			await runs.flush(session);
			return { names: await fileReader.query("attachmentNames", { path: library.requirePath(session) }) };
		},
		"sessions.describe": async ({ session }) => {
			const path = library.requirePath(session);
			const entry = (await library.entry(session)) ?? { session, bytes: 0, changedMs: 0 };
			const description = await fileReader.query("describe", { path });
			return {
				session: await summaries.get(entry, path, { isLive: runs.isRecording(session), hasThumbnail: true }),
				...description,
			};
		},
		"sessions.rename": async ({ session, to }) => {
			if (library.isCaseAlias(session, to)) {
				// Both names share their file and its lock, so go through an unused name.
				const intermediate = library.uniqueName(to);
				await rename(session, intermediate);
				await rename(intermediate, to);
			} else await rename(session, to);
			return {};
		},
		"sessions.duplicate": async ({ session }, { owner }) => {
			await runs.flush(session);
			const copy = await library.duplicate(session, owner);
			onChange();
			return { session: copy };
		},
		"sessions.readLayout": ({ session }) => ({ text: library.readViewFile("layout", session) }),
		"sessions.writeLayout": ({ session, text }) => emptyReply(library.writeViewFile("layout", session, text)),
		"sessions.readPosition": async (request) => ({ position: await loadPosition({ library, runs }, request) }),
		"sessions.writePosition": ({ runId, atUs }) => ({ isSaved: savePosition(library, runs.get(runId), atUs) }),
		"notes.list": async ({ session }) => {
			await runs.flush(session);
			return fileReader.query("notes", { path: library.requirePath(session) });
		},
		"notes.add": async ({ session, ...request }) => {
			const note = { ...request, wallMs: Date.now() };
			if (runs.changeNote(session, note)) return { note: { id: --provisionalNoteId, ...note } };
			const path = library.requirePath(session);
			await access.release(session, "leave");
			return fileReader.query("addNote", { path, note });
		},

		"notes.change": async ({ session, note, ...change }) => {
			if (runs.changeNote(session, { ...note, ...change })) return {};
			const path = library.requirePath(session);
			await access.release(session, "leave");
			await fileReader.query("changeNote", { path, note: { ...note, ...change } });
			return {};
		},
	};
}
