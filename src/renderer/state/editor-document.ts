/**
 * The text of the lab being edited and its undo history. The text pane, the plan and the forms all change this one
 * CodeMirror state, so they share one undo stack, which outlives the text pane's view. No DOM.
 */
import { history, isolateHistory, redo, redoDepth, undo, undoDepth } from "@codemirror/commands";
import { Compartment, EditorState, type Extension, type Transaction, type TransactionSpec } from "@codemirror/state";
import type { TextChange } from "../../lab-editor/model.ts";
import { toEditorText, toFileText } from "../../lab-editor/text/code-mirror-text.ts";

const undoStepsMin = 1_000;

/** The single replacement that turns `before` into `after`, so that the cursor and marks outside it stay in place. */
function changeBetween(before: string, after: string): TextChange {
	const commonMax = Math.min(before.length, after.length);
	let prefix = 0;
	while (prefix < commonMax && before[prefix] === after[prefix]) prefix++;
	let suffix = 0;
	while (suffix < commonMax - prefix && before[before.length - 1 - suffix] === after[after.length - 1 - suffix])
		suffix++;
	return { from: prefix, to: before.length - suffix, insert: after.slice(prefix, after.length - suffix) };
}

export class EditorDocument {
	#state: EditorState;
	#text: string;
	/** The file as it was read, with its own line endings. */
	#original: string;
	readonly #viewExtensions = new Compartment();
	readonly #listeners = new Set<(transaction: Transaction) => void>();

	constructor(fileText: string, extensions: Extension = []) {
		this.#original = fileText;
		this.#text = toEditorText(fileText);
		this.#state = EditorState.create({
			doc: this.#text,
			extensions: [history({ minDepth: undoStepsMin }), extensions, this.#viewExtensions.of([])],
		});
	}

	get state(): EditorState {
		return this.#state;
	}

	/** The text with line feeds only. All offsets refer to it. */
	get text(): string {
		return this.#text;
	}

	/** The text to store: with the file's line endings, and identical to the file if nothing was changed. */
	get fileText(): string {
		return toFileText(this.#text, this.#original);
	}

	get canUndo(): boolean {
		return undoDepth(this.#state) > 0;
	}

	get canRedo(): boolean {
		return redoDepth(this.#state) > 0;
	}

	/** Whether the text equals `fileText`, apart from line endings. */
	matches(fileText: string): boolean {
		return toEditorText(fileText) === this.#text;
	}

	subscribe(listener: (transaction: Transaction) => void): () => void {
		this.#listeners.add(listener);
		return () => this.#listeners.delete(listener);
	}

	readonly dispatch = (transaction: Transaction): void => {
		this.#state = transaction.state;
		if (transaction.docChanged) this.#text = this.#state.doc.toString();
		for (const listener of [...this.#listeners]) listener(transaction);
	};

	update(spec: TransactionSpec): void {
		this.dispatch(this.#state.update(spec));
	}

	/** Applies the changes as one undo step. */
	change(changes: readonly TextChange[]): void {
		if (changes.length > 0) this.update({ changes, annotations: isolateHistory.of("full") });
	}

	/** Sets the text after a keystroke in a field. Quick keystrokes merge into one undo step. */
	type(text: string): void {
		if (text !== this.#text) this.update({ changes: changeBetween(this.#text, text), userEvent: "input.type" });
	}

	/** Replaces the text by another version of the file, as one undo step. */
	load(fileText: string): void {
		this.#original = fileText;
		if (!this.matches(fileText)) this.change([changeBetween(this.#text, toEditorText(fileText))]);
	}

	undo(): void {
		undo(this);
	}

	redo(): void {
		redo(this);
	}

	/** Sets the extensions that only a view needs, such as highlighting and key bindings. */
	configureView(extensions: Extension): void {
		this.update({ effects: this.#viewExtensions.reconfigure(extensions) });
	}
}
