/**
 * The theme preference (light, dark or system), saved in localStorage. Also provides the active palette to canvases,
 * which CSS does not reach.
 */
import { type DrawingColour, type DrawingPalette, type DrawingTheme, palettes } from "../../drawing/palette.ts";

export { withOpacity } from "../../drawing/palette.ts";
export type ColourName = DrawingColour;
export type Palette = DrawingPalette;

const themes = ["system", "light", "dark"] as const;
export type Theme = (typeof themes)[number];

const storageKey = "quorate.theme";

export function savedTheme(): Theme {
	try {
		const saved = localStorage.getItem(storageKey);
		return themes.find((theme) => theme === saved) ?? "system";
	} catch {
		return "system"; // localStorage is unavailable
	}
}

const darkScheme = "(prefers-color-scheme: dark)";
const darkSchemeQuery = matchMedia(darkScheme);
const reducedMotionQuery = matchMedia("(prefers-reduced-motion: reduce)");

/** The effective theme, with "system" resolved. */
export function currentTheme(): DrawingTheme {
	const chosen = document.documentElement.dataset.theme;
	if (chosen === "light" || chosen === "dark") return chosen;
	return darkSchemeQuery.matches ? "dark" : "light";
}

export function nextTheme(theme: Theme): Theme {
	const isDark = theme === "system" ? darkSchemeQuery.matches : theme === "dark";
	return isDark ? "light" : "dark";
}

export function applyTheme(theme: Theme): void {
	document.documentElement.dataset.theme = theme;
	try {
		localStorage.setItem(storageKey, theme);
	} catch {
		// Without localStorage, the theme lasts until the page reloads.
	}
	notifyListeners();
}

/** The active palette. Its identity is stable until the theme changes. */
export const readPalette = (): Palette => palettes[currentTheme()];

const listeners = new Set<() => void>();
const notifyListeners = (): void => {
	for (const listener of [...listeners]) listener();
};
// Not `darkSchemeQuery`: Chromium drops the event of a query whose `matches` was read since the change.
matchMedia(darkScheme).addEventListener("change", notifyListeners);

/** Subscribes to theme changes by the user or the system. @returns a function that unsubscribes */
export function onThemeChange(listener: () => void): () => void {
	listeners.add(listener);
	return () => listeners.delete(listener);
}

export const prefersReducedMotion = (): boolean => reducedMotionQuery.matches;
