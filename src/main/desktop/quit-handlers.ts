/**
 * Routes signals and system shutdown to `app.quit()`, so that the recordings are closed first. Runs on Electron's main
 * thread.
 * @source Electron, shell/browser/electron_browser_main_parts_posix.cc (signals); API of `app`: "before-quit" is not
 * emitted when Windows shuts down; API of `BrowserWindow`: "query-session-end"; API of `powerMonitor`: "shutdown"
 */
import { app, powerMonitor } from "electron";

/** Starting a second instance with this flag quits the first, because Windows has no catchable termination signal. */
export const quitFlag = "--end-quorate";

/**
 * Call only once the app is ready. During start-up Chromium installs its own signal handlers, which replace earlier
 * ones and let a second signal kill the process.
 */
export function installQuitHandlers(): void {
	for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"] as const) process.on(signal, () => app.quit());
	const quitGracefully = (event: { preventDefault(): void }): void => {
		event.preventDefault();
		app.quit();
	};
	// macOS and Linux. The listener's event parameter is documented, but missing from the types.
	powerMonitor.on("shutdown", quitGracefully as () => void);
	// Windows notifies each window.
	app.on("browser-window-created", (_event, window) => window.on("query-session-end", quitGracefully));
}
