/**
 * Keeps unfinished notes, and edits of notes and files, by session, so that they survive a change of branch and leaving
 * the run. They count as unsaved work until they are saved or discarded. No rendering.
 */
import { readStored, writeStored } from "../../../../state/session-storage.ts";
import { Store } from "../../../../state/store.ts";
import { type UnsavedInput, type UnsavedItem, unsavedWriters } from "../../../../state/unsaved-work.ts";
import { strings } from "../../../../strings.ts";
import type { Draft, draftBackup } from "./draft-backup.ts";

/** The note that is being edited; null for a new one. */
export type DraftSubject = Draft["subject"];

export type FileDraft = Draft & { readonly file: NonNullable<Draft["file"]> };

export const noteDraftsKey = "quorate.noteDrafts";

/** Not by id, which changes when the note of a live run reaches the file. */
const isSameSubject = (a: DraftSubject, b: DraftSubject): boolean =>
	a?.wallMs === b?.wallMs && a?.eventIndex === b?.eventIndex;

const isUnsaved = ({ subject, text, file }: Draft): boolean =>
	file !== undefined || (text.trim() !== "" && text !== subject?.text);

const isNote = ({ file }: Draft): boolean => file === undefined;

export class NoteDrafts implements UnsavedInput {
	readonly store = new Store<{ readonly drafts: readonly Draft[] }>({ drafts: [] });
	/** Only the desktop has one. A browser does not tell a reload from a close that discards the drafts. */
	backup: typeof draftBackup | null = null;

	/** The window's learner. The drafts of others are kept, but never shown. */
	owner: string | null = null;

	readonly #isVisible = ({ owner }: Draft): boolean => owner === undefined || owner === this.owner;

	/** Takes over the drafts of a session that a killed application has left. */
	recover(session: string): void {
		const { drafts } = this.store.get();
		if (drafts.some((draft) => draft.session === session)) return;
		this.#publish([...drafts, ...(this.backup?.read(session) ?? [])]);
	}

	/** Call when the user has chosen to discard this window's drafts. */
	discardBackup(): void {
		const { drafts } = this.store.get();
		const hidden = Map.groupBy(
			drafts.filter((draft) => !this.#isVisible(draft)),
			({ session }) => session,
		);
		for (const { session } of drafts) this.backup?.write(session, hidden.get(session) ?? []);
	}

	/** The learner's unsaved notes, including those that a killed application has left. */
	listOwned(owner: string): readonly Draft[] {
		this.#recoverOwned(owner);
		return this.store.get().drafts.filter((draft) => draft.owner === owner && isNote(draft) && isUnsaved(draft));
	}

	discardOwned(owner: string): void {
		this.#recoverOwned(owner);
		this.#publish(this.store.get().drafts.filter((draft) => draft.owner !== owner));
	}

	/** Replaces all drafts by those from before a reload. */
	restore(drafts: readonly Draft[]): void {
		this.#publish(drafts);
	}

	/** @returns null if there is no draft */
	get(session: string, subject: DraftSubject): string | null {
		return this.#find(session, subject)?.text ?? null;
	}

	/** @param text null discards the draft */
	set(session: string, subject: DraftSubject, text: string | null): void {
		this.#replace(this.#find(session, subject), text === null ? null : { session, subject, text });
	}

	listFiles(session: string): readonly FileDraft[] {
		return this.store
			.get()
			.drafts.filter(
				(draft): draft is FileDraft => draft.session === session && !isNote(draft) && this.#isVisible(draft),
			);
	}

	/** @param draft null discards the draft */
	setFile(session: string, path: string, draft: Pick<FileDraft, "text" | "file"> | null): void {
		const replaced = this.listFiles(session).find(({ file }) => file.path === path);
		if (replaced?.text === draft?.text && replaced?.file.version === draft?.file.version) return;
		this.#replace(replaced, draft && { ...draft, session, subject: null });
	}

	#replace(replaced: Draft | undefined, draft: Draft | null): void {
		const others = this.store.get().drafts.filter((other) => other !== replaced);
		const owner = this.owner === null ? {} : { owner: this.owner };
		this.#publish(draft === null ? others : [...others, { ...draft, ...owner }]);
	}

	/** Follows a renamed session. @param newName null if the session was deleted */
	moveSession(session: string, newName: string | null): void {
		this.recover(session);
		const drafts = this.store.get().drafts.flatMap((draft) => {
			if (draft.session !== session) return [draft];
			return newName === null ? [] : [{ ...draft, session: newName }];
		});
		this.#publish(drafts);
	}

	hasUnsaved(session: string): boolean {
		return this.#unsavedOf(session).length > 0;
	}

	hasUnsavedNote(session: string): boolean {
		return this.#unsavedOf(session).some(isNote);
	}

	#unsavedOf(session: string): readonly Draft[] {
		const drafts = [...this.store.get().drafts, ...(this.backup?.read(session) ?? [])];
		return drafts.filter((draft) => draft.session === session && this.#isVisible(draft) && isUnsaved(draft));
	}

	listUnsaved(): readonly UnsavedItem[] {
		return this.store
			.get()
			.drafts.filter((draft) => this.#isVisible(draft) && isUnsaved(draft))
			.map(({ session, text, file }) => ({ place: session, name: file?.path ?? strings.unsavedWork.note, text }));
	}

	#recoverOwned(owner: string): void {
		for (const session of this.backup?.listSessions() ?? [])
			if (this.backup?.read(session).some((draft) => draft.owner === owner)) this.recover(session);
	}

	#find(session: string, subject: DraftSubject): Draft | undefined {
		const { drafts } = this.store.get();
		return drafts.findLast(
			(draft) =>
				draft.session === session && isNote(draft) && isSameSubject(draft.subject, subject) && this.#isVisible(draft),
		);
	}

	#publish(drafts: readonly Draft[]): void {
		const sessions = new Set([...this.store.get().drafts, ...drafts].map(({ session }) => session));
		const bySession = Map.groupBy(drafts, ({ session }) => session);
		for (const session of sessions) this.backup?.write(session, bySession.get(session) ?? []);
		this.store.set({ drafts });
		if (drafts.length > 0) unsavedWriters.add(this);
		else unsavedWriters.delete(this);
	}
}

/** Restores the drafts that the tab had before a reload or a crash, and stores every later change. */
export function keepNoteDrafts(noteDrafts: NoteDrafts): void {
	const { store } = noteDrafts;
	const drafts = JSON.parse(readStored(noteDraftsKey) ?? "[]") as readonly Draft[];
	noteDrafts.restore(drafts);
	store.subscribe(() => writeStored(noteDraftsKey, JSON.stringify(store.get().drafts)));
}
