/**
 * `npm run dev`: opens the window with hot reload of src/renderer, in Electron if it can run here, else in a browser.
 * Options: --browser (skip Electron), --no-open (only print the address).
 */
import { parseArgs } from "node:util";
import { electronBinary, hasDisplay, runDesktop, wasInterrupted } from "./electron.ts";
import { ensureBuilt } from "./ensure-built.mjs";
import { exitWithNpm } from "./under-npm.mjs";

const exitInternal = 70;
const { values: options } = parseArgs({
	options: { browser: { type: "boolean", default: false }, open: { type: "boolean", default: true } },
	allowNegative: true,
});

exitWithNpm();
// The main process and its threads run from out/.
if (!ensureBuilt()) process.exit(exitInternal);
// Imported late, so that missing packages are reported first.
const { serveToBrowser, startDevServer } = await import("./dev-server.ts");

/** @returns false if Electron cannot run here */
async function runInElectron(): Promise<boolean> {
	const program = hasDisplay() ? await electronBinary() : null;
	if (program === null) return false;
	const server = await startDevServer();
	process.env.ELECTRON_RENDERER_URL = `${server.origin}/`;
	const failure = await runDesktop(program, []).finally(server.close);
	if (failure !== null) process.stderr.write(`quorate: ${failure}, so the window opens in a browser\n`);
	return failure === null;
}

const ranInElectron = options.open && !options.browser && (await runInElectron());
if (!ranInElectron && !wasInterrupted()) await serveToBrowser(options);
