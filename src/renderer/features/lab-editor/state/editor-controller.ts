/**
 * Connects the lab that is being edited to the lab service: checks, the draft, saving and changes by other programs. No
 * rendering.
 */

import type { CallRequest } from "../../../../contract/calls.ts";
import type { ProgramFile } from "../../../../contract/editor-calls.ts";
import { type LabDocument, labCharsMax, withFiles } from "../../../../contract/editor-calls.ts";
import type { Catalogue } from "../../../../lab-editor/model.ts";
import { readOutline } from "../../../../lab-editor/outline.ts";
import { outlinePlan } from "../../../../lab-editor/outline-plan.ts";
import { starterFor } from "../../../../lab-editor/palette/program-template.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { mayHaveAttachments } from "../../../../shared/lab/attachment-references.ts";
import { mayHavePrograms } from "../../../../shared/lab/program-references.ts";
import { attachFiles } from "../../../../shared/program/attached-files.ts";
import { isPythonPath, isScriptPath } from "../../../../shared/program/source-path.ts";
import { SerialQueue } from "../../../../shared/serial-queue.ts";
import { initialSpeed } from "../../../maths/speed-scale.ts";
import type { EditorRoute, LabSource } from "../../../shell/editor-route.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { type Draft, DraftKeeper, labDraftStorage } from "./draft-keeper.ts";
import { isAboutModule, isError, isMissingProgram, labIdOf, labTitle } from "./editing-state.ts";
import { LabCodeSource } from "./lab-code-source.ts";
import { LabEditing } from "./lab-editing.ts";
import { libraryName } from "./library-name.ts";
import { ProgramFiles } from "./program-files.ts";

const labels = strings.editor;
const checkCooldownMs = 100;

type Place = NonNullable<LabDocument["base"]>["place"];

export type EditorHost = Pick<RunHost, "client" | "notify" | "fail" | "attempt">;

export interface OpenedLab {
	readonly document: LabDocument;
	readonly catalogue: Catalogue;
	readonly source: LabSource | null;
	readonly draft: Draft;
}

export interface FileState extends EditorRoute {
	/** The lab has a file that Save replaces. */
	readonly hasFile: boolean;
	readonly hasUnsavedChanges: boolean;
	/** Another program has changed the file; `current` is null if it has deleted it. */
	readonly conflict: { readonly current: LabDocument | null } | null;
	/** The edited program files that another program has changed too. */
	readonly changedPrograms: readonly string[];
	readonly hasPrograms: boolean;
	/** Set while the workbench is shown instead of the lab. */
	readonly code: LabCodeSource | null;
}

