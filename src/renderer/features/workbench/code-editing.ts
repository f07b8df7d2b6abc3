/** The code editor of the workbench and of the one computer: its keys, its colours and its support for Python. */
import {
	acceptCompletion,
	autocompletion,
	closeBrackets,
	closeBracketsKeymap,
	closeCompletion,
	selectedCompletion,
} from "@codemirror/autocomplete";
import { defaultKeymap, historyKeymap } from "@codemirror/commands";
import { bracketMatching, HighlightStyle, indentOnInput, indentUnit, syntaxHighlighting } from "@codemirror/language";
import { lintKeymap } from "@codemirror/lint";
import { Compartment, EditorState, type Extension, Prec } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap } from "@codemirror/view";
import { tags } from "@lezer/highlight";
import { isPythonPath } from "../../../shared/program/source-path.ts";
import { findPanel } from "../../parts/code/find-panel.ts";
import { type MountedDocument, mountDocument } from "../../parts/code/mount-document.ts";
import { textTheme } from "../../parts/code/text-theme.ts";
import type { EditorDocument } from "../../state/editor-document.ts";
import { strings } from "../../strings.ts";

const codeTheme = EditorView.theme({
	".cm-api-help": {
		display: "grid",
		gap: "0.3rem",
		padding: "0.3rem 0.4rem",
		fontFamily: "var(--sans)",
		whiteSpace: "normal",
	},
	".cm-api-help p": { margin: "0" },
	".cm-api-help code": { fontFamily: "var(--mono)" },
	".cm-diagnostic": { whiteSpace: "pre-wrap", overflowWrap: "anywhere" },
	"&.cm-focused .cm-matchingBracket": { background: "var(--select-wash)", outline: "1px solid var(--edge)" },
	"&.cm-focused .cm-nonmatchingBracket": { background: "var(--bad-wash)" },
});

const codeHighlighting = HighlightStyle.define([
	{ tag: [tags.keyword, tags.bool, tags.null], color: "var(--accent)" },
	{ tag: [tags.string, tags.regexp], color: "var(--good)" },
	{ tag: [tags.number, tags.typeName], color: "var(--warning)" },
]);

/** Lets Enter begin a new line after a word that is already complete. */
function dropExactCompletion(view: EditorView): boolean {
	const { state } = view;
	const word = state.wordAt(state.selection.main.head);
	if (word !== null && state.sliceDoc(word.from, word.to) === selectedCompletion(state)?.label) closeCompletion(view);
	return false;
}

const lazyLanguage = new Compartment();

/** Tab accepts a completion. Otherwise it moves the focus, unless the language binds it. */
function codeExtensions(path: string, text: string): Extension {
	const isIndentedWithTabs = /^\t/m.test(text);
	const indentColumns = isPythonPath(path) ? 4 : 2;
	return [
		highlightSpecialChars(),
		indentUnit.of(isIndentedWithTabs ? "\t" : " ".repeat(indentColumns)),
		EditorState.tabSize.of(indentColumns),
		indentOnInput(),
		bracketMatching(),
		closeBrackets(),
		textTheme,
		findPanel,
		codeTheme,
		syntaxHighlighting(codeHighlighting),
		Prec.highest(keymap.of([{ key: "Enter", run: dropExactCompletion }])),
		autocompletion({ icons: false }),
		keymap.of([
			{ key: "Tab", run: acceptCompletion },
			...closeBracketsKeymap,
			...defaultKeymap.filter(({ key }) => key !== "Mod-Enter"),
			...historyKeymap,
			...lintKeymap,
		]),
		lazyLanguage.of([]),
		EditorView.lineWrapping,
		EditorView.contentAttributes.of({ "aria-label": strings.workbench.editor(path), tabindex: "0" }),
	];
}

export function moveCursor(view: EditorView, lineNumber: number): void {
	const { from, text } = view.state.doc.line(Math.max(1, Math.min(lineNumber, view.state.doc.lines)));
	const anchor = from + text.length - text.trimStart().length;
	view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "center" }) });
	view.focus();
}

export function mountCode(
	host: HTMLElement,
	document: EditorDocument,
	{ path, extensions }: { readonly path: string; readonly extensions: Extension },
): MountedDocument {
	const mounted = mountDocument(host, document, [codeExtensions(path, document.text), extensions]);
	const { view } = mounted;
	view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head, { y: "center" }) });
	if (isPythonPath(path))
		void import("./python-editing.ts").then(({ pythonEditing }) => {
			view.dispatch({ effects: lazyLanguage.reconfigure(pythonEditing) });
		});
	return mounted;
}
