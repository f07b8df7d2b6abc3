/** Identifies the content of a session file. Its bytes cannot, because a copy through SQLite changes some of them. */

import { numberNotes, toBranchOrigin } from "../../shared/session/note-pins.ts";
import type { SessionNote } from "../../shared/session/session.ts";
import { handInField } from "../../teaching/assignment/hand-in.ts";
import { sha256Hex } from "../files/hash.ts";
import { fingerprintOf } from "./log-location.ts";
import type { Session } from "./reader.ts";

export interface SessionRevision {
	/** The same in all revisions of a session. */
	readonly fingerprint: string;
	/** Differs after any change. Null if the file is damaged. */
	readonly seal: string | null;
	/** A digest of the branches, events and notes. Unlike the seal, it stays when a paused run is merely closed. */
	readonly work: string;
	/** Where a reader who has not seen the file begins. */
	readonly openingBranch: number;
	readonly isHandIn: boolean;
}

/**
 * The branch that was recorded last, because after an Undo the author has abandoned the main branch. But the branch
 * with the most pinned notes of its own wins if it shows more of them.
 */
function chooseOpeningBranch(session: Session, notes: readonly SessionNote[]): number {
	const latest = session.readLatestBranch();
	const pinned = notes.filter(({ pin }) => pin !== undefined);
	const groups = [...Map.groupBy(pinned, ({ branch }) => branch)];
	const [annotated = latest] = groups.sort(([, a], [, b]) => b.length - a.length)[0] ?? [];
	const branches = session.branches.map(toBranchOrigin);
	const countShown = (branch: number): number =>
		numberNotes(pinned, { branch, branches, endUs: Number.POSITIVE_INFINITY }).length;
	return countShown(annotated) > countShown(latest) ? annotated : latest;
}

export function readRevision(session: Session): SessionRevision {
	const seal = session.readSeal();
	const branches = session.branches.map(({ head }) => [head.eventCount, head.digest, head.finished]);
	const notes = [...session.notes()];
	// Libraries have stored the digests of notes without pins, which must stay the same.
	const noteRows = notes.map(({ branch, eventIndex, text, pin }) =>
		pin === undefined ? [branch, eventIndex, text] : [branch, eventIndex, text, pin.atUs, pin.node],
	);
	return {
		fingerprint: fingerprintOf(session.header),
		seal: seal === null ? null : Buffer.from(seal).toString("hex"),
		work: sha256Hex(JSON.stringify([branches, noteRows])),
		openingBranch: chooseOpeningBranch(session, notes),
		isHandIn: session.field(handInField) !== undefined,
	};
}
