/**
 * A user's computer for a desktop test: a home folder with a library and a profile, and on Linux a display. Starting
 * the application again on the same computer is a restart, or a second instance.
 */

import { chownSync, mkdirSync, mkdtempSync, realpathSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { onTestFinished } from "vitest";
import { findElectronBinary } from "../../../scripts/electron.ts";
import { required } from "../../../src/shared/errors.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { DesktopApp, type ElectronApi } from "./desktop-app.ts";
import { Display } from "./display.ts";
import { ElectronProcess, type ProcessOptions } from "./electron-process.ts";
import { waitUntil } from "./wait-until.ts";

export interface StartOptions {
	readonly args?: readonly string[];
	readonly env?: NodeJS.ProcessEnv;
	/** Default: the home folder. */
	readonly cwd?: string;
	/** The folder with the application's package.json. Default: the repository. */
	readonly root?: string;
	/** Shows the system's dialogs, for `xdotool` to answer. */
	readonly hasNativeDialogs?: boolean;
	/** Runs in the main process before the application loads. It cannot use outer variables. */
	readonly beforeStart?: (electron: ElectronApi) => void;
}

/** Variables that would tie the application to the developer's desktop, or change how it starts. */
const hiddenVariables = /^(XDG_|ELECTRON_|QUORATE_|NODE_|WAYLAND_|VITEST|CI$)/;
const nobodyId = 65_534;

/** @throws Error without Electron, because desktop tests are never skipped */
export function requireElectron(): string {
	const executable = findElectronBinary();
	if (executable === null) throw new Error("Electron is not installed. See docs/development/testing.md#desktop-tests");
	return executable;
}

export class Computer {
	readonly home = realpathSync(mkdtempSync(join(tmpdir(), "quorate-desktop-")));
	readonly library = this.file("Quorate");
	/** Electron's `userData`. */
	readonly profile = this.file("profile");
	readonly tempFolder = this.file("tmp");
	readonly #processes: ElectronProcess[] = [];
	#display: Display | undefined;

	/** For a suite, which must call `dispose`. */
	static async create(): Promise<Computer> {
		const computer = new Computer();
		mkdirSync(computer.tempFolder);
		const env = { ...computer.#env, XDG_CACHE_HOME: computer.file("window-manager") };
		if (process.platform === "linux") computer.#display = await Display.start(env);
		return computer;
	}

	/** A computer that is disposed of when the current test ends. */
	static async forTest(): Promise<Computer> {
		const computer = await Computer.create();
		onTestFinished(() => computer.dispose());
		return computer;
	}

	/** A path in the home folder. */
	file(name: string): string {
		return join(this.home, name);
	}

	/** Starts the application, and attaches its driver once the window has the focus. */
	async start(options: StartOptions = {}): Promise<DesktopApp> {
		const app = this.spawn(options);
		await app.waitForWindow();
		app.driver.attach(await app.windowPage(0));
		await app.page.emulateMedia({ reducedMotion: "reduce", colorScheme: null });
		await waitUntil(() => app.evaluate(({ BrowserWindow }) => BrowserWindow.getFocusedWindow()?.id));
		return app;
	}

	/** Starts the application without waiting for a window. */
	spawn({ root = rootDirectory, args = [], hasNativeDialogs, beforeStart, ...options }: StartOptions = {}): DesktopApp {
		const agentSettings = JSON.stringify({ hasNativeDialogs, beforeStart: beforeStart?.toString() });
		const app = new DesktopApp(
			this.#processOptions(requireElectron(), {
				...options,
				args: ["--require", join(import.meta.dirname, "main-agent.cjs"), root, ...args],
				env: { ...options.env, QUORATE_TEST_AGENT: agentSettings },
			}),
		);
		this.#processes.push(app);
		return app;
	}

	/** Starts a packaged application, whose fuses keep the agent out. If the tests run as root, it runs as `nobody`. */
	spawnPackaged(executable: string, startOptions: Pick<StartOptions, "args" | "env">): ElectronProcess {
		const options = this.#processOptions(executable, startOptions);
		const isRoot = process.getuid?.() === 0;
		if (isRoot) {
			for (const folder of [this.home, this.tempFolder, options.logFolder]) chownSync(folder, nobodyId, nobodyId);
		}
		const app = new ElectronProcess(isRoot ? { ...options, uid: nobodyId, gid: nobodyId } : options);
		this.#processes.push(app);
		return app;
	}

	/** Presses real keys, such as `ctrl+shift+z`. Playwright's key events never reach the menu's accelerators. */
	async pressKeys(...keys: readonly string[]): Promise<void> {
		await this.xdotool("key", ...keys);
	}

	/** @returns the command's output */
	xdotool(...args: readonly string[]): Promise<string> {
		return required(this.#display, "an X display").xdotool(args);
	}

	async dispose(): Promise<void> {
		for (const app of this.#processes) await app.dispose();
		await this.#display?.stop();
		rmSync(this.home, { recursive: true, force: true });
	}

	get #env(): NodeJS.ProcessEnv {
		const inherited = Object.entries(process.env).filter(([name]) => !hiddenVariables.test(name));
		return {
			...Object.fromEntries(inherited),
			HOME: this.home,
			TMPDIR: this.tempFolder,
			QUORATE_LIBRARY: this.library,
			DISPLAY: this.#display?.name,
			DBUS_SESSION_BUS_ADDRESS: "disabled:",
		};
	}

	#processOptions(executable: string, { args = [], env, cwd = this.home }: StartOptions): ProcessOptions {
		return {
			executable,
			args: [...args, `--user-data-dir=${this.profile}`],
			env: { ...this.#env, ...env },
			cwd,
			logFolder: mkdtempSync(this.file(".logs-")),
		};
	}
}
