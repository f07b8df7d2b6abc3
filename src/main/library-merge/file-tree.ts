/** Stamps, compares and copies an item of a library, which is a file or a folder. Links are followed. */
import { createReadStream, readdirSync, statSync } from "node:fs";
import { mkdir, utimes, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { syncFolder } from "../files/durable-folder.ts";
import { hashFile, sha256Hex } from "../files/hash.ts";
import { statIfExists } from "../files/stat.ts";

/** Sorted paths relative to the item, with `/`. A file lists itself as "", and a missing item lists nothing. */
export function listFiles(item: string, path = ""): readonly string[] {
	const stats = statIfExists(join(item, path));
	if (stats?.isDirectory() !== true) return stats?.isFile() === true ? [path] : [];
	return readdirSync(join(item, path))
		.toSorted()
		.flatMap((name) => listFiles(item, path === "" ? name : `${path}/${name}`));
}

/** Changes whenever a file is written, and is the same for a copy that has kept its times. */
export function stampOf(item: string): string {
	const files = listFiles(item).map((path) => {
		const { size, mtimeMs } = statSync(join(item, path));
		return [path, size, Math.round(mtimeMs)];
	});
	return sha256Hex(JSON.stringify(files));
}

export async function haveSameContent(item: string, other: string): Promise<boolean> {
	const describe = (root: string): string =>
		JSON.stringify(listFiles(root).map((path) => [path, statSync(join(root, path)).size]));
	if (describe(item) !== describe(other)) return false;
	for (const path of listFiles(item))
		if ((await hashFile(join(item, path))) !== (await hashFile(join(other, path)))) return false;
	return true;
}

/** Keeps times and permissions. Unlike `fs.cp`, it syncs the copy, because the source is deleted afterwards. */
export async function copyDurably(source: string, target: string): Promise<void> {
	const stats = statIfExists(source);
	if (stats?.isDirectory() === true) {
		await mkdir(target, { mode: stats.mode | 0o700 });
		for (const name of readdirSync(source)) await copyDurably(join(source, name), join(target, name));
		await syncFolder(target);
	} else if (stats?.isFile() === true) {
		await writeFile(target, createReadStream(source), { flush: true, mode: stats.mode });
		await utimes(target, stats.atime, stats.mtime);
	}
}
