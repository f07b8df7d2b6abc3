/** Handlers of the `files.*` and `uploads.*` calls. */

import { basename } from "node:path";
import type { CallName } from "../../../application/contract/calls.ts";
import type { OwnLabView } from "../../../application/contract/own-lab-calls.ts";
import type { LessonDocument } from "../../../application/lesson-editor/lesson-document.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { readTextFile } from "../../files/text-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Library } from "../library/library.ts";
import { isLabFile } from "../library/session-files.ts";
import type { Runs } from "../runs/runs.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import type { HostCapabilities } from "../transfers/host-capabilities.ts";

export type FileCall = CallName & `${"files" | "uploads"}.${string}`;

export interface FileCallsDependencies {
	readonly host: HostCapabilities;
	readonly library: Library;
	readonly files: FileTransfers;
	readonly runs: Runs;
	readonly fileReader: ReaderClient;
	readLesson(path: string): Promise<LessonDocument>;
	openLab(path: string): Promise<OwnLabView>;
	/** @returns the session name */
	importSession(path: string): Promise<string>;
	/** The list of sessions has changed. */
	onChange(): void;
}

export function fileCalls({
	host,
	library,
	files,
	runs,
	fileReader,
	readLesson,
	openLab,
	importSession,
	onChange,
}: FileCallsDependencies): CallHandlers<FileCall> {
	return {
		"files.save": ({ ticket }) => host.saveFile(files.get(ticket)),
		"files.session": async ({ session }) => {
			// Copy the file: the download may happen much later and must not block its writer or readers.
			const path = files.newPath();
			await runs.flush(session);
			await fileReader.query("copy", { path: library.requirePath(session), target: path });
			const { ticket, name, bytes } = files.addDownload({
				path,
				name: `${session}.quorate`,
				mediaType: "application/vnd.quorate.session",
			});
			return { ticket, name, bytes };
		},
		"files.store": ({ name, mediaType, bytes }) => ({
			ticket: files.addDownloadFromBytes(bytes, { name, mediaType }).ticket,
		}),
		"files.open": async () => {
			if (host.showOpenDialog === undefined)
				throw new QuorateError("not-here", "The browser cannot open this dialog", {
					advice: "Use “Open a file…” on the start screen.",
				});
			const path = await host.showOpenDialog();
			if (path === null) return { session: null, lab: null };
			if (/\.md$/i.test(path)) return { session: null, lab: null, lesson: await readLesson(path) };
			if (/\.json$/i.test(path))
				return {
					session: null,
					lab: null,
					text: {
						name: basename(path),
						content: readTextFile(path, { fileName: basename(path), bytesMax: 33_554_432 }),
					},
				};
			return isLabFile(path)
				? { session: null, lab: await openLab(path) }
				: { session: await importSession(path), lab: null };
		},
		"uploads.begin": async (request, connection, signal) => ({
			upload: await files.begin(connection, request, signal),
		}),
		"uploads.part": async ({ upload, part }, connection) => ({
			received: await files.appendChunk(connection, upload, part),
		}),
		"uploads.end": async ({ upload }, connection) => {
			const { path, name } = await files.end(connection, upload);
			try {
				await fileReader.query("check", { path, name });
			} catch (error) {
				files.discard(path);
				throw error;
			}
			const session = library.adopt(path, name);
			onChange();
			return { session };
		},
		"uploads.abort": async ({ upload }, connection) => {
			await files.abort(connection, upload);
			return {};
		},
	};
}
