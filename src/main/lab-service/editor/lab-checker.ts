/**
 * Checks the editor's texts on a thread of their own, so that a slow check delays neither runs nor lists. A check
 * cannot be interrupted, so the thread is replaced if it stays busy with a cancelled one.
 */
import type { CallReply } from "../../../contract/calls.ts";
import { ReaderClient } from "../../log-queries/reader-client.ts";
import type { EditorCheck } from "../../programs/editor-check.ts";

/** Longer than the start of a thread, which would otherwise be repeated for as long as the user types. */
export const cancelGraceMs = 3_000;

type Reader = Pick<ReaderClient, "query" | "close">;

export class LabChecker {
	readonly #createReader: () => Reader;
	#reader: Reader;
	#replaced: Promise<unknown> = Promise.resolve();

	constructor(createReader: () => Reader = () => new ReaderClient()) {
		this.#createReader = createReader;
		this.#reader = createReader();
	}

	async check(request: EditorCheck, signal: AbortSignal): Promise<CallReply<"editor.check">> {
		const reader = this.#reader;
		let timer: NodeJS.Timeout | undefined;
		const onAbort = (): void => {
			timer = setTimeout(() => this.#replace(reader), cancelGraceMs);
		};
		signal.addEventListener("abort", onAbort);
		try {
			return await reader.query("checkLab", request, { signal });
		} catch (error) {
			if (reader === this.#reader || signal.aborted) throw error;
		} finally {
			signal.removeEventListener("abort", onAbort);
			clearTimeout(timer);
		}
		// This check was queued on the thread that has been replaced.
		return this.check(request, signal);
	}

	async close(): Promise<void> {
		await Promise.all([this.#reader.close(), this.#replaced]);
	}

	#replace(reader: Reader): void {
		if (reader !== this.#reader) return;
		this.#reader = this.#createReader();
		this.#replaced = reader.close();
	}
}
