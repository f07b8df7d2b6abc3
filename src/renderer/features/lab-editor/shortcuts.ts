/** The editor's shortcuts. They work in fields too, because the fields share the text's undo stack. */

import { useEffect, useEffectEvent } from "react";
import { useApp } from "../../parts/context.ts";
import { useEditorKey } from "../../state/editor-keys.ts";
import type { LabEditing } from "./state/lab-editing.ts";
import { scenarioEditingOf } from "./state/scenario-editing.ts";

interface ShortcutTargets {
	readonly editing: LabEditing;
	save(): unknown;
	run(): unknown;
}

function shortcutAction({ editing, save, run }: ShortcutTargets, event: KeyboardEvent): (() => unknown) | undefined {
	const { document } = editing;
	// CodeMirror and its search field are in a shadow root, which hides the real target.
	const [target] = event.composedPath();
	const isInField = target instanceof Element && target.closest("input, textarea, select, .cm-editor, .menu") !== null;
	if ((event.key === "Delete" || event.key === "Backspace") && !isInField && !event.repeat)
		return () => scenarioEditingOf(editing).removeSelection();
	if (!event.ctrlKey && !event.metaKey) return event.key === "Escape" ? () => editing.setTool("select") : undefined;
	switch (event.key.toLowerCase()) {
		case "z":
			return () => (event.shiftKey ? document.redo() : document.undo());
		case "y":
			return () => document.redo();
		case "s":
			return save;
		case "enter":
			return run;
		default:
			return undefined;
	}
}

export function useEditorShortcuts(targets: ShortcutTargets): void {
	const app = useApp();
	useEditorKey("save");
	useEditorKey("undo");
	// The listener must stay, because a field's own handler can render the screen while a key is being dispatched.
	const onKey = useEffectEvent((event: KeyboardEvent): void => {
		if (event.defaultPrevented || event.altKey || app.state.dialog !== null) return;
		const action = shortcutAction(targets, event);
		if (action === undefined) return;
		event.preventDefault();
		action();
	});
	useEffect(() => {
		window.addEventListener("keydown", onKey);
		return () => window.removeEventListener("keydown", onKey);
	}, []);
}
