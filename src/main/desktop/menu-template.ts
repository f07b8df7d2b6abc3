/** The desktop app's menus, built from the window's action table and Electron's roles. */

import { basename, dirname, sep } from "node:path";
import type { ContextMenuParams, MenuItemConstructorOptions } from "electron";
import type { PageState } from "../../contract/desktop-calls.ts";
import { type MenuActionId, type MenuEntry, menuActions, menuEntries } from "../../contract/window-actions.ts";

type TextRole = "cut" | "copy" | "paste" | "pasteAndMatchStyle" | "delete" | "selectAll";
export type ZoomDirection = "in" | "out" | "reset";

export interface MenuActions {
	readonly platform: NodeJS.Platform;
	/** Recently opened files, newest first. */
	readonly recent: readonly string[];
	/** They are one learner's, so the system does not know them. */
	readonly isRecentPrivate?: boolean;
	newWindow(): void;
	openFile(path: string): void;
	clearRecent(): void;
	zoom(direction: ZoomDirection): void;
	runAction(action: MenuActionId): void;
}

/** Adds as many of the file's innermost folders as tell it from the other files of that name. */
function recentLabel(path: string, recent: readonly string[]): string {
	const name = basename(path);
	const namesakes = recent.filter((other) => other !== path && basename(other) === name);
	if (namesakes.length === 0) return name;
	const foldersOf = (file: string, count: number): string => dirname(file).split(sep).slice(-count).join(sep);
	const isAmbiguous = (count: number): boolean =>
		namesakes.some((other) => foldersOf(other, count) === foldersOf(path, count));
	let count = 1;
	while (count < path.split(sep).length && isAmbiguous(count)) count++;
	return `${name} (${foldersOf(path, count) || sep})`;
}

/** macOS maintains the list of recent files itself. */
function recentMenu({
	platform,
	recent,
	isRecentPrivate = false,
	openFile,
	clearRecent,
}: MenuActions): MenuItemConstructorOptions {
	if (platform === "darwin" && !isRecentPrivate)
		return { role: "recentDocuments", submenu: [{ role: "clearRecentDocuments" }] };
	if (recent.length === 0) return { label: "Open Recent", enabled: false, submenu: [] };
	return {
		label: "Open Recent",
		submenu: [
			// Escape "&", which marks an access key.
			...recent.map((path) => ({
				label: recentLabel(path, recent).replaceAll("&", "&&"),
				click: () => openFile(path),
			})),
			{ type: "separator" },
			{ label: "Clear List", click: clearRecent },
		],
	};
}

const separator: MenuItemConstructorOptions = { type: "separator" };

function actionItem(id: MenuActionId, { platform, runAction }: MenuActions): MenuItemConstructorOptions {
	const { menu } = menuEntries.find((entry) => entry.id === id) as (typeof menuEntries)[number];
	const { title, accelerator, windowsAccelerator = accelerator }: MenuEntry = menu;
	const shortcut = platform === "win32" ? windowsAccelerator : accelerator;
	return { id, label: title, click: () => runAction(id), ...(shortcut === undefined ? {} : { accelerator: shortcut }) };
}

/** An item has only one accelerator, so each further one needs a hidden item. */
function withKeys(label: string, keys: readonly string[], click: () => void): MenuItemConstructorOptions[] {
	return keys.map((key, index) => ({ label, accelerator: `CmdOrCtrl+${key}`, visible: index === 0, click }));
}

/** Undo and Redo are not roles, because the page decides whether they apply to a text, an editor or the run. */
function editItems(actions: MenuActions): MenuItemConstructorOptions[] {
	const undo = actionItem("undo", actions);
	const history = [undo, actionItem("redo", actions), separator];
	const roles = (...names: readonly TextRole[]): MenuItemConstructorOptions[] =>
		names.map((role) => ({ id: role, role }));
	if (actions.platform !== "darwin") return [...history, ...roles("cut", "copy", "paste", "selectAll")];
	// On macOS, text editing shortcuts work only if the menu has an item for them.
	return [
		...history,
		...roles("cut", "copy", "paste", "pasteAndMatchStyle", "delete", "selectAll"),
		{ ...undo, id: "undoWithOption", accelerator: "Cmd+Alt+Z", visible: false },
	];
}

