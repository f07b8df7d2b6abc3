/**
 * Handles uncaught errors in Electron's main process: logs the error, then quits gracefully so that the recordings are
 * closed. Runs on Electron's main thread.
 * @source Electron, lib/browser/init.ts (a listener replaces its default dialog); `--unhandled-rejections` is `warn`
 * there
 */
import { app, BrowserWindow, dialog } from "electron";
import type { SerialisedError } from "../../shared/errors.ts";
import type { ErrorLog } from "../run/error-log.ts";

const exitInternal = 70;
/** Longer than closing the recordings takes, unless something hangs. */
const shutdownTimeoutMs = 10_000;

export class FatalErrorHandler {
	readonly #log: ErrorLog;
	#firstError: SerialisedError | null = null;

	constructor(log: ErrorLog) {
		this.#log = log;
		for (const event of ["uncaughtException", "unhandledRejection"]) process.on(event, (error) => this.fail(error));
	}

	fail(error: unknown): void {
		const view = this.#log.toView(error);
		if (this.#firstError !== null) return;
		this.#firstError = view;
		setTimeout(() => app.exit(exitInternal), shutdownTimeoutMs).unref();
		// This quit cannot be cancelled, so no page may delay the closing of the recordings with a question.
		for (const window of BrowserWindow.getAllWindows()) window.destroy();
		app.quit();
	}

	/**
	 * Call after everything is closed. Exits, showing the error first if there was one. Does not use `app.quit()`, which
	 * Electron ignores in the microtasks of a prevented `will-quit` (electron/electron#33643).
	 */
	exit(): void {
		if (this.#firstError !== null) {
			const { message, kept, advice } = this.#firstError;
			dialog.showErrorBox(message, `Quorate has closed. ${kept}\n${advice}`);
		}
		app.exit(this.#firstError === null ? 0 : exitInternal);
	}
}
