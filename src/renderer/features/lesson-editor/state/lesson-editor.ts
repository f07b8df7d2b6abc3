/** One lesson in the editor: its texts and files, their checks, the draft and saving. No rendering. */

import { EditorState, type Transaction } from "@codemirror/state";
import type { CallReply } from "../../../../contract/calls.ts";
import { QuorateError } from "../../../../shared/errors.ts";
import { SerialQueue } from "../../../../shared/serial-queue.ts";
import { decodeSource, encodeSource } from "../../../../shared/text/python-encoding.ts";
import { decodeText } from "../../../../shared/text/text-decoding.ts";
import { isPicturePath } from "../../../../teaching/lesson/pictures/picture-paths.ts";
import {
	documentLimits,
	type LessonDocument,
	type LessonOutline,
	type LessonProblem,
	lessonFileName,
	mergeFiles,
	type SiblingFile,
	titleOf,
} from "../../../../teaching/lesson-editor/lesson-document.ts";
import { EditorDocument } from "../../../state/editor-document.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { Store } from "../../../state/store.ts";
import { type Draft, DraftKeeper } from "../../lab-editor/state/draft-keeper.ts";
import type { RunHost } from "../../run/state/run-host.ts";
import { lessonEditorStrings as labels } from "../strings.ts";
import { LessonPreview } from "./lesson-preview.ts";

const checkCooldownMs = 300;

interface LessonEditorState extends LessonDocument {
	readonly draft: string;
	readonly hasUnsavedChanges: boolean;
	/** The name of the file in the text pane. */
	readonly shownFile: string;
	/** Null while the current text is unchecked or cannot be previewed. */
	readonly outline: LessonOutline | null;
	readonly problems: readonly LessonProblem[];
	/** Of the last full check. Each follows its line until that line is edited. */
	readonly findings: readonly LessonProblem[];
	/** What the last full check has measured. Any edit can change that. */
	readonly results: readonly LessonProblem[];
	readonly test: "none" | "running" | "done";
	readonly conflict: CallReply<"lessonEditor.save"> | null;
}

const textsOf = ({ text, files }: LessonDocument): readonly { readonly path: string; readonly text: string }[] => [
	{ path: lessonFileName, text },
	...files
		.filter(({ name }) => !isPicturePath(name))
		.map(({ name, bytes }) => ({ path: name, text: decodeSource(bytes, name) })),
];

export class LessonEditor {
	readonly host: RunHost;
	readonly store: Store<LessonEditorState>;
	readonly markdown: EditorDocument;
	readonly preview: LessonPreview;
	readonly #siblingTexts = new Map<string, EditorDocument>();
	readonly #drafts: DraftKeeper<LessonDocument>;
	readonly #checks: LatestRequest;
	readonly #tests: LatestRequest;
	/** As opened or last saved. Null if only the draft has this lesson. */
	#saved: LessonDocument | null;
	readonly #saves = new SerialQueue();

