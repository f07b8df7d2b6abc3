import type { MenuItemConstructorOptions } from "electron";
import { expect, test } from "vitest";
import { menuActions } from "../../application/contract/pushes.ts";
import { menuTemplate } from "./menu-template.ts";

const noop = (): void => {};

function editMenu(isMac: boolean): readonly MenuItemConstructorOptions[] {
	const menu = menuTemplate({ isMac, recent: [], newWindow: noop, openFile: noop, clearRecent: noop, runAction: noop });
	return menu.find(({ label }) => label === "Edit")?.submenu as MenuItemConstructorOptions[];
}

const rolesOf = (items: readonly MenuItemConstructorOptions[]): readonly unknown[] =>
	items.flatMap(({ role }) => role ?? []);

test("the macOS Edit menu has every text editing role, without conflicting shortcuts", () => {
	const items = editMenu(true);
	expect(rolesOf(items)).toEqual(["undo", "redo", "cut", "copy", "paste", "pasteAndMatchStyle", "delete", "selectAll"]);
	// Electron gives "redo" Shift+Cmd+Z.
	expect(items.flatMap(({ accelerator }) => accelerator ?? [])).toEqual(["Cmd+Alt+Z"]);
});

test("other platforms have only the clipboard roles, and Ctrl+Shift+Z for our undo", () => {
	const items = editMenu(false);
	expect(rolesOf(items)).toEqual(["cut", "copy", "paste", "selectAll"]);
	expect(items.flatMap(({ accelerator }) => accelerator ?? [])).toEqual(["Ctrl+Shift+Z"]);
});

test("each action with a menu entry is in one menu", () => {
	const triggered: string[] = [];
	const menus = menuTemplate({
		isMac: false,
		recent: [],
		newWindow: noop,
		openFile: noop,
		clearRecent: noop,
		runAction: (id) => void triggered.push(id),
	});
	for (const { submenu } of menus)
		for (const item of (submenu ?? []) as MenuItemConstructorOptions[]) (item.click as (() => void) | undefined)?.();
	expect(triggered.sort()).toEqual([...menuActions].sort());
});
