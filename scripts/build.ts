/**
 * Builds out/ with electron-vite. Output is staged and then renamed file by file, so a program running from out/ never
 * sees a partial or missing file. A lock file makes concurrent commands share one build.
 * Options: --if-stale (skip when out/ is current), --if-possible (skip when the build tools are not installed, as after
 * `npm ci --omit=dev`), --without-page (leave out quorate.html, which takes as long as the rest), --verbose.
 */
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, unlinkSync, writeFileSync } from "node:fs";
import { dirname, join, relative } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import {
	compileCacheDirectory,
	hasBuildTools,
	isBuildFresh,
	isPageFresh,
	missingPackagesMessage,
	outDirectory,
	pageFile,
	rootDirectory,
	sourceFingerprint,
	stampPathOf,
} from "./build-state.mjs";
import { writeNotices } from "./third-party-notices.ts";
import { isAlive } from "./under-npm.mjs";

const options = new Set(process.argv.slice(2));
const lockPath = join(outDirectory, ".building");
const stagingDirectory = join(outDirectory, `.next-${process.pid}`);
const pollMs = 50;
/** A build takes seconds, so an older lock is stale even if its pid has been reused. */
const lockAgeMsMax = 120_000;

/** Waits for the build lock, breaking it if its owner has died. */
async function acquireLock(): Promise<void> {
	mkdirSync(outDirectory, { recursive: true });
	for (;;) {
		try {
			writeFileSync(lockPath, String(process.pid), { flag: "wx" });
			return;
		} catch (error) {
			if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
		}
		await sleep(pollMs);
		try {
			const ownerPid = Number(readFileSync(lockPath, "utf8"));
			const ageMs = Date.now() - statSync(lockPath).mtimeMs;
			if ((ownerPid > 0 && !isAlive(ownerPid)) || ageMs > lockAgeMsMax) unlinkSync(lockPath);
		} catch {
			// the owner has just released the lock: retry
		}
	}
}

function filesUnder(directory: string): readonly string[] {
	return readdirSync(directory, { recursive: true, withFileTypes: true })
		.filter((entry) => entry.isFile())
		.map((entry) => relative(directory, join(entry.parentPath, entry.name)));
}

/** Moves the staged files into out/, then deletes outputs that the build no longer produces. */
function publish(): void {
	const built = filesUnder(stagingDirectory);
	for (const path of built) {
		mkdirSync(dirname(join(outDirectory, path)), { recursive: true });
		renameSync(join(stagingDirectory, path), join(outDirectory, path));
	}
	const builtPaths = new Set(built);
	for (const path of filesUnder(outDirectory)) {
		if (/^(main|preload|renderer)[/\\]/.test(path) && !builtPaths.has(path))
			rmSync(join(outDirectory, path), { force: true });
	}
}

/** Removes the staging directories of killed builds. Requires the lock. */
function removeAbandonedStaging(): void {
	for (const name of readdirSync(outDirectory))
		if (name.startsWith(".next-")) rmSync(join(outDirectory, name), { recursive: true, force: true });
}

async function buildIntoOut(): Promise<void> {
	removeAbandonedStaging();
	const { build } = await import("electron-vite");
	const fingerprint = sourceFingerprint();
	await build({ logLevel: options.has("--verbose") ? "info" : "warn", build: { outDir: stagingDirectory } });
	writeNotices(stagingDirectory);
	rmSync(pageFile, { force: true });
	publish();
	// Entries are named after files, and each build has new file names.
	rmSync(compileCacheDirectory, { recursive: true, force: true });
	writeFileSync(stampPathOf(), `${JSON.stringify({ fingerprint })}\n`);
}

async function buildPage(): Promise<void> {
	const { packPage } = await import("./one-file/pack.ts");
	const stagedPath = join(stagingDirectory, "quorate.html");
	mkdirSync(stagingDirectory, { recursive: true });
	writeFileSync(stagedPath, await packPage());
	renameSync(stagedPath, pageFile);
}

const needsBuild = (): boolean => !options.has("--if-stale") || !isBuildFresh();
const needsPage = (): boolean => !options.has("--without-page") && !isPageFresh();

async function main(): Promise<void> {
	process.chdir(rootDirectory);
	// Under Vitest, Vite would otherwise bundle the development build of React.
	process.env.NODE_ENV = "production";
	if (!needsBuild() && !needsPage()) return;
	if (!hasBuildTools()) {
		if (!options.has("--if-possible")) process.exitCode = 1;
		process.stderr.write(
			options.has("--if-possible")
				? "quorate: not built, because the development packages are not installed\n"
				: missingPackagesMessage,
		);
		return;
	}
	await acquireLock();
	try {
		if (needsBuild()) await buildIntoOut();
		if (needsPage()) await buildPage();
	} finally {
		rmSync(stagingDirectory, { recursive: true, force: true });
		rmSync(lockPath, { force: true });
	}
}

main().catch((error: Error) => {
	process.stderr.write(`quorate: the build failed: ${error.message}\n`);
	process.exitCode = 1;
});
