/** Classifies the key presses in a terminal. */
import type { KeyboardEvent } from "react";

/** Marks a key that an input method handled. Safari clears `isComposing` before the Enter that confirms the text. */
const imeKeyCode = 229;

export const isComposing = (event: KeyboardEvent): boolean =>
	event.nativeEvent.isComposing || event.keyCode === imeKeyCode;

/** With a Cyrillic or Greek layout, the key types another letter. */
export const isCtrlC = ({ key, code, ctrlKey, shiftKey, altKey, metaKey }: KeyboardEvent): boolean =>
	ctrlKey && !shiftKey && !altKey && !metaKey && (key.toLowerCase() === "c" || (code === "KeyC" && key > "~"));
