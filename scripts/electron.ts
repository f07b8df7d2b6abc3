/** Locates, downloads and runs the Electron binary. Falling back to a browser is the caller's job. */
import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { existsSync, mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { rootDirectory } from "./build-state.mjs";
import { proxyVariables } from "./proxy.ts";

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
/** How long Electron may take to show its window. QUORATE_WINDOW_SECONDS overrides it. */
const windowSecondsDefault = 30;
/** Enough for a slow line. Node gives up much sooner on a server that does not answer. */
const downloadTimeoutMs = 30 * 60_000;

export function hasDisplay(): boolean {
	return (
		process.platform === "win32" ||
		process.platform === "darwin" ||
		Boolean(process.env.DISPLAY || process.env.WAYLAND_DISPLAY)
	);
}

/** Path of the binary inside Electron's dist folder, by platform. */
const binaryNames: { readonly [platform: string]: string } = {
	darwin: "Electron.app/Contents/MacOS/Electron",
	win32: "electron.exe",
};

/**
 * @param folder root of the `electron` package
 * @returns path of the binary, if installed
 */
function installedBinary(folder: string): string | null {
	const overrideFolder = process.env.ELECTRON_OVERRIDE_DIST_PATH;
	const name = binaryNames[process.platform] ?? "electron";
	const pathFile = join(folder, "path.txt");
	const program = overrideFolder
		? join(overrideFolder, name)
		: existsSync(pathFile)
			? join(folder, "dist", readFileSync(pathFile, "utf8"))
			: null;
	return program !== null && existsSync(program) ? program : null;
}

/** @returns root of the `electron` package; null without the development dependencies */
function findPackageFolder(): string | null {
	try {
		return dirname(createRequire(import.meta.url).resolve("electron/package.json"));
	} catch {
		return null;
	}
}

/** @returns path of the Electron binary, if it needs no download */
export function findElectronBinary(): string | null {
	const folder = findPackageFolder();
	return folder === null ? null : installedBinary(folder);
}

/** The conventional exit code after SIGINT. */
export const exitInterrupted = 130;

/** Set by the first termination signal; nothing new is started afterwards. */
let isInterrupted = false;

export const wasInterrupted = (): boolean => isInterrupted;

/**
 * Runs a child process and forwards termination signals to it.
 * @returns the exit code; -1 if the spawn failed
 */
function runChild(
	program: string,
	args: readonly string[],
	options: SpawnOptions,
	requestQuit = (child: ChildProcess, signal: NodeJS.Signals): void => void child.kill(signal),
): Promise<number | null> {
	const child = spawn(program, args, options);
	child.stdout?.pipe(process.stdout);
	child.stderr?.pipe(process.stderr);
	const forwardSignal = (signal: NodeJS.Signals): void => {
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
		const finish = (code: number | null): void => {
			for (const signal of signals) process.off(signal, forwardSignal);
			resolve(code);
		};
		// After an abort, the child still has to exit.
		child.once("error", ({ name }) => (name === "AbortError" ? undefined : finish(-1)));
		child.once("exit", finish);
	});
}

/** @returns path of the Electron binary, downloaded if necessary; null if unavailable */
export async function electronBinary(): Promise<string | null> {
	const folder = findPackageFolder();
	if (folder === null) return null;
	const program = installedBinary(folder);
	if (program !== null || process.env.ELECTRON_SKIP_BINARY_DOWNLOAD) return program;
	process.stderr.write("quorate: fetching Electron's program; ELECTRON_SKIP_BINARY_DOWNLOAD=1 does without it\n");
	// The installer prints an error's stack, which without frames is one line.
	await runChild(process.execPath, ["--stack-trace-limit=0", join(folder, "install.js")], {
		stdio: ["ignore", "ignore", "inherit"],
		env: { ...process.env, ...proxyVariables() },
		timeout: downloadTimeoutMs,
	});
	return installedBinary(folder);
}

/** Also defined in src/main/desktop. */
const quitFlag = "--end-quorate";

/**
 * Platform-specific way to spawn and quit the desktop app. On Windows `kill` terminates at once and Ctrl-C reaches
 * every process of the console, so the app is detached from the console and a second instance asks it to quit.
 */
export function desktopLaunchConfig(
	platform: NodeJS.Platform,
	program: string,
): { readonly options: SpawnOptions; readonly requestQuit?: () => void } {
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
 * @param args passed to the app
 * @returns why the app showed no window; null if it did, or was not meant to
 */
export async function runDesktop(program: string, args: readonly string[]): Promise<string | null> {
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
	const spawnOptions = { ...options, env, signal: timedOut.signal, killSignal: "SIGKILL" as const };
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
