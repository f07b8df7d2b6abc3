/**
 * Creates the CodeMirror view of a lab's text, with completion, the problems of the last check and the lines of the
 * selection.
 */
import { autocompletion, type CompletionContext, type CompletionResult } from "@codemirror/autocomplete";
import { defaultKeymap, historyKeymap } from "@codemirror/commands";
import { yaml } from "@codemirror/lang-yaml";
import { indentUnit } from "@codemirror/language";
import { lintKeymap, setDiagnostics } from "@codemirror/lint";
import type { Extension } from "@codemirror/state";
import { EditorView, highlightSpecialChars, keymap, lineNumbers } from "@codemirror/view";
import { completeAt } from "../../../lab-editor/text/completion.ts";
import { findPanel } from "../../parts/code/find-panel.ts";
import { lineMarks, setLineMarks } from "../../parts/code/line-marks.ts";
import { mountDocument } from "../../parts/code/mount-document.ts";
import { textTheme } from "../../parts/code/text-theme.ts";
import { strings } from "../../strings.ts";
import { type EditingState, isError, selectedEntry } from "./state/editing-state.ts";
import type { LabEditing } from "./state/lab-editing.ts";

function complete({ document, catalogue, state }: LabEditing, context: CompletionContext): CompletionResult | null {
	// A list that opens unasked before a word would take the Enter key.
	if (!context.explicit && context.matchBefore(/[\w$@{*.-]*[\w$@{]/) === null) return null;
	const completion = completeAt(document.text, context.pos, catalogue, state.outline ?? undefined);
	if (completion === undefined) return null;
	const options = completion.options.map(({ label, insert, help }) => ({
		label,
		apply: insert,
		...(help === "" ? {} : { info: help }),
	}));
	return { from: completion.from, to: completion.to, options };
}

/** Tab is not bound, so that it moves the focus. */
export function textExtensions(label: string): Extension {
	return [
		lineNumbers(),
		highlightSpecialChars(),
		indentUnit.of("  "),
		lineMarks,
		textTheme,
		findPanel,
		keymap.of([...defaultKeymap.filter(({ key }) => key !== "Mod-Enter"), ...historyKeymap, ...lintKeymap]),
		EditorView.lineWrapping,
		EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
	];
}

function showMarks(
	view: EditorView,
	state: EditingState,
	{ scrollsToSelection }: { readonly scrollsToSelection: boolean },
): void {
	const clamp = (offset: number): number => Math.min(offset, view.state.doc.length);
	const selected = (state.isReadable ? selectedEntry(state) : undefined) ?? null;
	const diagnostics = state.problems.map(({ from, to, severity, message }) => ({
		from: clamp(from),
		to: clamp(to),
		severity,
		message,
	}));
	const effects = [
		setLineMarks.of({ selected, errorOffsets: state.problems.filter(isError).map(({ from }) => from) }),
		...(scrollsToSelection && selected !== null
			? [EditorView.scrollIntoView(clamp(selected.from), { y: "start", yMargin: 100 })]
			: []),
	];
	view.dispatch(setDiagnostics(view.state, diagnostics), { effects });
}

/** @returns a function that removes the view */
export function mountTextView(host: HTMLElement, editing: LabEditing): () => void {
	const { view, unmount } = mountDocument(host, editing.document, [
		textExtensions(strings.editor.labFile),
		yaml(),
		autocompletion({ override: [(context) => complete(editing, context)], icons: false }),
	]);
	let shown: EditingState | undefined;
	let isMounted = true;
	const refresh = (): void => {
		const { state } = editing;
		if (!isMounted || (state.problems === shown?.problems && state.selection === shown.selection)) return;
		const scrollsToSelection = state.selection !== shown?.selection && !view.hasFocus;
		shown = state;
		showMarks(view, state, { scrollsToSelection });
	};
	// Deferred, because the store changes while a transaction is being applied.
	const unsubscribeMarks = editing.store.subscribe(() => queueMicrotask(refresh));
	refresh();
	return () => {
		isMounted = false;
		unsubscribeMarks();
		unmount();
	};
}

/** Does nothing while the text pane is folded away. */
export function focusTextView(): void {
	const dom = document.querySelector(".editor-text")?.shadowRoot?.querySelector<HTMLElement>(".cm-editor");
	if (dom) EditorView.findFromDOM(dom)?.focus();
}
