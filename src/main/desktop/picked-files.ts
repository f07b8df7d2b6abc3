/** Lets the page read the files that the user has picked in a native dialog, and no others. Independent of Electron. */
import { randomUUID } from "node:crypto";
import type { Stats } from "node:fs";
import { open, readdir, stat } from "node:fs/promises";
import { basename, join } from "node:path";
import { Readable } from "node:stream";
import type { CallReply } from "../../contract/calls.ts";
import { pickedFilesMax } from "../../contract/desktop-calls.ts";
import { uploadBytesMax } from "../../contract/file-calls.ts";
import { QuorateError } from "../../shared/errors.ts";

interface FoundFile {
	readonly path: string;
	readonly relativePath: string;
}

/** The page reports a file that cannot be read, such as a broken link, or one that was deleted after it was picked. */
const statOrNull = (path: string): Promise<Stats | null> => stat(path).catch(() => null);

/** Does not enter linked folders, which could form a cycle. */
async function* walk(folder: FoundFile): AsyncGenerator<FoundFile> {
	for (const entry of await readdir(folder.path, { withFileTypes: true })) {
		const found = { path: join(folder.path, entry.name), relativePath: `${folder.relativePath}/${entry.name}` };
		if (entry.isDirectory()) yield* walk(found);
		else yield found;
	}
}

async function* expandFolders(paths: readonly string[]): AsyncGenerator<FoundFile> {
	for (const path of paths) {
		if ((await statOrNull(path))?.isDirectory()) yield* walk({ path, relativePath: basename(path) });
		else yield { path, relativePath: "" };
	}
}

function limitError(limit: string): QuorateError {
	return new QuorateError("usage", `Quorate can open at most ${limit} at once`, {
		advice: "Select fewer files, or a smaller folder.",
	});
}

export class PickedFiles {
	readonly #pathsByUrl = new Map<string, string>();
	readonly #locate: (path: string) => Promise<string>;

	/** @param locate gives the path from which a picked file can safely be read */
	constructor(locate: (path: string) => Promise<string>) {
		this.#locate = locate;
	}

	/** @throws QuorateError `usage` beyond the limits */
	async offer(paths: readonly string[]): Promise<CallReply<"desktop.pickFiles">["files"]> {
		const files: (FoundFile & { readonly bytes: number })[] = [];
		let totalBytes = 0;
		for await (const found of expandFolders(paths)) {
			const stats = await statOrNull(found.path);
			if (stats?.isFile() === false) continue;
			const bytes = stats?.size ?? 0;
			files.push({ ...found, bytes });
			totalBytes += bytes;
			if (files.length > pickedFilesMax) throw limitError(`${pickedFilesMax.toLocaleString("en")} files`);
			if (totalBytes > uploadBytesMax) throw limitError(`${uploadBytesMax / 2 ** 30} GB`);
		}
		return files.map(({ path, relativePath, bytes }) => {
			const url = `/picked/${randomUUID()}`;
			this.#pathsByUrl.set(url, path);
			return { name: basename(path), relativePath, bytes, url };
		});
	}

	/** @returns null if the file was not offered, was already taken, or cannot be opened */
	async take(url: string): Promise<ReadableStream | null> {
		const path = this.#pathsByUrl.get(url);
		if (path === undefined) return null;
		this.#pathsByUrl.delete(url);
		const file = await this.#locate(path)
			.then((readable) => open(readable, "r"))
			.catch(() => null);
		return file === null ? null : (Readable.toWeb(file.createReadStream()) as ReadableStream);
	}
}
