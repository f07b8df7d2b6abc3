/**
 * The folder in which a file dialog starts: the last one used, also after a restart. Since Electron 43 the system no
 * longer remembers it.
 * @source Electron, Breaking Changes: "Dialog methods default to Downloads directory"
 */
import { stat } from "node:fs/promises";
import { dirname } from "node:path";
import { RecentFiles } from "./recent-files.ts";

export interface DialogFolderOptions {
	/** The file that stores the used folders. */
	readonly listPath: string;
	/** The folder before the first use. */
	fallback(): string;
}

export class DialogFolder {
	readonly #used: RecentFiles;
	readonly #fallback: () => string;

	constructor({ listPath, fallback }: DialogFolderOptions) {
		this.#used = new RecentFiles(listPath);
		this.#fallback = fallback;
	}

	/** Skips folders that are gone, as on a removed drive. */
	async find(preferred?: string): Promise<string> {
		const candidates = preferred === undefined ? this.#used.files : [preferred, ...this.#used.files];
		for (const folder of candidates) {
			const stats = await stat(folder).catch(() => null);
			if (stats?.isDirectory() === true) return folder;
		}
		return this.#fallback();
	}

	rememberFile(path: string): void {
		this.#used.add(dirname(path));
	}
}
