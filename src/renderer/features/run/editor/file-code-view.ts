/** Creates the CodeMirror view of a file on the one computer, from the parts of the workbench's editor. */
import { Prec } from "@codemirror/state";
import { EditorView, highlightActiveLine, keymap, lineNumbers } from "@codemirror/view";
import { EditorDocument } from "../../../state/editor-document.ts";
import { mountCode, moveCursor } from "../../workbench/code-editing.ts";
import type { OpenFile } from "../state/editor/open-file.ts";

/** The cursor and the undo history outlive the view. */
const documents = new WeakMap<OpenFile, EditorDocument>();

const activeLineTheme = EditorView.theme({
	".cm-activeLine": { background: "none" },
	// Translucent, so that a selection in this line stays visible.
	"&.cm-focused .cm-activeLine": { background: "color-mix(in srgb, var(--select) 22%, transparent)" },
});

/** @returns a function that removes the view */
export function mountFileView(host: HTMLElement, file: OpenFile, { onEscape }: { onEscape(): void }): () => void {
	const document = documents.get(file) ?? new EditorDocument(file.state.text);
	documents.set(file, document);
	const leave = (): boolean => {
		onEscape();
		return true;
	};
	const { view, unmount } = mountCode(host, document, {
		path: file.path,
		extensions: [
			lineNumbers(),
			highlightActiveLine(),
			activeLineTheme,
			Prec.lowest(keymap.of([{ key: "Escape", run: leave }])),
		],
	});
	let isMounted = true;
	/** The text on which the document and the file last agreed. */
	let commonText: string | undefined;
	const refresh = (): void => {
		if (!isMounted) return;
		const { text, cursorRequest } = file.state;
		if (text !== commonText) {
			commonText = text;
			document.load(text);
		}
		if (cursorRequest === null) return;
		file.store.set({ cursorRequest: null });
		if (cursorRequest.line === undefined) view.focus();
		else moveCursor(view, cursorRequest.line);
	};
	const unsubscribes = [
		document.subscribe(({ docChanged }) => {
			if (!docChanged) return;
			commonText = document.fileText;
			file.edit(commonText);
		}),
		// Deferred, because the store changes while a transaction is being applied.
		file.store.subscribe(() => queueMicrotask(refresh)),
	];
	refresh();
	return () => {
		isMounted = false;
		for (const unsubscribe of unsubscribes) unsubscribe();
		unmount();
	};
}
