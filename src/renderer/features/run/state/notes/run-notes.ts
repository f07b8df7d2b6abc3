/** Lists, adds, edits and deletes the notes in the current run's session. */
import type { LabClient } from "../../../../../application/contract/client.ts";
import type { NoteView } from "../../../../state/contract-types.ts";
import type { Store } from "../../../../state/store.ts";
import type { RunState } from "../run-state.ts";

interface RunNotesDependencies {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	/** Awaits `reply`. On failure, reports the error and returns undefined. */
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}

export class RunNotes {
	readonly #dependencies: RunNotesDependencies;

	constructor(dependencies: RunNotesDependencies) {
		this.#dependencies = dependencies;
	}

	async refresh(): Promise<void> {
		const { client, store, attempt } = this.#dependencies;
		const reply = await attempt(client.call("notes.list", { session: store.get().run.session }));
		if (reply !== undefined) store.set({ notes: reply.notes });
	}

	async add(eventIndex: number, text: string): Promise<boolean> {
		const { client, store, attempt } = this.#dependencies;
		const { session, branch } = store.get().run;
		const added = await attempt(client.call("notes.add", { session, branch, eventIndex, text }));
		if (added === undefined) return false;
		store.set({ notes: [...store.get().notes, added.note] });
		return true;
	}

	/** @param newText null deletes the note */
	async change(changed: NoteView, newText: string | null): Promise<boolean> {
		const { client, store, attempt } = this.#dependencies;
		const { id, ...note } = changed;
		const reply = await attempt(client.call("notes.change", { session: store.get().run.session, note, newText }));
		if (reply === undefined) return false;
		store.set({
			notes: store
				.get()
				.notes.flatMap((other) => (other.id !== id ? [other] : newText === null ? [] : [{ ...other, text: newText }])),
		});
		return true;
	}
}
