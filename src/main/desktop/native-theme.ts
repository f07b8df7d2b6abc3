/**
 * Gives menus and dialogs the page's theme. On Linux they take their colours from GTK, which ignores `themeSource`
 * (electron/electron#28887) and can be given a theme only at the start. So the theme is also stored for the next one.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { app, nativeTheme } from "electron";
import type { PageState } from "../../contract/desktop-calls.ts";
import { replaceFileSync } from "../files/atomic-file.ts";

type Theme = PageState["theme"];

/** Adwaita is part of GTK, so every system has it. */
const gtkThemes = { light: "Adwaita", dark: "Adwaita:dark" } as const;

const storagePath = (): string => join(app.getPath("userData"), "theme.txt");

function readStoredTheme(): Theme {
	try {
		const text = readFileSync(storagePath(), "utf8");
		return text === "light" || text === "dark" ? text : "system";
	} catch {
		return "system"; // never chosen
	}
}

/** Call before the app is ready. */
export function restoreNativeTheme(): void {
	const theme = readStoredTheme();
	if (theme === "system") return;
	const setsGtkTheme = process.platform === "linux" && process.env.GTK_THEME === undefined;
	if (setsGtkTheme) process.env.GTK_THEME = gtkThemes[theme];
	app.once("ready", () => {
		nativeTheme.themeSource = theme;
		// A browser that a link starts must not inherit it.
		if (setsGtkTheme) delete process.env.GTK_THEME;
	});
}

export function setNativeTheme(theme: Theme): void {
	if (nativeTheme.themeSource === theme) return;
	nativeTheme.themeSource = theme;
	try {
		replaceFileSync(storagePath(), theme, { isDurable: false });
	} catch {
		// Not writable: the next start has the earlier theme until its page has loaded.
	}
}
