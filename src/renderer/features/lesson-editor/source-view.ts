/** Creates the CodeMirror view of one of a lesson's files, and marks the lesson's problems. */

import { markdownLanguage } from "@codemirror/lang-markdown";
import { yaml, yamlFrontmatter } from "@codemirror/lang-yaml";
import { linter, setDiagnostics } from "@codemirror/lint";
import { type Extension, Prec } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { isScriptPath } from "../../../shared/program/source-path.ts";
import { transformModule } from "../../../shared/program/transform-module.ts";
import { findPythonSyntaxErrors } from "../../../teaching/program-check/python-syntax.ts";
import { setLineMarks } from "../../parts/code/line-marks.ts";
import { mountDocument } from "../../parts/code/mount-document.ts";
import { isPictureFile } from "../../state/picked-pictures.ts";
import { textExtensions } from "../lab-editor/text-view.ts";
import { pastePictures } from "./state/insertions.ts";
import type { LessonEditor } from "./state/lesson-editor.ts";

/** Leaves room for the lines of an inserted block. */
const scrollMarginPx = 120;

const lessonExtensions = [
	yamlFrontmatter({ content: markdownLanguage }),
	Prec.high(EditorView.theme({ ".cm-line": { paddingLeft: "0.4rem", textIndent: "0" } })),
	EditorView.cursorScrollMargin.of({ x: 0, y: scrollMarginPx }),
];

/** The preview listens for the keys that step through a lesson, which here move the cursor. */
function keepCursorKeys(event: KeyboardEvent): void {
	if (/^(Arrow|Page)/.test(event.key)) event.stopPropagation();
}

const pictureHandler = (editor: LessonEditor): Extension =>
	EditorView.domEventHandlers({
		paste({ clipboardData }) {
			if (clipboardData === null) return false;
			const pictures = [...clipboardData.files].filter(isPictureFile);
			// Office programs add a picture of the text that was copied.
			const isText = clipboardData.types.includes("text/html") && clipboardData.getData("text/plain").trim() !== "";
			if (pictures.length === 0 || isText) return false;
			void pastePictures(editor, pictures);
			return true;
		},
	});

function showProblems(view: EditorView, { problems, findings }: LessonEditor["state"]): void {
	const { doc } = view.state;
	const diagnostics = [...problems, ...findings].map(({ line, severity, message }) => {
		const { from, to } = doc.line(Math.min(line, doc.lines));
		return { from, to, severity, message };
	});
	const offsetsOf = (wanted: string): readonly number[] =>
		diagnostics.filter(({ severity }) => severity === wanted).map(({ from }) => from);
	const marks = { selected: null, errorOffsets: offsetsOf("error"), warningOffsets: offsetsOf("warning") };
	view.dispatch(setDiagnostics(view.state, diagnostics), { effects: setLineMarks.of(marks) });
}

/** Waits for a pause in typing. */
const syntaxMarks = (path: string): Extension =>
	linter(
		({ state: { doc } }) => {
			const source = doc.toString();
			const problems = isScriptPath(path)
				? transformModule(path, source).problems
				: findPythonSyntaxErrors({ path, source });
			return problems.map(({ from, to, message }) => ({
				from,
				to: Math.min(to, doc.length),
				message,
				severity: "error",
			}));
		},
		{ delay: 2_000 },
	);

/** @returns a function that removes the view */
export function mountSourceView(host: HTMLElement, editor: LessonEditor, name: string): () => void {
	const text = editor.textOf(name);
	const isLesson = text === editor.markdown;
	const language = isLesson
		? [lessonExtensions, pictureHandler(editor)]
		: /\.ya?ml$/.test(name)
			? yaml()
			: syntaxMarks(name);
	const { view, unmount } = mountDocument(host, text, [textExtensions(name), language]);
	view.dom.addEventListener("keydown", keepCursorKeys);
	view.dispatch({ effects: EditorView.scrollIntoView(view.state.selection.main.head, { y: "center" }) });
	if (!isLesson) return unmount;
	let shown: LessonEditor["state"] | undefined;
	const refresh = (): void => {
		const { state } = editor;
		// Between checks, the view moves the marks with the text.
		if (!view.dom.isConnected || (state.problems === shown?.problems && state.test === shown.test)) return;
		shown = state;
		showProblems(view, state);
	};
	// Deferred, because the store changes while a transaction is being applied.
	const unsubscribe = editor.store.subscribe(() => queueMicrotask(refresh));
	refresh();
	return () => {
		unsubscribe();
		unmount();
	};
}
