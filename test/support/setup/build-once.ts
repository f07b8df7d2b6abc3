/**
 * Vitest global setup: rebuilds out/ if it is stale, because tests start threads and the CLI from it. Runs in the
 * runner's main process.
 */
import { spawnSync } from "node:child_process";
import { fileURLToPath } from "node:url";

export function setup(): void {
	const script = fileURLToPath(new URL("../../../scripts/build.ts", import.meta.url));
	const { status, stderr } = spawnSync(process.execPath, [script, "--if-stale", "--without-page"], {
		encoding: "utf8",
	});
	if (status !== 0) throw new Error(`building out/ failed:\n${stderr}`);
}
