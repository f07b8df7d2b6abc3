/** Creates the CodeMirror view of one program file, with completion and the marks of its problems. */
import { setDiagnostics } from "@codemirror/lint";
import { openSearchPanel } from "@codemirror/search";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView } from "@codemirror/view";
import { isPythonPath } from "../../../shared/program/source-path.ts";
import { lineMarks, setLineMarks } from "../../parts/code/line-marks.ts";
import { strings } from "../../strings.ts";
import { javascriptEditing } from "./api-completion.ts";
import { mountCode, moveCursor } from "./code-editing.ts";
import type { CodeProblem } from "./state/code-problems.ts";
import type { WorkbenchController, WorkbenchState } from "./state/workbench-controller.ts";
import { followStepLines, stepLineExtensions } from "./step-marks.ts";

/** Refuses an edit that makes the file longer than its source can store. */
function lengthLimit({ source: { fileCharsMax }, store }: WorkbenchController): Extension {
	if (fileCharsMax === undefined) return [];
	return EditorState.changeFilter.of(({ newDoc, startState }) => {
		if (newDoc.length <= Math.max(fileCharsMax, startState.doc.length)) return true;
		store.set({ note: strings.workbench.tooLong(fileCharsMax) });
		return false;
	});
}

function showProblems(view: EditorView, problems: readonly CodeProblem[]): void {
	const clamp = (offset: number): number => Math.min(offset, view.state.doc.length);
	const diagnostics = problems.map(({ kind, from, to, message }) => ({
		from: clamp(from),
		to: clamp(to),
		severity: kind === "warning" ? ("warning" as const) : ("error" as const),
		message,
	}));
	const offsetsOf = (wanted: string): number[] =>
		diagnostics.filter(({ severity }) => severity === wanted).map(({ from }) => from);
	view.dispatch(setDiagnostics(view.state, diagnostics), {
		effects: setLineMarks.of({
			selected: null,
			errorOffsets: offsetsOf("error"),
			warningOffsets: offsetsOf("warning"),
		}),
	});
}

/** @returns a function that removes the view */
export function mountCodeView(host: HTMLElement, workbench: WorkbenchController, path: string): () => void {
	const document = workbench.files.document(path);
	if (document === undefined) return () => {};
	const language = isPythonPath(path) ? [] : javascriptEditing(path);
	const extensions = [stepLineExtensions(workbench, path), lengthLimit(workbench), lineMarks, language];
	const { view, unmount } = mountCode(host, document, { path, extensions });
	let shown: WorkbenchState | undefined;
	let isMounted = true;
	const refresh = (): void => {
		const { problems, review, cursorRequest } = workbench.state;
		if (!isMounted) return;
		if (problems !== shown?.problems || review !== shown.review)
			showProblems(
				view,
				[...problems, ...(review?.warnings ?? [])].filter((problem) => problem.path === path && problem.line !== null),
			);
		shown = workbench.state;
		if (cursorRequest?.path !== path) return;
		workbench.store.set({ cursorRequest: null });
		moveCursor(view, cursorRequest.line);
	};
	// Deferred, because the store changes while a transaction is being applied.
	const unsubscribe = workbench.store.subscribe(() => queueMicrotask(refresh));
	refresh();
	const stopFollowing = followStepLines(view, workbench, path);
	return () => {
		stopFollowing();
		isMounted = false;
		unsubscribe();
		unmount();
	};
}

export function openFindPanel(host: HTMLElement | null): void {
	const dom = host?.shadowRoot?.querySelector<HTMLElement>(".cm-editor");
	const view = dom && EditorView.findFromDOM(dom);
	if (view) openSearchPanel(view);
}
