/**
 * Records that a node must not lose, on its first drive. After a crash, nothing can be read behind an incomplete
 * record, so each incarnation writes a new file, and so does each compaction. If the drive is full, the caller gets an
 * error. After any other drive error the node stops (fail-stop). Pure; knows nothing about the content of records.
 */
import type { DiskResult, Drive, NodeContext, PlainValue, Signal, Task } from "../../../core/node-api.ts";
import { formatStopReason } from "../../../shared/events/recorded-texts.ts";

/** Paths are sorted as text. */
const digits = 8;
const padded = (count: number): string => String(count).padStart(digits, "0");
/** Minimum number of records for a compaction. */
const compactionRecordsMin = 64;
/** An unreadable sector is read at most this many times before the node stops. */
const readsMax = 20;

export class Journal {
	readonly #ctx: NodeContext;
	readonly #drive: Drive;
	readonly #folder: string;
	readonly #incarnation: string;
	#file = 1;
	/** Number of records on the drive, including those that later ones have replaced. */
	#length = 0;
	/** Number of records appended in this incarnation, and how many of them are certainly synced. */
	#appended = 0;
	#synced = 0;
	#syncing: Signal<null> | null = null;

	constructor(ctx: NodeContext, folder: string) {
		const [drive] = ctx.drives;
		if (drive === undefined) throw new Error(`${folder}: this node has no drive`);
		this.#ctx = ctx;
		this.#drive = drive;
		this.#folder = `${folder}/`;
		this.#incarnation = padded(ctx.incarnation);
	}

	get #path(): string {
		return `${this.#folder}${this.#incarnation}-${padded(this.#file)}`;
	}

	/** All records of earlier incarnations, oldest first. */
	*load(): Task<readonly PlainValue[]> {
		const records: PlainValue[] = [];
		for (const path of this.#drive.list(this.#folder)) {
			records.push(...(yield* this.#read(path)));
		}
		this.#length = records.length;
		return records;
	}

	*#read(path: string): Task<readonly PlainValue[]> {
		for (let reads = 1; ; reads++) {
			const stored = yield* this.#drive.records(path);
			if (stored.ok) return stored.value;
			if (stored.error !== "readError" || reads === readsMax)
				throw new Error(formatStopReason({ code: "diskError", subject: path, error: stored.error }));
		}
	}

	/**
	 * For services with output commit. Call it together with the change in memory: messages that depend on the change are
	 * sent after the sync. If the drive does not accept the record, the node stops.
	 */
	append(record: PlainValue): void {
		this.#length++;
		this.#appended++;
		this.#ctx.spawn(this.#appendOrStop(record));
	}

	/** Waits until all records so far are synced; concurrent callers share a sync. */
	*synced(): Task {
		const last = this.#appended;
		while (this.#synced < last) {
			const syncing: Signal<null> = this.#syncing ?? this.#startSync();
			yield* syncing.wait();
		}
	}

	#startSync(): Signal<null> {
		const done = this.#ctx.signal<null>();
		this.#syncing = done;
		this.#ctx.spawn(this.#sync(this.#appended, done));
		return done;
	}

	*#sync(covered: number, done: Signal<null>): Task {
		this.#succeeded(yield* this.#drive.sync());
		this.#synced = covered;
		this.#syncing = null;
		done.fire(null);
	}

	*#appendOrStop(record: PlainValue): Task {
		const written = yield* this.#drive.append(this.#path, record);
		if (!written.ok)
			throw new Error(formatStopReason({ code: "diskError", subject: this.#path, error: written.error }));
	}

	/**
	 * When the task ends, the record is synced; with `sync` false, it is only written.
	 * @returns false: the drive is full, and the record is not on it
	 */
	*write(record: PlainValue, { sync = true }: { readonly sync?: boolean } = {}): Task<boolean> {
		this.#length++;
		const written = this.#drive.append(this.#path, record);
		const synced = sync ? this.#drive.sync() : written;
		const isWritten = this.#succeeded(yield* written);
		return this.#succeeded(yield* synced) && isWritten;
	}

	#succeeded(result: DiskResult): boolean {
		if (!result.ok && result.error !== "full")
			throw new Error(formatStopReason({ code: "diskError", subject: this.#path, error: result.error }));
		return result.ok;
	}

	/** Whether most records have been replaced by later ones. @param live number of records that are still needed */
	needsCompaction(live: number): boolean {
		return this.#length >= compactionRecordsMin && this.#length > 4 * live;
	}

	/**
	 * Writes the needed records to a new file. The old files are removed only after it is synced, so that a crash in
	 * between loses nothing.
	 */
	*compact(live: readonly PlainValue[]): Task {
		const old = this.#drive.list(this.#folder);
		this.#file++;
		this.#length = live.length;
		const writes = live.map((record) => this.#drive.append(this.#path, record));
		const synced = this.#drive.sync();
		let isWritten = true;
		for (const write of [...writes, synced]) isWritten = this.#succeeded(yield* write) && isWritten;
		// If the drive is full, only the old files have the data.
		if (!isWritten) return;
		for (const path of old) yield* this.#drive.remove(path);
		yield* this.#drive.sync();
	}
}
