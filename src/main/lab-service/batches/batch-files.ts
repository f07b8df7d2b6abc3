/** The library's `.batches` folder, which keeps the latest sweep and search of each lab when Quorate is closed. */
import { readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { withoutPresentation } from "../../../shared/lab/presentation-text.ts";
import { hashJson } from "../../batch/identity.ts";
import type { SavedBatch } from "../../batch/saved-batch.ts";
import { replaceFile } from "../../files/atomic-file.ts";
import { makeFolder } from "../../files/durable-folder.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { remove } from "../../files/held-file.ts";
import type { ReaderClient } from "../../log-queries/reader-client.ts";
import type { Owner } from "../connection/connection.ts";
import type { BatchKind } from "../jobs/jobs.ts";

const filesMax = 32;
const namePattern = /^(sweep|measurement|search)-[0-9a-f]{16}\.json$/;

export const batchFolderOf = (libraryFolder: string, owner: Owner): string =>
	join(libraryFolder, ".batches", owner ?? "");

export class BatchFiles {
	readonly #folder: string;
	readonly #reader: ReaderClient;

	constructor(libraryFolder: string, reader: ReaderClient, owner: Owner) {
		this.#folder = batchFolderOf(libraryFolder, owner);
		this.#reader = reader;
	}

	read(kind: BatchKind, labText: string): Promise<SavedBatch | null> {
		return this.#reader.query("savedBatch", { path: this.#pathOf(kind, labText) });
	}

	/** Also deletes the oldest files beyond the limit. */
	async write(
		labText: string,
		batch: Pick<SavedBatch, "id" | "isDone"> & {
			readonly kind: BatchKind;
			readonly spec: unknown;
			readonly state: unknown;
		},
	): Promise<void> {
		await makeFolder(this.#folder);
		await replaceFile(this.#pathOf(batch.kind, labText), JSON.stringify(batch));
		const paths = (await readdir(this.#folder))
			.filter((name) => namePattern.test(name))
			.map((name) => join(this.#folder, name));
		const files = await Promise.all(
			paths.map(async (path) => ({ path, changedMs: (await stat(path).catch(nullIfMissing))?.mtimeMs ?? 0 })),
		);
		for (const { path } of files.sort((a, b) => b.changedMs - a.changedMs).slice(filesMax)) await remove(path);
	}

	#pathOf(kind: BatchKind, labText: string): string {
		return join(this.#folder, `${kind}-${hashJson(withoutPresentation(labText)).slice(0, 16)}.json`);
	}
}
