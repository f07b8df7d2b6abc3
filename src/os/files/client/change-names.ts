/** Removes and renames files. Each change is one transaction of the store, and touches no block server. */
import type { Task } from "../../../core/node-api.ts";
import type { StoreClient } from "../../database/store-client.ts";
import { type Operation, type Transaction, unchangedKey, type Versioned } from "../../store/contract.ts";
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

export function* removeFile(store: StoreClient, path: string): Task<FilesResult<null>> {
	const usageKey = keys.usages + folderOf(path);
	for (let tries = 0; tries < triesMax; tries++) {
		const read = yield* store.read([
			{ do: "get", key: keys.names + path },
			{ do: "get", key: usageKey },
		]);
		if (!read.ok) return refuse("unavailable", noAnswer);
		const [[name], [usage]] = read.value;
		if (name === undefined) return refuse("notFound", `file not found: ${path}`);
		const file = name.value as FileRecord;
		const used = (usage?.value as UsageRecord | undefined)?.bytes ?? file.bytes;
		const result = yield* store.transact({
			when: [unchangedKey(name.key, name), unchangedKey(usageKey, usage)],
			run: [
				{ do: "delete", key: name.key },
				{ do: "put", key: usageKey, value: { bytes: used - file.bytes } },
				toTrash(path, file),
			],
			otherwise: [],
		});
		if (!result.ok) return refuse("unavailable", `${noAnswer}; ${path} may or may not have been deleted`);
		if (result.value.held) return { ok: true, value: null };
	}
	return refuse("unavailable", `too many clients change this folder at the same time; ${path} was not deleted`);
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
