/**
 * Creates the app's windows: sandboxed, context-isolated and unable to navigate away. Runs on Electron's main thread.
 */
import { join } from "node:path";
import { app, BrowserWindow, type FilesystemPermissionRequest, type Session } from "electron";
import type { ErrorLog } from "../run/error-log.ts";
import { confirmDiscard } from "./dialogs.ts";
import { pageUrl } from "./page-scheme.ts";

const reloadsMax = 5;

/** URL of the development server. A packaged app ignores the environment variable. */
function developmentUrl(): string | undefined {
	return app.isPackaged ? undefined : process.env.ELECTRON_RENDERER_URL;
}

export function isOurPage(url: string): boolean {
	const development = developmentUrl();
	return (
		url.startsWith(pageUrl) || (development !== undefined && URL.parse(url)?.origin === URL.parse(development)?.origin)
	);
}

/**
 * The page may write to the clipboard, for its copy buttons, and read a file that the user dropped, to reload an edited
 * lab.
 * @source Electron, file_system_access_permission_context.cc: the check handler decides every read through a file
 * handle
 */
function isPermitted(permission: string, url: string, details: object): boolean {
	const { fileAccessType, isDirectory } = details as Partial<FilesystemPermissionRequest>;
	const isFileRead = permission === "fileSystem" && fileAccessType === "readable" && isDirectory === false;
	return (isFileRead || permission === "clipboard-sanitized-write") && isOurPage(url.endsWith("/") ? url : `${url}/`);
}

/** Denies every other permission, such as camera, notifications and devices. */
function restrictPermissions(session: Session): void {
	session.setPermissionRequestHandler((_contents, permission, respond, details) =>
		respond(isPermitted(permission, details.requestingUrl, details)),
	);
	session.setPermissionCheckHandler((_contents, permission, origin, details) =>
		isPermitted(permission, origin, details),
	);
	session.setDevicePermissionHandler(() => false);
}

/** Reloads a crashed page, up to `reloadsMax` times. Its runs continue meanwhile. */
function reloadAfterCrash({ webContents }: BrowserWindow, errors: ErrorLog): void {
	let reloads = 0;
	webContents.on("render-process-gone", (_event, { reason }) => {
		if (reason === "clean-exit" || webContents.isDestroyed() || ++reloads > reloadsMax) return;
		errors.logUnexpected(new Error(`The page of the window has crashed (${reason}). It is loaded again.`));
		webContents.reload();
	});
}

export interface WindowOptions {
	readonly errors: ErrorLog;
	/** Called before anything is loaded. */
	onCreated(window: BrowserWindow): void;
}

export function openWindow({ errors, onCreated }: WindowOptions): BrowserWindow {
	const window = new BrowserWindow({
		width: 1280,
		height: 800,
		minWidth: 640,
		minHeight: 480,
		show: false,
		title: "Quorate",
		webPreferences: {
			preload: join(import.meta.dirname, "../preload/index.cjs"),
			contextIsolation: true,
			sandbox: true,
			nodeIntegration: false,
			webviewTag: false,
			spellcheck: false,
		},
	});
	const { webContents } = window;
	webContents.setWindowOpenHandler(() => ({ action: "deny" }));
	webContents.on("will-navigate", (event) => {
		// Allow a reload, which the page offers when it loses its connection.
		if (event.url !== (developmentUrl() ?? pageUrl)) event.preventDefault();
	});
	webContents.on("will-redirect", (event) => event.preventDefault());
	webContents.on("will-attach-webview", (event) => event.preventDefault());
	// The page has unsaved work. Preventing this event overrides its objection; otherwise the close, quit or reload ends.
	webContents.on("will-prevent-unload", (event) => {
		showWindow(window);
		if (confirmDiscard(window)) event.preventDefault();
	});
	restrictPermissions(webContents.session);
	reloadAfterCrash(window, errors);
	window.once("ready-to-show", () => window.show());
	onCreated(window);
	window.loadURL(developmentUrl() ?? pageUrl).catch(errors.logUnexpected);
	return window;
}

/** Brings a window to the front. */
export function showWindow(window: BrowserWindow): void {
	if (window.isMinimized()) window.restore();
	window.focus();
}
