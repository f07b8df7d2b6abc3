/**
 * Files in IndexedDB: an entry for each path, and its content in chunks. Released pages share these databases, so a change
 * of their layout needs other names.
 *
 * The connection is also the lock that admits one tab: each tab raises the database's version, which waits until all
 * other connections are closed. Web Locks are missing on servers without HTTPS.
 */

import { chunkBytes, type MemoryDisk } from "./memory-disk.ts";
import { dirname } from "./node/path.ts";

interface Entry {
	readonly path: string;
	/** Null for a folder. */
	readonly size: number | null;
	readonly changedMs: number;
}

interface Chunk {
	readonly path: string;
	readonly index: number;
	readonly bytes: Uint8Array;
}

/** The indices of the changed chunks of each changed path. */
export type Changes = Map<string, Set<number>>;

const storeNames = ["entries", "chunks"];

const chunksFrom = (path: string, index: number): IDBKeyRange => IDBKeyRange.bound([path, index], [path, Infinity]);

function resultOf<Result>(request: IDBRequest<Result>): Promise<Result> {
	return new Promise((resolve, reject) => {
		request.onsuccess = () => resolve(request.result);
		request.onerror = () => reject(request.error);
	});
}

/** Takes no lock, so the connection is only for reading. */
export function openShared(databaseName: string): Promise<IDBDatabase> {
	const request = indexedDB.open(databaseName);
	request.onupgradeneeded = () => {
		request.result.createObjectStore("entries", { keyPath: "path" });
		request.result.createObjectStore("chunks", { keyPath: ["path", "index"] });
	};
	return resultOf(request);
}

/**
 * Waits for other tabs. It repeats only if another tab took the same version first.
 * @param onBlocked called if another tab has the database, but only when this one is first in the connection queue
 */
export async function openExclusive(databaseName: string, onBlocked: () => void): Promise<IDBDatabase> {
	for (let database = await openShared(databaseName); ;) {
		database.close();
		const request = indexedDB.open(databaseName, database.version + 1);
		request.onblocked = onBlocked;
		let isOwner = false;
		request.onupgradeneeded = () => {
			isOwner = true;
		};
		database = await resultOf(request).catch((error: DOMException) =>
			error.name === "VersionError" ? openShared(databaseName) : Promise.reject(error),
		);
		if (isOwner) return database;
	}
}

export const listPaths = (database: IDBDatabase): Promise<readonly string[]> =>
	resultOf(database.transaction("entries").objectStore("entries").getAllKeys() as IDBRequest<string[]>);

/** Where a stored file goes on the disk; null leaves it out. */
export type Placement = (storedPath: string) => string | null;

/** @returns the paths on the disk */
export async function loadFiles(
	database: IDBDatabase,
	disk: MemoryDisk,
	place: Placement = (storedPath) => storedPath,
): Promise<readonly string[]> {
	const transaction = database.transaction(storeNames);
	const paths: string[] = [];
	for (const entry of await resultOf<Entry[]>(transaction.objectStore("entries").getAll())) {
		const path = place(entry.path);
		if (path === null) continue;
		paths.push(path);
		disk.makeFolders(entry.size === null ? path : dirname(path));
		if (entry.size === null) continue;
		const content = new Uint8Array(entry.size);
		const chunks = await resultOf<Chunk[]>(transaction.objectStore("chunks").getAll(chunksFrom(entry.path, 0)));
		for (const { index, bytes } of chunks) content.set(bytes, index * chunkBytes);
		disk.create(path, content).changedMs = entry.changedMs;
	}
	return paths;
}

function putChanges(transaction: IDBTransaction, disk: MemoryDisk, changes: Changes): void {
	const entries = transaction.objectStore("entries");
	const chunks = transaction.objectStore("chunks");
	for (const [path, indices] of changes) {
		const inode = disk.find(path);
		const content = inode?.bytes ?? new Uint8Array();
		chunks.delete(chunksFrom(path, Math.ceil(content.length / chunkBytes)));
		if (inode === undefined) entries.delete(path);
		else
			entries.put({ path, size: inode.isFolder ? null : content.length, changedMs: inode.changedMs } satisfies Entry);
		for (const index of indices) {
			const bytes = content.slice(index * chunkBytes, (index + 1) * chunkBytes);
			if (bytes.length > 0) chunks.put({ path, index, bytes } satisfies Chunk);
		}
	}
}

/** Stores the present state of the changed paths: all of it, or nothing. */
export function saveFiles(database: IDBDatabase, disk: MemoryDisk, changes: Changes): Promise<void> {
	return new Promise((resolve, reject) => {
		const transaction = database.transaction(storeNames, "readwrite", { durability: "strict" });
		transaction.oncomplete = () => resolve();
		transaction.onabort = () => reject(transaction.error);
		try {
			putChanges(transaction, disk, changes);
		} catch (error) {
			reject(error);
			transaction.abort();
		}
	});
}
