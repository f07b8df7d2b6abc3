/**
 * Temporary files in transfer between user and service: downloads, held under a ticket until fetched, and chunked
 * uploads. Bounded in number and size; independent of the files' content.
 */

import { randomBytes } from "node:crypto";
import { statSync, writeFileSync } from "node:fs";
import { type FileHandle, open } from "node:fs/promises";
import { join } from "node:path";
import { QuorateError } from "../../../shared/errors.ts";
import { SerialQueue } from "../../../shared/serial-queue.ts";
import { TemporaryFolder } from "../../database/temporary-folder.ts";
import { fullExtensionOf } from "../../files/file-type.ts";
import { removeSync } from "../../files/held-file.ts";
import type { Owner } from "../connection/connection.ts";

export interface Download {
	readonly ticket: string;
	readonly path: string;
	/** File name shown to the user. */
	readonly name: string;
	readonly mediaType: string;
	readonly bytes: number;
	/** Other users of the computer must not read the saved file: a key, or marks. */
	readonly isPrivate?: boolean;
	/** The session of which this is a copy. */
	readonly session?: string;
	/** The learner who has saved it. */
	readonly owner?: Owner;
}

interface Upload {
	readonly owner: object;
	readonly name: string;
	readonly bytes: number;
	readonly path: string;
	readonly file: FileHandle;
	received: number;
	readonly writes: SerialQueue;
	/** The first write that failed. The file is then incomplete, despite the byte count. */
	failure: { readonly error: unknown } | null;
}

/** @throws the error of this write, or of an earlier one */
async function writeChunk(upload: Upload, bytes: Uint8Array, position: number): Promise<void> {
	if (upload.failure !== null) throw upload.failure.error;
	try {
		await upload.file.write(bytes, 0, bytes.length, position);
	} catch (error) {
		upload.failure = { error };
		throw error;
	}
}

/** Maximum number of retained downloads. */
export const downloadsMax = 64;
const downloadBytesMax = 2 ** 31;
const uploadsMax = 4;
const nameCharsMax = 120;

/** Sanitises a name for browsers and all file systems. */
function safeFileName(name: string): string {
	const safe = name
		.normalize("NFC")
		.replace(/[^\p{L}\p{M}\p{N} _.,()+@=-]/gu, "-")
		.replace(/^[. ]+|[. ]+$/g, "");
	if (safe.length <= nameCharsMax) return safe === "" ? "file" : safe;
	const extension = fullExtensionOf(safe);
	return safe.slice(0, nameCharsMax - extension.length) + extension;
}

export class FileTransfers {
	readonly #incomingFolder: () => string;
	readonly #downloads = new Map<string, Download>();
	readonly #uploads = new Map<string, Upload>();
	/** Uploads whose file is still being created. */
	#creatingCount = 0;
	#folder: TemporaryFolder | null = null;
	#lastId = 0;

	/**
	 * @param incomingFolder returns the upload folder, which is on the library's file system so that uploads can be
	 * renamed into it
	 */
	constructor(incomingFolder: () => string) {
		this.#incomingFolder = incomingFolder;
	}

