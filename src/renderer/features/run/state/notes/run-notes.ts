/** Lists, adds, edits, moves and deletes the notes in the current run's session. */
import type { LabClient } from "../../../../../contract/client.ts";
import { noteCharsMax } from "../../../../../contract/session-calls.ts";
import { QuorateError } from "../../../../../shared/errors.ts";
import { SerialQueue } from "../../../../../shared/serial-queue.ts";
import { type NumberedNote, numberNotes } from "../../../../../shared/session/note-pins.ts";
import type { NotePin } from "../../../../../shared/session/session.ts";
import type { NoteView } from "../../../../state/contract-types.ts";
import type { Store } from "../../../../state/store.ts";
import { strings } from "../../../../strings.ts";
import type { RunHost } from "../run-host.ts";
import { type RunState, type Selection, shownUs } from "../run-state.ts";

interface RunNotesDependencies {
	readonly client: LabClient;
	readonly store: Store<RunState>;
	readonly notify: RunHost["notify"];
	goTo(atUs: number): Promise<void>;
	/** Awaits `reply`. On failure, reports the error and returns undefined. */
	attempt<Reply>(reply: Promise<Reply>): Promise<Reply | undefined>;
}

export type NotePlace = Pick<NoteView, "eventIndex" | "pin">;
export type PinnedNote = NumberedNote<NoteView>;

/** The place of a note about the whole session. */
export const noPlace: NotePlace = { eventIndex: -1 };

/** The views that read the damaged part report it. A damaged file has no notes. */
function ignoreDamage(error: unknown): undefined {
	if (error instanceof QuorateError && error.code === "session-damaged") return undefined;
	throw error;
}

/** The displayed time and the selected node. The cursor is fractional during playback. */
function shownPin(state: RunState): NotePin {
	const { selection } = state;
	return { atUs: Math.floor(shownUs(state)), node: selection?.kind === "node" ? selection.node : -1 };
}

export class RunNotes {
	readonly #dependencies: RunNotesDependencies;
	readonly #changes = new SerialQueue();
	/** The latest selection, and the time that was displayed when it was made. */
	#selected: { readonly selection: Selection; readonly atUs: number } = { selection: null, atUs: 0 };

	constructor(dependencies: RunNotesDependencies) {
		this.#dependencies = dependencies;
		const { store } = dependencies;
		store.subscribe(() => {
			const { selection } = store.get();
			if (selection !== this.#selected.selection) this.#selected = { selection, atUs: shownUs(store.get()) };
		});
	}

	/** Where a new note goes: to the selected event, unless the clock has moved on since, or else to the displayed time. */
	get nextPlace(): NotePlace & { readonly pin: NotePin } {
		const state = this.#dependencies.store.get();
		const event = state.detail?.event;
		if (event === undefined || this.#selected.atUs !== shownUs(state)) return { eventIndex: -1, pin: shownPin(state) };
		return { eventIndex: event.index, pin: { atUs: event.atUs, node: event.node } };
	}

	async refresh(): Promise<void> {
		const { client, store, attempt } = this.#dependencies;
		const { settled } = this.#changes;
		await settled;
		const reply = await attempt(client.call("notes.list", { session: store.get().run.session }).catch(ignoreDamage));
		if (reply === undefined) return;
		// A list that was read during a change may or may not contain it.
		if (this.#changes.settled === settled) this.#publish(reply.notes, reply.branches);
		else await this.refresh();
	}

	/** @param place by default in the displayed branch */
	async add(place: NotePlace & Partial<Pick<NoteView, "branch" | "curve">>, text: string): Promise<boolean> {
		if (!this.#checkLength(text)) return false;
		const { client, store, attempt } = this.#dependencies;
		const { session, branch } = store.get().run;
		return this.#changes.addOrStart(async () => {
			const added = await attempt(client.call("notes.add", { session, branch, ...place, text }));
			if (added === undefined) return false;
			await this.#leaveTimeOf(place.pin);
			this.#publish([...store.get().notes, added.note]);
			return true;
		});
	}

	async edit(note: NoteView, newText: string): Promise<boolean> {
		return this.#checkLength(newText) && this.#change(note, { newText }, [{ ...note, text: newText }]);
	}

	/** Deletes a note, and offers to restore it. */
	async delete(note: NoteView): Promise<void> {
		if (!(await this.#change(note, { newText: null }, []))) return;
		const { store, notify } = this.#dependencies;
		const { id: _id, wallMs: _wallMs, text, ...place } = note;
		const action = { label: strings.noteChanges.restore, perform: () => void this.add(place, text) };
		notify("note", strings.noteChanges.deleted(text), { runId: store.get().run.id, action });
	}

	/** Pins a note of the displayed branch to the displayed time and the selected node. */
	moveHere(note: NoteView): Promise<boolean> {
		const pin = shownPin(this.#dependencies.store.get());
		return this.#change(note, { newText: note.text, newPin: pin }, [{ ...note, eventIndex: -1, pin }]);
	}

	/** Tells the user if the text is too long. Its field keeps it. */
	#checkLength({ length }: string): boolean {
		const { notify, store } = this.#dependencies;
		if (length <= noteCharsMax) return true;
		const { text, advice } = strings.noteChanges.tooLong({ length, lengthMax: noteCharsMax });
		notify("warning", text, { advice, runId: store.get().run.id });
		return false;
	}

	#change(
		{ id, ...note }: NoteView,
		change: { readonly newText: string | null; readonly newPin?: NotePin },
		replacements: readonly NoteView[],
	): Promise<boolean> {
		const { client, store, attempt } = this.#dependencies;
		return this.#changes.addOrStart(async () => {
			const reply = await attempt(client.call("notes.change", { session: store.get().run.session, note, ...change }));
			if (reply === undefined) return false;
			await this.#leaveTimeOf(change.newPin);
			this.#publish(store.get().notes.flatMap((other) => (other.id === id ? replacements : [other])));
			return true;
		});
	}

	/** A pin shows all commands of its time. A paused run moves on by 1 µs, so that later ones do not change its picture. */
	async #leaveTimeOf(pin: NotePin | undefined): Promise<void> {
		const { store, goTo } = this.#dependencies;
		const { run, cursorUs } = store.get();
		const isAtPin = run.mode === "paused" && cursorUs === null && run.virtualUs === pin?.atUs;
		if (isAtPin && run.virtualUs + 1 < run.untilUs) await goTo(run.virtualUs + 1);
	}

	#publish(notes: readonly NoteView[], branchOrigins = this.#dependencies.store.get().branchOrigins): void {
		const { store } = this.#dependencies;
		const { run } = store.get();
		// A live run's status can lag behind its file, and no note of it lies ahead.
		const endUs = run.kind === "live" ? Number.POSITIVE_INFINITY : run.virtualUs;
		const pinnedNotes = numberNotes(notes, { branch: run.branch, branches: branchOrigins, endUs });
		store.set({ notes, branchOrigins, pinnedNotes });
	}
}
