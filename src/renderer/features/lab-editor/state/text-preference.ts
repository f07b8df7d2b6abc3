/** Whether the user last left the text pane unfolded, saved in localStorage. */
const storageKey = "quorate.editorText";

export function isTextPreferred(): boolean {
	try {
		return localStorage.getItem(storageKey) === "shown";
	} catch {
		return false; // localStorage is unavailable
	}
}

export function preferText(isShown: boolean): void {
	try {
		localStorage.setItem(storageKey, isShown ? "shown" : "folded");
	} catch {
		// Without localStorage, the choice lasts until the editor closes.
	}
}