	get resourceCounts(): { readonly uploads: number; readonly files: number; readonly bytes: number } {
		let bytes = 0;
		for (const { bytes: fileBytes } of this.#downloads.values()) bytes += fileBytes;
		return { uploads: this.#uploads.size + this.#creatingCount, files: this.#downloads.size, bytes };
	}

	/** Returns a fresh temporary path for a download. */
	newPath(): string {
		return join(this.temporaryFolder().path, `${++this.#lastId}`);
	}

	/** Created on first use, and removed by `close`. */
	temporaryFolder(): TemporaryFolder {
		this.#folder ??= new TemporaryFolder();
		return this.#folder;
	}

	/**
	 * Registers a download, evicting the oldest over the limits.
	 * @param file its path must come from `newPath`; eviction deletes it
	 */
	addDownload(file: Omit<Download, "ticket" | "bytes">): Download {
		const download: Download = {
			...file,
			name: safeFileName(file.name),
			ticket: randomBytes(24).toString("base64url"),
			bytes: statSync(file.path).size,
		};
		this.#downloads.set(download.ticket, download);
		let { bytes } = this.resourceCounts;
		for (const oldest of this.#downloads.values()) {
			if (oldest === download || (this.#downloads.size <= downloadsMax && bytes <= downloadBytesMax)) break;
			bytes -= oldest.bytes;
			this.#evict(oldest);
		}
		return download;
	}

	addDownloadFromBytes(bytes: Uint8Array, file: Pick<Download, "name" | "mediaType" | "isPrivate">): Download {
		const path = this.newPath();
		writeFileSync(path, bytes, { mode: 0o600 });
		return this.addDownload({ ...file, path });
	}

	/** @throws QuorateError `session-not-found` */
	get(ticket: string): Download {
		const download = this.#downloads.get(ticket);
		if (download === undefined)
			throw new QuorateError("session-not-found", "This file is no longer available", { advice: "Export it again." });
		return download;
	}

	/** Like `get`, and notes who saves the file. */
	assign(ticket: string, owner: Owner): Download {
		const download = { ...this.get(ticket), owner };
		this.#downloads.set(ticket, download);
		return download;
	}

	/** Deletes the temporary copies of the files that the learner has saved. */
	evictAllOf(owner: string): void {
		for (const download of this.#downloads.values()) if (download.owner === owner) this.#evict(download);
	}

	// --- uploads

	/**
	 * Starts an upload and returns its id.
	 * @param owner the only caller that may continue the upload
	 * @param signal aborted when the owner disconnects
	 */
	async begin(
		owner: object,
		{ name, bytes }: { readonly name: string; readonly bytes: number },
		signal?: AbortSignal,
	): Promise<string> {
		if (this.#uploads.size + this.#creatingCount >= uploadsMax)
			throw new QuorateError("too-busy", "Too many files are being opened", {
				advice: "Wait until one of them has finished.",
			});
		const upload = `u${++this.#lastId}`;
		const path = join(this.#incomingFolder(), `${process.pid}-${upload}-${randomBytes(6).toString("hex")}`);
		this.#creatingCount++;
		const file = await open(path, "wx", 0o600).finally(() => {
			this.#creatingCount--;
		});
		this.#uploads.set(upload, {
			owner,
			name,
			bytes,
			path,
			file,
			received: 0,
			writes: new SerialQueue(),
			failure: null,
		});
		if (signal?.aborted === true) {
			// The owner disconnected while the file was being created, so `abortAllOf` missed this upload.
			await this.abort(owner, upload);
			throw new QuorateError("cancelled", "Upload cancelled");
		}
		return upload;
	}

	async appendChunk(owner: object, upload: string, bytes: Uint8Array): Promise<number> {
		const state = this.#getUpload(owner, upload);
		if (state.received + bytes.length > state.bytes) {
			await this.abort(owner, upload);
			throw new QuorateError("request-invalid", "The file is longer than expected", {
				kept: "The received part was deleted.",
			});
		}
		state.received += bytes.length;
		const position = state.received - bytes.length;
		await state.writes.add(() => writeChunk(state, bytes, position));
		return state.received;
	}

	/** Completes an upload. The caller owns the returned file. */
	async end(owner: object, upload: string): Promise<{ readonly path: string; readonly name: string }> {
		const state = this.#getUpload(owner, upload);
		const { received, bytes, writes, file, path, name } = state;
		if (received !== bytes)
			throw new QuorateError("request-invalid", `Only ${received} of ${bytes} bytes were received`);
		this.#uploads.delete(upload);
		try {
			await writes.settled;
			if (state.failure === null) return { path, name };
			this.discard(path);
			throw state.failure.error;
		} finally {
			await file.close();
		}
	}

	async abort(owner: object, upload: string): Promise<void> {
		const state = this.#getUpload(owner, upload);
		this.#uploads.delete(upload);
		await state.writes.settled;
		await state.file.close().catch(() => {});
		removeSync(state.path);
	}

	/** Deletes a completed upload that turned out to be unusable. */
	discard(path: string): void {
		removeSync(path);
	}

	/** Aborts all uploads of a disconnected window. */
	async abortAllOf(owner: object): Promise<void> {
		for (const [upload, state] of [...this.#uploads]) if (state.owner === owner) await this.abort(owner, upload);
	}

	async close(): Promise<void> {
		for (const [upload, { owner }] of [...this.#uploads]) await this.abort(owner, upload).catch(() => {});
		this.#downloads.clear();
		this.#folder?.remove();
		this.#folder = null;
	}

	#getUpload(owner: object, upload: string): Upload {
		const state = this.#uploads.get(upload);
		if (state === undefined || state.owner !== owner)
			throw new QuorateError("request-invalid", `Upload not found: ${upload}`);
		return state;
	}

	#evict(file: Download): void {
		this.#downloads.delete(file.ticket);
		removeSync(file.path);
	}
}
