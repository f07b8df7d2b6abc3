/** Native dialogs: open, save, and the questions before something is lost or leaves Quorate. */

import { basename, dirname, extname, join } from "node:path";
import {
	type BrowserWindow,
	dialog,
	type MessageBoxOptions,
	type OpenDialogOptions,
	type SaveDialogOptions,
} from "electron";
import type { PickOptions } from "../../contract/desktop-calls.ts";
import type { SaveProposal } from "../lab-service/transfers/host-capabilities.ts";
import type { DialogFolder } from "./dialog-folder.ts";

const allFiles = { name: "All files", extensions: ["*"] };
const openProperties = {
	file: ["openFile"],
	files: ["openFile", "multiSelections"],
	folder: ["openDirectory"],
} as const;

const confirmId = 0;
const cancelId = 1;
const listedWorkMax = 8;
const shownAddressCharsMax = 300;

/** Enter and Escape both cancel. */
function question(confirmLabel: string, texts: Pick<MessageBoxOptions, "message" | "detail">): MessageBoxOptions {
	return {
		...texts,
		type: "warning",
		title: "Quorate",
		buttons: [confirmLabel, "Cancel"],
		cancelId,
		defaultId: cancelId,
		noLink: true,
	};
}

/** Each dialog is modal to a window, and counts as cancelled if there is none. */
export class FileDialogs {
	readonly #folder: DialogFolder;
	readonly #findWindow: () => BrowserWindow | null;

	constructor(folder: DialogFolder, findWindow: () => BrowserWindow | null) {
		this.#folder = folder;
		this.#findWindow = findWindow;
	}

	/** @returns no path if the user cancels */
	async open({ title, target, extensions }: PickOptions): Promise<readonly string[]> {
		const supported = { name: "Supported files", extensions: extensions.map((extension) => extension.slice(1)) };
		const options: OpenDialogOptions = {
			title,
			defaultPath: await this.#folder.find(),
			properties: [...openProperties[target]],
			filters: extensions.length === 0 ? [] : [supported, allFiles],
		};
		const window = this.#findWindow();
		if (window === null) return [];
		const { canceled, filePaths } = await dialog.showOpenDialog(window, options);
		if (canceled || filePaths[0] === undefined) return [];
		this.#folder.rememberFile(filePaths[0]);
		return filePaths;
	}

	async save({ name, folder, title = "Save As" }: SaveProposal): Promise<string | null> {
		const extension = extname(name).slice(1);
		const options: SaveDialogOptions = {
			title,
			defaultPath: join(await this.#folder.find(folder), name),
			properties: ["createDirectory", "showOverwriteConfirmation"],
			filters: extension === "" ? [] : [{ name: `.${extension} files`, extensions: [extension] }],
		};
		const window = this.#findWindow();
		if (window === null) return null;
		const { canceled, filePath } = await dialog.showSaveDialog(window, options);
		if (canceled || filePath === "") return null;
		this.#folder.rememberFile(filePath);
		return filePath;
	}

	async confirmReplace(path: string): Promise<boolean> {
		const window = this.#findWindow();
		if (window === null) return false;
		const options = question("Replace", {
			message: `Replace “${basename(path)}”?`,
			detail: `There is already a file with this name in ${dirname(path)}. Its contents will be lost.`,
		});
		return (await dialog.showMessageBox(window, options)).response === confirmId;
	}
}

/**
 * Blocks the main thread until the user answers, because Electron decides an unload when the event's listener returns.
 * Runs and recordings continue on their own threads.
 */
export function confirmDiscard(window: BrowserWindow, unsavedWork: readonly string[]): boolean {
	const lines = unsavedWork.slice(0, listedWorkMax).map((name) => `• ${name}`);
	if (unsavedWork.length > listedWorkMax) lines.push(`and ${unsavedWork.length - listedWorkMax} more`);
	const options = question("Discard", { message: "Discard your unsaved work?", detail: lines.join("\n") });
	return dialog.showMessageBoxSync(window, options) === confirmId;
}

export async function confirmLink(window: BrowserWindow, { href, protocol, host }: URL): Promise<boolean> {
	const address = href.length > shownAddressCharsMax ? `${href.slice(0, shownAddressCharsMax)}…` : href;
	const options = question("Open", {
		message: protocol === "mailto:" ? "Open this link in your email program?" : `Open ${host} in your browser?`,
		detail: `This link is not part of Quorate. Open it only if you trust the file that it comes from.\n\n${address}`,
	});
	return (await dialog.showMessageBox(window, options)).response === confirmId;
}
