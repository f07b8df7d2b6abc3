/** Loads the WebAssembly modules that a worker needs to read and write session files. */
import { startSqlite } from "./node/better-sqlite3.ts";
import { readFileSync } from "./node/fs.ts";
import { join } from "./node/path.ts";
import { pageFiles, programRoot } from "./page-protocol.ts";
import { startZstd } from "./zstd.ts";

export async function startSessionStore(): Promise<void> {
	await Promise.all([
		startSqlite(readFileSync(join(programRoot, pageFiles.sqlite))),
		startZstd(readFileSync(join(programRoot, pageFiles.zstd))),
	]);
}
