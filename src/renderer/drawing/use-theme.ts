/** Hook for the active theme, so that canvases repaint when it changes. */
import { useSyncExternalStore } from "react";
import type { DrawingTheme } from "../../shared/drawing/palette.ts";
import { onTheme, themeNow } from "../state/theme.ts";

export function useThemeNow(): DrawingTheme {
	return useSyncExternalStore(onTheme, themeNow);
}
