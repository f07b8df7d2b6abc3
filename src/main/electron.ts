/** Entry point of the desktop app: manages the process lifecycle. Runs on Electron's main thread and must not block. */

import { app } from "electron";
import { defaultLibraryFolder } from "./catalog/library-place.ts";
import { Desktop } from "./desktop/desktop.ts";
import { FatalErrorHandler } from "./desktop/fatal-error-handler.ts";
import { restoreNativeTheme } from "./desktop/native-theme.ts";
import { registerPageScheme } from "./desktop/page-scheme.ts";
import { installQuitHandlers, quitFlag } from "./desktop/quit-handlers.ts";
import { selfTestInElectron } from "./desktop/self-test-host.ts";
import { findFilesToOpen } from "./lab-service/library/session-files.ts";
import { openLibrary } from "./library-merge/open-library.ts";
import { ErrorLog } from "./run/error-log.ts";
import { findSelfTestFlag } from "./self-test/self-test.ts";
import { installSandbox } from "./threads/install-sandbox.ts";

function startApp(): void {
	const fatalErrors = new FatalErrorHandler(new ErrorLog(defaultLibraryFolder()));
	restoreNativeTheme();
	let desktop: Desktop | null = null;
	/** Files requested before the app was ready. */
	let pendingFiles: readonly string[] = findFilesToOpen(process.argv.slice(1), process.cwd());
	let isClosing = false;
	const open = (paths: readonly string[]): void => {
		if (desktop === null) pendingFiles = [...pendingFiles, ...paths];
		else void desktop.open(paths);
	};

	app.on("second-instance", (_event, args, folder) => {
		if (args.includes(quitFlag)) app.quit();
		else open(findFilesToOpen(args.slice(1), folder));
	});
	app.on("open-file", (event, path) => {
		event.preventDefault();
		open([path]);
	});
	app.on("activate", () => desktop?.show());
	app.on("window-all-closed", () => {
		// macOS apps stay in the dock without a window.
		if (process.platform !== "darwin") app.quit();
	});
	// Emitted once all windows have closed, so a quit that the user cancels leaves the lab service running.
	app.on("will-quit", (event) => {
		// Close open recordings before quitting.
		event.preventDefault();
		if (isClosing) return;
		isClosing = true;
		const closed = desktop?.close() ?? Promise.resolve();
		void closed.catch((error: unknown) => fatalErrors.fail(error)).then(() => fatalErrors.exit());
	});
	// Not awaited: Electron becomes ready only after this module has finished loading.
	void app.whenReady().then(async () => {
		installQuitHandlers();
		// Shares its library folder with the web host, so both list the same sessions.
		const { folder, notice, close } = await openLibrary();
		if (isClosing) return;
		app.on("quit", close);
		desktop = new Desktop({ libraryFolder: folder });
		if (notice !== undefined) desktop.service.pushFromHost("notice", notice);
		void desktop.open(pendingFiles);
	});
}

installSandbox();
registerPageScheme();
// Quorate needs no proxy, and looking for one can use the network.
app.commandLine.appendSwitch("no-proxy-server");
// Local storage has the backup of unfinished notes. Chromium limits its commits to about one a minute; with this
// switch, it commits after a second (`StorageAreaImpl::ComputeCommitDelay`).
app.commandLine.appendSwitch("enable-aggressive-domstorage-flushing");
// The AppImage passes this switch where the system forbids Chromium's sandbox, as Ubuntu 24.04 does. `enableSandbox`
// would remove it, and no page could start (Electron, `App::EnableSandbox` in electron_api_app.cc).
if (!app.commandLine.hasSwitch("no-sandbox")) app.enableSandbox();

const selfTestFlag = findSelfTestFlag(process.argv);
if (selfTestFlag !== undefined) void selfTestInElectron(selfTestFlag);
else if (app.requestSingleInstanceLock() && !process.argv.includes(quitFlag)) startApp();
else app.quit();
