/**
 * Records which learner or class owns each item of one kind, such as sessions. An item without a record is shared. Records are
 * files of their own, so that a session that is passed on names nobody. The format is in docs/reference/library.md.
 */
import { randomBytes } from "node:crypto";
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";
import { learnerId } from "../../../contract/progress-calls.ts";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { sessionLinkId } from "../../../teaching/lesson/progress/action-log.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { makeFolderSync } from "../../files/durable-folder.ts";
import { nullIfMissing } from "../../files/file-errors.ts";
import { moveSync, removeSync } from "../../files/held-file.ts";
import { revisionList } from "../../teaching/progress/archive-file.ts";
import { isClassOwner, type Owner } from "../connection/connection.ts";

const recordVersion = 1;
const readBatchSize = 64;

/** Ignores the version and unknown fields, so that a later release's records still keep their items private. */
const ownerRecord = z.object({
	owner: z.union([learnerId, z.string().refine(isClassOwner)]),
	/** Stays the same after a rename, and on another computer. */
	id: sessionLinkId,
	/** The states of a session that were archived, oldest first. They tell which of two copies is the later one. */
	revisions: revisionList.optional(),
});
export type OwnerRecord = Infer<typeof ownerRecord>;

export function newRecord(owner: Owner): OwnerRecord | null {
	return owner === null ? null : { owner, id: randomBytes(16).toString("hex") };
}

export function isVisibleTo(record: OwnerRecord | null | undefined, viewer: Owner): boolean {
	return record == null || record.owner === viewer;
}

function parseRecord(json: string | null): OwnerRecord | null {
	try {
		return ownerRecord.safeParse(JSON.parse(json ?? "null")).data ?? null;
	} catch {
		return null; // damaged, or only reserved
	}
}

/** Callers validate the names, which become paths. */
export class OwnerRecords {
	readonly #folder: string;

	constructor(libraryFolder: string, kind: "sessions" | "trash" | "labs" | "trashed-labs") {
		this.#folder = join(libraryFolder, ".owners", kind);
	}

	read(name: string): OwnerRecord | null {
		const path = this.#pathOf(name);
		try {
			return existsSync(path) ? parseRecord(readFileSync(path, "utf8")) : null;
		} catch (error) {
			return nullIfMissing(error as NodeJS.ErrnoException);
		}
	}

	/** By name. Includes the records of items that another program has deleted. */
	async readAll(): Promise<ReadonlyMap<string, OwnerRecord>> {
		const files = existsSync(this.#folder) ? await readdir(this.#folder) : [];
		const names = files.flatMap((file) => /^(.+)\.json$/s.exec(file)?.[1] ?? []);
		const records = new Map<string, OwnerRecord>();
		const load = async (name: string): Promise<void> => {
			const record = parseRecord(await readFile(this.#pathOf(name), "utf8").catch(nullIfMissing));
			if (record !== null) records.set(name, record);
		};
		for (let offset = 0; offset < names.length; offset += readBatchSize)
			await Promise.all(names.slice(offset, offset + readBatchSize).map(load));
		return records;
	}

	/** Sorted by name. */
	async ownedBy(owner: string): Promise<ReadonlyMap<string, OwnerRecord>> {
		const owned = [...(await this.readAll())].filter(([, record]) => record.owner === owner);
		return new Map(owned.sort(([a], [b]) => (a < b ? -1 : 1)));
	}

	has(name: string): boolean {
		return existsSync(this.#pathOf(name));
	}

	/** @param record null makes the item shared */
	write(name: string, record: OwnerRecord | null): void {
		if (record === null) removeSync(this.#pathOf(name));
		else replaceFileSync(this.#pathOf(name), JSON.stringify({ version: recordVersion, ...record }));
	}

	/** Like `write`, for an item that does not exist yet. @returns false if another process has taken the name */
	create(name: string, record: OwnerRecord): boolean {
		makeFolderSync(this.#folder);
		try {
			writeFileSync(this.#pathOf(name), "", { flag: "wx" });
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code === "EEXIST") return false;
			throw error;
		}
		this.write(name, record);
		return true;
	}

	/** Renames the record without writing one, so that an item can be deleted on a full disk. */
	move(name: string, target: { readonly records: OwnerRecords; readonly name: string }): void {
		const targetPath = target.records.#pathOf(target.name);
		removeSync(targetPath);
		if (!this.has(name)) return;
		makeFolderSync(target.records.#folder);
		moveSync(this.#pathOf(name), targetPath);
	}

	#pathOf(name: string): string {
		return join(this.#folder, `${name}.json`);
	}
}
