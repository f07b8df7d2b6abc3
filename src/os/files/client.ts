/**
 * The client library of the file system: `yield* files.save("jobs/7/checkpoint", bytes)`. Names are paths with or
 * without slashes; contents are bytes. Callers need no node names.
 *
 * One client per service is enough. The service adds `filesClientNames` to its names, and its lab needs nodes that run
 * `store`, `files-steward` and `files-blocks`. The client sends its requests to the store and the block servers; there
 * is no separate name server that could fail.
 */

import type { NodeContext, Task } from "../../core/node-api.ts";
import { contentSum } from "../common/content.ts";
import { StoreClient } from "../database/store-client.ts";
import { storeClientNames } from "../store/client-names.ts";
import { rangeLimitMax } from "../store/contract.ts";
import { fileBytesMax } from "./client/blocks.ts";
import { removeFiles, renameFile } from "./client/change-names.ts";
import { type Cluster, ClusterView } from "./client/cluster-view.ts";
import { FileReader, readBlocks } from "./client/open-file.ts";
import { noAnswer, refuse } from "./client/refusal.ts";
import { FileSaver, leaseTimer } from "./client/save-file.ts";
import { pauseTimer } from "./client/write-part.ts";
import type {
	FileInfo,
	FileList,
	FilesResult,
	ListOptions,
	OpenedFile,
	PlacedBlock,
	SavedFile,
	SaveOptions,
	TransferObserver,
	Whereabouts,
} from "./contract.ts";
import { changeBegun, changeEnded, openingBegun, openingEnded } from "./fact-names.ts";
import { pathError } from "./names.ts";
import { doubtMessage, haveMessage, readMessage, writeMessage } from "./protocol.ts";
import { type BlockRecord, type FileRecord, keys, layoutOf, type MachineState } from "./records.ts";

const spans = {
	save: "files.save",
	open: "files.open",
	list: "files.list",
	remove: "files.remove",
	whereis: "files.whereis",
} as const;

/** Not in `filesClientNames`, whose length is part of older runs' digests. A service that renames files adds it. */
export const renameSpan = "files.rename";

/** To add to the `names` of every service with a client. Includes those of the store's client. */
export const filesClientNames: readonly string[] = [
	...storeClientNames,
	...Object.values(spans),
	...[writeMessage, haveMessage, readMessage, doubtMessage, leaseTimer, pauseTimer],
	...[changeBegun, changeEnded, openingBegun, openingEnded],
];

export interface FilesClientOptions {
	/** The store client of the service, if it has one; otherwise a new one is created. */
	readonly store?: StoreClient;
	/** Approximate maximum duration of a request; a request to the store that has started is not cancelled. */
	readonly patienceUs?: number;
	/** False: `open` gives up when it has asked each copy once. */
	readonly retriesReads?: boolean;
}

const listMax = 200;
/** If a file is replaced this many times while it is being read, the client gives up. */
const replacedMax = 5;
const callLabels = 2_147_483_647;

export class FilesClient {
	/** The largest possible file. The limit for `save` also depends on the block size; the error then contains it. */
	readonly bytesMax = 16_777_216;
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #view: ClusterView;
	readonly #patienceUs: number;
	readonly #retriesReads: boolean;
	/** Distinguishes the clients of a node in the published facts. */
	readonly #label: string;
	#calls = 0;
	/** Assigned by the store at the first save; unique for each client. */
	#number = 0;
	#files = 0;

	constructor(ctx: NodeContext, { store, patienceUs = 20_000_000, retriesReads = true }: FilesClientOptions = {}) {
		this.#ctx = ctx;
		this.#store = store ?? new StoreClient(ctx, { patienceUs, needsRaft: true });
		this.#view = new ClusterView(ctx, this.#store);
		this.#patienceUs = patienceUs;
		this.#retriesReads = retriesReads;
		this.#label = `${ctx.incarnation}.${ctx.random.below(callLabels)}`;
	}

	/** Saves a file, or replaces the one with the same name. Acknowledged as soon as it is on synced drives. */
	save(
		path: string,
		content: Uint8Array,
		options: SaveOptions = {},
		observer?: TransferObserver,
	): Task<FilesResult<SavedFile>> {
		return this.#traced(spans.save, path, () => this.#save(path, content, options, observer));
	}

	/** The complete content as it was saved, from the nearest nodes. */
	open(path: string, observer?: TransferObserver): Task<FilesResult<OpenedFile>> {
		return this.#traced(spans.open, path, () => this.#open(path, observer));
	}

	/** The size and time of a file, without reading its blocks. */
	*stat(path: string): Task<FilesResult<FileInfo>> {
		const found = yield* this.#find(path);
		return found.ok ? { ok: true, value: infoOf(path, found.value) } : found;
	}

	/** Up to 200 files whose paths have this prefix, in order. */
	list(prefix = "", options: ListOptions = {}): Task<FilesResult<FileList>> {
		return this.#traced(spans.list, null, () => this.#list(prefix, options));
	}

