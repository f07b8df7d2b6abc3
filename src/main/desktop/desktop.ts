/**
 * The desktop app: connects the lab service to Electron's windows, menu and file dialogs. Runs on Electron's main
 * thread.
 */

import { basename, join } from "node:path";
import { app, BrowserWindow, session as electronSession, Menu, shell } from "electron";
import type { Push } from "../../contract/pushes.ts";
import type { MenuActionId } from "../../contract/window-actions.ts";
import { fileExtensions } from "../../shared/text/file-kind.ts";
import { removeSync } from "../files/held-file.ts";
import { emptyReply } from "../lab-service/connection/call-handlers.ts";
import type { Owner } from "../lab-service/connection/connection.ts";
import { LabService, type LabServiceOptions } from "../lab-service/lab-service.ts";
import type { DesktopHost } from "../lab-service/transfers/host-capabilities.ts";
import { guardWorkerHeaps } from "../threads/heap-guard.ts";
import { DialogFolder } from "./dialog-folder.ts";
import { FileDialogs } from "./dialogs.ts";
import { ElectronWindows } from "./electron-windows.ts";
import { enabledItems, menuTemplate } from "./menu-template.ts";
import { setNativeTheme } from "./native-theme.ts";
import { servePage } from "./page-scheme.ts";
import { PdfPrinter } from "./pdf-printer.ts";
import { PickedFiles } from "./picked-files.ts";
import { RecentFiles } from "./recent-files.ts";
import { isOurPage, openWindow, restrictSession, showWindow, zoomWindow } from "./window.ts";

const recentListPath = (owner: Owner): string =>
	join(app.getPath("userData"), owner === null ? "recent.json" : `recent-${owner}.json`);

export class Desktop {
	readonly service: LabService;
	readonly #windows: ElectronWindows;
	#lastFocused: BrowserWindow | null = null;
	readonly #recentByOwner = new Map<Owner, RecentFiles>();
	/** The learner whose recent files the menu shows. */
	#menuOwner: Owner = null;
	readonly #picked = new PickedFiles((path) => this.service.documents.locateForReading(path));

