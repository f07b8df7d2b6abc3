/** Reads a session's notes with their pins. A note on an event is pinned to that event, also in older files. */

import { type DiagramPin, toDiagramPins } from "../../drawing/note-pin.ts";
import { type NumberedNote, numberNotes, toBranchOrigin } from "../../shared/session/note-pins.ts";
import type { SessionNote } from "../../shared/session/session.ts";
import { decodeEvent, type ExportSource } from "./source.ts";

/** Each can take the unpacking of a block. */
const eventLookupsMax = 500;

export function* placedNotes(source: Pick<ExportSource, "notes" | "events" | "branches">): Generator<SessionNote> {
	let lookupCount = 0;
	for (const note of source.notes()) {
		const { branch, eventIndex } = note;
		const isOnEvent = note.pin === undefined && eventIndex >= 0;
		const isReadable = isOnEvent && source.branches.some((candidate) => candidate.branch === branch);
		const [stored] =
			isReadable && lookupCount++ < eventLookupsMax
				? source.events({ branch, fromIndex: eventIndex, toIndex: eventIndex })
				: [];
		const event = stored && decodeEvent(stored);
		yield event === undefined ? note : { ...note, pin: { atUs: event.atUs, node: event.node } };
	}
}

export function readNumberedNotes(source: ExportSource, branch = 0): readonly NumberedNote<Pick<SessionNote, "id">>[] {
	// Without the texts, which can be far too many to keep.
	const places = Array.from(placedNotes(source), ({ text: _text, ...place }) => place);
	const branches = source.branches.map(toBranchOrigin);
	return numberNotes(places, { branch, branches, endUs: source.head(branch).untilUs });
}

export const readPins = (source: ExportSource, branch?: number): readonly DiagramPin[] =>
	toDiagramPins(readNumberedNotes(source, branch));
