/**
 * The `https` addresses in Quorate's own labs, lessons and manual. The address decides whether a link is built in,
 * because a user's file can claim to be any lab or lesson.
 */
import { readdir, readFile } from "node:fs/promises";
import { join } from "node:path";

/** An address may contain a pair of brackets, but not the one that closes a Markdown link. */
const addressPattern = /https:\/\/(?:[^\s"`<>()]|\([^\s()]*\))+/g;

/** @returns the addresses as `URL` normalises them */
export async function listLinks(folders: readonly string[]): Promise<ReadonlySet<string>> {
	const links = new Set<string>();
	for (const folder of folders) {
		const names = await readdir(folder, { recursive: true });
		for (const name of names.filter((candidate) => /\.(md|yaml)$/.test(candidate))) {
			const text = await readFile(join(folder, name), "utf8");
			for (const [address] of text.matchAll(addressPattern)) {
				const url = URL.parse(address.replace(/[.,;:]$/, ""));
				if (url !== null) links.add(url.href);
			}
		}
	}
	return links;
}
