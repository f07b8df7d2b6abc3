/** Classifies the key presses in a terminal. */
import type { KeyboardEvent } from "react";

/** Marks a key that an input method handled. Safari clears `isComposing` before the Enter that confirms the text. */
const imeKeyCode = 229;

export const isComposing = (event: KeyboardEvent): boolean =>
	event.nativeEvent.isComposing || event.keyCode === imeKeyCode;

/** The letter that is pressed with Ctrl alone; otherwise empty. */
export function ctrlLetterOf({ key, code, ctrlKey, shiftKey, altKey, metaKey }: KeyboardEvent): string {
	if (!ctrlKey || shiftKey || altKey || metaKey || key.length !== 1) return "";
	// With a Cyrillic or Greek layout, the key types another letter.
	return (key > "~" ? code.replace(/^Key/, "") : key).toLowerCase();
}
