/**
 * Stores the state of a Raft server on a drive: checkpoints with the complete state, and a log of later changes. A
 * generation is a checkpoint (`raft/7`) and its log (`raft/7.log`). The next generation is written and synced before
 * the last one is removed, because a drive can lose, reorder or tear writes that are not synced.
 *
 * Log records are numbered. After a crash, unsynced records can be missing or torn anywhere. So reading stops at the
 * first record that does not follow the last one, and each start begins a new generation. In this way no record is
 * written after a gap.
 *
 * @source thesis 3.8 (what is persisted, and when)
 */
import type { DiskResult, Drive, PlainValue, Task } from "../../core/node-api.ts";
import { formatStopReason } from "../../shared/events/recorded-texts.ts";
import type { Entry, HardState, Ready, Snapshot, StoredState } from "./types.ts";

const folder = "raft/";
/** An unreadable sector is read at most this many times before the server gives up. */
const readsMax = 20;

type Checkpoint = { readonly hardState: HardState; readonly snapshot: Snapshot; readonly entries: readonly Entry[] };
type JournalRecord = {
	readonly number: number;
	readonly hardState: HardState | null;
	readonly append: { readonly after: number; readonly entries: readonly Entry[] } | null;
};

/** A server that cannot store its state must stop: the error crashes its node (thesis 3.8). */
function valueOrStop<Value>(result: DiskResult<Value>, operation: string): Value {
	if (result.ok) return result.value;
	const subject = `raft cannot ${operation} its journal`;
	throw new Error(formatStopReason({ code: "diskError", subject, error: result.error }));
}

export class Journal {
	readonly #drive: Drive;
	/** False: a deliberate error, the server answers before its disk is synced. */
	readonly #sync: boolean;
	#generation = 0;
	#records = 0;

	constructor(drive: Drive, sync: boolean) {
		this.#drive = drive;
		this.#sync = sync;
	}

	/** The stored state, or null if the disk is empty. Call `checkpoint` next. */
	*load(): Task<StoredState | null> {
		const generations = this.#drive
			.list(folder)
			.flatMap((path) => (/^\d+$/.test(path.slice(folder.length)) ? [Number(path.slice(folder.length))] : []))
			.sort((a, b) => b - a);
		this.#generation = generations[0] ?? 0;
		for (const generation of generations) {
			const found = yield* this.#read(() => this.#drive.get(`${folder}${generation}`));
			// Torn before it was synced: then the previous generation still exists.
			if (!found.ok) continue;
			const { hardState, snapshot, entries } = found.value as Checkpoint;
			const log = yield* this.#read(() => this.#drive.records(`${folder}${generation}.log`));
			return replay({ hardState, snapshot, entries }, log.ok ? log.value : []);
		}
		return null;
	}

	/** Writes the complete state to a new generation and removes the old one. */
	*checkpoint(state: StoredState): Task {
		const old = this.#drive.list(folder);
		this.#generation++;
		this.#records = 0;
		valueOrStop(yield* this.#drive.put(`${folder}${this.#generation}`, { ...state }), "write");
		// Without this sync, a crash could keep the removals below and lose the new checkpoint, leaving no state at all.
		if (this.#sync) valueOrStop(yield* this.#drive.sync(), "sync");
		for (const path of old) yield* this.#drive.remove(path);
	}

	/** Returns when everything is synced. */
	*save({ hardState, append }: Pick<Ready, "hardState" | "append">): Task {
		if (hardState === null && append === null) return;
		const record: JournalRecord = { number: this.#records++, hardState, append };
		const written = this.#drive.append(`${folder}${this.#generation}.log`, record);
		const synced = this.#sync ? this.#drive.sync() : null;
		valueOrStop(yield* written, "write");
		if (synced !== null) valueOrStop(yield* synced, "sync");
	}

	*#read<Value>(read: () => Task<DiskResult<Value>>): Task<DiskResult<Value>> {
		for (let reads = 1; ; reads++) {
			const result = yield* read();
			if (result.ok || result.error === "corrupt" || result.error === "notFound") return result;
			if (reads === readsMax) valueOrStop(result, "read");
		}
	}
}

function replay(checkpoint: Checkpoint, records: readonly PlainValue[]): StoredState {
	let { hardState } = checkpoint;
	const entries = [...checkpoint.entries];
	const { index } = checkpoint.snapshot;
	for (const [number, value] of records.entries()) {
		const record = value as JournalRecord;
		// A record was lost in a crash. The later ones were not synced either, and applying them could leave a gap in the
		// log.
		if (record.number !== number) break;
		if (record.hardState !== null) hardState = record.hardState;
		if (record.append === null) continue;
		entries.length = Math.max(0, record.append.after - index);
		entries.push(...record.append.entries);
	}
	return { hardState, snapshot: checkpoint.snapshot, entries };
}
