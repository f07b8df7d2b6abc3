/** Opens and closes the lesson editor, and manages its drafts. No rendering. */
import type { CallReply } from "../../../../contract/calls.ts";
import {
	documentLimits,
	isSiblingName,
	type LessonDocument,
	type LessonOrigin,
	lessonFileName,
	titleOf,
} from "../../../../teaching/lesson-editor/lesson-document.ts";
import type { AppHost } from "../../../shell/app-host.ts";
import type { Route } from "../../../shell/route.ts";
import { readFileText } from "../../../state/file-text.ts";
import { Store } from "../../../state/store.ts";
import { strings } from "../../../strings.ts";
import { newDraft } from "../../lab-editor/state/draft-keeper.ts";
import { addFiles } from "./insertions.ts";
import type { LessonEditor } from "./lesson-editor.ts";

type EditorRoute = NonNullable<Route["lessonEditor"]>;

export class LessonEditors {
	readonly store = new Store<{
		readonly current: LessonEditor | null;
		readonly route: EditorRoute | undefined;
		readonly drafts: CallReply<"lessonEditor.listDrafts">["drafts"];
	}>({ current: null, route: undefined, drafts: [] });
	/** The lesson last selected on the teachers' screen, which is offered as the one to start from. */
	suggestedId = "";
	readonly #host: AppHost;
	#closed = Promise.resolve();
	#lastOpeningId = 0;

	constructor(host: AppHost) {
		this.#host = host;
	}

	/** A lesson of the library continues with its unsaved changes, if it has any. */
	async open(origin: LessonOrigin, options: Pick<EditorRoute, "returnsToTeacher"> = {}): Promise<void> {
		await this.refreshDrafts();
		const unsaved = this.store.get().drafts.find(({ lesson }) => origin.kind === "library" && lesson === origin.id);
		const isOpen = await this.restore({ draft: (unsaved ?? newDraft()).draft, origin, ...options });
		if (isOpen && unsaved !== undefined) this.#host.notify("note", strings.editor.draftRestored);
	}

	/** A lesson from a file becomes a draft at once, because a reload could not read the file again. */
	async openDocument(document: LessonDocument): Promise<boolean> {
		const request = { ...newDraft(), title: titleOf(document.text), document };
		const written = await this.#host.attempt(this.#host.client.call("lessonEditor.writeDraft", request));
		return written !== undefined && this.restore({ draft: written.draft, origin: null });
	}

	/** Opens the lesson among the files, or adds them to the open one. @returns false if they are not for this editor */
	async takeFiles(files: readonly File[]): Promise<boolean> {
		// A lab is often dropped together with its guide.
		const texts = files.filter(({ name }) => /^(?!guide\.|readme\.).*\.md$/i.test(name));
		const lesson = texts.find(({ name }) => name === lessonFileName) ?? texts[0];
		if (lesson !== undefined) {
			const text = await this.#host.attempt(readFileText(lesson, documentLimits.textChars, "lesson"));
			if (text === undefined || !(await this.openDocument({ text, files: [], base: null }))) return true;
		} else if (
			!files.some(({ name, type }) => type.startsWith("image/") || (isSiblingName(name) && !name.endsWith(".json")))
		)
			return false;
		const { current } = this.store.get();
		if (current !== null)
			await addFiles(
				current,
				files.filter((file) => file !== lesson),
			);
		return current !== null;
	}

	/** Shows the draft or, if that is gone, its origin. @returns false if neither could be opened */
	async restore(route: EditorRoute): Promise<boolean> {
		if (route.draft !== this.store.get().route?.draft) {
			const openingId = ++this.#lastOpeningId;
			const editor = await this.#host.attempt(this.#load(route));
			if (editor === undefined) return false;
			if (openingId !== this.#lastOpeningId) return editor.close().then(() => false);
			this.close();
			const publish = (): void => {
				const { draft, base } = editor.state;
				const origin: LessonOrigin | null = base === null ? route.origin : { kind: "library", id: base.lesson };
				if (this.store.get().current === editor) this.store.set({ route: { ...route, draft, origin } });
			};
			this.store.set({ current: editor });
			editor.store.subscribe(publish);
			publish();
		}
		this.#host.goHome("lessonEditor");
		return true;
	}

	close(): void {
		this.#lastOpeningId++;
		this.#closed = this.store.get().current?.close() ?? this.#closed;
		this.store.set({ current: null, route: undefined });
	}

	async refreshDrafts(): Promise<void> {
		await this.#closed;
		this.store.set((await this.#host.attempt(this.#host.client.call("lessonEditor.listDrafts", {}))) ?? {});
	}

	/** Offers to undo it. @throws QuorateError */
	async discardDraft(draft: string): Promise<void> {
		const { client } = this.#host;
		const { found } = await client.call("lessonEditor.readDraft", { draft });
		if (found !== null) {
			await client.call("lessonEditor.discardDraft", { draft, version: found.version });
			const action = { label: strings.editor.undo, perform: () => void this.openDocument(found.document) };
			this.#host.notify("note", strings.editor.draftDiscarded(titleOf(found.document.text)), { action });
		}
		await this.refreshDrafts();
	}

	async #load({ draft, origin }: EditorRoute): Promise<LessonEditor | undefined> {
		const { client } = this.#host;
		const [{ LessonEditor }] = await Promise.all([import("./lesson-editor.ts"), this.#closed]);
		const { found } = await client.call("lessonEditor.readDraft", { draft });
		const document = found?.document ?? (origin && (await client.call("lessonEditor.read", origin)));
		if (document === null) return undefined;
		return new LessonEditor(this.#host, { draft: { draft, version: found?.version ?? null }, document });
	}
}
