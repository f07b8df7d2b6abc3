/** Stand-in for Electron's `app`: the application lifecycle, from the single-instance lock to quitting. */
import { EventEmitter } from "node:events";
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { assertNotReady, dataFolder, lifecycle, preventable, sendToTest } from "./channel.ts";
import { BrowserWindow, onWindowClosed, onWindowCreated } from "./windows.ts";

class App extends EventEmitter {
	isPackaged = true;
	readonly recent: string[] = [];
	#isQuitting = false;
	readonly #ready = Promise.withResolvers<void>();

	/**
	 * The test decides which instance is first, and forwards a second instance's arguments to it. Chromium adds its own
	 * switches to those arguments.
	 */
	requestSingleInstanceLock(): boolean {
		if (process.env.QUORATE_STAND_IN_SECOND === undefined) return true;
		const [program = "", ...args] = process.argv;
		sendToTest({
			kind: "secondInstance",
			args: [program, "--allow-file-access-from-files", ...args, "--original-process-start-time=1"],
			folder: process.cwd(),
		});
		return false;
	}

	enableSandbox(): void {
		assertNotReady("app.enableSandbox()");
		lifecycle.isSandboxed = true;
	}

	isReady(): boolean {
		return lifecycle.isReady;
	}

	whenReady(): Promise<void> {
		return this.#ready.promise;
	}

	/**
	 * Mimics Chromium, which installs signal handlers before `ready`. Earlier handlers never run again. Chromium's own
	 * handle one signal, so a second one kills the process. Handlers installed later replace them.
	 */
	#replaceSignals(): void {
		for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) {
			const hadEarlyListener = process.listenerCount(signal) > 0;
			process.removeAllListeners(signal);
			let isReplaced = false;
			const chromiumHandler = (): void => {
				if (isReplaced) return;
				process.off(signal, chromiumHandler);
				this.quit();
			};
			process.on(signal, chromiumHandler);
			process.on("newListener", (name) => {
				if (name === signal && !hadEarlyListener) isReplaced = true;
			});
		}
	}

	becomeReady(): void {
		this.#replaceSignals();
		lifecycle.isReady = true;
		this.#ready.resolve();
		this.emit("ready");
	}

	getVersion(): string {
		return "1.2.3";
	}

	getPath(name: string): string {
		const path = join(dataFolder, name);
		mkdirSync(path, { recursive: true });
		return path;
	}

	addRecentDocument(path: string): void {
		this.recent.push(path);
	}

	clearRecentDocuments(): void {
		this.recent.splice(0);
	}

	/**
	 * As in Electron: emits `before-quit`, closes the windows, emits `will-quit`, and exits unless either event was
	 * prevented.
	 */
	quit(): void {
		if (this.#isQuitting) return;
		const beforeQuit = preventable();
		this.emit("before-quit", beforeQuit.event);
		if (beforeQuit.isPrevented()) return;
		this.#isQuitting = true;
		for (const window of BrowserWindow.getAllWindows()) window.close();
		const willQuit = preventable();
		this.emit("will-quit", willQuit.event);
		this.#isQuitting = !willQuit.isPrevented();
		if (!this.#isQuitting) return;
		this.emit("quit", {}, 0);
		process.exit();
	}

	/** Exits without emitting events. */
	exit(code: number): void {
		process.exit(code);
	}

	/**
	 * Throws unless a listener calls `preventDefault`, because the OS would also open an unhandled file in another
	 * program.
	 */
	openFile(path: string): void {
		const { event, isPrevented } = preventable();
		this.emit("open-file", event, path);
		if (!isPrevented()) throw new Error(`no open-file listener handled ${path}`);
	}

	/** Simulates an OS shutdown. Returns whether the application asked to delay it. */
	shutDown(): boolean {
		const { event, isPrevented } = preventable();
		powerMonitor.emit("shutdown", event);
		for (const window of BrowserWindow.getAllWindows()) window.emit("query-session-end", event);
		return isPrevented();
	}

	onWindowClosed(): void {
		if (!this.#isQuitting && BrowserWindow.getAllWindows().length === 0) this.emit("window-all-closed");
	}
}

export const powerMonitor = new EventEmitter();
export const app = new App();
onWindowCreated((window) => app.emit("browser-window-created", {}, window));
onWindowClosed(() => app.onWindowClosed());