	/**
	 * Removes the name at once and the blocks later, so that readers can finish. Up to `removalsMax` different files go
	 * in one transaction; those that are missing are left out.
	 */
	remove(path: string, ...others: readonly string[]): Task<FilesResult<null>> {
		return this.#traced(spans.remove, path, () => this.#remove([path, ...others]));
	}

	/** Gives a file another path, and replaces a file that has this path. No block moves. */
	*rename(from: string, to: string): Task<FilesResult<FileInfo>> {
		const error = from === to ? "the file has this name already" : pathError(to);
		if (error !== null) return refuse("badName", error);
		return yield* this.#traced(renameSpan, from, () => this.#rename(from, to));
	}

	/** The size of the largest file with the default layout; null if it is not known now. */
	*fileBytesMax(): Task<number | null> {
		const view = yield* this.#view.get();
		return view.ok && view.value !== null ? fileBytesMax(view.value.settings, view.value.settings.copies) : null;
	}

	/** The nodes and drives that store the file. */
	whereis(path: string): Task<FilesResult<Whereabouts>> {
		return this.#traced(spans.whereis, path, () => this.#whereis(path));
	}

	/** @param path null if the request has no path */
	*#traced<Value>(
		spanName: string,
		path: string | null,
		act: () => Task<FilesResult<Value>>,
	): Task<FilesResult<Value>> {
		const error = path === null ? null : pathError(path);
		if (error !== null) return refuse("badName", error);
		const span = this.#ctx.startSpan(spanName);
		const result = yield* act();
		span.finish(
			result.ok ? "ok" : "error",
			result.ok ? { path: path ?? "" } : { path: path ?? "", error: result.error },
		);
		return result;
	}

	#newCall(): string {
		return `${this.#label}.${++this.#calls}`;
	}

	#deadlineUs(): number {
		return this.#ctx.monoUs() + this.#patienceUs;
	}

	/** Waits until a steward has written the settings of the cluster. */
	*#cluster(deadlineUs: number): Task<Cluster | null> {
		for (;;) {
			const view = yield* this.#view.get();
			if (!view.ok) return null;
			if (view.value !== null) {
				yield* this.#view.measure(view.value);
				return view.value;
			}
			if (this.#ctx.monoUs() >= deadlineUs) return null;
			yield* this.#ctx.sleep(100_000 + this.#ctx.random.below(100_000), pauseTimer);
		}
	}

	// --- save

	*#save(
		path: string,
		content: Uint8Array,
		{ replication, code = false }: SaveOptions,
		observer: TransferObserver | undefined,
	): Task<FilesResult<SavedFile>> {
		if (
			replication !== undefined &&
			!(Number.isInteger(replication) && replication >= 1 && replication <= 9 && !code)
		) {
			return refuse("tooLarge", "a file must have 1 to 9 copies, or be coded");
		}
		const deadlineUs = this.#deadlineUs();
		const cluster = yield* this.#cluster(deadlineUs);
		const id = cluster === null ? null : yield* this.#newId();
		if (cluster === null || id === null) return refuse("unavailable", `${noAnswer}; nothing was changed`);
		const copies = code ? 0 : (replication ?? cluster.settings.copies);
		const call = this.#newCall();
		this.#ctx.fact(changeBegun, { call, path, id, checksum: contentSum(content) });
		const saver = new FileSaver(this.#ctx, this.#store, this.#view, cluster.settings, {
			path,
			content,
			copies,
			id,
			deadlineUs,
			observer,
		});
		const { result, fact } = yield* saver.save();
		this.#ctx.fact(changeEnded, { call, ...fact });
		return result;
	}

	/**
	 * Every save gets a new id, from a version of the store. A block server accepts a part that it already has without
	 * writing it, so a reused id would give the new file the old content.
	 */
	*#newId(): Task<string | null> {
		if (this.#number === 0) {
			const put = yield* this.#store.put(keys.client, this.#ctx.self.name);
			if (!put.ok) return null;
			this.#number = put.value;
		}
		return `${this.#number}-${++this.#files}`;
	}

	// --- open

	*#open(path: string, observer: TransferObserver | undefined): Task<FilesResult<OpenedFile>> {
		const call = this.#newCall();
		this.#ctx.fact(openingBegun, { call, path });
		const result = yield* this.#openFile(path, observer);
		this.#ctx.fact(openingEnded, {
			call,
			outcome: result.ok
				? "content"
				: result.error === "notFound" || result.error === "lost"
					? result.error
					: "unavailable",
			id: result.ok ? result.value.id : null,
			checksum: result.ok ? contentSum(result.value.content) : 0,
			lost: result.ok ? [] : (result.blocks ?? []).map(({ block }) => block),
		});
		return result;
	}

	*#openFile(path: string, observer: TransferObserver | undefined): Task<FilesResult<OpenedFile>> {
		const deadlineUs = this.#deadlineUs();
		const cluster = yield* this.#cluster(deadlineUs);
		if (cluster === null) return refuse("unavailable", noAnswer);
		const request = { deadlineUs: this.#retriesReads ? deadlineUs : 0, observer };
		const reader = new FileReader(this.#ctx, this.#store, this.#view, cluster.settings, request);
		for (let replaced = 0; replaced <= replacedMax; replaced++) {
			const found = yield* this.#find(path);
			if (!found.ok)
				return replaced > 0 && found.error === "notFound"
					? refuse("notFound", `${path} was deleted while it was read`)
					: found;
			const content = yield* reader.read(found.value);
			if (!content.ok) return content;
			if (content.value !== null) return { ok: true, value: { ...infoOf(path, found.value), content: content.value } };
		}
		return refuse("unavailable", `${path} was replaced several times while it was read`);
	}

	*#find(path: string): Task<FilesResult<FileRecord>> {
		const found = yield* this.#store.get(keys.names + path);
		if (!found.ok) return refuse("unavailable", noAnswer);
		return found.value === null
			? refuse("notFound", `file not found: ${path}`)
			: { ok: true, value: found.value.value as FileRecord };
	}

	// --- names

	*#list(prefix: string, { after, limit = listMax }: ListOptions): Task<FilesResult<FileList>> {
		if (typeof prefix !== "string" || prefix.length > 255)
			return refuse("badName", "a name can have at most 255 characters");
		const from = keys.names + (after === undefined ? prefix : `${after}\u0000`);
		const found = yield* this.#store.range(from, `${keys.names}${prefix}\uffff`, Math.min(limit + 1, rangeLimitMax));
		if (!found.ok) return refuse("unavailable", noAnswer);
		const files = found.value
			.slice(0, limit)
			.map(({ key, value }) => infoOf(key.slice(keys.names.length), value as FileRecord));
		return { ok: true, value: { files, more: found.value.length > limit } };
	}

	*#remove(paths: readonly string[]): Task<FilesResult<null>> {
		const removals = paths.map((path) => ({ call: this.#newCall(), path }));
		for (const { call, path } of removals) this.#ctx.fact(changeBegun, { call, path, id: null, checksum: 0 });
		const result = yield* removeFiles(this.#store, paths);
		for (const { call } of removals)
			this.#ctx.fact(changeEnded, { call, outcome: outcomeOf(result), blocks: [], spare: 0 });
		return result;
	}

	/** For the invariants, a renaming is a removal and a save of the same content. */
	*#rename(from: string, to: string): Task<FilesResult<FileInfo>> {
		const found = yield* this.#find(from);
		if (!found.ok) return found;
		const { id, checksum } = found.value;
		const removal = this.#newCall();
		const save = this.#newCall();
		this.#ctx.fact(changeBegun, { call: removal, path: from, id: null, checksum: 0 });
		this.#ctx.fact(changeBegun, { call: save, path: to, id, checksum });
		const result = yield* renameFile(this.#store, found.value, { from, to });
		for (const call of [removal, save])
			this.#ctx.fact(changeEnded, { call, outcome: outcomeOf(result), blocks: [], spare: 0 });
		return result.ok ? { ok: true, value: infoOf(to, found.value) } : result;
	}

	// --- location of a file

	*#whereis(path: string): Task<FilesResult<Whereabouts>> {
		const found = yield* this.#find(path);
		if (!found.ok) return found.error === "notFound" ? yield* this.#whyNowhere(path) : found;
		const view = yield* this.#view.get(true);
		const blocks = yield* readBlocks(this.#store, found.value);
		if (!view.ok || !blocks.ok) return refuse("unavailable", noAnswer);
		const machines = new Map((view.value?.machines ?? []).map((machine) => [machine.name, machine]));
		const placed = blocks.blocks.map(({ block, record }): PlacedBlock => {
			const places = record.shards.flatMap(({ at }, shard) =>
				at.map(([machine, drive]) => {
					const {
						region = "",
						rack = "",
						state: machineState = "silent" as MachineState,
					} = machines.get(machine) ?? {};
					return { machine, drive, region, rack, shard, state: machineState };
				}),
			);
			return { block, bytes: record.bytes, needed: record.needed, wanted: wantedOf(record), places, gone: record.gone };
		});
		return { ok: true, value: { ...infoOf(path, found.value), blocks: placed } };
	}

	/** A file has no location while it is being saved for the first time. */
	*#whyNowhere(path: string): Task<FilesResult<never>> {
		const open = yield* this.#store.get(keys.opens + path);
		if (!open.ok) return refuse("unavailable", noAnswer);
		return refuse(
			"notFound",
			open.value === null ? `file not found: ${path}` : `${path} is being saved; it has no location yet`,
		);
	}
}

function outcomeOf(result: FilesResult<unknown>): "done" | "unknown" | "not" {
	if (result.ok) return "done";
	return result.error === "unavailable" ? "unknown" : "not";
}

function wantedOf({ wanted, shards }: BlockRecord): number {
	return wanted * shards.length;
}

function infoOf(path: string, file: FileRecord): FileInfo {
	const { id, bytes, savedUs, checksum } = file;
	return { name: path, id, bytes, savedUs, checksum, blockCount: file.blocks, layout: layoutOf(file) };
}
