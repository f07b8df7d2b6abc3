/**
 * Handles uncaught errors in Electron's main process: logs the error, then quits gracefully so that the recordings are
 * closed. Runs on Electron's main thread.
 * @source Electron, lib/browser/init.ts (a listener replaces its default dialog); `--unhandled-rejections` is `warn`
 * there
 */
import { app, dialog } from "electron";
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

	get hasFailed(): boolean {
		return this.#firstError !== null;
	}

	fail(error: unknown): void {
		const view = this.#log.toView(error);
		if (this.#firstError !== null) return;
		this.#firstError = view;
		setTimeout(() => app.exit(exitInternal), shutdownTimeoutMs).unref();
		app.quit();
	}

	/** Call after everything is closed. Exits, showing the error first if there was one. */
	exit(): void {
		if (this.#firstError === null) {
			app.quit();
			return;
		}
		const { message, kept, advice } = this.#firstError;
		dialog.showErrorBox(message, `Quorate has closed. ${kept}\n${advice}`);
		app.exit(exitInternal);
	}
}
