/**
 * Detects changes in the library's labs and lessons. Polls, because change notifications are unreliable on network
 * drives.
 */
import type { Dirent } from "node:fs";
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileStamp } from "../../files/file-stamp.ts";

const pollIntervalMs = 1_000;
const entriesMax = 1_000;
const filesPerEntryMax = 200;
/** Programs can import from subfolders. */
const depthMax = 4;

async function listEntries(folder: string, countMax: number): Promise<readonly Dirent[]> {
	const entries = await readdir(folder, { withFileTypes: true }).catch(() => []); // missing, unreadable, or a file
	return entries
		.filter(({ name }) => !name.startsWith(".") && name !== "node_modules")
		.sort((a, b) => (a.name < b.name ? -1 : 1))
		.slice(0, countMax);
}

/** Breadth first, so that the limit drops the deepest files. */
async function listPaths(root: string): Promise<readonly string[]> {
	const paths: string[] = [];
	const folders = [{ folder: root, depth: 1 }];
	for (const { folder, depth } of folders) {
		if (paths.length >= filesPerEntryMax) break;
		for (const entry of await listEntries(folder, filesPerEntryMax - paths.length)) {
			paths.push(join(folder, entry.name));
			if (entry.isDirectory() && depth < depthMax) folders.push({ folder: join(folder, entry.name), depth: depth + 1 });
		}
	}
	return paths;
}

/** Changes when an entry of one of the folders, or a file in such an entry, is added, removed or written. */
async function stampOf(folders: readonly string[]): Promise<string> {
	const stamps: string[] = [];
	for (const folder of folders)
		for (const { name } of await listEntries(folder, entriesMax)) {
			const paths = await listPaths(join(folder, name));
			stamps.push(name, ...paths, ...(await Promise.all(paths.map(fileStamp))));
		}
	return stamps.join("\n");
}

export class FolderWatch {
	readonly #folders: readonly string[];
	readonly #onChange: () => void;
	#stamp: string | null = null;
	#timer: NodeJS.Timeout | undefined;
	#isClosed = false;

	constructor(folders: readonly string[], onChange: () => void) {
		this.#folders = folders;
		this.#onChange = onChange;
		void this.#poll();
	}

	close(): void {
		this.#isClosed = true;
		clearTimeout(this.#timer);
	}

	async #poll(): Promise<void> {
		const stamp = await stampOf(this.#folders);
		if (this.#isClosed) return;
		if (this.#stamp !== null && stamp !== this.#stamp) this.#onChange();
		this.#stamp = stamp;
		this.#timer = setTimeout(() => void this.#poll(), pollIntervalMs).unref();
	}
}
