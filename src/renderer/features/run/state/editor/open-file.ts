/**
 * One file in the one computer's editor. Without unsaved changes, its text follows the file at the displayed time. With
 * them, only the user replaces it. No rendering.
 */
import { Store } from "../../../../state/store.ts";

export interface FileVersion {
	readonly version: string;
	readonly text: string;
}

export interface PendingSave extends FileVersion {
	readonly line: string;
	/** Its answer comes after this time. Null until the run has accepted the line. */
	readonly afterUs: number | null;
}

export type FileNotice =
	| { readonly kind: "conflict"; readonly version: string }
	| { readonly kind: "failed"; readonly reason: string }
	| { readonly kind: "closing" };

export interface OpenFileState {
	/** With the file's own line ends. */
	readonly text: string;
	/** The version from which the user began. A restored draft does not know its text. */
	readonly base: { readonly version: string; readonly text: string | null };
	/** The file at the displayed time. `unopened`: the editor had not asked for it by then. */
	readonly shown: FileVersion | "loading" | "unopened";
	readonly pending: PendingSave | null;
	readonly notice: FileNotice | null;
	/** The view takes the focus, and moves the cursor unless `line` is undefined. */
	readonly cursorRequest: { readonly line: number | undefined } | null;
}

export const isModified = ({ text, base }: OpenFileState): boolean => text !== base.text;

/** Whether a line that is typed now finds another text in the file. */
export const isUnsent = ({ text, base, pending }: OpenFileState): boolean => text !== (pending ?? base).text;

export class OpenFile {
	readonly path: string;
	/** The node whose shell saves it. */
	readonly laptop: number;
	readonly store: Store<OpenFileState>;

	constructor({ path, laptop }: Pick<OpenFile, "path" | "laptop">, draft?: FileVersion) {
		this.path = path;
		this.laptop = laptop;
		this.store = new Store<OpenFileState>({
			text: draft?.text ?? "",
			base: { version: draft?.version ?? "", text: draft === undefined ? "" : null },
			shown: "loading",
			pending: null,
			notice: null,
			cursorRequest: null,
		});
	}

	get state(): OpenFileState {
		return this.store.get();
	}

	edit(text: string): void {
		if (text === this.state.text) return;
		this.store.set({ text, ...(this.state.notice?.kind === "closing" && { notice: null }) });
		this.show(this.state.shown);
	}

	show(shown: OpenFileState["shown"]): void {
		this.store.set({ shown });
		if (typeof shown === "string") return;
		const { text, base, pending } = this.state;
		if ((!isUnsent(this.state) && pending === null) || text === shown.text) this.takeShown();
		else if (shown.version === base.version || shown.version === pending?.version) this.store.set({ base: shown });
	}

	/** Drops the user's changes. */
	takeShown(): void {
		const { shown } = this.state;
		if (typeof shown !== "string") this.store.set({ text: shown.text, base: shown, notice: null });
	}

	/** @param notice null if it has succeeded */
	endSave(save: PendingSave, notice: FileNotice | null): void {
		if (this.state.pending?.line !== save.line) return;
		this.store.set({ pending: null, notice, ...(notice === null && { base: save }) });
	}

	/** The answer to the save will not be seen, because the user has left its branch or its time. */
	abandonSave(): void {
		if (this.state.pending?.afterUs != null) this.store.set({ pending: null });
	}
}
