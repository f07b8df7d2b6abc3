/** Handlers of the `files.*` and `uploads.*` calls. */

import type { CallName } from "../../../contract/calls.ts";
import type { OpenedFile } from "../../../contract/opened-file.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Owner } from "../connection/connection.ts";
import type { Library } from "../library/library.ts";
import type { FileTransfers } from "../transfers/file-transfers.ts";
import { type HostCapabilities, requireDesktop } from "../transfers/host-capabilities.ts";
import type { FileSaver } from "./file-saver.ts";
import type { SessionDocuments } from "./session-documents.ts";
import { recordExport } from "./session-origin.ts";

export type FileCall = CallName & `${"files" | "uploads"}.${string}`;

export interface FileCallsDependencies {
	readonly host: HostCapabilities;
	readonly library: Library;
	readonly files: FileTransfers;
	readonly saver: FileSaver;
	readonly documents: SessionDocuments;
	openFile(path: string, owner: Owner): Promise<OpenedFile>;
}

export function fileCalls({
	host,
	library,
	files,
	saver,
	documents,
	openFile,
}: FileCallsDependencies): CallHandlers<FileCall> {
	return {
		"files.save": async ({ ticket }, { owner }) => {
			const file = files.assign(ticket, owner);
			const outcome = await (host.download?.(file) ?? saver.save(file));
			if (outcome.kind === "saved" && file.session !== undefined) recordExport(library, file.session, outcome.name);
			return outcome;
		},
		"files.saveSession": ({ session, isSaveAs }, connection) => {
			if (isSaveAs) return documents.saveAs(session, connection.owner);
			const explain = (reason: string): void => {
				const text = `${reason}, so your work needs a new file.`;
				connection.push("notice", { runId: null, tone: "note", text, error: null });
			};
			return documents.save(session, explain, connection.owner);
		},
		"files.ofSession": async ({ session }) => ({ file: await documents.fileOf(session) }),
		"files.earlierWork": async ({ session }) => ({ copies: await documents.listEarlierWork(session) }),
		"files.decideOnEarlierWork": async ({ session, earlier }) => {
			await documents.decideOnEarlierWork(session, earlier);
			return {};
		},
		"files.session": async ({ session }) => {
			// Copy the file: the download may happen much later and must not block its writer or readers.
			const { ticket, name, bytes } = files.addDownload({
				path: await documents.copy(session),
				name: `${session}.quorate`,
				mediaType: "application/vnd.quorate.session",
				session,
			});
			return { ticket, name, bytes };
		},
		"files.store": ({ name, mediaType, bytes }) => ({
			ticket: files.addDownloadFromBytes(bytes, { name, mediaType }).ticket,
		}),
		"files.open": async (_, { owner }) => {
			const path = await requireDesktop(host).showOpenDialog();
			return path === null ? {} : openFile(path, owner);
		},
		"uploads.begin": async (request, connection, signal) => ({
			upload: await files.begin(connection, request, signal),
		}),
		"uploads.part": async ({ upload, part }, connection) => ({
			received: await files.appendChunk(connection, upload, part),
		}),
		"uploads.end": async ({ upload }, connection) => ({
			session: await documents.openUpload(await files.end(connection, upload), connection.owner),
		}),
		"uploads.abort": async ({ upload }, connection) => {
			await files.abort(connection, upload);
			return {};
		},
	};
}
