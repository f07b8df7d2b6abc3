/**
 * Consistency check of the file system's metadata (file records, blocks and space usage) in the database once the
 * cluster is idle.
 */
import { folderOf } from "../../../src/os/files/names.ts";
import { type BlockRecord, type FileRecord, keys, type UsageRecord } from "../../../src/os/files/records.ts";
import { entriesWithPrefix, type ProbeEntries } from "./probe.ts";

/** Database key prefixes that the check needs. */
export const metadataPrefixes = [keys.names, keys.blocks, keys.opens, keys.trash, keys.usages];

/** Reports orphaned blocks, files with missing blocks, wrong usage counts, and leftover open or trash records. */
export function findInconsistencies(entries: ProbeEntries | null): readonly string[] {
	if (entries === null) return ["no database dump at the end"];
	const files = entriesWithPrefix<FileRecord>(entries, keys.names);
	const blocks = entriesWithPrefix<BlockRecord>(entries, keys.blocks);
	const problems = [keys.opens, keys.trash].flatMap((prefix) =>
		entriesWithPrefix(entries, prefix).map(([rest]) => `${prefix}${rest} was left behind`),
	);
	const usedBytes = new Map<string, number>();
	for (const [path, { id, bytes, blocks: count }] of files) {
		usedBytes.set(folderOf(path), (usedBytes.get(folderOf(path)) ?? 0) + bytes);
		const fileBlocks = blocks.filter(([block]) => block.startsWith(`${id}/`));
		const totalBytes = fileBlocks.reduce((sum, [, record]) => sum + record.bytes, 0);
		if (fileBlocks.length !== count || totalBytes !== bytes)
			problems.push(`${path} has ${fileBlocks.length} of ${count} blocks, and ${totalBytes} of ${bytes} bytes`);
	}
	const fileIds = new Set(files.map(([, { id }]) => id));
	for (const [block] of blocks)
		if (!fileIds.has(block.split("/")[0] as string)) problems.push(`block ${block} belongs to no file`);
	for (const [folder, { bytes }] of entriesWithPrefix<UsageRecord>(entries, keys.usages)) {
		if (bytes !== (usedBytes.get(folder) ?? 0))
			problems.push(
				`folder ${folder} has a recorded usage of ${bytes} bytes, but its files total ${usedBytes.get(folder) ?? 0}`,
			);
	}
	return problems;
}
