/**
 * The desktop app: connects the lab service to Electron's windows, menu and file dialogs. Runs on Electron's main
 * thread.
 */

import { join } from "node:path";
import { app, BrowserWindow, session as electronSession, Menu, shell } from "electron";
import type { Push } from "../../application/contract/pushes.ts";
import { LabService, type LabServiceOptions } from "../lab-service/lab-service.ts";
import { guardWorkerHeaps } from "../threads/heap-guard.ts";
import { DialogFolder } from "./dialog-folder.ts";
import { saveFile, showOpenDialog } from "./dialogs.ts";
import { ElectronWindows } from "./electron-windows.ts";
import { menuTemplate } from "./menu-template.ts";
import { servePage } from "./page-scheme.ts";
import { RecentFiles } from "./recent-files.ts";
import { isOurPage, openWindow, showWindow } from "./window.ts";

export class Desktop {
	readonly service: LabService;
	readonly #windows: ElectronWindows;
	#lastFocused: BrowserWindow | null = null;
	readonly #recent = new RecentFiles(join(app.getPath("userData"), "recent.json"));

	constructor(options: Omit<LabServiceOptions, "host">) {
		guardWorkerHeaps();
		const dialogFolder = new DialogFolder({
			listPath: join(app.getPath("userData"), "dialog-folders.json"),
			fallback: () => app.getPath("downloads"),
		});
		this.service = new LabService({
			host: {
				name: "electron",
				appVersion: app.getVersion(),
				saveFile: (file) => saveFile(file, dialogFolder),
				showOpenDialog: () => showOpenDialog(dialogFolder),
				trashFile: (path) => shell.trashItem(path),
			},
			...options,
		});
		this.#windows = new ElectronWindows(this.service, isOurPage);
		servePage(electronSession.defaultSession, join(import.meta.dirname, "../renderer"));
		this.#updateMenu();
	}

	/** Resolves when the window is shown and its page has connected, which may be never. */
	newWindow(): Promise<void> {
		return openWindow({
			errors: this.service.errors,
			connect: (window) => {
				window.on("focus", () => {
					this.#lastFocused = window;
				});
				return this.#windows.add(window.webContents);
			},
		});
	}

	/** Focuses the most recently used window, or opens one. */
	show(): void {
		const window = this.#activeWindow;
		if (window === null) void this.newWindow();
		else showWindow(window);
	}

	/** Opens files in the active window. */
	async open(paths: readonly string[]): Promise<void> {
		this.show();
		for (const path of paths) {
			try {
				this.#pushToActiveWindow("openFile", await this.service.openFile(path));
				app.addRecentDocument(path);
				this.#recent.add(path);
			} catch (error) {
				this.#recent.remove(path);
				this.#pushToActiveWindow("notice", {
					runId: null,
					tone: "warning",
					text: `${path} could not be opened.`,
					error: this.service.errors.toView(error),
				});
			}
		}
		if (paths.length > 0) this.#updateMenu();
	}

	/** The last focused window; no window has focus while the app is in the background. */
	get #activeWindow(): BrowserWindow | null {
		const last = this.#lastFocused;
		return last !== null && !last.isDestroyed() ? last : (BrowserWindow.getAllWindows()[0] ?? null);
	}

	/** Pushes to the active window only, so that an action is not executed by all windows. */
	#pushToActiveWindow<Name extends "openFile" | "menu" | "notice">(push: Name, content: Push<Name>): void {
		const window = this.#activeWindow;
		if (window === null || !this.#windows.push(window.webContents, push, content))
			this.service.pushFromHost(push, content);
	}

	#updateMenu(): void {
		const template = menuTemplate({
			isMac: process.platform === "darwin",
			recent: this.#recent.files,
			newWindow: () => void this.newWindow(),
			openFile: (path) => void this.open([path]),
			clearRecent: () => {
				app.clearRecentDocuments();
				this.#recent.clear();
				this.#updateMenu();
			},
			runAction: (action) => {
				// On macOS the menu is available without a window.
				if (BrowserWindow.getAllWindows().length === 0) void this.newWindow();
				this.#pushToActiveWindow("menu", { action });
			},
		});
		Menu.setApplicationMenu(Menu.buildFromTemplate(template));
	}

	close(): Promise<void> {
		return this.service.close();
	}
}
