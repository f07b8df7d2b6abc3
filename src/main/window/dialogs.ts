/** Native dialogs: open, save, and the question about unsaved work. */

import { copyFile } from "node:fs/promises";
import { basename, extname, join } from "node:path";
import { BrowserWindow, dialog } from "electron";
import type { CallReply } from "../../application/contract/calls.ts";
import { fileExtensions } from "../../shared/text/file-kind.ts";
import { requireFileType } from "../files/file-type.ts";
import { changeWhenFree } from "../files/held-file.ts";
import type { Download } from "../lab-service/transfers/file-transfers.ts";
import type { DialogFolder } from "./dialog-folder.ts";

export async function showOpenDialog(folder: DialogFolder): Promise<string | null> {
	const options = {
		title: "Open File",
		defaultPath: await folder.find(),
		properties: ["openFile" as const],
		filters: [{ name: "Quorate files", extensions: fileExtensions.map((extension) => extension.slice(1)) }],
	};
	const window = BrowserWindow.getFocusedWindow();
	const { canceled, filePaths } = await (window === null
		? dialog.showOpenDialog(options)
		: dialog.showOpenDialog(window, options));
	const [path] = filePaths;
	if (canceled || path === undefined) return null;
	folder.rememberFile(path);
	return path;
}

/**
 * Blocks the main thread until the user answers, because Electron decides an unload when the event's listener returns.
 * Runs and recordings continue on their own threads.
 */
export function confirmDiscard(window: BrowserWindow): boolean {
	const buttons = ["Discard", "Cancel"];
	const cancelId = buttons.indexOf("Cancel");
	const choice = dialog.showMessageBoxSync(window, {
		type: "warning",
		message: "Discard your unsaved work?",
		detail: "Your latest work in this window is not saved yet.",
		buttons,
		cancelId,
		defaultId: cancelId,
		noLink: true,
	});
	return choice !== cancelId;
}

export async function saveFile({ path, name }: Download, folder: DialogFolder): Promise<CallReply<"files.save">> {
	const extension = extname(name).slice(1);
	const options = {
		defaultPath: join(await folder.find(), name),
		...(extension === "" ? {} : { filters: [{ name: extension.toUpperCase(), extensions: [extension] }] }),
	};
	const window = BrowserWindow.getFocusedWindow();
	const { canceled, filePath } = await (window === null
		? dialog.showSaveDialog(options)
		: dialog.showSaveDialog(window, options));
	if (canceled || filePath === "") return { kind: "cancelled" };
	folder.rememberFile(filePath);
	if (extension !== "") requireFileType(filePath, extension);
	await changeWhenFree(filePath, () => copyFile(path, filePath));
	return { kind: "saved", name: basename(filePath) };
}
