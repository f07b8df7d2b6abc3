/** Makes archives with the system's `tar`, which is independent of our reader. */
import { execFileSync } from "node:child_process";
import { mkdirSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { TempFolder } from "../temp-folder.ts";

/** @param files contents by path. All are executable. @returns a `.tar.gz` */
export function createTarball(files: { readonly [path: string]: string }): Buffer {
	const folder = new TempFolder();
	try {
		for (const [path, text] of Object.entries(files)) {
			mkdirSync(dirname(folder.file(path)), { recursive: true });
			writeFileSync(folder.file(path), text, { mode: 0o755 });
		}
		return execFileSync("tar", ["-czf", "-", ...Object.keys(files)], { cwd: folder.path });
	} finally {
		folder.remove();
	}
}
