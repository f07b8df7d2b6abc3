/** Handlers of the `files.*` and `uploads.*` calls. */

import type { CallName } from "../../../application/contract/calls.ts";
import type { OpenedFile } from "../../../application/contract/opened-file.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { CallHandlers } from "../connection/call-handlers.ts";
import type { Library } from "../library/library.ts";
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
	openFile(path: string): Promise<OpenedFile>;
	/** The list of sessions has changed. */
	onChange(): void;
}

export function fileCalls({
	host,
	library,
	files,
	runs,
	fileReader,
	openFile,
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
			return path === null ? {} : openFile(path);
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
