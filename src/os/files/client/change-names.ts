/** Removes and renames files. Each change is one transaction of the store, and touches no block server. */
import type { Task } from "../../../core/node-api.ts";
import type { StoreClient } from "../../database/store-client.ts";
import {
	type Operation,
	operationsMax,
	type ReadOperation,
	type Transaction,
	unchangedKey,
	type Versioned,
} from "../../store/contract.ts";
import type { FilesResult } from "../contract.ts";
import { folderOf } from "../names.ts";
import {
	afterPrefix,
	type BlockRecord,
	blockPrefix,
	blocksMax,
	type FileRecord,
	keys,
	plain,
	type QuotaRecord,
	type UsageRecord,
} from "../records.ts";
import { noAnswer, type Refusal, refuse } from "./refusal.ts";

/** Maximum number of tries if other clients change the folder at the same time. */
const triesMax = 30;

interface Renaming {
	readonly from: string;
	readonly to: string;
}

function toTrash(path: string, file: FileRecord): Operation {
	return { do: "put", key: keys.trash + file.id, value: { path, blocks: file.blocks } };
}

/** A file takes up to three of a transaction's operations. */
export const removalsMax = Math.floor(operationsMax / 3);

/** Removes those of up to `removalsMax` different paths that exist. It is `notFound` only if none does. */
export function* removeFiles(store: StoreClient, paths: readonly string[]): Task<FilesResult<null>> {
	const subject = paths.join(", ");
	const usageKeyOf = (path: string): string => keys.usages + folderOf(path);
	const readKeys = [...paths.map((path) => keys.names + path), ...new Set(paths.map(usageKeyOf))];
	for (let tries = 0; tries < triesMax; tries++) {
		const read = yield* store.read(readKeys.map((key): ReadOperation => ({ do: "get", key })));
		if (!read.ok) return refuse("unavailable", noAnswer);
		const found = new Map(read.value.flat().map((entry) => [entry.key, entry]));
		const files = paths.flatMap((path) => {
			const file = found.get(keys.names + path)?.value as FileRecord | undefined;
			return file === undefined ? [] : [{ path, file }];
		});
		if (files.length === 0) return refuse("notFound", `file not found: ${subject}`);
		const usageChanges = [...Map.groupBy(files, ({ path }) => usageKeyOf(path))].map(([key, group]): Operation => {
			const freed = group.reduce((sum, { file }) => sum + file.bytes, 0);
			return { do: "put", key, value: { bytes: found.has(key) ? bytesOf(found.get(key)) - freed : 0 } };
		});
		const result = yield* store.transact({
			when: readKeys.map((key) => unchangedKey(key, found.get(key))),
			run: [
				...files.map(({ path }): Operation => ({ do: "delete", key: keys.names + path })),
				...usageChanges,
				...files.map(({ path, file }) => toTrash(path, file)),
			],
			otherwise: [],
		});
		if (!result.ok) return refuse("unavailable", `${noAnswer}; ${subject} may or may not have been deleted`);
		if (result.value.held) return { ok: true, value: null };
	}
	return refuse("unavailable", `too many clients change this folder at the same time; ${subject} was not deleted`);
}

export function* renameFile(store: StoreClient, file: FileRecord, paths: Renaming): Task<FilesResult<null>> {
	for (let tries = 0; tries < triesMax; tries++) {
		const transaction = yield* prepareRenaming(store, file, paths);
		if ("ok" in transaction) return transaction;
		const result = yield* store.transact(transaction);
		if (!result.ok) return refuse("unavailable", `${noAnswer}; ${paths.from} may or may not have been renamed`);
		if (result.value.held) return { ok: true, value: null };
	}
	return refuse("busy", `the records of ${paths.from} keep changing; it was not renamed`);
}

function bytesOf(found: Versioned | undefined): number {
	return (found?.value as UsageRecord | FileRecord | undefined)?.bytes ?? 0;
}

function* prepareRenaming(store: StoreClient, file: FileRecord, { from, to }: Renaming): Task<Transaction | Refusal> {
	const oldUsageKey = keys.usages + folderOf(from);
	const newUsageKey = keys.usages + folderOf(to);
	const prefix = blockPrefix(file.id);
	const read = yield* store.read([
		{ do: "get", key: keys.names + from },
		{ do: "get", key: keys.names + to },
		{ do: "get", key: oldUsageKey },
		{ do: "get", key: newUsageKey },
		{ do: "get", key: keys.quotas + folderOf(to) },
		{ do: "range", from: prefix, to: afterPrefix(prefix), limit: blocksMax },
	]);
	if (!read.ok) return refuse("unavailable", noAnswer);
	const [[source], [target], [oldUsage], [newUsage], [quota], blocks] = read.value;
	if (source === undefined) return refuse("notFound", `file not found: ${from}`);
	if ((source.value as FileRecord).id !== file.id) return refuse("busy", `${from} was replaced; it was not renamed`);
	const isSameFolder = oldUsageKey === newUsageKey;
	const growth = (isSameFolder ? 0 : file.bytes) - bytesOf(target);
	if (quota !== undefined && growth > 0 && bytesOf(newUsage) + growth > (quota.value as QuotaRecord).bytes)
		return refuse("quota", `quota exceeded: ${to} does not fit into its folder; nothing was changed`);
	const usageChanges: Operation[] = [{ do: "put", key: newUsageKey, value: { bytes: bytesOf(newUsage) + growth } }];
	if (!isSameFolder)
		usageChanges.push({ do: "put", key: oldUsageKey, value: { bytes: bytesOf(oldUsage) - file.bytes } });
	return {
		when: [
			unchangedKey(source.key, source),
			unchangedKey(keys.names + to, target),
			unchangedKey(oldUsageKey, oldUsage),
			unchangedKey(newUsageKey, newUsage),
			// Otherwise a copy that the steward has just added would be dropped from its record.
			...blocks.map((block) => unchangedKey(block.key, block)),
		],
		run: [
			{ do: "delete", key: source.key },
			{ do: "put", key: keys.names + to, value: source.value },
			...usageChanges,
			...blocks.map(
				({ key, value }): Operation => ({ do: "put", key, value: plain({ ...(value as BlockRecord), path: to }) }),
			),
			...(target === undefined ? [] : [toTrash(to, target.value as FileRecord)]),
		],
		otherwise: [],
	};
}

/** The steward removes the blocks of a deleted file once its record in the trash has not changed for some time. */
export function* keepDeleted(store: StoreClient, id: string): Task {
	const found = yield* store.get(keys.trash + id);
	if (!found.ok || found.value === null) return;
	yield* store.compareAndSet(unchangedKey(found.value.key, found.value), found.value.value);
}
