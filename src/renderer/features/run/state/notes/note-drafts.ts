/**
 * Keeps unfinished notes and edits of notes by session, so that they survive a change of branch and leaving the run.
 * They count as unsaved work until they are saved or discarded. No rendering.
 */
import type { NoteView } from "../../../../state/contract-types.ts";
import { readStored, writeStored } from "../../../../state/session-storage.ts";
import { Store } from "../../../../state/store.ts";
import { type UnsavedInput, type UnsavedItem, unsavedWriters } from "../../../../state/unsaved-work.ts";
import { strings } from "../../../../strings.ts";

/** The note that is being edited; null for a new one. */
export type DraftSubject = Pick<NoteView, "wallMs" | "eventIndex" | "text"> | null;

interface Draft {
	readonly session: string;
	readonly subject: DraftSubject;
	readonly text: string;
}

export const noteDraftsKey = "quorate.noteDrafts";

/** Not by id, which changes when the note of a live run reaches the file. */
const isSameSubject = (a: DraftSubject, b: DraftSubject): boolean =>
	a?.wallMs === b?.wallMs && a?.eventIndex === b?.eventIndex;

export class NoteDrafts implements UnsavedInput {
	readonly store = new Store<{ readonly drafts: readonly Draft[] }>({ drafts: [] });

	/** @returns null if there is no draft */
	get(session: string, subject: DraftSubject): string | null {
		const { drafts } = this.store.get();
		return drafts.find((draft) => draft.session === session && isSameSubject(draft.subject, subject))?.text ?? null;
	}

	/** @param text null discards the draft */
	set(session: string, subject: DraftSubject, text: string | null): void {
		const { drafts } = this.store.get();
		const others = drafts.filter((draft) => draft.session !== session || !isSameSubject(draft.subject, subject));
		this.#publish(text === null ? others : [...others, { session, subject, text }]);
	}

	/** Follows a renamed session. @param newName null if the session was deleted */
	moveSession(session: string, newName: string | null): void {
		const drafts = this.store.get().drafts.flatMap((draft) => {
			if (draft.session !== session) return [draft];
			return newName === null ? [] : [{ ...draft, session: newName }];
		});
		this.#publish(drafts);
	}

	hasUnsaved(session: string): boolean {
		return this.listUnsaved().some(({ place }) => place === session);
	}

	listUnsaved(): readonly UnsavedItem[] {
		return this.store
			.get()
			.drafts.filter(({ subject, text }) => text.trim() !== "" && text !== subject?.text)
			.map(({ session, text }) => ({ place: session, name: strings.unsavedWork.note, text }));
	}

	#publish(drafts: readonly Draft[]): void {
		this.store.set({ drafts });
		if (drafts.length > 0) unsavedWriters.add(this);
		else unsavedWriters.delete(this);
	}
}

/** Restores the drafts that the tab had before a reload or a crash, and stores every later change. */
export function keepNoteDrafts(noteDrafts: NoteDrafts): void {
	const { store } = noteDrafts;
	const drafts = JSON.parse(readStored(noteDraftsKey) ?? "[]") as readonly Draft[];
	for (const { session, subject, text } of drafts) noteDrafts.set(session, subject, text);
	store.subscribe(() => writeStored(noteDraftsKey, JSON.stringify(store.get().drafts)));
}
