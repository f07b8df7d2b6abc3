/** The standard keys that the editors on the screen handle, so that the desktop's menus can offer them. */
import { useEffect } from "react";
import { Store } from "./store.ts";

/** The number of mounted editors that handle Save, and of those that handle Undo and Redo outside their text. */
export const editorKeys = new Store({ save: 0, undo: 0 });

export function useEditorKey(key: "save" | "undo"): void {
	useEffect(() => {
		editorKeys.set({ [key]: editorKeys.get()[key] + 1 });
		return () => editorKeys.set({ [key]: editorKeys.get()[key] - 1 });
	}, [key]);
}