export class EditorController {
	readonly editing: LabEditing;
	readonly store: Store<FileState>;
	readonly #host: EditorHost;
	readonly #drafts: DraftKeeper<LabDocument>;
	readonly #programs: ProgramFiles;
	readonly #checks = new LatestRequest({
		run: (_: undefined, signal) => this.#check(signal),
		cooldownMs: () => checkCooldownMs,
	});
	/**
	 * Saves and looks at the file run in turn, so that a look never mistakes our own save for another program's change.
	 */
	readonly #fileQueue = new SerialQueue();
	readonly #unsubscribes: readonly (() => void)[];
	#document: LabDocument;
	/** The text that needs no draft: as it was opened or last saved. Null if unknown. */
	#savedText: string | null;
	#checkedText: string | null = null;
	/** Counts the saves, each of which outdates what a running check has read from disk. */
	#saveCount = 0;

	constructor(host: EditorHost, { document, catalogue, source, draft }: OpenedLab) {
		const isRestored = draft.version !== null;
		this.#host = host;
		this.#document = document;
		this.#savedText = isRestored ? null : document.text;
		this.#programs = new ProgramFiles(document.files ?? [], isRestored);
		this.editing = new LabEditing(document.text, catalogue, () => this.#programs.offerStarter());
		this.store = new Store<FileState>({
			draft: draft.draft,
			source,
			hasFile: document.base !== null,
			hasUnsavedChanges: isRestored,
			conflict: null,
			changedPrograms: [],
			hasPrograms: document.files !== undefined,
			code: null,
		});
		this.#drafts = new DraftKeeper(labDraftStorage(host), { draft, document }, (id) => this.store.set({ draft: id }));
		const lookAtFile = (): void => void this.#inTurn(() => this.#lookAtFile());
		this.#unsubscribes = [
			this.editing.document.subscribe(({ docChanged }) => {
				if (!docChanged) return;
				this.#checks.request(undefined);
				this.#updateDraft();
			}),
			host.client.on("ownFiles", lookAtFile),
			host.client.on("ownLab", lookAtFile),
		];
		this.#checks.request(undefined);
		if (isRestored) lookAtFile();
	}

	/** Resolves when the draft is on disk. */
	async close(): Promise<void> {
		for (const unsubscribe of this.#unsubscribes) unsubscribe();
		this.#checks.close();
		this.closeProgram();
		await this.#fileQueue.settled;
		await this.#drafts.whenStored();
	}

	/**
	 * A lab with errors is saved too.
	 * @param options.asCopy adds a lab to the library, and continues with that
	 * @param options.isQuiet leaves out the notice, unless the lab is new to the library
	 */
	save({
		asCopy = false,
		isQuiet = false,
	}: {
		readonly asCopy?: boolean;
		readonly isQuiet?: boolean;
	} = {}): Promise<void> {
		return this.#inTurn(async () => {
			const isNew = asCopy || this.#document.base === null;
			const place = await this.#write(isNew);
			if (place === undefined) return;
			if (isNew && place.kind === "library") {
				// Sessions, sweeps and reports go by the id, and only now is it known which name was free.
				if (this.editing.setId(place.lab)) await this.#write(false);
				this.#host.notify("note", labels.savedInLibrary(place.lab));
			} else if (!isQuiet) this.#host.notify("note", labels.saved);
		});
	}

	/** @returns the lab's place; undefined after a conflict */
	async #write(isNew: boolean): Promise<Place | undefined> {
		const { document } = this.editing;
		await this.#findPrograms();
		const sent = isNew ? withFiles(this.#current, this.#programs.copies) : this.#current;
		const reply = await this.#host.client.call("editor.save", {
			document: sent,
			newName: isNew ? this.#newName : null,
		});
		if (reply.kind === "conflict") {
			if (reply.changedFiles === undefined) this.store.set({ conflict: { current: reply.current } });
			else await this.#check();
			return undefined;
		}
		const isUntouched = document.matches(sent.text);
		this.#saveCount++;
		this.#programs.markSaved(reply.written ?? []);
		this.#adopt(reply.document);
		if (isUntouched) document.load(reply.document.text);
		this.#updateDraft();
		return reply.document.base?.place;
	}

	/** Resolves a conflict by overwriting the files, or by saving a deleted lab again. */
	keepMine(): Promise<void> {
		const { conflict } = this.store.get();
		if (conflict !== null) this.#document = { ...this.#document, base: conflict.current?.base ?? null };
		this.#programs.keepMine();
		return this.save();
	}

	/** Resolves a conflict by loading the files. Undo brings the edited text back. */
	loadTheirs(): void {
		const current = this.store.get().conflict?.current;
		this.#programs.loadTheirs();
		if (current != null) {
			this.#adopt(current);
			this.editing.document.load(current.text);
		}
		this.#updateDraft();
		this.#checks.request(undefined);
	}

	/** Shows the workbench with the lab's programs. A script that the lab needs and lacks begins as the starter code. */
	async openProgram(): Promise<void> {
		await this.#inTurn(async () => {
			await this.#check();
			// Files that only another value of a parameter would select are no errors.
			const needed = this.#programs.missing
				.filter((path) => isScriptPath(path) || isPythonPath(path))
				.filter((path) => this.editing.state.problems.some((problem) => isMissingProgram(problem, path)));
			if (needed.length === 0) return;
			for (const path of needed) this.#programs.edit(path, starterFor(path));
			this.#updateDraft();
			await this.#check();
		});
		if (this.store.get().code !== null) return;
		if (!this.#programs.hasPrograms) {
			// A module is missing or was refused, and has no starter code.
			const error = this.editing.state.problems.find(isError);
			if (error !== undefined) this.editing.goTo(error);
			return;
		}
		const host = {
			title: this.#title,
			change: (path: string, text: string): void => {
				if (this.#programs.edit(path, text)) this.#updateDraft();
			},
			save: async (): Promise<string | null> => {
				const saveCount = this.#saveCount;
				await this.save({ isQuiet: true });
				return saveCount === this.#saveCount ? labels.onlyInDraft : null;
			},
			editElsewhere: (path: string): Promise<string> => this.#locateProgram(path),
		};
		this.store.set({ code: new LabCodeSource(host, { text: this.editing.state.text, files: this.#programs.sources }) });
		this.store.get().code?.showSaving(this.#drafts.whenStored(), this.store.get().hasUnsavedChanges);
	}

	/** Unsaved changes stay in the draft. */
	closeProgram(): void {
		this.store.get().code?.close();
		this.store.set({ code: null });
		this.#checks.request(undefined);
	}

	/** Adds the attachments that new lines of the scenario need. */
	addFiles(files: readonly ProgramFile[]): void {
		for (const { path, text } of files) this.#programs.edit(path, text);
		this.#updateDraft();
	}

	/** @returns a ticket for the lab file, to save it outside the library */
	async export(): Promise<string | undefined> {
		await this.#inTurn(() => this.#findPrograms());
		const document = withFiles(this.#current, this.#programs.copies);
		const place = this.#document.base?.place;
		const name = place?.kind === "library" ? place.lab : this.#newName;
		return (await this.#host.attempt(this.#host.client.call("editor.export", { document, name })))?.ticket;
	}

	/** @returns undefined if the lab is unfinished or has errors; the first error is selected then */
	async runRequest(): Promise<CallRequest<"runs.start"> | undefined> {
		// Back in the editor, the first click must not draw a link or change a fault.
		this.editing.setTool("select");
		const hasFiles = this.store.get().hasPrograms || mayHaveAttachments(this.editing.state.text);
		if (this.#checkedText !== this.editing.state.text || hasFiles) await this.#host.attempt(this.#check());
		const { problems, unfinished, outline, text } = this.editing.state;
		const error = problems.find(isError);
		if (error !== undefined) this.editing.goTo(error);
		if (error !== undefined || unfinished.length > 0 || outline === null) return undefined;
		const source = { lab: "my-lab", labText: attachFiles(text, this.#programs.sources), guide: this.#document.guide };
		const options = { variant: null, seed: null, parameters: {}, untilUs: null, story: [], exploreRaces: false };
		return {
			...source,
			...options,
			detail: "full",
			speed: initialSpeed(outlinePlan(outline).untilUs),
			startPaused: false,
			session: null,
		};
	}

	get #current(): LabDocument {
		return withFiles({ ...this.#document, text: this.editing.document.fileText }, this.#programs.unsaved);
	}

	get #title(): string {
		return labTitle(this.editing.state) || labels.untitled;
	}

	/** An id that the user has typed is always taken as it is. */
	get #newName(): string {
		const id = labIdOf(this.editing.state.outline);
		const isTyped = id !== "" && id !== labIdOf(readOutline(this.#document.text) ?? null);
		return isTyped ? id : libraryName({ id, title: this.#title });
	}

	#inTurn(task: () => Promise<void>): Promise<void> {
		return this.#fileQueue.add(() => task().catch((error: unknown) => this.#host.fail(error)));
	}

	/** Takes `document` as the file's known state. */
	#adopt(document: LabDocument): void {
		this.#document = document;
		this.#savedText = document.text;
		this.store.set({
			source: document.base?.place ?? this.store.get().source,
			hasFile: document.base !== null,
			conflict: null,
		});
	}

	#updateDraft(): void {
		const isTextEdited = this.#savedText === null || !this.editing.document.matches(this.#savedText);
		const hasUnsavedChanges = isTextEdited || this.#programs.hasChanges;
		this.store.set({ hasUnsavedChanges });
		this.#drafts.keep(hasUnsavedChanges ? { title: this.#title, document: this.#current, isTextEdited } : null);
		this.#publishPrograms();
		this.store.get().code?.showSaving(this.#drafts.whenStored(), hasUnsavedChanges);
	}

	#publishPrograms(): void {
		const { sources: files, conflicts, missing } = this.#programs;
		const { changedPrograms, code } = this.store.get();
		this.store.set({
			hasPrograms: this.#programs.hasPrograms || missing.length > 0,
			changedPrograms: conflicts.join() === changedPrograms.join() ? changedPrograms : conflicts,
		});
		if (this.#programs.hasPrograms) code?.publish({ text: this.editing.state.text, files });
	}

	/** Brings the program files up to date. A lab without programs is saved without waiting for a check. */
	async #findPrograms(): Promise<void> {
		const { text } = this.editing.state;
		if (this.store.get().hasPrograms || mayHavePrograms(text) || mayHaveAttachments(text)) await this.#check();
	}

	async #locateProgram(path: string): Promise<string> {
		if (this.#document.base === null || this.#programs.unsaved.length > 0) await this.save({ isQuiet: true });
		const place = this.#document.base?.place;
		if (place === undefined) throw new QuorateError("usage", labels.saveFirst);
		return (await this.#host.client.call("editor.locateProgram", { place, path })).path;
	}

	async #lookAtFile(): Promise<void> {
		const { base } = this.#document;
		if (base === null) return;
		const current = await this.#host.client.call("editor.read", { origin: base.place }).then(
			({ document }) => document,
			// An unreadable file is reported when the user saves.
			(error: unknown) => (error instanceof QuorateError && error.code === "lab-not-found" ? null : undefined),
		);
		if (current === undefined) return;
		if (current !== null && (current.base?.version === base.version || this.editing.document.matches(current.text)))
			this.#adopt(current);
		else {
			// The editor holds the only copy of a deleted lab.
			if (current === null) {
				this.#savedText = null;
				this.#programs.detach();
			}
			this.store.set({ conflict: { current } });
		}
		this.#updateDraft();
		if (mayHavePrograms(this.editing.state.text)) this.#checks.request(undefined);
	}

	async #check(signal?: AbortSignal): Promise<void> {
		const { text } = this.editing.state;
		const tooLong = {
			severity: "error",
			message: labels.tooLong(labCharsMax),
			from: 0,
			to: 0,
			line: 1,
			column: 1,
			variant: "",
		} as const;
		const { place } = this.#document.base ?? {};
		const { unsaved: files } = this.#programs;
		const saveCount = this.#saveCount;
		const request = { text, ...(place && { place }), ...(files.length > 0 && { files: [...files] }) };
		const { problems, programs } =
			text.length > labCharsMax
				? { problems: [tooLong], programs: undefined }
				: await this.#host.client.call("editor.check", request, signal && { signal });
		if (text !== this.editing.state.text) return;
		if (saveCount !== this.#saveCount) return this.#check(signal);
		const hasAddedStarter = this.#programs.applyCheck(programs);
		if (this.#programs.unsaved.length === files.length) this.#publishPrograms();
		else this.#updateDraft();
		if (hasAddedStarter) return this.#check(signal);
		this.#checkedText = text;
		this.editing.setProblems(problems);
		this.editing.setProgramMeasures(programs === undefined ? [] : programs.measures);
		this.store.get().code?.showModuleProblem(problems.filter(isError).find(isAboutModule)?.message ?? "");
	}
}
