/**
 * The program files of the lab that is being edited: their versions on disk, and the unsaved edits of them. No I/O, no
 * rendering.
 */

import type { CallReply } from "../../../../contract/calls.ts";
import { type ProgramFile, toNewFiles } from "../../../../contract/editor-calls.ts";
import { starterPath, starterSource } from "../../../../lab-editor/palette/program-template.ts";
import type { SourceFiles } from "../../../../shared/program/attached-files.ts";
import { isAttachmentPath } from "../../../../shared/program/source-path.ts";

type CheckedPrograms = CallReply<"editor.check">["programs"];

const byPath = (files: readonly ProgramFile[]): Map<string, ProgramFile> =>
	new Map(files.map((file) => [file.path, file]));

export class ProgramFiles {
	#edits: Map<string, ProgramFile>;
	/** As of the last check. */
	#onDisk = new Map<string, ProgramFile>();
	#used: readonly string[];
	/** The files of a template or a session, which need no draft until they are changed. */
	#original: ReadonlyMap<string, ProgramFile>;
	#missing: readonly string[] = [];
	#offersStarter = false;

	/** @param isRestored the files come from a draft */
	constructor(unsaved: readonly ProgramFile[], isRestored: boolean) {
		this.#edits = byPath(unsaved);
		this.#original = byPath(isRestored ? [] : unsaved);
		this.#used = unsaved.map(({ path }) => path);
	}

	/** The files that are not on disk in this form. */
	get unsaved(): readonly ProgramFile[] {
		return [...this.#edits.values()];
	}

	get hasChanges(): boolean {
		return this.unsaved.some(({ path, text }) => this.#original.get(path)?.text !== text);
	}

	/** The current text of the files that the lab uses; each program's entry comes before its imports. */
	get sources(): SourceFiles {
		return new Map(
			this.#used.filter((path) => this.#textOf(path) !== undefined).map((path) => [path, this.#textOf(path) as string]),
		);
	}

	/** False if the lab uses only attachments. */
	get hasPrograms(): boolean {
		return [...this.sources.keys()].some((path) => !isAttachmentPath(path));
	}

	/** The programs that the lab names and that have no file. */
	get missing(): readonly string[] {
		return this.#missing;
	}

	/** Every file, for a lab in a new folder. */
	get copies(): readonly ProgramFile[] {
		return toNewFiles(new Map([...this.sources, ...this.unsaved.map(({ path, text }) => [path, text] as const)]));
	}

	/** The edited files that another program has changed meanwhile. */
	get conflicts(): readonly string[] {
		return this.unsaved
			.filter(({ path, version }) => (this.#onDisk.get(path)?.version ?? version) !== version)
			.map(({ path }) => path);
	}

	/** @returns false if the file has that text already */
	edit(path: string, text: string): boolean {
		const saved = this.#onDisk.get(path);
		const current = this.#edits.get(path) ?? saved;
		if (text === current?.text) return false;
		if (text === saved?.text) this.#edits.delete(path);
		else this.#edits.set(path, { path, text, version: current?.version ?? null });
		return true;
	}

	/** From now on, the starter file is created whenever the lab needs it and the folder lacks it. */
	offerStarter(): void {
		this.#offersStarter = true;
	}

	/** @returns true if the starter file was added, which outdates the check */
	applyCheck({ used, missing, saved }: NonNullable<CheckedPrograms> = { used: [], missing: [], saved: [] }): boolean {
		this.#used = used;
		this.#missing = missing;
		this.#onDisk = byPath(saved);
		for (const { path, text } of this.unsaved) {
			const isUnusedStarter =
				this.#offersStarter && path === starterPath && text === starterSource && !used.includes(path);
			if (isUnusedStarter || text === this.#onDisk.get(path)?.text) this.#edits.delete(path);
		}
		const needsStarter = this.#offersStarter && missing.includes(starterPath);
		if (needsStarter) this.edit(starterPath, starterSource);
		return needsStarter;
	}

	/** Edits that were typed during the save stay, and are now based on the written version. */
	markSaved(written: readonly ProgramFile[]): void {
		this.#original = new Map();
		for (const file of written) {
			const text = this.#textOf(file.path) ?? file.text;
			this.#onDisk.set(file.path, file);
			this.#edits.delete(file.path);
			this.edit(file.path, text);
		}
	}

	/** Keeps every file in memory, for when the lab's folder is gone. */
	detach(): void {
		this.#edits = byPath(this.copies);
	}

	keepMine(): void {
		for (const path of this.conflicts)
			this.#edits.set(path, {
				...(this.#edits.get(path) as ProgramFile),
				version: this.#onDisk.get(path)?.version ?? null,
			});
	}

	loadTheirs(): void {
		for (const path of this.conflicts) this.#edits.delete(path);
	}

	#textOf(path: string): string | undefined {
		return (this.#edits.get(path) ?? this.#onDisk.get(path))?.text;
	}
}
