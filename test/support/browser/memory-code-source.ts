/** A code source for the workbench that keeps its files in memory. */

import type {
	CodeSource,
	CodeState,
	CodeTestResult,
} from "../../../src/renderer/features/workbench/state/code-source.ts";
import { Store } from "../../../src/renderer/state/store.ts";
import { attachFiles, type SourceFiles } from "../../../src/shared/program/attached-files.ts";

export class MemoryCodeSource implements CodeSource {
	readonly store: Store<CodeState>;
	readonly title = "Exercise";
	readonly setup = { variant: null, parameters: {}, story: [], seed: 7 };
	readonly starter: SourceFiles;
	readonly levels: CodeSource["levels"];
	readonly lifetime = new AbortController();
	readonly closed = this.lifetime.signal;
	/** The latest text of each file that was passed to `change`. */
	readonly drafts = new Map<string, string>();
	readonly results: CodeTestResult[] = [];

	constructor(files: { readonly [path: string]: string }, lab = "", levels?: CodeSource["levels"]) {
		this.levels = levels;
		this.starter = new Map(Object.entries(files));
		this.store = new Store<CodeState>({
			labText: attachFiles(lab, this.starter),
			files: this.starter,
			saveState: "saved",
			saveError: "",
		});
	}

	change(path: string, text: string): void {
		this.drafts.set(path, text);
	}

	async save(files: SourceFiles): Promise<void> {
		this.store.set({ files });
	}

	onTested(result: CodeTestResult): void {
		this.results.push(result);
	}

	/** Changes a stored file, as another editor would. */
	write(path: string, text: string): void {
		this.store.set({ files: new Map(this.store.get().files).set(path, text) });
	}
}
