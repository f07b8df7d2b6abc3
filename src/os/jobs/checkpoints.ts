/**
 * Stores the checkpoints of jobs in the distributed file system, or in the shared database if the lab has no file
 * system. It also finds checkpoints that are no longer needed: a node can crash after it has saved a checkpoint and
 * before the job's record contains it, or before it has removed the previous one. All nodes can recognise them by name
 * and remove them.
 */

import type { NodeContext, PlainValue, Task } from "../../core/node-api.ts";
import { decode, encode } from "../../shared/codec.ts";
import type { StoreClient } from "../database/store-client.ts";
import { blocksServiceName } from "../files/blocks/block-server.ts";
import { FilesClient, filesClientNames } from "../files/client.ts";
import { checkpointFolder } from "../files/fact-names.ts";
import type { WorkerConfig } from "./config.ts";
import { isOver, type JobRecord } from "./records.ts";

/** To add to the `names` of every service that uses checkpoints. */
export const checkpointNames: readonly string[] = filesClientNames;

/** A job waits no longer than this for a checkpoint; it then continues without it. */
const patienceUs = 3_000_000;
const listMax = 200;

/** `gone`: there is no such checkpoint, or it is lost. `later`: it is not available now. */
export type Loaded = { readonly kind: "state"; readonly state: PlainValue } | { readonly kind: "gone" | "later" };

export interface Checkpoints {
	/** @returns whether it is stored permanently */
	save(path: string, state: PlainValue): Task<boolean>;
	load(path: string): Task<Loaded>;
	remove(path: string): Task;
	/** Paths with this prefix, not necessarily all; none if there is no answer. */
	list(prefix: string): Task<readonly string[]>;
}

export function checkpointPath(id: string, done: number, worker: string): string {
	return `${folderOf(id)}${done}-${worker}`;
}

function folderOf(id: string): string {
	return `${checkpointFolder}${id}/`;
}

/** @returns null if the path is not one of a checkpoint */
function parseCheckpoint(path: string): { readonly id: string; readonly done: number } | null {
	const match = /^jobs\/(\d{1,6})\/(\d{1,6})-./.exec(path);
	return match === null ? null : { id: match[1] as string, done: Number(match[2]) };
}

/**
 * Whether the checkpoint is no longer needed. This never changes back: a finished job stays finished, and a job only
 * continues from later checkpoints.
 * @param job read after the path was listed; null: the job no longer exists
 */
export function isStale(path: string, job: JobRecord | null): boolean {
	const checkpoint = parseCheckpoint(path);
	if (checkpoint === null) return false;
	if (job === null || isOver(job)) return true;
	return job.saved !== null && job.saved.path !== path && checkpoint.done <= job.saved.done;
}

/**
 * Removes checkpoints that are no longer needed. The paths are read before the jobs, so that a missing job means a
 * removed one, not a new one.
 * @param id only for this job; if missing, for all jobs
 */
export function* sweepCheckpoints(
	checkpoints: Checkpoints,
	read: (id: string) => Task<JobRecord | null | undefined>,
	id?: string,
): Task {
	const paths = yield* checkpoints.list(id === undefined ? checkpointFolder : folderOf(id));
	const known = new Map<string, JobRecord | null | undefined>();
	for (const path of paths) {
		const owner = parseCheckpoint(path)?.id;
		if (owner === undefined) continue;
		if (!known.has(owner)) known.set(owner, yield* read(owner));
		const job = known.get(owner);
		if (job !== undefined && isStale(path, job)) yield* checkpoints.remove(path);
	}
}

class FileCheckpoints implements Checkpoints {
	readonly #files: FilesClient;

	constructor(ctx: NodeContext, store: StoreClient) {
		this.#files = new FilesClient(ctx, { store, patienceUs });
	}

	*save(path: string, state: PlainValue): Task<boolean> {
		return (yield* this.#files.save(path, encode(state))).ok;
	}

	*load(path: string): Task<Loaded> {
		const opened = yield* this.#files.open(path);
		if (opened.ok) return { kind: "state", state: decode(opened.value.content) };
		return { kind: opened.error === "notFound" || opened.error === "lost" ? "gone" : "later" };
	}

	*remove(path: string): Task {
		yield* this.#files.remove(path);
	}

	*list(prefix: string): Task<readonly string[]> {
		const found = yield* this.#files.list(prefix);
		return found.ok ? found.value.files.map(({ name }) => name) : [];
	}
}

class StoreCheckpoints implements Checkpoints {
	readonly #store: StoreClient;

	constructor(store: StoreClient) {
		this.#store = store;
	}

	*save(path: string, state: PlainValue): Task<boolean> {
		return (yield* this.#store.put(path, state)).ok;
	}

	*load(path: string): Task<Loaded> {
		const found = yield* this.#store.get(path);
		if (!found.ok) return { kind: "later" };
		return found.value === null ? { kind: "gone" } : { kind: "state", state: found.value.value };
	}

	*remove(path: string): Task {
		yield* this.#store.delete(path);
	}

	*list(prefix: string): Task<readonly string[]> {
		const found = yield* this.#store.range(prefix, `${prefix}\uffff`, listMax);
		return found.ok ? found.value.map(({ key }) => key) : [];
	}
}

/** The checkpoints of assigned jobs are no files, so that a user's `ls` never shows them. */
export function checkpointsOf(ctx: NodeContext, store: StoreClient, { placement }: WorkerConfig): Checkpoints {
	return placement === "taken" && ctx.nodes.some(({ services }) => services.includes(blocksServiceName))
		? new FileCheckpoints(ctx, store)
		: new StoreCheckpoints(store);
}
