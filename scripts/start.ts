/**
 * Opens the window in Electron if possible, otherwise in a browser, printing the reason. Arguments (session files) are
 * passed on. Ctrl-C stops every process.
 */
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { outDirectory } from "./build-state.mjs";
import { electronBinary, exitInterrupted, hasDisplay, runDesktop, wasInterrupted } from "./electron.ts";
import { ensureBuilt } from "./ensure-built.mjs";
import { exitWithNpm, restoreWorkingDirectory } from "./under-npm.mjs";

const exitInternal = 70;
const usage = `Usage: npm start -- [FILE...]

Opens Quorate's window, with the given sessions or labs. Without Electron or a display, it uses a browser.
For the command line and its options, type: node scripts/quorate.mjs --help
`;

restoreWorkingDirectory();
exitWithNpm();
/** Session paths are made absolute, because an Electron instance may already be running in another directory. */
const args = process.argv
	.slice(2)
	.map((arg) => (!/^(-|file:)/i.test(arg) && arg.toLowerCase().endsWith(".quorate") ? resolve(arg) : arg));

/** @param reason empty if the web host prints the reason itself */
async function openInBrowser(reason: string): Promise<void> {
	if (reason !== "") process.stderr.write(`quorate: ${reason}, so the window opens in a browser\n`);
	process.argv.splice(2, Infinity, ...args);
	await import(pathToFileURL(join(outDirectory, "main", "web.js")).href);
}

async function main(): Promise<void> {
	if (args.includes("--help") || args.includes("-h")) {
		process.stdout.write(usage);
		return;
	}
	if (!ensureBuilt()) {
		process.exitCode = exitInternal;
		return;
	}
	const program = hasDisplay() ? await electronBinary() : null;
	if (wasInterrupted()) process.exitCode = exitInterrupted;
	else if (!hasDisplay()) await openInBrowser("");
	else if (program === null) await openInBrowser("Electron's program cannot be had here");
	else {
		const failure = await runDesktop(program, args);
		if (failure !== null) await openInBrowser(failure);
	}
}

await main();
