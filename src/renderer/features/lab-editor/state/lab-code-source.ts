/** Offers the programs of the lab that is being edited to the workbench. No rendering. */
import { attachFiles, isSameFiles, type SourceFiles } from "../../../../shared/program/attached-files.ts";
import { isPackedPath, programLimits } from "../../../../shared/program/source-path.ts";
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

const sourcesOf = (files: SourceFiles): SourceFiles => new Map([...files].filter(([path]) => !isPackedPath(path)));
const modulesOf = (files: SourceFiles): SourceFiles => new Map([...files].filter(([path]) => isPackedPath(path)));

export class LabCodeSource implements CodeSource {
	readonly store: Store<CodeState>;
	readonly title: string;
	readonly setup = { variant: null, parameters: {}, story: [], seed: null };
	readonly fileCharsMax = programLimits.chars;
	readonly resolvesConflicts = true;
	readonly #closer = new AbortController();
	readonly #host: LabCodeHost;
	#text: string;
	/** They are part of the lab's text, but not editable. */
	#modules: SourceFiles;
	#lastWrite: Promise<unknown> | null = null;

	constructor(host: LabCodeHost, { text, files }: LabCode) {
		this.#host = host;
		this.#text = text;
		this.#modules = modulesOf(files);
		this.title = host.title;
		this.store = new Store<CodeState>({
			labText: attachFiles(text, files),
			files: sourcesOf(files),
			saveState: "saved",
			saveError: "",
		});
	}

	get closed(): AbortSignal {
		return this.#closer.signal;
	}

	close(): void {
		this.#closer.abort();
	}

	/** A new `labText` starts a new run, so typing leaves it alone. A rebuilt module changes it. */
	publish({ text, files }: LabCode): void {
		const previous = this.store.get().files;
		const sources = sourcesOf(files);
		const modules = modulesOf(files);
		const hasOtherPaths = sources.size !== previous.size || [...sources.keys()].some((path) => !previous.has(path));
		const isOtherLab = text !== this.#text || hasOtherPaths || !isSameFiles(modules, this.#modules);
		this.#text = text;
		this.#modules = modules;
		this.store.set({
			files: isSameFiles(sources, previous) ? previous : sources,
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

	showModuleProblem(moduleProblem: string): void {
		this.store.set({ moduleProblem });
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