	constructor(options: Omit<LabServiceOptions, "host">) {
		guardWorkerHeaps();
		restrictSession(electronSession.defaultSession);
		this.service = new LabService({
			host: {
				name: "electron",
				appVersion: app.getVersion(),
				desktop: this.#createHost(),
				trashFile: (path) => shell.trashItem(path),
				onOwnerChanged: () => this.#followActivePage(),
				forgetOwner: (owner) => {
					this.#recentByOwner.delete(owner);
					removeSync(recentListPath(owner));
				},
			},
			...options,
		});
		this.service.expectWindow();
		this.#windows = new ElectronWindows(this.service, isOurPage, {
			onFileDropped: (contents, path) => {
				// A drop does not focus its window.
				this.#lastFocused = BrowserWindow.fromWebContents(contents);
				void this.open([path]);
			},
			onStateChange: () => this.#followActivePage(),
		});
		servePage(electronSession.defaultSession, join(import.meta.dirname, "../renderer"), this.#picked);
		this.#updateMenu();
	}

	/** Resolves when the window is shown and its page has connected, which may be never. */
	newWindow(): Promise<void> {
		return openWindow({
			errors: this.service.errors,
			previous: this.#activeWindow,
			runAction: (action) => this.#runAction(action),
			listUnsavedWork: ({ webContents }) => this.#windows.unsavedWorkOf(webContents),
			connect: (window) => {
				window.on("focus", () => {
					this.#lastFocused = window;
					this.#followActivePage();
				});
				window.on("closed", () => this.#followActivePage());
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
		const owner = this.#activeOwner;
		for (const path of paths) {
			try {
				this.#pushToActiveWindow("openFile", await this.service.openFile(path, owner));
			} catch (error) {
				this.#recentOf(owner).remove(path);
				this.#updateMenu();
				const view = this.service.errors.toView(error);
				const text = `${basename(path)} could not be opened. ${view.message}`;
				this.#pushToActiveWindow("notice", { runId: null, tone: "warning", text, error: view });
			}
		}
	}

	/** The last focused window; no window has focus while the app is in the background. */
	get #activeWindow(): BrowserWindow | null {
		const last = this.#lastFocused;
		return last !== null && !last.isDestroyed() ? last : (BrowserWindow.getAllWindows()[0] ?? null);
	}

	get #activeOwner(): Owner {
		const window = this.#activeWindow;
		return window === null ? null : this.#windows.ownerOf(window.webContents);
	}

	#recentOf(owner: Owner): RecentFiles {
		const recent = this.#recentByOwner.get(owner) ?? new RecentFiles(recentListPath(owner));
		this.#recentByOwner.set(owner, recent);
		return recent;
	}

	/** Pushes to the active window only, so that an action is not executed by all windows. */
	#pushToActiveWindow<Name extends "openFile" | "menu" | "notice">(push: Name, content: Push<Name>): void {
		const window = this.#activeWindow;
		if (window === null || !this.#windows.push(window.webContents, push, content))
			this.service.pushFromHost(push, content);
	}

	#updateMenu(): void {
		const owner = this.#activeOwner;
		this.#menuOwner = owner;
		const template = menuTemplate({
			platform: process.platform,
			recent: this.#recentOf(owner).files,
			isRecentPrivate: owner !== null,
			newWindow: () => void this.newWindow(),
			openFile: (path) => void this.open([path]),
			clearRecent: () => {
				if (owner === null) app.clearRecentDocuments();
				this.#recentOf(owner).clear();
				this.#updateMenu();
			},
			runAction: (action) => this.#runAction(action),
			zoom: (direction) => {
				if (this.#activeWindow !== null) zoomWindow(this.#activeWindow, direction);
			},
		});
		Menu.setApplicationMenu(Menu.buildFromTemplate(template));
		this.#followActivePage();
	}

	#runAction(action: MenuActionId): void {
		// On macOS the menu is available without a window.
		if (BrowserWindow.getAllWindows().length === 0) void this.newWindow();
		this.#pushToActiveWindow("menu", { action });
	}

	/** Changes the items in place, because a new menu would close an open one. */
	#followActivePage(): void {
		if (this.#activeOwner !== this.#menuOwner) {
			this.#updateMenu();
			return;
		}
		const window = this.#activeWindow;
		const page = window === null ? null : this.#windows.stateOf(window.webContents);
		const menu = Menu.getApplicationMenu();
		for (const [id, isEnabled] of enabledItems(page, process.platform)) {
			const item = menu?.getMenuItemById(id);
			if (item != null) item.enabled = isEnabled;
		}
		if (page !== null) setNativeTheme(page.theme);
	}

	#createHost(): DesktopHost {
		const folder = new DialogFolder({
			listPath: join(app.getPath("userData"), "dialog-folders.json"),
			fallback: () => app.getPath("downloads"),
		});
		const dialogs = new FileDialogs(folder, () => this.#activeWindow);
		const printer = new PdfPrinter();
		const savedPaths = new Set<string>();
		return {
			showOpenDialog: async () => {
				const [path] = await dialogs.open({ title: "Open File", target: "file", extensions: fileExtensions });
				return path ?? null;
			},
			showSaveDialog: (proposal) => dialogs.save(proposal),
			// On Linux, it depends on the desktop: GTK's dialog ignores `showOverwriteConfirmation` in Electron 41.
			asksBeforeReplacing: process.platform !== "linux",
			confirmReplace: (path) => dialogs.confirmReplace(path),
			onDocumentUsed: (path, owner) => {
				// The system shows its list to every learner.
				if (owner === null) app.addRecentDocument(path);
				const recent = this.#recentOf(owner);
				if (recent.files[0] === path) return;
				recent.add(path);
				this.#updateMenu();
			},
			onFileSaved: (path) => savedPaths.add(path),
			printToPdf: (html, signal) => printer.print(html, signal),
			handlers: {
				"desktop.setPageState": (state, connection) => emptyReply(this.#windows.setState(connection, state)),
				"desktop.pickFiles": async (options) => ({ files: await this.#picked.offer(await dialogs.open(options)) }),
				"desktop.showInFolder": ({ path }) => {
					if (savedPaths.has(path)) shell.showItemInFolder(path);
					return {};
				},
			},
		};
	}

	close(): Promise<void> {
		return this.service.close();
	}
}
