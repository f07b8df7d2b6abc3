/** Handlers of the calls that delete sessions and show how much space they take. */
import type { SerialisedError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { ErrorLog } from "../../run/error-log.ts";
import { type CallHandlers, emptyReply } from "../connection/call-handlers.ts";
import type { Library, LibraryEntry } from "../library/library.ts";
import { emptyTrash, listTrash, measureLibraryUsage } from "../library/library-usage.ts";
import type { SessionFileAccess, TrashFile } from "../library/session-file-access.ts";
import type { Runs } from "../runs/runs.ts";

export type TrashCall = `sessions.${"trash" | "listPlain" | "trashPlain" | "usage" | "listTrash" | "emptyTrash"}`;

export interface TrashCallsDependencies {
	readonly library: Library;
	readonly runs: Runs;
	readonly access: SessionFileAccess;
	readonly fileReader: ReaderClient;
	readonly errors: ErrorLog;
	/** Undefined: use the library's own trash folder. */
	readonly trashFile: TrashFile | undefined;
	/** The list of sessions has changed. */
	onChange(): void;
}

export function trashCalls(dependencies: TrashCallsDependencies): CallHandlers<TrashCall> {
	const { library, runs, access, fileReader, errors, trashFile, onChange } = dependencies;

	/** In the system's trash, the next learner would find the session, and finishing could not delete it. */
	const systemTrashFor = (session: string): TrashFile | undefined =>
		library.ownerOf(session) === null ? trashFile : undefined;

	async function isPlain(session: string): Promise<boolean> {
		if (runs.isRecording(session) || library.isUnclosed(session)) return false;
		// The user has opened or saved it as a file, and this may be the only copy of some changes.
		if (library.readViewFile("origin", session) !== null) return false;
		// A file that cannot be read may have notes.
		return fileReader.query("isPlainRun", { path: library.pathOf(session) }).catch(() => false);
	}

	async function isStillPlain({ session, bytes, changedMs }: LibraryEntry): Promise<boolean> {
		const entry = await library.entry(session);
		return entry?.bytes === bytes && entry.changedMs === changedMs && isPlain(session);
	}

	return {
		"sessions.trash": async ({ session }) => {
			const trash = await access.moveToTrash(session, systemTrashFor(session));
			onChange();
			return { lacksSystemTrash: trashFile !== undefined && trash === "library" };
		},
		"sessions.listPlain": async (_request, { owner }, signal) => {
			const sessions: LibraryEntry[] = [];
			for (const { isOwn: _, ...entry } of await library.list(owner))
				if (!signal.aborted && (await isPlain(entry.session))) sessions.push(entry);
			return { sessions };
		},
		"sessions.trashPlain": async ({ sessions }, { owner }) => {
			const trashes: string[] = [];
			let error: SerialisedError | null = null;
			for (const entry of sessions) {
				try {
					if (library.isVisible(entry.session, owner) && (await isStillPlain(entry)))
						trashes.push(await access.moveToTrash(entry.session, systemTrashFor(entry.session)));
				} catch (failure) {
					error ??= errors.toView(failure);
				}
			}
			onChange();
			return { moved: trashes.length, isInSystemTrash: trashes.includes("system"), error };
		},
		"sessions.usage": (_, { owner }) => measureLibraryUsage(library, owner),
		"sessions.listTrash": async (_, { owner }) => ({ sessions: await listTrash(library, owner) }),
		"sessions.emptyTrash": async ({ sessions }) => emptyReply(await emptyTrash(library, sessions).finally(onChange)),
	};
}
