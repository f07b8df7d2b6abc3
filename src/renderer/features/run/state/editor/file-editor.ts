/** The files that are open in the run screen's tabs. They pass from branch to branch of a session. No rendering. */
import { Store } from "../../../../state/store.ts";
import type { PanelController } from "../layout/panel-controller.ts";
import type { NoteDrafts } from "../notes/note-drafts.ts";
import { tabOfFile } from "../run-state.ts";
import { isModified, isUnsent, OpenFile } from "./open-file.ts";

interface OpenRequest {
	readonly laptop: number;
	readonly path: string;
	readonly cursorLine?: number;
	readonly staysBehind?: boolean;
}

export class FileEditor {
	store = new Store<{ readonly files: readonly OpenFile[] }>({ files: [] });
	readonly #panels: PanelController;

	constructor(panels: PanelController) {
		this.#panels = panels;
	}

	get files(): readonly OpenFile[] {
		return this.store.get().files;
	}

	get unsavedPaths(): readonly string[] {
		return this.files.filter(({ state }) => isUnsent(state)).map(({ path }) => path);
	}

	find(path: string): OpenFile | undefined {
		return this.files.find((file) => file.path === path);
	}

	/** Call before the run is shown. */
	adopt(previous: FileEditor): void {
		this.store = previous.store;
		for (const file of this.files) file.abandonSave();
	}

	open(request: OpenRequest): void {
		const file = this.find(request.path) ?? this.#add(new OpenFile(request));
		if (request.staysBehind) return;
		file.store.set({ cursorRequest: { line: request.cursorLine } });
		this.#panels.showTab(tabOfFile(file.path));
	}

	/** Asks first if the file has unsaved changes. */
	close(path: string): void {
		const file = this.find(path);
		if (file !== undefined && isModified(file.state)) {
			file.store.set({ notice: { kind: "closing" } });
			this.#panels.showTab(tabOfFile(path));
		} else this.discard(path);
	}

	discard(path: string): void {
		const file = this.find(path);
		// This removes its draft.
		file?.store.set({ base: { ...file.state.base, text: file.state.text } });
		this.#panels.closeTab(tabOfFile(path));
		this.store.set({ files: this.files.filter((other) => other !== file) });
	}

	/** Opens the files that had unsaved changes when the user left the session. */
	restore(drafts: NoteDrafts, session: string): void {
		for (const { file, text } of drafts.listFiles(session)) {
			if (this.find(file.path) !== undefined) continue;
			this.#add(new OpenFile(file, { text, version: file.version }));
			this.#panels.showTab(tabOfFile(file.path));
		}
	}

	#add(file: OpenFile): OpenFile {
		this.store.set({ files: [...this.files, file] });
		this.#panels.addTab(tabOfFile(file.path));
		return file;
	}
}
