/** Rebuilds out/ if the sources have changed. Used by every script that starts Quorate from a checkout. */
import { spawnSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import { isBuildFresh, isPageFresh, rootDirectory } from "./build-state.mjs";

/** An installed package has no sources. */
export const isCheckout = existsSync(join(rootDirectory, "src"));

/** @returns {boolean} false if the build failed; the error has been printed */
export function ensureBuilt({ needsPage = true } = {}) {
	if (!isCheckout || (isBuildFresh() && (!needsPage || isPageFresh()))) return true;
	const options = needsPage ? ["--if-stale"] : ["--if-stale", "--without-page"];
	// Build output goes to stderr, because stdout belongs to the command.
	return (
		spawnSync(process.execPath, [join(rootDirectory, "scripts", "build.ts"), ...options], {
			stdio: ["ignore", 2, 2],
		}).status === 0
	);
}
