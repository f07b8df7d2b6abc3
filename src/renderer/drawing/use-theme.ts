/** Hook for the active theme, so that canvases repaint when it changes. */
import { useSyncExternalStore } from "react";
import type { DrawingTheme } from "../../drawing/palette.ts";
import { currentTheme, onThemeChange } from "../state/theme.ts";

export function useActiveTheme(): DrawingTheme {
	return useSyncExternalStore(onThemeChange, currentTheme);
}
