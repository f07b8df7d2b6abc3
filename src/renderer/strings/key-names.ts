/**
 * The names of modifier keys. They depend on the computer that shows the window, which need not be the one that runs
 * Quorate, so they come from the browser, as CodeMirror's bindings do.
 */

export const isMac = (): boolean => /^(Mac|iPad|iPhone)/.test(navigator.platform);

/** For sentences. */
export const modifierNames = isMac() ? { command: "Cmd", alt: "Option" } : { command: "Ctrl", alt: "Alt" };

/** @param shortcut as in the tables of shortcuts: `Ctrl K`, `Alt`, `F2` */
export function formatShortcut(shortcut: string): string {
	// Cmd+Space belongs to macOS.
	if (!isMac() || shortcut === "Ctrl Space") return shortcut;
	return shortcut.replace("Ctrl", "Cmd").replace("Alt", "Option");
}
