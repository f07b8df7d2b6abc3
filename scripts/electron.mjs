/** Locates, downloads and runs the Electron binary. Falling back to a browser is the caller's job. */
import { spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { rootDirectory } from "./build-state.mjs";
import { fetchElectron } from "./fetch-electron.mjs";

const signals = /** @type {const} */ (["SIGINT", "SIGTERM", "SIGHUP"]);
/** How long Electron may take to show its window. QUORATE_WINDOW_SECONDS overrides it. */
const windowSecondsDefault = 30;

/** @returns {boolean} whether a window can be shown here */
export function hasDisplay() {
	return (
		process.platform === "win32" ||
		process.platform === "darwin" ||
		Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY)
	);
}

/** Path of the binary inside Electron's dist folder, by platform. */
const binaryNames = { darwin: "Electron.app/Contents/MacOS/Electron", win32: "electron.exe" };

/**
 * @param {string} folder root of the `electron` package
 * @returns {string | null} path of the binary, if installed
 */
function installedBinary(folder) {
	const overrideFolder = process.env.ELECTRON_OVERRIDE_DIST_PATH;
	const name =
		process.platform in binaryNames ? binaryNames[/** @type {"darwin" | "win32"} */ (process.platform)] : "electron";
	const pathFile = join(folder, "path.txt");
	const program = overrideFolder
		? join(overrideFolder, name)
		: existsSync(pathFile)
			? join(folder, "dist", readFileSync(pathFile, "utf8"))
			: null;
	return program !== null && existsSync(program) ? program : null;
}

/** @returns {string | null} root of the `electron` package; null without the development dependencies */
function findPackageFolder() {
	try {
		return dirname(createRequire(import.meta.url).resolve("electron/package.json"));
	} catch {
		return null;
	}
}

/** @returns {string | null} path of the Electron binary, if it needs no download */
export function findElectronBinary() {
	const folder = findPackageFolder();
	return folder === null ? null : installedBinary(folder);
}

/** The conventional exit code after SIGINT. */
export const exitInterrupted = 130;

/** Set by the first termination signal; nothing new is started afterwards. */
let isInterrupted = false;

/** @returns {boolean} whether a termination signal was received */
export const wasInterrupted = () => isInterrupted;

/**
 * Runs a child process and forwards termination signals to it.
 * @param {string} program
 * @param {readonly string[]} args
 * @param {import("node:child_process").SpawnOptions} options
 * @param {(child: import("node:child_process").ChildProcess, signal: NodeJS.Signals) => void} [requestQuit]
 * @returns {Promise<number | null>} the exit code; -1 if the spawn failed
 */
function runChild(program, args, options, requestQuit = (child, signal) => void child.kill(signal)) {
	const child = spawn(program, args, options);
	child.stdout?.pipe(process.stdout);
	child.stderr?.pipe(process.stderr);
	/** @param {NodeJS.Signals} signal */
	const forwardSignal = (signal) => {
		isInterrupted = true;
		requestQuit(child, signal);
	};
	for (const signal of signals) process.on(signal, forwardSignal);
	// Ctrl-C reaches the whole process group, and the child's exit can be reported before this process sees the signal
	// itself.
	child.on("exit", (code, signal) => {
		if (signal === "SIGINT" || code === exitInterrupted) isInterrupted = true;
	});
	return new Promise((resolve) => {
		/** @param {number | null} code */
		const finish = (code) => {
			for (const signal of signals) process.off(signal, forwardSignal);
			resolve(code);
		};
		// After an abort, the child still has to exit.
		child.once("error", ({ name }) => (name === "AbortError" ? undefined : finish(-1)));
		child.once("exit", finish);
	});
}

/** @returns {Promise<string | null>} path of the Electron binary, downloaded if necessary; null if unavailable */
export async function electronBinary() {
	const folder = findPackageFolder();
	if (folder === null) return null;
	const program = installedBinary(folder);
	if (program !== null || process.env.ELECTRON_SKIP_BINARY_DOWNLOAD) return program;
	process.stderr.write("quorate: fetching Electron's program; ELECTRON_SKIP_BINARY_DOWNLOAD=1 does without it\n");
	const interrupted = new AbortController();
	const interrupt = () => {
		isInterrupted = true;
		interrupted.abort();
	};
	for (const signal of signals) process.on(signal, interrupt);
	const failureReason = await fetchElectron(folder, { signal: interrupted.signal });
	for (const signal of signals) process.off(signal, interrupt);
	if (isInterrupted) return null;
	if (failureReason !== null) {
		process.stderr.write(`quorate: ${failureReason}\n`);
		return null;
	}
	await runChild(process.execPath, [join(folder, "install.js")], { stdio: ["ignore", "ignore", "inherit"] });
	return installedBinary(folder);
}

/** Also defined in src/main/desktop. */
const quitFlag = "--end-quorate";

/**
 * Platform-specific way to spawn and quit the desktop app. On Windows `kill` terminates at once and Ctrl-C reaches
 * every process of the console, so the app is detached from the console and a second instance asks it to quit.
 * @param {NodeJS.Platform} platform
 * @param {string} program
 * @returns {{ readonly options: import("node:child_process").SpawnOptions, readonly requestQuit?: () => void }}
 */
export function desktopLaunchConfig(platform, program) {
	// Electron-based editors set this variable, which would start Electron as plain Node.
	const { ELECTRON_RUN_AS_NODE: _, ...env } = process.env;
	if (platform !== "win32") return { options: { stdio: "inherit", env } };
	const detachedEnv = { ...env, ELECTRON_NO_ATTACH_CONSOLE: "1" };
	return {
		options: { stdio: ["ignore", "pipe", "pipe"], env: detachedEnv },
		requestQuit: () =>
			void spawn(program, [rootDirectory, quitFlag], { stdio: "ignore", env: detachedEnv, detached: true }).on(
				"error",
				() => {},
			),
	};
}

/**
 * @param {string} program
 * @param {readonly string[]} args passed to the app
 * @returns {Promise<string | null>} why the app showed no window; null if it did, or was not meant to
 */
export async function runDesktop(program, args) {
	const { QUORATE_WINDOW_SECONDS: givenSeconds = "" } = process.env;
	const limitSeconds = /^[1-9]\d{0,4}$/.test(givenSeconds) ? Number(givenSeconds) : windowSecondsDefault;
	const folder = mkdtempSync(join(tmpdir(), "quorate-start-"));
	// The app creates this file when it shows its first window; see src/main/desktop/window.ts.
	const shownFile = join(folder, "shown");
	const timedOut = new AbortController();
	const timer = setTimeout(() => (existsSync(shownFile) ? undefined : timedOut.abort()), limitSeconds * 1_000);
	const { options, requestQuit } = desktopLaunchConfig(process.platform, program);
	const env = { ...options.env, QUORATE_SHOWN_FILE: shownFile };
	// An app without a window has recorded nothing, and may not answer a request to quit.
	const spawnOptions = { ...options, env, signal: timedOut.signal, killSignal: /** @type {const} */ ("SIGKILL") };
	const code = await runChild(program, [rootDirectory, ...args], spawnOptions, requestQuit);
	clearTimeout(timer);
	const wasShown = existsSync(shownFile);
	rmSync(folder, { recursive: true, force: true });
	if (timedOut.signal.aborted && !isInterrupted) return `Electron showed no window within ${limitSeconds} s`;
	// A second instance passes its arguments to the first, and exits with 0.
	if (code !== 0 && !wasShown && !isInterrupted) return "Electron does not run here";
	process.exitCode = code ?? (isInterrupted ? 0 : 1);
	return null;
}
