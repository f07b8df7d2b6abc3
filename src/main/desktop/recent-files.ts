/** A list of recently used paths, newest first, stored in a small JSON file. Read and write errors are ignored. */
import { readFileSync } from "node:fs";
import { isAbsolute } from "node:path";
import { replaceFileSync } from "../files/atomic-file.ts";

const filesMax = 10;
const bytesMax = 65_536;

export class RecentFiles {
	readonly #path: string;
	#files: readonly string[];

	constructor(path: string) {
		this.#path = path;
		this.#files = readRecentFiles(path);
	}

	get files(): readonly string[] {
		return this.#files;
	}

	add(file: string): void {
		this.#save([file, ...this.#files.filter((existing) => existing !== file)].slice(0, filesMax));
	}

	remove(file: string): void {
		this.#save(this.#files.filter((existing) => existing !== file));
	}

	clear(): void {
		this.#save([]);
	}

	#save(files: readonly string[]): void {
		this.#files = files;
		try {
			replaceFileSync(this.#path, JSON.stringify(files), { isDurable: false });
		} catch {
			// Not writable: the list is kept in memory only.
		}
	}
}

/** Returns the absolute paths in the file and ignores anything else. */
function readRecentFiles(path: string): readonly string[] {
	try {
		const text = readFileSync(path, "utf8");
		const parsed: unknown = text.length > bytesMax ? [] : JSON.parse(text);
		return Array.isArray(parsed)
			? parsed.filter((file): file is string => typeof file === "string" && isAbsolute(file)).slice(0, filesMax)
			: [];
	} catch {
		return []; // missing or malformed
	}
}
