/** Keeps the unsaved state of one editor in the library, so that it survives a reload and a crash. No rendering. */

import type { LabDocument } from "../../../../contract/editor-calls.ts";
import { isPackedPath } from "../../../../shared/program/source-path.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { randomHex } from "../../../state/random-hex.ts";
import { type UnsavedItem, unsavedWriters } from "../../../state/unsaved-work.ts";
import type { RunHost } from "../../run/state/run-host.ts";

export interface Draft {
	readonly draft: string;
	/** Null while the draft is not stored. */
	readonly version: string | null;
}

interface DraftContent<Document> {
	readonly title: string;
	readonly document: Document;
	/** The document's main text differs from the one that was opened or last saved. */
	readonly isTextEdited: boolean;
}

/** How one kind of document is stored. */
interface DraftStorage<Document> extends Pick<RunHost, "fail"> {
	write(request: Draft & Omit<DraftContent<Document>, "isTextEdited">): Promise<Draft>;
	discard(request: { readonly draft: string; readonly version: string }): Promise<unknown>;
	/** The main text first. */
	textsOf(document: Document): readonly { readonly path: string; readonly text: string }[];
}

export const labDraftStorage = (host: Pick<RunHost, "client" | "fail">): DraftStorage<LabDocument> => ({
	write: (request) => host.client.call("drafts.write", request),
	discard: (request) => host.client.call("drafts.discard", request),
	textsOf: ({ text, files = [] }) => [{ path: "lab.yaml", text }, ...files.filter(({ path }) => !isPackedPath(path))],
	fail: (error) => host.fail(error),
});

export const newDraft = (): Draft => ({ draft: randomHex(12), version: null });

export class DraftKeeper<Document> {
	readonly #storage: DraftStorage<Document>;
	#stored: Draft;
	/** Null while there is no stored draft, or it is being removed. */
	#storedDocument: Document | null;
	#latest: DraftContent<Document> | null = null;
	/** Why the last write failed; null if it succeeded. */
	#failure: string | null = null;
	readonly #requests: LatestRequest<DraftContent<Document> | null>;

	/** @param onId receives the draft's id, which changes if another window has written the same draft */
	constructor(
		storage: DraftStorage<Document>,
		opened: { readonly draft: Draft; readonly document: Document },
		onId: (draft: string) => void,
	) {
		this.#storage = storage;
		this.#stored = opened.draft;
		this.#storedDocument = opened.draft.version === null ? null : opened.document;
		const store = async (content: DraftContent<Document> | null): Promise<Draft> => {
			const { draft, version } = this.#stored;
			if (content !== null) return storage.write({ draft, version, title: content.title, document: content.document });
			this.#storedDocument = null;
			if (version !== null) await storage.discard({ draft, version });
			return { draft, version: null };
		};
		this.#requests = new LatestRequest({
			run: async (content) => {
				try {
					this.#stored = await store(content);
					this.#storedDocument = content?.document ?? null;
					if (content === this.#latest) unsavedWriters.delete(this);
					this.#failure = null;
					onId(this.#stored.draft);
				} catch (error) {
					// Reported once, not for every keystroke.
					if (this.#failure === null) storage.fail(error);
					this.#failure = (error as Error).message;
				}
			},
		});
	}

	/** @param content null removes the draft */
	keep(content: DraftContent<Document> | null): void {
		this.#latest = content;
		unsavedWriters.add(this);
		this.#requests.request(content);
	}

	/** The edited files that the stored draft lacks. */
	listUnsaved(): readonly UnsavedItem[] {
		if (this.#latest === null) return [];
		const { title, document, isTextEdited } = this.#latest;
		const texts = this.#storage.textsOf(document);
		const unedited = isTextEdited ? [] : texts.slice(0, 1);
		const safe = this.#storedDocument === null ? unedited : this.#storage.textsOf(this.#storedDocument);
		const files = texts.filter(({ path, text }) => !safe.some((file) => file.path === path && file.text === text));
		return files.map(({ path, text }) => ({ place: title, name: path, fileName: path, text }));
	}

	/** @returns why the draft is not stored, or null */
	async whenStored(): Promise<string | null> {
		await this.#requests.whenIdle();
		return this.#failure;
	}
}
