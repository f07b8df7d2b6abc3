/**
 * Creates the app's windows: sandboxed, context-isolated and unable to navigate away. Runs on Electron's main thread.
 */

import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { app, BrowserWindow, clipboard, Menu, nativeImage, type Session, screen } from "electron";
import type { MenuActionId } from "../../contract/window-actions.ts";
import { programFolder } from "../files/program-folder.ts";
import type { ErrorLog } from "../run/error-log.ts";
import { confirmDiscard } from "./dialogs.ts";
import { openLink } from "./external-links.ts";
import { contextMenuTemplate, type ZoomDirection } from "./menu-template.ts";
import { pageUrl } from "./page-scheme.ts";
import { keepWindowSize, minimumSize, placeWindow, readWindowSize } from "./window-size.ts";

const reloadsMax = 5;
/** A page that lives this long is not in a loop of crashes. */
const stablePageMs = 60_000;
/** X11 limits the size of a window's properties. */
const iconPx = 128;
/** A level scales by 1.2, so the page ranges from 58% to 249%. */
const zoomLevels = { step: 0.5, min: -3, max: 5 } as const;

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

/** The page may write to the clipboard, for its copy buttons. */
function isPermitted(permission: string, url: string): boolean {
	return permission === "clipboard-sanitized-write" && isOurPage(url.endsWith("/") ? url : `${url}/`);
}

/** Keeps the session offline, and denies every other permission, such as camera, notifications and devices. */
export function restrictSession(session: Session): void {
	// Chromium downloads a dictionary for each language, even if no window checks spelling.
	session.setSpellCheckerLanguages([]);
	session.setSpellCheckerEnabled(false);
	session.setPermissionRequestHandler((_contents, permission, respond, details) =>
		respond(isPermitted(permission, details.requestingUrl)),
	);
	session.setPermissionCheckHandler((_contents, permission, origin) => isPermitted(permission, origin));
	session.setDevicePermissionHandler(() => false);
}

/** Reloads a crashed page, up to `reloadsMax` times in quick succession. Its runs continue meanwhile. */
function reloadAfterCrash({ webContents }: BrowserWindow, errors: ErrorLog): void {
	let reloads = 0;
	let lastCrashMs = 0;
	webContents.on("render-process-gone", (_event, { reason }) => {
		if (reason === "clean-exit") return;
		reloads = performance.now() - lastCrashMs > stablePageMs ? 1 : reloads + 1;
		lastCrashMs = performance.now();
		if (reloads > reloadsMax) return;
		errors.logUnexpected(new Error(`The page of the window has crashed (${reason}). It is loaded again.`));
		// In Electron 41, a reload during this event ends the whole application.
		setTimeout(() => {
			if (!webContents.isDestroyed()) webContents.reload();
		});
	});
}

/**
 * Resolves when the page can be shown. On Wayland a hidden window draws nothing, so `ready-to-show` may never come
 * (electron/electron#48859).
 */
function whenLoaded(window: BrowserWindow): Promise<void> {
	return new Promise((resolve) => {
		window.once("ready-to-show", () => resolve());
		window.webContents.once("did-finish-load", () => resolve());
	});
}

/** `npm start` opens a browser instead unless this file appears in time; see scripts/electron.ts. */
async function reportShown(): Promise<void> {
	const path = process.env.QUORATE_SHOWN_FILE;
	delete process.env.QUORATE_SHOWN_FILE;
	if (path !== undefined) await writeFile(path, "", { flag: "wx" });
}

/** The window is hidden, and maximising it would show it. */
function createWindow(previousWindow: BrowserWindow | null): {
	readonly window: BrowserWindow;
	readonly isMaximized: boolean;
} {
	const sizePath = join(app.getPath("userData"), "window.json");
	const size = readWindowSize(sizePath);
	const previous = previousWindow?.getNormalBounds();
	const { workArea } = previous === undefined ? screen.getPrimaryDisplay() : screen.getDisplayMatching(previous);
	const window = new BrowserWindow({
		...placeWindow(size, { workArea, previous }),
		...minimumSize,
		show: false,
		title: "Quorate",
		icon: nativeImage.createFromPath(join(programFolder(), "resources/icons/icon.png")).resize({ width: iconPx }),
		webPreferences: {
			preload: join(import.meta.dirname, "../preload/index.cjs"),
			contextIsolation: true,
			sandbox: true,
			nodeIntegration: false,
			webviewTag: false,
			spellcheck: false,
		},
	});
	keepWindowSize(sizePath, window);
	return { window, isMaximized: size.isMaximized && previous === undefined };
}

export function zoomWindow({ webContents }: BrowserWindow, direction: ZoomDirection): void {
	const { step, min, max } = zoomLevels;
	const current = webContents.getZoomLevel();
	const levels = { in: Math.min(max, current + step), out: Math.max(min, current - step), reset: 0 };
	webContents.setZoomLevel(levels[direction]);
}

export interface WindowOptions {
	readonly errors: ErrorLog;
	/** The window that the new one should not cover. */
	readonly previous: BrowserWindow | null;
	runAction(action: MenuActionId): void;
	listUnsavedWork(window: BrowserWindow): readonly string[];
	/** Called before anything is loaded. Resolves when the window's page has connected. */
	connect(window: BrowserWindow): Promise<void>;
}

/**
 * Resolves when the window is shown and its page has connected, which may be never. Electron also reports a load for an
 * error page, and for a page whose script has failed.
 */
export function openWindow({ errors, previous, connect, runAction, listUnsavedWork }: WindowOptions): Promise<void> {
	const { window, isMaximized } = createWindow(previous);
	const { webContents } = window;
	webContents.setWindowOpenHandler(({ url }) => {
		openLink(window, url).catch(errors.logUnexpected);
		return { action: "deny" };
	});
	webContents.on("will-navigate", (event) => {
		// Allow a reload, which the page offers when it loses its connection.
		if (event.url !== (developmentUrl() ?? pageUrl)) event.preventDefault();
	});
	webContents.on("will-redirect", (event) => event.preventDefault());
	webContents.on("will-attach-webview", (event) => event.preventDefault());
	// The page has unsaved work. Preventing this event overrides its objection; otherwise the close, quit or reload ends.
	webContents.on("will-prevent-unload", (event) => {
		showWindow(window);
		if (confirmDiscard(window, listUnsavedWork(window))) event.preventDefault();
	});
	webContents.on("context-menu", (_event, target) => {
		const template = contextMenuTemplate(target, { runAction, copyText: (text) => clipboard.writeText(text) });
		if (template.length > 0) Menu.buildFromTemplate(template).popup({ window, x: target.x, y: target.y });
	});
	webContents.on("zoom-changed", (_event, direction) => zoomWindow(window, direction));
	reloadAfterCrash(window, errors);
	const connected = connect(window);
	window.loadURL(developmentUrl() ?? pageUrl).catch(errors.logUnexpected);
	const shown = whenLoaded(window).then(() => {
		if (isMaximized) window.maximize();
		window.show();
	});
	return Promise.all([shown, connected]).then(() => reportShown().catch(errors.logUnexpected));
}

/** Brings a window to the front, even if it is still hidden. */
export function showWindow(window: BrowserWindow): void {
	if (window.isMinimized()) window.restore();
	window.show();
	window.focus();
}
