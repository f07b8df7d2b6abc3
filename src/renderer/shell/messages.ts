/** User notifications: notices, errors and inline rejections. No rendering. */
import { errorStackCharsMax } from "../../contract/calls.ts";
import type { LabClient } from "../../contract/client.ts";
import type { Point } from "../../drawing/geometry/points.ts";
import { isUnloggedBug, QuorateError } from "../../shared/errors.ts";
import { isBrief, type Notice, withNotice } from "../state/notices.ts";
import type { Store } from "../state/store.ts";
import { strings } from "../strings.ts";
import type { AppState } from "./app-state.ts";

/** Display time of a note: long enough that slow readers on a busy computer do not miss it. */
export const noteDurationMs = 15_000;
const rejectionDurationMs = 9_000;

export class Messages {
	readonly #store: Store<AppState>;
	readonly #client: LabClient;
	#lastId = 0;

	constructor(store: Store<AppState>, client: LabClient) {
		this.#store = store;
		this.#client = client;
	}

	/** @returns the notice's id */
	notify(tone: Notice["tone"], text: string, details: Partial<Notice> = {}): number {
		const id = ++this.#lastId;
		const { kept = "", advice = "", runId, isOfDialog, action, manualPage } = details;
		const notice: Notice = { id, tone, text, kept, advice, runId, isOfDialog, action, manualPage };
		this.#store.set({ notices: withNotice(this.#store.get().notices, notice) });
		if (tone === "note") this.#dismissLater(id);
		return id;
	}

	/** For a file that the desktop application has written. */
	confirmSaved({ name, path }: { readonly name: string; readonly path: string }): void {
		const perform = (): void => void this.attempt(this.#client.call("desktop.showInFolder", { path }));
		this.notify("note", strings.export.saved(name), { action: { label: strings.export.showInFolder, perform } });
	}

	/** Shows the text instead if the clipboard is missing, as over plain HTTP, or a frame's policy forbids it. */
	async copy(text: string, { confirmation }: { readonly confirmation: string }): Promise<void> {
		try {
			await navigator.clipboard.writeText(text);
			this.notify("note", confirmation);
		} catch {
			this.notify("warning", strings.frame.noClipboard, { advice: strings.frame.copyByHand(text) });
		}
	}

	/** Dismissal is postponed while the list of notes is expanded. */
	#dismissLater(id: number): void {
		setTimeout(() => (this.#store.get().areNotesOpen ? this.#dismissLater(id) : this.dismiss(id)), noteDurationMs);
	}

	showRejection(text: string, at?: Point, action?: Notice["action"]): void {
		if (at === undefined) {
			this.notify("warning", text, { action });
			return;
		}
		const id = ++this.#lastId;
		// An earlier confirmation would only compete with it.
		const notices = this.#store.get().notices.filter((notice) => !isBrief(notice));
		this.#store.set({ rejection: { id, text, at, action }, notices });
		setTimeout(() => this.clearRejection(id), rejectionDurationMs);
	}

	clearRejection(id = this.#store.get().rejection?.id): void {
		if (this.#store.get().rejection?.id === id) this.#store.set({ rejection: null });
	}

	dismiss(id: number): void {
		const state = this.#store.get();
		const notices = state.notices.filter((notice) => notice.id !== id);
		this.#store.set({ notices, areNotesOpen: state.areNotesOpen && notices.filter(isBrief).length > 1 });
	}

	/** Expands or collapses the list of earlier notes. */
	setNotesOpen(areNotesOpen: boolean): void {
		this.#store.set({ areNotesOpen });
	}

	fail(error: unknown, { isOfDialog = false }: { readonly isOfDialog?: boolean } = {}): void {
		if (error instanceof QuorateError && !isUnloggedBug(error)) {
			const { code, message, kept, advice, manualPage } = error;
			if (code !== "cancelled") this.notify("fault", message, { kept, advice, manualPage, isOfDialog });
		} else
			void this.report(error).then((advice) => this.notify("fault", strings.errors.unknown, { advice, isOfDialog }));
	}

	/**
	 * Writes an unexpected error to the service's log.
	 * @returns advice that names the log; empty if the connection is lost
	 */
	async report(error: unknown): Promise<string> {
		const { stack = "" } = error instanceof Error ? error : {};
		const text = stack.includes(String(error)) ? stack : `${String(error)}\n${stack}`; // not every browser begins a stack with the message
		const reply = await this.#client
			.call("errors.report", { stack: text.slice(0, errorStackCharsMax) })
			.catch(() => null);
		return reply?.advice ?? "";
	}

	/** Awaits `reply`. On failure, reports the error and returns undefined. */
	async attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined> {
		try {
			return await reply;
		} catch (error) {
			this.fail(error);
			return undefined;
		}
	}
}
