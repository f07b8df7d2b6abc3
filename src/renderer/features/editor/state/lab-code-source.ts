/** Offers the programs of the lab that is being edited to the workbench. No rendering. */
import { attachFiles, isSameFiles, type SourceFiles } from "../../../../shared/program/attached-files.ts";
import { programLimits } from "../../../../shared/program/source-path.ts";
import { Store } from "../../../state/store.ts";
import type { CodeSource, CodeState } from "../../workbench/state/code-source.ts";

export interface LabCode {
	/** The lab's own text, without its programs. */
	readonly text: string;
	readonly files: SourceFiles;
}

export interface LabCodeHost extends Required<Pick<CodeSource, "title" | "change" | "editElsewhere">> {
	/** Saves the lab with its programs. Never rejects. @returns why they were not saved, or null */
	save(): Promise<string | null>;
}

export class LabCodeSource implements CodeSource {
	readonly store: Store<CodeState>;
	readonly title: string;
	readonly setup = { variant: null, parameters: {}, story: [], seed: null };
	readonly fileCharsMax = programLimits.chars;
	readonly resolvesConflicts = true;
	readonly #closer = new AbortController();
	readonly #host: LabCodeHost;
	#text: string;
	#lastWrite: Promise<unknown> | null = null;

	constructor(host: LabCodeHost, { text, files }: LabCode) {
		this.#host = host;
		this.#text = text;
		this.title = host.title;
		this.store = new Store<CodeState>({ labText: attachFiles(text, files), files, saveState: "saved", saveError: "" });
	}

	get closed(): AbortSignal {
		return this.#closer.signal;
	}

	close(): void {
		this.#closer.abort();
	}

	/** A new `labText` starts a new run, so typing leaves it alone. */
	publish({ text, files }: LabCode): void {
		const previous = this.store.get().files;
		const isOtherLab =
			text !== this.#text || files.size !== previous.size || [...files.keys()].some((path) => !previous.has(path));
		this.#text = text;
		this.store.set({
			files: isSameFiles(files, previous) ? previous : files,
			...(isOtherLab && { labText: attachFiles(text, files) }),
		});
	}

	/** @param write resolves to the reason of its failure, or null */
	showSaving(write: Promise<string | null>, hasUnsavedChanges: boolean): void {
		this.#lastWrite = write;
		this.store.set({ saveState: "saving", saveError: "" });
		const storedState = hasUnsavedChanges ? "draft" : "saved";
		void write.then((failure) => {
			if (write === this.#lastWrite)
				this.store.set({ saveState: failure === null ? storedState : "failed", saveError: failure ?? "" });
		});
	}

	change(path: string, text: string): void {
		this.#host.change(path, text);
	}

	async save(files: SourceFiles): Promise<void> {
		for (const [path, text] of files) this.change(path, text);
		const saveError = await this.#host.save();
		if (saveError === null) return;
		this.#lastWrite = null;
		this.store.set({ saveState: "failed", saveError });
	}

	editElsewhere(path: string): Promise<string> {
		return this.#host.editElsewhere(path);
	}
}
