/**
 * The shell's requests to the file system. Each is repeated until it succeeds or its line has ended, so that a fault
 * only causes waiting. Requests run one at a time, and a change with an unknown outcome is settled before the next
 * request: once a later line has seen a file, an earlier line can no longer change it.
 */
import type { NodeContext, Signal, Task } from "../../../core/node-api.ts";
import { required } from "../../../shared/errors.ts";
import { StoreClient } from "../../database/store-client.ts";
import { FilesClient } from "../../files/client.ts";
import type { FileInfo, FilesResult, TransferObserver, Whereabouts } from "../../files/contract.ts";
import { editorText, editorVersion, fileUsed } from "../fact-names.ts";
import { versionOf } from "../file-version.ts";
import { baseNameOf, markerName, noSuchFile } from "./directories.ts";
import type { RunningLine } from "./running-line.ts";
import type { FileEntry } from "./system.ts";

export const retryTimer = "shell.retry";
export const retryUs = 250_000;

const noSpace = "No space left on device\nType df to see what takes the space.";

type Request<Value> = () => Task<FilesResult<Value>>;

/** Exactly, and as `lorem` takes it. */
function formatLimit(bytes: number): string {
	return bytes % 1_024 === 0 ? `${bytes / 1_024}KB` : `${bytes} bytes`;
}

function entryOf({ name, bytes, savedUs, blockCount }: FileInfo): FileEntry {
	return { path: name, bytes, savedUs, blockCount };
}

export class ClusterFiles {
	readonly #ctx: NodeContext;
	readonly #store: StoreClient;
	readonly #files: FilesClient;
	/** The request in progress, which may belong to a line that has ended. */
	#pending: Signal<null> | null = null;
	#hasChangeInDoubt = false;
	#usedPath: string | null = null;
	/** The version that was last published of each file that the editor has opened. */
	readonly #followed = new Map<string, string>();

	constructor(ctx: NodeContext, patienceUs: number) {
		this.#ctx = ctx;
		// A session of its own, in which the fence of #settle has no older transaction to wait for.
		this.#store = new StoreClient(ctx, { patienceUs, needsRaft: true });
		this.#files = new FilesClient(ctx, { store: this.#store, patienceUs });
	}

	*stat(line: RunningLine, path: string): Task<FileEntry | null> {
		const file = yield* this.#repeat(line, () => this.#files.stat(path));
		return file === null ? null : entryOf(file);
	}

	*list(line: RunningLine, prefix: string, limit?: number): Task<readonly FileEntry[]> {
		const entries: FileEntry[] = [];
		for (;;) {
			const after = entries.at(-1)?.path;
			const page = yield* this.#require(line, () => this.#files.list(prefix, { after, limit }));
			entries.push(...page.files.map(entryOf));
			if (!page.more || limit !== undefined) return entries;
		}
	}

	*whereis(line: RunningLine, path: string): Task<Whereabouts> {
		return this.#use(yield* this.#require(line, () => this.#files.whereis(path)));
	}

