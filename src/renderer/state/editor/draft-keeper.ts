/** Keeps the unsaved state of one editor in the library, so that it survives a reload and a crash. No rendering. */
import type { LabDocument } from "../../../shared/contract/editor-calls.ts";
import { LatestRequest } from "../latest-request.ts";
import type { RunHost } from "../run-host.ts";

export interface Draft {
	readonly draft: string;
	/** Null while the draft is not stored. */
	readonly version: string | null;
}

interface DraftContent {
	readonly title: string;
	readonly document: LabDocument;
}

/** `crypto.randomUUID` is missing on pages that another computer serves over HTTP. */
export const newDraft = (): Draft => ({
	draft: [...crypto.getRandomValues(new Uint8Array(12))].map((byte) => byte.toString(16).padStart(2, "0")).join(""),
	version: null,
});

export class DraftKeeper {
	#stored: Draft;
	/** Why the last write failed; null if it succeeded. */
	#failure: string | null = null;
	readonly #requests: LatestRequest<DraftContent | null>;

	/** @param onId receives the draft's id, which changes if another window has written the same draft */
	constructor({ client, fail }: Pick<RunHost, "client" | "fail">, stored: Draft, onId: (draft: string) => void) {
		this.#stored = stored;
		const store = async (content: DraftContent | null): Promise<Draft> => {
			const { draft, version } = this.#stored;
			if (content !== null) return client.call("drafts.write", { draft, version, ...content });
			if (version !== null) await client.call("drafts.discard", { draft, version });
			return { draft, version: null };
		};
		this.#requests = new LatestRequest({
			run: async (content) => {
				try {
					this.#stored = await store(content);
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
		this.#requests.request(content);
	}

	/** @returns why the draft is not stored, or null */
	async whenStored(): Promise<string | null> {
		await this.#requests.whenIdle();
		return this.#failure;
	}
}
