/**
 * The look of the lab editor's text and the workbench's code. It is a theme, because the page's style sheets do not
 * reach into a shadow root.
 */
import { HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import type { Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { tags } from "@lezer/highlight";

const wavy = (colour: string) => ({
	backgroundImage: "none",
	paddingBottom: "0",
	textDecoration: `underline wavy ${colour}`,
	textUnderlineOffset: "0.2em",
});

const theme = EditorView.theme({
	"&": { height: "100%", color: "var(--ink)", fontSize: "var(--t-small)" },
	"&.cm-focused": { outline: "none" },
	".cm-scroller": { fontFamily: "var(--mono)", lineHeight: "1.5", scrollbarWidth: "thin" },
	".cm-content": { caretColor: "var(--ink)" },
	// The hanging indent tells a wrapped line from a top-level key.
	".cm-line": { paddingLeft: "calc(0.4rem + 8ch)", textIndent: "-8ch" },
	".cm-gutters": { background: "var(--raised)", color: "var(--soft)", border: "none" },
	".cm-lineNumbers .cm-gutterElement": { minWidth: "2.6rem", padding: "0 0.4rem" },
	".cm-selected-part": { background: "var(--select-wash)" },
	".cm-error-line": { background: "var(--bad-wash)" },
	".cm-gutterElement.cm-selected-part": { boxShadow: "inset 0.25rem 0 0 var(--ink)" },
	".cm-gutterElement.cm-error-line": { boxShadow: "inset 0.25rem 0 0 var(--bad)" },
	".cm-gutterElement.cm-warning-line": { boxShadow: "inset 0.25rem 0 0 var(--warning)" },
	".cm-lintRange-error": wavy("var(--bad)"),
	".cm-lintRange-warning": wavy("var(--warning)"),
	".cm-tooltip": {
		maxWidth: "26rem",
		background: "var(--raised)",
		color: "var(--ink)",
		border: "1px solid var(--line)",
		borderRadius: "0.375rem",
		boxShadow: "var(--shadow)",
	},
	".cm-diagnostic-error": { borderLeftColor: "var(--bad)" },
	".cm-diagnostic-warning": { borderLeftColor: "var(--warning)" },
	".cm-tooltip.cm-tooltip-autocomplete > ul": { fontFamily: "var(--mono)" },
	".cm-tooltip.cm-tooltip-autocomplete > ul > li[aria-selected]": {
		background: "var(--select-wash)",
		color: "var(--ink)",
		boxShadow: "inset 0.2rem 0 0 var(--ink)",
	},
	".cm-tooltip.cm-tooltip-autocomplete > ul > completion-section": { borderColor: "var(--line)", fontWeight: "600" },
	".cm-completionDetail": { color: "var(--soft)", fontFamily: "var(--sans)", fontStyle: "normal" },
});

const highlighting = HighlightStyle.define([
	{ tag: tags.propertyName, color: "var(--message)" },
	{ tag: [tags.heading, tags.strong], fontWeight: "700" },
	{ tag: tags.comment, color: "var(--soft)", fontStyle: "italic" },
]);

export const textTheme: Extension = [theme, syntaxHighlighting(highlighting)];