	*read(line: RunningLine, path: string): Task<Uint8Array> {
		// The drawing shows the file's copies while the line waits for them.
		this.#use(yield* this.#require(line, () => this.#files.stat(path)));
		const observe = this.#observer(line, "read", path);
		return (yield* this.#require(line, () => this.#files.open(path, observe()))).content;
	}

	*write(line: RunningLine, path: string, content: Uint8Array): Task {
		const observe = this.#observer(line, content.length === 0 ? "names" : "write", path);
		const saved = yield* this.#change(line, () => this.#files.save(path, content, {}, observe()));
		if (saved !== null && baseNameOf(path) !== markerName) this.#use(saved);
		if (this.#followed.has(path)) this.follow(path, content);
	}

	/** In one transaction, so at most `removalsMax` files. Files that are missing now were removed by an earlier try. */
	*remove(line: RunningLine, paths: readonly string[]): Task {
		const first = required(paths[0], "a file to remove");
		yield* this.#change(line, () => this.#files.remove(first, ...paths.slice(1)));
		if (paths.some((path) => path === this.#usedPath)) this.#ctx.fact(fileUsed, { file: null });
		for (const path of paths) if (this.#followed.has(path)) this.follow(path, null);
	}

	*rename(line: RunningLine, { from, to }: { readonly from: string; readonly to: string }): Task {
		const renamed = yield* this.#change(line, () => this.#files.rename(from, to));
		this.#use(renamed ?? (yield* this.#require(line, () => this.#files.stat(to))));
		if (this.#followed.has(from)) this.follow(from, null);
		if (this.#followed.has(to)) this.follow(to, yield* this.read(line, to));
	}

	/** Publishes a file for the editor, now and after each change. @param content null if it does not exist */
	follow(path: string, content: Uint8Array | null): void {
		const version = versionOf(content);
		if (this.#followed.get(path) === version) return;
		this.#followed.set(path, version);
		this.#ctx.fact(editorText, { path, content: content ?? new Uint8Array() });
		this.#ctx.fact(editorVersion, { key: path, version });
	}

	#use<File extends FileInfo>(file: File): File {
		const { name: path, id, bytes, blockCount: blocks } = file;
		this.#usedPath = path;
		this.#ctx.fact(fileUsed, { file: { path, id, bytes, blocks } });
		return file;
	}

	/** @returns a function that creates the observer of one try */
	#observer(line: RunningLine, kind: "read" | "write" | "names", path: string): () => TransferObserver {
		let mostBytes = 0;
		return () => {
			const machines = new Set<string>();
			let bytes = 0;
			line.publishRoute({ kind, path });
			return {
				isCancelled: () => line.hasEnded,
				onBlock(names, blockBytes) {
					for (const name of names) machines.add(name);
					bytes += blockBytes;
					line.publishRoute({ kind, path, machines: [...machines], bytes });
					// Repeating what an earlier try has done is no progress.
					if (bytes > mostBytes) line.noteProgress();
					mostBytes = Math.max(mostBytes, bytes);
				},
			};
		};
	}

	*#require<Value>(line: RunningLine, request: Request<Value>): Task<Value> {
		const value = yield* this.#repeat(line, request);
		if (value === null) throw line.error("refused", noSuchFile);
		return value;
	}

	#change<Value>(line: RunningLine, request: Request<Value>): Task<Value | null> {
		line.throwIfEnded();
		line.changes++;
		return this.#repeat(line, () => this.#tryChange(request));
	}

	*#tryChange<Value>(request: Request<Value>): Task<FilesResult<Value>> {
		const result = yield* request();
		if (!result.ok && result.error === "unavailable") this.#hasChangeInDoubt = true;
		return result;
	}

	/** @returns null if the file does not exist */
	*#repeat<Value>(line: RunningLine, request: Request<Value>): Task<Value | null> {
		line.publishRoute({ kind: "names" });
		for (;;) {
			const result = yield* this.#exclusively(line, request);
			line.throwIfEnded();
			if (result?.ok || result?.error === "notFound") {
				line.noteProgress();
				return result.ok ? result.value : null;
			}
			if (result?.error === "full") throw line.error("full", noSpace);
			if (result?.error === "quota") throw line.error("full", "Disk quota exceeded");
			if (result?.error === "tooLarge") throw line.error("full", `File too large; ${yield* this.#describeLimit()}`);
			if (result?.error === "badName") throw line.error("refused", result.detail);
			yield* this.#ctx.sleep(retryUs, retryTimer);
		}
	}

	*#describeLimit(): Task<string> {
		const bytesMax = yield* this.#files.fileBytesMax();
		return bytesMax === null ? "nothing was changed" : `the maximum is ${formatLimit(bytesMax)}`;
	}

	/** @returns null if the request was not sent */
	*#exclusively<Value>(line: RunningLine, request: Request<Value>): Task<FilesResult<Value> | null> {
		while (this.#pending !== null) yield* this.#pending.wait();
		line.throwIfEnded();
		const pending = this.#ctx.signal<null>();
		this.#pending = pending;
		const result = (yield* this.#settle()) && !line.hasEnded ? yield* request() : null;
		this.#pending = null;
		pending.fire(null);
		return result;
	}

	/** Once a later transaction of the session has run, the store ignores those that the client has given up. */
	*#settle(): Task<boolean> {
		if (!this.#hasChangeInDoubt) return true;
		const fence = yield* this.#store.transact({ when: [], run: [], otherwise: [] });
		this.#hasChangeInDoubt = !fence.ok;
		return fence.ok;
	}
}
