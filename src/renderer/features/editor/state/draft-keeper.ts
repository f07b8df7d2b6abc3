/** Keeps the unsaved state of one editor in the library, so that it survives a reload and a crash. No rendering. */

import type { LabDocument } from "../../../../application/contract/editor-calls.ts";
import { isWasmPath } from "../../../../shared/program/source-path.ts";
import { LatestRequest } from "../../../state/latest-request.ts";
import { randomHex } from "../../../state/random-hex.ts";
import { type UnsavedItem, unsavedWriters } from "../../../state/unsaved-work.ts";
import type { RunHost } from "../../explore/state/run-host.ts";

export interface Draft {
	readonly draft: string;
	/** Null while the draft is not stored. */
	readonly version: string | null;
}

interface DraftContent {
	readonly title: string;
	readonly document: LabDocument;
	/** The lab's own text differs from the one that was opened or last saved. */
	readonly isLabEdited: boolean;
}

const labFileName = "lab.yaml";

export const newDraft = (): Draft => ({ draft: randomHex(12), version: null });

export class DraftKeeper {
	#stored: Draft;
	/** Null while there is no stored draft, or it is being removed. */
	#storedDocument: LabDocument | null;
	#latest: DraftContent | null = null;
	/** Why the last write failed; null if it succeeded. */
	#failure: string | null = null;
	readonly #requests: LatestRequest<DraftContent | null>;

	/** @param onId receives the draft's id, which changes if another window has written the same draft */
	constructor(
		{ client, fail }: Pick<RunHost, "client" | "fail">,
		opened: { readonly draft: Draft; readonly document: LabDocument },
		onId: (draft: string) => void,
	) {
		this.#stored = opened.draft;
		this.#storedDocument = opened.draft.version === null ? null : opened.document;
		const store = async (content: DraftContent | null): Promise<Draft> => {
			const { draft, version } = this.#stored;
			if (content !== null)
				return client.call("drafts.write", { draft, version, title: content.title, document: content.document });
			this.#storedDocument = null;
			if (version !== null) await client.call("drafts.discard", { draft, version });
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
					if (this.#failure === null) fail(error);
					this.#failure = (error as Error).message;
				}
			},
		});
	}

	/** @param content null removes the draft */
	keep(content: DraftContent | null): void {
		this.#latest = content;
		unsavedWriters.add(this);
		this.#requests.request(content);
	}

	/** The edited files that the stored draft lacks. */
	listUnsaved(): readonly UnsavedItem[] {
		if (this.#latest === null) return [];
		const { title, document, isLabEdited } = this.#latest;
		const stored = this.#storedDocument;
		const isLabUnsaved = stored === null ? isLabEdited : stored.text !== document.text;
		const programs = (document.files ?? []).filter(
			({ path, text }) => !isWasmPath(path) && !stored?.files?.some((file) => file.path === path && file.text === text),
		);
		const files = [...(isLabUnsaved ? [{ path: labFileName, text: document.text }] : []), ...programs];
		return files.map(({ path, text }) => ({ place: title, name: path, fileName: path, text }));
	}

	/** @returns why the draft is not stored, or null */
	async whenStored(): Promise<string | null> {
		await this.#requests.whenIdle();
		return this.#failure;
	}
}
