/** Detects changes in the library's labs and lessons. Polls, because change notifications are unreliable on network drives. */
import { readdir } from "node:fs/promises";
import { join } from "node:path";
import { fileStamp } from "./own-labs.ts";

const pollIntervalMs = 1_000;
const entriesMax = 1_000;
const filesPerEntryMax = 50;

async function listNames(folder: string, countMax: number): Promise<readonly string[]> {
	const names = await readdir(folder).catch(() => []); // missing, unreadable, or a file
	return names
		.filter((name) => !name.startsWith("."))
		.sort()
		.slice(0, countMax);
}

/** Changes when an entry of one of the folders, or a file in such an entry, is added, removed or written. */
async function stampOf(folders: readonly string[]): Promise<string> {
	const stamps: string[] = [];
	for (const folder of folders)
		for (const name of await listNames(folder, entriesMax)) {
			const paths = (await listNames(join(folder, name), filesPerEntryMax)).map((file) => join(folder, name, file));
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
