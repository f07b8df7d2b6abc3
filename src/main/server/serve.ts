/**
 * Runs the web host until a signal arrives: prints its URL as the first line, optionally opens a browser, and shuts
 * down cleanly. Thread: main.
 */

import { defaultLibraryFolder } from "../catalog/library-place.ts";
import type { LabService } from "../lab-service/lab-service.ts";
import { ErrorLog } from "../run/error-log.ts";
import { hasDisplay, openBrowser } from "./browser.ts";
import { openWebLab, type WebLabOptions } from "./web-lab.ts";

export interface ServeOptions extends WebLabOptions {
	readonly open: boolean;
	/** Whether to exit when the app window is closed. A tab in the default browser cannot be tracked. */
	readonly exitsWithWindow: boolean;
	/** Absolute paths of session and lab files to open. */
	readonly files?: readonly string[];
	/** Writes to stdout. */
	print(line: string): void;
	/** Writes to stderr. */
	note(line: string): void;
}

const signals = ["SIGINT", "SIGTERM", "SIGHUP"] as const;
const exitInterrupted = 130;

const remoteAccessWarning = [
	"Other computers can open this address. It works for one browser only; then a new address is printed.",
	"Everyone who opens it can start and change runs, and read and delete your sessions. The connection is not encrypted: use a network that you trust.",
].join("\n");

const guestNote =
	"Other computers get neither “For teachers” nor your own lessons. To include those, use --with-answers.";

/** Longer than closing the recordings takes, unless something hangs. */
const shutdownTimeoutMs = 10_000;
const exitInternal = 70;

/**
 * Starts a graceful shutdown on the first signal. Further signals are ignored, because one Ctrl-C can arrive several
 * times, until `shutdownTimeoutMs` has passed; then they exit at once.
 */
function shutDownOnSignal(shutDown: () => void): void {
	let firstSignalMs = Number.POSITIVE_INFINITY;
	for (const signal of signals) {
		process.on(signal, () => {
			const nowMs = performance.now();
			if (nowMs - firstSignalMs > shutdownTimeoutMs) process.exit(exitInterrupted);
			firstSignalMs = Math.min(firstSignalMs, nowMs);
			shutDown();
		});
	}
}

/**
 * Logs an uncaught exception and starts a graceful shutdown, so that the recordings are closed.
 * @returns a getter for the first such exception
 */
function shutDownOnUncaughtError(log: ErrorLog, shutDown: () => void): () => unknown {
	let failure: unknown;
	process.removeAllListeners("uncaughtException");
	process.on("uncaughtException", (error) => {
		log.toView(error);
		if (failure !== undefined) return; // already shutting down
		failure = error;
		setTimeout(() => process.exit(exitInternal), shutdownTimeoutMs).unref();
		shutDown();
	});
	return () => failure;
}

/** Opens a file in all connected windows, or else in the first that connects. */
async function openFile(service: LabService, path: string): Promise<void> {
	try {
		service.pushFromHost("openFile", await service.openFile(path));
	} catch (error) {
		service.pushFromHost("notice", {
			runId: null,
			tone: "warning",
			text: `${path} could not be opened.`,
			error: service.errors.toView(error),
		});
	}
}

/** @throws QuorateError `usage` if the port is unavailable; also rethrows an uncaught exception after the shutdown */
export async function serve({
	open,
	exitsWithWindow,
	files = [],
	print,
	note,
	...options
}: ServeOptions): Promise<void> {
	const { promise: shutdownRequested, resolve: shutDown } = Promise.withResolvers<void>();
	shutDownOnSignal(shutDown);
	const getFailure = shutDownOnUncaughtError(new ErrorLog(options.libraryFolder ?? defaultLibraryFolder()), shutDown);
	const lab = await openWebLab({
		...options,
		onLogin: () =>
			lab.host.isLocal ? undefined : note(`This address was used. Address for the next browser: ${lab.host.url}`),
	});
	print(lab.host.url);
	if (!lab.host.isLocal) note(remoteAccessWarning);
	if (!lab.host.isLocal && options.withAnswers !== true) note(guestNote);
	const listener = {
		host: lab.host,
		onClosed: () => (exitsWithWindow ? shutDown() : undefined),
		onFailed: () => note("The browser did not start. Open the address above in a browser."),
	};
	const browser = open ? openBrowser(lab.host.url, listener) : null;
	if (browser !== null) lab.service.expectWindow();
	if (open && browser === null)
		note(`${hasDisplay() ? "No browser found" : "No display found"}. Open the address above in a browser.`);
	for (const file of files) await openFile(lab.service, file);
	await shutdownRequested;
	note("Quorate is closing. All runs are saved.");
	await Promise.all([browser?.close(), lab.close()]);
	if (getFailure() !== undefined) throw getFailure();
}
