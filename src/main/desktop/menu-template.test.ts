import { join, resolve } from "node:path";
import type { MenuItemConstructorOptions } from "electron";
import { expect, test } from "vitest";
import { menuActions } from "../../contract/window-actions.ts";
import { enabledItems, menuTemplate } from "./menu-template.ts";

const noop = (): void => {};
const platforms = ["linux", "win32", "darwin"] as const;

function listItems(
	platform: NodeJS.Platform,
	runAction: (id: string) => void = noop,
	recent: readonly string[] = [],
): MenuItemConstructorOptions[] {
	const menus = menuTemplate({
		platform,
		recent,
		newWindow: noop,
		openFile: noop,
		clearRecent: noop,
		zoom: noop,
		runAction,
	});
	return menus.flatMap(({ submenu = [] }) => submenu as MenuItemConstructorOptions[]);
}

test.each([
	["linux", "&Window"],
	["win32", "&Window"],
	["darwin", "&View"],
] as const)("on %s, the zoom is under %s, and only macOS has a View", (platform, label) => {
	const actions = { newWindow: noop, openFile: noop, clearRecent: noop, zoom: noop, runAction: noop };
	const menus = menuTemplate({ platform, recent: [], ...actions });
	const items = menus.find((menu) => menu.label === label)?.submenu as MenuItemConstructorOptions[];
	expect(items.map((item) => item.label)).toEqual(expect.arrayContaining(["Command Palette…", "Zoom In"]));
	expect(menus.some((menu) => menu.label === "&View")).toBe(platform === "darwin");
});

test.each([
	["linux", ["CmdOrCtrl+Z"], ["CmdOrCtrl+Shift+Z"]],
	["win32", ["CmdOrCtrl+Z"], ["Ctrl+Y"]],
	["darwin", ["CmdOrCtrl+Z", "Cmd+Alt+Z"], ["CmdOrCtrl+Shift+Z"]],
] as const)("Undo and Redo have the keys of %s", (platform, undoKeys, redoKeys) => {
	const keysOf = (name: string): unknown[] =>
		listItems(platform)
			.filter(({ label }) => label === name)
			.map(({ accelerator }) => accelerator);
	expect([keysOf("Undo"), keysOf("Redo")]).toEqual([undoKeys, redoKeys]);
});

test("the macOS menu has the text editing roles, and never disables them", () => {
	const roles = ["cut", "copy", "paste", "pasteAndMatchStyle", "delete", "selectAll"];
	expect(listItems("darwin").map(({ role }) => role)).toEqual(expect.arrayContaining(roles));
	expect(roles.filter((role) => enabledItems(null, "darwin").has(role))).toEqual([]);
});

test.each(platforms)("on %s, each action has one visible item, and no key has two", (platform) => {
	const triggered: string[] = [];
	const items = listItems(platform, (id) => void triggered.push(id));
	for (const item of items.filter(({ visible }) => visible !== false)) (item.click as (() => void) | undefined)?.();
	expect(triggered.sort()).toEqual([...menuActions].sort());
	const keys = items.flatMap(({ accelerator }) => accelerator ?? []);
	expect(keys).toEqual([...new Set(keys)]);
	expect(items.map(({ id }) => id)).toEqual(expect.arrayContaining([...enabledItems(null, platform).keys()]));
});

test("Open Recent tells files of the same name apart by their folders", () => {
	const recent = ["ida/task.quorate", "R&D/task.quorate", "1/marks/week.quorate", "2/marks/week.quorate", "lab.yaml"];
	const paths = recent.map((path) => resolve("/class", path));
	const menu = listItems("linux", noop, paths).find(({ label }) => label === "Open Recent");
	const items = (menu?.submenu ?? []) as MenuItemConstructorOptions[];
	expect(items.slice(0, recent.length).map(({ label }) => label)).toEqual([
		"task.quorate (ida)",
		"task.quorate (R&&D)",
		`week.quorate (${join("1", "marks")})`,
		`week.quorate (${join("2", "marks")})`,
		"lab.yaml",
	]);
});
