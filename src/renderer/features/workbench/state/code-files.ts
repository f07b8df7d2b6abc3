/**
 * The workbench's editable files: passes every edit to the code source, and takes changes from outside without losing
 * typed text. No DOM.
 */
import { isSameFiles, type SourceFiles } from "../../../../shared/program/attached-files.ts";
import { EditorDocument } from "../../../state/editor-document.ts";
import { Store } from "../../../state/store.ts";
import type { CodeSource } from "./code-source.ts";

export interface CodeFilesState {
	/** The current texts, in the order of the tabs, with the files' own line endings. */
	readonly texts: SourceFiles;
	/** The other versions of files that changed outside while they had edits. */
	readonly conflicts: SourceFiles;
}

interface OpenFile {
	readonly document: EditorDocument;
	/** The text at the last save or load. */
	savedText: string;
	/** The text that the source had when it last notified. */
	sourceText: string;
	/** Texts that were passed to the source and that it may still report as its own, oldest first. */
	passedTexts: readonly string[];
}

/** Far more keystrokes than a source can lag behind. */
const passedTextsMax = 200;

export class CodeFiles {
	readonly store = new Store<CodeFilesState>({ texts: new Map(), conflicts: new Map() });
	readonly #source: CodeSource;
	#files = new Map<string, OpenFile>();
	#isLoading = false;

	constructor(source: CodeSource) {
		this.#source = source;
		this.takeSourceChanges();
	}

	get state(): CodeFilesState {
		return this.store.get();
	}

	document(path: string): EditorDocument | undefined {
		return this.#files.get(path)?.document;
	}

	/** @returns the paths of the files that were loaded because they changed outside */
	takeSourceChanges(): readonly string[] {
		const { files } = this.#source.store.get();
		this.#files = new Map([...files].map(([path, text]) => [path, this.#files.get(path) ?? this.#open(path, text)]));
		const loaded = [...this.#files].filter(([path, file]) => this.#takeText(path, file, files.get(path) ?? ""));
		for (const path of this.state.conflicts.keys()) if (!files.has(path)) this.#setConflict(path, null);
		this.#publishTexts();
		return loaded.map(([path]) => path);
	}

	/** Does nothing during a conflict, because that would replace the other version. */
	async save(): Promise<void> {
		const { texts, conflicts } = this.state;
		if (conflicts.size > 0) return;
		for (const [path, file] of this.#files) this.#notePassed(file, texts.get(path) ?? "");
		const savedBefore = new Map([...this.#files].map(([path, { savedText }]) => [path, savedText]));
		await this.#source.save(texts);
		const { saveState } = this.#source.store.get();
		for (const [path, file] of this.#files) {
			const text = texts.get(path);
			// The save itself may have found a change from outside.
			if (
				text === undefined ||
				saveState === "failed" ||
				this.state.conflicts.has(path) ||
				file.savedText !== savedBefore.get(path)
			)
				continue;
			file.savedText = text;
			if (file.sourceText === text && file.document.matches(text)) file.passedTexts = [];
		}
	}

	/** Ends a conflict. Taking the other version can be undone. */
	resolve(path: string, choice: "mine" | "other"): void {
		const file = this.#files.get(path);
		const other = this.state.conflicts.get(path);
		if (file === undefined || other === undefined) return;
		this.#setConflict(path, null);
		if (choice === "other") file.document.load(other);
		else this.#pass(path, file);
	}

	/** Replaces texts like an edit by the user, which can be undone. */
	replace(texts: SourceFiles): void {
		for (const [path, text] of texts) this.document(path)?.load(text);
	}

	#open(path: string, text: string): OpenFile {
		const file: OpenFile = { document: new EditorDocument(text), savedText: text, sourceText: text, passedTexts: [] };
		file.document.subscribe(({ docChanged }) => {
			if (!docChanged || this.#isLoading) return;
			this.#publishTexts();
			this.#pass(path, file);
		});
		return file;
	}

	#pass(path: string, file: OpenFile): void {
		const text = this.state.texts.get(path) ?? "";
		this.#notePassed(file, text);
		this.#source.change(path, text);
	}

	#notePassed(file: OpenFile, text: string): void {
		if (file.passedTexts.at(-1) !== text) file.passedTexts = [...file.passedTexts, text].slice(-passedTextsMax);
	}

	/** @returns true if the text came from outside and was loaded */
	#takeText(path: string, file: OpenFile, text: string): boolean {
		if (text === file.sourceText) return false;
		file.sourceText = text;
		const isSame = file.document.matches(text);
		const isChosen = !isSame && text === this.#source.store.get().chosenText;
		const passedIndex = isChosen ? -1 : file.passedTexts.indexOf(text);
		if (passedIndex >= 0) {
			file.passedTexts = file.passedTexts.slice(passedIndex + 1);
			return false;
		}
		const hasEdits = !file.document.matches(file.savedText) || this.state.conflicts.has(path);
		if (hasEdits && !isSame && !isChosen && this.#source.resolvesConflicts !== true) {
			this.#setConflict(path, text);
			return false;
		}
		this.#isLoading = true;
		file.document.load(text);
		this.#isLoading = false;
		file.savedText = text;
		file.passedTexts = [];
		this.#setConflict(path, null);
		return !isSame;
	}

	#setConflict(path: string, other: string | null): void {
		const conflicts = new Map(this.state.conflicts);
		if (other !== null) conflicts.set(path, other);
		else if (!conflicts.delete(path)) return;
		this.store.set({ conflicts });
	}

	#publishTexts(): void {
		const texts = new Map([...this.#files].map(([path, { document }]) => [path, document.fileText]));
		if (!isSameFiles(texts, this.state.texts)) this.store.set({ texts });
	}
}
