/** Writes notes, answers and fields to a session. The session writer commits them. */

import { canonicalJson, type JsonValue } from "../../shared/encoding/canonical-json.ts";
import { assert } from "../../shared/errors.ts";
import {
	type NoteChange,
	type SessionAnswer,
	type SessionFieldKey,
	type SessionNote,
	sessionLimits,
} from "../../shared/session/session.ts";
import type { Database } from "../database/database.ts";
import { deleteNote, findNoteId, insertAnswer, insertNote, putField, putPin } from "./annotations.ts";

/**
 * Runs a change inside the writer's transaction.
 * @throws QuorateError `usage` if the session has no such branch
 */
export type Annotate = <Result>(branch: number, change: (database: Database) => Result) => Result;

export class AnnotationWriter {
	readonly #runId: number;
	readonly #annotate: Annotate;

	constructor(runId: number, annotate: Annotate) {
		this.#runId = runId;
		this.#annotate = annotate;
	}

	/**
	 * @returns the note's id
	 * @throws QuorateError `usage` when the session has no such branch
	 */
	addNote(note: Omit<SessionNote, "id">): number {
		assert(note.text.length * 3 <= sessionLimits.noteBytes, "The note is too long");
		return this.#annotate(note.branch, (database) => insertNote(database, this.#runId, note));
	}

	/** Adds, edits, moves or removes a note. Editing a note that was already removed has no effect. */
	changeNote({ newText, newPin, ...note }: NoteChange): void {
		if (newText === undefined) {
			this.addNote(note);
			return;
		}
		assert((newText?.length ?? 0) * 3 <= sessionLimits.noteBytes, "The note is too long");
		this.#annotate(note.branch, (database) => {
			const id = findNoteId(database, this.#runId, note);
			if (id === undefined) return;
			if (newText === null) return deleteNote(database, id);
			const eventIndex = newPin === undefined ? note.eventIndex : -1;
			database.prepare("UPDATE notes SET text = ?, event_index = ? WHERE id = ?").run(newText, eventIndex, id);
			if (newPin !== undefined) putPin(database, this.#runId, id, newPin);
		});
	}

	/**
	 * @returns the answer's id
	 * @throws QuorateError `usage` when the session has no such branch
	 */
	addAnswer(answer: Omit<SessionAnswer, "id">): number {
		assert(
			Math.max(answer.question.length, answer.answer.length) * 3 <= sessionLimits.noteBytes,
			"The answer is too long",
		);
		return this.#annotate(answer.branch, (database) => insertAnswer(database, this.#runId, answer));
	}

	/** Sets or replaces a field's value. */
	setField(field: SessionFieldKey, value: JsonValue): void {
		assert(
			canonicalJson(value).length * 3 <= sessionLimits.fieldBytes && field.name.length * 3 <= sessionLimits.nameBytes,
			"The field is too long",
		);
		this.#annotate(0, (database) => putField(database, this.#runId, field, value));
	}
}
