/**
 * Runs the self-test in Electron. It has a profile of its own and takes no single-instance lock, so it works beside an
 * open Quorate. Runs on Electron's main thread.
 */
import { app, BrowserWindow, dialog } from "electron";
import { SelfTest, type SelfTestResult } from "../self-test/self-test.ts";
import { Desktop } from "./desktop.ts";
import { installQuitHandlers } from "./quit-handlers.ts";
import { showWindow } from "./window.ts";

/** The result closes by itself, so that a script that runs the test ends. */
const resultDurationMs = 30_000;

/** Printing is not enough when a shortcut or a file manager starts the application. */
function isOutputRead(): boolean {
	return process.stdout.isTTY || Boolean(process.env.CI);
}

function showResult({ exitCode, summary, details }: SelfTestResult): Promise<unknown> {
	const options = { type: exitCode === 0 ? "info" : "error", message: summary, detail: details } as const;
	const [window] = BrowserWindow.getAllWindows();
	if (window === undefined) return dialog.showMessageBox(options);
	// On macOS a message box blocks the process unless its parent is visible.
	showWindow(window);
	return dialog.showMessageBox(window, { ...options, signal: AbortSignal.timeout(resultDurationMs) });
}

/** Call before the app is ready. */
export async function selfTestInElectron(flag: string): Promise<void> {
	const test = new SelfTest(flag);
	app.setPath("userData", test.folder);
	const quitRequested = Promise.withResolvers<void>();
	let isQuitting = false;
	app.on("window-all-closed", () => app.quit());
	app.on("will-quit", (event) => {
		event.preventDefault();
		isQuitting = true;
		quitRequested.resolve();
		test.abort("The window was closed.");
	});
	const result = await test.run(async () => {
		await app.whenReady();
		installQuitHandlers();
		const desktop = new Desktop(test.serviceOptions);
		return { service: desktop.service, shown: desktop.newWindow(), close: () => desktop.close() };
	});
	try {
		if (app.isReady() && !isQuitting && !isOutputRead()) {
			const expired = new Promise((resolve) => setTimeout(resolve, resultDurationMs));
			await Promise.race([showResult(result), quitRequested.promise, expired]);
		}
	} finally {
		app.exit(result.exitCode);
	}
}