export function menuTemplate(actions: MenuActions): MenuItemConstructorOptions[] {
	const { platform, newWindow, zoom } = actions;
	const isMac = platform === "darwin";
	const item = (id: MenuActionId): MenuItemConstructorOptions => actionItem(id, actions);
	const viewItems: MenuItemConstructorOptions[] = [
		item("palette"),
		item("toggleTheme"),
		separator,
		...withKeys("Actual Size", ["0", "num0"], () => zoom("reset")),
		...withKeys("Zoom In", ["Plus", "=", "numadd"], () => zoom("in")),
		...withKeys("Zoom Out", ["-", "numsub"], () => zoom("out")),
		{ role: "togglefullscreen" },
	];
	const windowItems: MenuItemConstructorOptions[] = [{ role: "minimize" }, { role: "close" }];
	return [
		...(isMac ? [{ role: "appMenu" as const }] : []),
		{
			label: "&File",
			submenu: [
				item("newRun"),
				item("open"),
				recentMenu(actions),
				separator,
				item("save"),
				item("saveAs"),
				item("export"),
				item("verify"),
				separator,
				{ label: "New Window", accelerator: "CmdOrCtrl+Shift+N", click: newWindow },
				{ role: isMac ? "close" : "quit" },
			],
		},
		{ label: "&Edit", submenu: editItems(actions) },
		// The run screen has a View of its own. Only macOS expects one in the menu bar too.
		...(isMac
			? [{ label: "&View", submenu: viewItems }, { role: "windowMenu" as const }]
			: [{ label: "&Window", submenu: [...viewItems, separator, ...windowItems] }]),
		{ label: "&Help", role: "help", submenu: [item("help"), item("shortcuts"), item("about")] },
	];
}

/** These open a window if there is none. */
const actionsWithoutPage: readonly MenuActionId[] = ["newRun", "open", "help", "shortcuts", "about"];

/**
 * Whether each item that depends on the page is enabled, by its id.
 * @param page null without a window, and while its page loads
 */
export function enabledItems(page: PageState | null, platform: NodeJS.Platform): ReadonlyMap<string, boolean> {
	const enabledActions = page?.enabledActions ?? actionsWithoutPage;
	const items = new Map<string, boolean>(menuActions.map((id) => [id, enabledActions.includes(id)]));
	// There, the roles also serve the fields of native dialogs, of which the page knows nothing.
	if (platform === "darwin") return items;
	const isEditingText = page?.isEditingText === true;
	const hasSelectedText = page?.hasSelectedText === true;
	items.set("cut", isEditingText && hasSelectedText);
	items.set("copy", hasSelectedText);
	items.set("paste", isEditingText);
	return items;
}

/** Empty where there is no text to act on. */
export function contextMenuTemplate(
	{ isEditable, selectionText, linkURL, editFlags }: ContextMenuParams,
	{ runAction, copyText }: Pick<MenuActions, "runAction"> & { copyText(text: string): void },
): MenuItemConstructorOptions[] {
	if (isEditable)
		return [
			// `editFlags` does not know the history of a code editor.
			{ label: "Undo", click: () => runAction("undo") },
			{ label: "Redo", click: () => runAction("redo") },
			separator,
			{ role: "cut", enabled: editFlags.canCut },
			{ role: "copy", enabled: editFlags.canCopy },
			{ role: "paste", enabled: editFlags.canPaste },
			{ role: "selectAll", enabled: editFlags.canSelectAll },
		];
	const items: MenuItemConstructorOptions[] = [];
	if (selectionText !== "") items.push({ role: "copy" });
	if (/^(https?|mailto):/.test(linkURL)) items.push({ label: "Copy Link Address", click: () => copyText(linkURL) });
	return items;
}
