/**
 * The in-memory file table of one drive, without timing or faults. Used by the running node for the drive's cached view
 * and by the kernel for the durable view.
 */
import type { diskOperations } from "../../shared/events/event-schema.ts";
import type { DriveImage } from "../executor.ts";

export type DiskOperation = (typeof diskOperations)[number];

/** Marks a partially written record, whose checksum would fail. */
export const tornRecord = new Uint8Array(0);

/** Directory entry and block overhead charged for each file. */
const fileOverheadBytes = 64;

interface DriveFile {
	appendable: boolean;
	records: Uint8Array[];
	bytes: number;
}

export class DriveFiles {
	readonly #files = new Map<string, DriveFile>();
	#usedBytes = 0;

	constructor(image?: DriveImage) {
		for (const file of image?.files ?? []) {
			for (const record of file.records)
				this.apply({ operation: file.appendable ? "append" : "put", path: file.path, record });
		}
	}

	get usedBytes(): number {
		return this.#usedBytes;
	}

	/** Change in used bytes that the operation would cause; may be negative. */
	sizeDeltaBytes(change: {
		readonly operation: DiskOperation;
		readonly path: string;
		readonly record: Uint8Array;
	}): number {
		const file = this.#files.get(change.path);
		const currentBytes = file === undefined ? 0 : file.bytes + fileOverheadBytes;
		if (change.operation === "remove") return -currentBytes;
		if (change.operation === "put") return change.record.length + fileOverheadBytes - currentBytes;
		return change.record.length + (file === undefined ? fileOverheadBytes : 0);
	}

	apply(change: { readonly operation: DiskOperation; readonly path: string; readonly record: Uint8Array }): void {
		this.#usedBytes += this.sizeDeltaBytes(change);
		const { operation, path, record } = change;
		if (operation === "remove") {
			this.#files.delete(path);
			return;
		}
		const file = this.#files.get(path);
		if (file === undefined || operation === "put")
			this.#files.set(path, { appendable: operation === "append", records: [record], bytes: record.length });
		else {
			file.appendable = true;
			file.records.push(record);
			file.bytes += record.length;
		}
	}

	records(path: string): readonly Uint8Array[] | undefined {
		return this.#files.get(path)?.records;
	}

	fileBytes(path: string): number {
		return this.#files.get(path)?.bytes ?? 0;
	}

	/** Sorted by code unit. */
	list(prefix: string): string[] {
		const paths: string[] = [];
		for (const path of this.#files.keys()) if (path.startsWith(prefix)) paths.push(path);
		return paths.sort();
	}

	image(): DriveImage {
		return {
			files: this.list("").map((path) => {
				const file = this.#files.get(path) as DriveFile;
				return { path, records: file.records, appendable: file.appendable };
			}),
		};
	}
}
