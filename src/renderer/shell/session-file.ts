/** Follows the file of the displayed session, and saves to it. No rendering. */

import type { CallReply } from "../../contract/calls.ts";
import { SerialQueue } from "../../shared/serial-queue.ts";
import { describeAttachments } from "../../shared/session/attachment-text.ts";
import type { NoteDrafts } from "../features/run/state/notes/note-drafts.ts";
import type { RunController } from "../features/run/state/run-controller.ts";
import { LatestRequest } from "../state/latest-request.ts";
import { Store } from "../state/store.ts";
import { strings } from "../strings.ts";
import type { AppHost } from "./app-host.ts";
import type { Messages } from "./messages.ts";

const labels = strings.sessionFile;

interface SessionFileHost extends AppHost {
	readonly messages: Messages;
	readonly noteDrafts: NoteDrafts;
}

export class SessionFile {
	/** Always null in a browser, which cannot write to the file. */
	readonly store = new Store<CallReply<"files.ofSession">>({ file: null });
	readonly #app: SessionFileHost;
	readonly #refreshes = new LatestRequest({ run: () => this.#refresh() });
	readonly #saves = new SerialQueue();
	#abandonedSaves = 0;
	/** Notices that a save makes untrue. */
	#noticeIds: number[] = [];
	#run: RunController | null = null;
	#unsubscribe: (() => void) | undefined;

	constructor(app: SessionFileHost) {
		this.#app = app;
		app.store.subscribe(() => this.#follow(app.state.hasOpenDialog ? app.state.current : null));
		// Another window may have saved or changed the session.
		app.client.on("library", () => this.#refreshes.request());
	}

	async save(session: string, { isSaveAs }: { readonly isSaveAs: boolean }): Promise<void> {
		const app = this.#app;
		const abandonedBefore = this.#abandonedSaves;
		await this.#saves.addOrStart(async () => {
			// A key that was pressed twice must not bring back a cancelled dialog.
			if (this.#abandonedSaves !== abandonedBefore) return;
			// Commands that are still on their way belong in the file.
			await app.actions.add(async () => {});
			const outcome = await app.client
				.call("files.saveSession", { session, isSaveAs })
				.catch((error: unknown) => this.#showFailure(error));
			if (outcome?.kind !== "saved") {
				this.#abandonedSaves++;
				return;
			}
			for (const id of this.#noticeIds.splice(0)) app.messages.dismiss(id);
			app.messages.confirmSaved(outcome);
			if (app.noteDrafts.hasUnsavedNote(session))
				this.#noticeIds.push(app.messages.notify("warning", labels.draftLeftOut, { advice: labels.draftAdvice }));
			this.#refreshes.request();
			await app.attempt(this.announceAttachments(session));
		});
	}

	/** Names the user's own files in a session that leaves the library. */
	async announceAttachments(session: string): Promise<void> {
		const { names } = await this.#app.client.call("sessions.attachments", { session });
		const sentence = describeAttachments(strings.export.session.subject, names);
		if (sentence !== null) this.#noticeIds.push(this.#app.messages.notify("warning", sentence));
	}

	#showFailure(error: unknown): undefined {
		const earlier = this.#app.state.notices;
		this.#app.fail(error);
		for (const notice of this.#app.state.notices) if (!earlier.includes(notice)) this.#noticeIds.push(notice.id);
	}

	/** For a file that was just opened. */
	async announceUnsavedChanges(session: string): Promise<void> {
		const app = this.#app;
		const file = (await app.attempt(app.client.call("files.ofSession", { session })))?.file;
		if (file?.hasUnsavedChanges !== true) return;
		const action = { label: labels.save, perform: () => void this.save(session, { isSaveAs: false }) };
		const details = app.state.hasOpenDialog ? { action } : { advice: labels.exportAdvice };
		const runId = app.state.current?.id;
		// A warning stays until it is answered, which only the desktop's Save can do.
		const tone = app.state.hasOpenDialog ? "warning" : "note";
		this.#noticeIds.push(app.messages.notify(tone, labels.keptChanges(file.name), { ...details, runId }));
	}

	#follow(run: RunController | null): void {
		if (run === this.#run) return;
		const isSameSession = run?.state.run.session === this.#run?.state.run.session;
		this.#unsubscribe?.();
		this.#run = run;
		if (!isSameSession) this.store.set({ file: null });
		if (run === null) return;
		let previous = run.state;
		this.#unsubscribe = run.store.subscribe(() => {
			// Events cannot be taken back, so only the first after a save matters.
			const hasNewEvents = run.state.run.events !== previous.run.events && this.#isCleanCopy;
			if (hasNewEvents || run.state.notes !== previous.notes) this.#refreshes.request();
			previous = run.state;
		});
		this.#refreshes.request();
	}

	get #isCleanCopy(): boolean {
		const { file } = this.store.get();
		return file?.hasUnsavedChanges === false && !file.isLibraryFile;
	}

	async #refresh(): Promise<void> {
		const run = this.#run;
		if (run === null) return;
		const { session, events } = run.state.run;
		const reply = await this.#app.client.call("files.ofSession", { session });
		if (run !== this.#run) return;
		this.store.set(reply);
		if (run.state.run.events !== events && this.#isCleanCopy) this.#refreshes.request();
	}
}