	constructor(host: RunHost, opened: { readonly draft: Draft; readonly document: LessonDocument }) {
		const { document, draft } = opened;
		const fail = (error: unknown): void => host.fail(error);
		this.host = host;
		this.#saved = draft.version === null ? document : null;
		this.store = new Store<LessonEditorState>({
			...document,
			draft: draft.draft,
			hasUnsavedChanges: this.#saved === null,
			shownFile: lessonFileName,
			outline: null,
			problems: [],
			findings: [],
			results: [],
			test: "none",
			conflict: null,
		});
		this.preview = new LessonPreview(host);
		this.markdown = this.#createText(document.text);
		this.moveTo(this.markdown.text.split("\n").findIndex((line) => line.startsWith("## ")) + 1);
		this.markdown.subscribe((transaction) => this.#onTransaction(transaction));
		this.#drafts = new DraftKeeper(
			{
				write: (request) => host.client.call("lessonEditor.writeDraft", request),
				discard: (request) => host.client.call("lessonEditor.discardDraft", request),
				textsOf,
				fail,
			},
			opened,
			(id) => this.store.set({ draft: id }),
		);
		this.#checks = new LatestRequest({
			run: (_, signal) => this.#check(signal),
			fail,
			cooldownMs: () => checkCooldownMs,
		});
		this.#tests = new LatestRequest({ run: (_, signal) => this.#test(signal), fail });
		this.#checks.request();
	}

	get state(): LessonEditorState {
		return this.store.get();
	}

	get document(): LessonDocument {
		const { text, files, base } = this.state;
		return { text, files, base };
	}

	get cursorLine(): number {
		const { doc, selection } = this.markdown.state;
		return doc.lineAt(selection.main.head).number;
	}

	isCurrent({ text, files }: LessonDocument): boolean {
		return text === this.state.text && files === this.state.files;
	}

	moveTo(line: number): void {
		const { doc } = this.markdown.state;
		this.store.set({ shownFile: lessonFileName });
		this.markdown.update({
			selection: { anchor: doc.line(Math.max(1, Math.min(line, doc.lines))).from },
			scrollIntoView: true,
		});
	}

	/** The editable text of a lab or program. For any other name, the lesson's. */
	textOf(name: string): EditorDocument {
		const file = this.state.files.find((candidate) => candidate.name === name);
		if (file === undefined || isPicturePath(name)) return this.markdown;
		const existing = this.#siblingTexts.get(name);
		if (existing !== undefined) return existing;
		const text = this.#createText(decodeText(file.bytes, name));
		text.subscribe(({ docChanged }) => {
			if (docChanged)
				this.#change({
					files: mergeFiles(this.state.files, [{ name, bytes: encodeSource(text.fileText, name) }]),
				});
		});
		this.#siblingTexts.set(name, text);
		return text;
	}

	/** @throws QuorateError if a file is not text or a picture, or the lesson would become too large */
	putFiles(added: readonly SiblingFile[]): void {
		const files = mergeFiles(this.state.files, added);
		const totalBytes = files.reduce((sum, { bytes }) => sum + bytes.length, 0);
		if (files.length > documentLimits.files || totalBytes > documentLimits.fileBytes)
			throw new QuorateError("usage", labels.tooLarge);
		for (const { name, bytes } of added.filter((file) => !isPicturePath(file.name))) {
			const content = decodeText(bytes, name);
			// Undo brings a replaced text back.
			const text = this.textOf(name);
			if (text !== this.markdown) text.load(content);
		}
		this.#change({ files });
	}

	removeFile(name: string): void {
		this.#siblingTexts.delete(name);
		this.#change({ files: this.state.files.filter((file) => file.name !== name), shownFile: lessonFileName });
	}

	/** Starts the full check, which the next edit cancels. */
	test(): void {
		if (this.state.test !== "running") this.#tests.request();
	}

	/** @param options `base` replaces the document's own; null saves a new lesson */
	async save(options: Partial<Pick<LessonDocument, "base">> = {}): Promise<void> {
		await this.#saves.add(() => this.host.attempt(this.#save({ ...this.document, ...options })));
	}

	/** Unsaved changes stay in the draft. */
	async close(): Promise<void> {
		this.#checks.close();
		this.#tests.close();
		this.preview.close();
		await this.#saves.settled;
		await this.#drafts.whenStored();
	}

	/** Refuses a change that no draft could hold. */
	#createText(text: string): EditorDocument {
		const limit = EditorState.changeFilter.of(({ newDoc, startState }) => {
			const fits = newDoc.length <= Math.max(documentLimits.textChars, startState.doc.length);
			if (!fits) this.host.notify("warning", labels.tooLarge);
			return fits;
		});
		return new EditorDocument(text, limit);
	}

	#onTransaction({ docChanged, selection, changes, startState, newDoc }: Transaction): void {
		const { outline } = this.state;
		if (!docChanged) {
			if (selection !== undefined && outline !== null) this.preview.showLine(outline, this.cursorLine);
			return;
		}
		const findings = this.state.findings.flatMap((finding) => {
			const before = startState.doc.line(Math.min(finding.line, startState.doc.lines));
			const after = newDoc.lineAt(changes.mapPos(before.from, 1));
			return after.text === before.text ? [{ ...finding, line: after.number }] : [];
		});
		this.#change({ text: this.markdown.fileText, findings });
	}

	#change(changes: Partial<LessonEditorState>): void {
		this.#tests.abort();
		this.store.set({ ...changes, outline: null, results: [], test: "none" });
		this.#keepDraft();
		this.#checks.request();
	}

	#keepDraft(): void {
		const hasUnsavedChanges = this.#saved === null || !this.isCurrent(this.#saved);
		this.store.set({ hasUnsavedChanges });
		this.#drafts.keep(
			hasUnsavedChanges ? { title: titleOf(this.state.text), document: this.document, isTextEdited: true } : null,
		);
	}

	async #check(signal: AbortSignal): Promise<void> {
		const { document } = this;
		const { problems, outline } = await this.host.client.call("lessonEditor.check", document, { signal });
		if (!this.isCurrent(document)) return;
		this.store.set({ problems, outline });
		if (outline !== null) this.preview.showLine(outline, this.cursorLine);
	}

	/** Notifies the user if it is not. */
	async #isValid(document: LessonDocument): Promise<boolean> {
		const { problems } = await this.host.client.call("lessonEditor.check", document);
		const error = problems.find(({ severity }) => severity === "error");
		if (error !== undefined) this.host.notify("warning", labels.correctFirst);
		return error === undefined;
	}

	async #test(signal: AbortSignal): Promise<void> {
		const { document } = this;
		this.store.set({ test: "running" });
		try {
			if (!(await this.#isValid(document))) return;
			const { problems } = await this.host.client.call("lessonEditor.test", document, { signal });
			const results = problems.filter(({ severity }) => severity === "info");
			const findings = problems.filter((problem) => !results.includes(problem));
			if (this.isCurrent(document)) this.store.set({ findings, results, test: "done" });
		} finally {
			if (this.state.test === "running") this.store.set({ test: "none" });
		}
	}

	async #save(document: LessonDocument): Promise<void> {
		if (!(await this.#isValid(document))) return;
		const reply = await this.host.client.call("lessonEditor.save", document);
		if (reply.conflicts.length > 0) return this.store.set({ conflict: reply });
		this.#saved = document;
		this.store.set({ base: reply.base, conflict: null });
		this.#keepDraft();
		this.host.notify("note", labels.saved);
		if (this.state.test === "none" && this.isCurrent(document)) this.test();
	}
}
