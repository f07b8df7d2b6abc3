#!/usr/bin/env node
/**
 * The `quorate` command, also `npm run -s quorate -- ...`. In a checkout it first rebuilds a stale out/. The CLI then
 * runs in this process, so signals and exit codes need no forwarding. This file and its imports are JavaScript,
 * because Node strips no types under node_modules.
 */
import "./needed-node.mjs";
import module from "node:module";
import { join, sep } from "node:path";
import { pathToFileURL } from "node:url";
import { compileCacheDirectory, outDirectory, rootDirectory } from "./build-state.mjs";
import { ensureBuilt, isCheckout } from "./ensure-built.mjs";
import { exitWithNpm, restoreWorkingDirectory } from "./under-npm.mjs";

const cliPath = join(outDirectory, "main", "cli.js");

/** The CLI's exit code for internal errors. */
const exitInternal = 70;

/** npm and npx find Quorate only below the checkout, or below the project in whose node_modules it is. */
function isInsideProject() {
	const project = isCheckout ? rootDirectory : join(rootDirectory, "..", "..");
	return join(process.cwd(), sep).startsWith(join(project, sep));
}

/** The arguments with which a command may read the one-file page. Other commands do not wait for its build. */
const pageArgumentPattern = /^(serve|(--format=)?replay)$|\.html$/;

exitWithNpm();
if (ensureBuilt({ needsPage: process.argv.some((argument) => pageArgumentPattern.test(argument)) })) {
	restoreWorkingDirectory();
	process.argv[1] = cliPath;
	// Does nothing where the folder cannot be written. Worker threads find the cache through the variable.
	const { directory } = module.enableCompileCache(compileCacheDirectory);
	if (directory !== undefined) process.env.NODE_COMPILE_CACHE ??= compileCacheDirectory;
	if (!isInsideProject()) process.env.QUORATE_SCRIPT = join(rootDirectory, "scripts", "quorate.mjs");
	else if (!isCheckout && process.platform !== "win32") process.env.QUORATE_COMMAND ??= "npx quorate";
	await import(pathToFileURL(cliPath).href);
} else {
	process.exitCode = exitInternal;
}
