/** Opens links in the user's browser or email program. Runs on Electron's main thread. */
import { join } from "node:path";
import { type BrowserWindow, shell } from "electron";
import { programFolder } from "../files/program-folder.ts";
import { listLinks } from "./built-in-links.ts";
import { confirmLink } from "./dialogs.ts";

/** Any other could start a program. */
const protocols = ["https:", "http:", "mailto:"];
const builtInFolders = ["resources/labs", "resources/lessons", "out/renderer/docs"];

let builtInLinks: Promise<ReadonlySet<string>> | undefined;

export async function openLink(window: BrowserWindow, address: string): Promise<void> {
	const url = URL.parse(address);
	if (url === null || !protocols.includes(url.protocol)) return;
	builtInLinks ??= listLinks(builtInFolders.map((folder) => join(programFolder(), folder)));
	const isBuiltIn = (await builtInLinks).has(url.href);
	if (isBuiltIn || (await confirmLink(window, url))) await shell.openExternal(url.href);
}
