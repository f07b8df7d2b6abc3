/** Shows a document in a CodeMirror view. The document, with its undo history, outlives the view. */
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import type { EditorDocument } from "../../state/editor-document.ts";

export interface MountedDocument {
	readonly view: EditorView;
	unmount(): void;
}

/**
 * When Chromium replaces highlighted text itself, it tries to keep the colour with an inline style, which the content
 * security policy reports. When it inserts several lines itself, as for dictation, CodeMirror reads them back and loses
 * a line break elsewhere in a long text.
 */
const replaceSelection = EditorView.domEventHandlers({
	beforeinput({ inputType, isComposing, data }, view) {
		const { state } = view;
		const { from, to, empty } = state.selection.main;
		if (inputType !== "insertText" || isComposing || data === null) return false;
		if (empty && !data.includes("\n")) return false;
		const insert = () => state.update(state.replaceSelection(data), { userEvent: "input.type", scrollIntoView: true });
		if (!state.facet(EditorView.inputHandler).some((handle) => handle(view, from, to, data, insert)))
			view.dispatch(insert());
		return true;
	},
});

/**
 * The view is mounted in a shadow root. There, CodeMirror adopts its style sheet instead of adding a style element,
 * which the content security policy forbids.
 */
export function mountDocument(host: HTMLElement, document: EditorDocument, extensions: Extension): MountedDocument {
	const root = host.shadowRoot ?? host.attachShadow({ mode: "open" });
	document.configureView([extensions, replaceSelection]);
	let isMounted = true;
	const view = new EditorView({
		state: document.state,
		parent: root,
		root,
		// CodeMirror's timers outlast a view, and their transactions would return the document to an old state.
		dispatchTransactions: (all) => void (isMounted && all.forEach(document.dispatch)),
	});
	const unsubscribe = document.subscribe((transaction) => view.update([transaction]));
	// A long message below the text makes the view shorter, which would hide the line that is being typed.
	const resizes = new ResizeObserver(() => {
		if (view.hasFocus) view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head) });
	});
	resizes.observe(host);
	return {
		view,
		unmount() {
			isMounted = false;
			resizes.disconnect();
			unsubscribe();
			view.destroy();
		},
	};
}
