/** Numbers the notes that are pinned to a time of a branch, for the window and the exports alike. Pure. */
import type { NotePin, SessionBranch, SessionNote } from "./session.ts";

export type BranchOrigin = Pick<SessionBranch, "branch" | "parent" | "forkUs">;
type PlacedNote = Pick<SessionNote, "branch" | "pin">;

export interface NumberedNote<Note> extends NotePin {
	/** From 1, in the order of time. */
	readonly number: number;
	readonly note: Note;
}

export interface NotedBranch {
	readonly branch: number;
	/** The time that it has reached. */
	readonly endUs: number;
	readonly branches: readonly BranchOrigin[];
}

/** For the branch and each of its ancestors, the time before which the branch has that one's history. */
function sharedHistory({ branch, branches }: NotedBranch): ReadonlyMap<number, number> {
	const limitsUs = new Map([[branch, Number.POSITIVE_INFINITY]]);
	// The iteration also visits the entries that it adds.
	for (const [child, limitUs] of limitsUs) {
		const origin = branches.find((candidate) => candidate.branch === child);
		if (origin !== undefined && origin.parent >= 0 && !limitsUs.has(origin.parent))
			limitsUs.set(origin.parent, Math.min(limitUs, origin.forkUs));
	}
	return limitsUs;
}

/** The pinned notes of a branch, with those that it inherits from before its fork. Ties keep the order of `notes`. */
export function numberNotes<Note extends PlacedNote>(
	notes: readonly Note[],
	shown: NotedBranch,
): readonly NumberedNote<Note>[] {
	const limitsUs = sharedHistory(shown);
	const pinned = notes.flatMap((note) => {
		const { pin, branch } = note;
		return pin !== undefined && pin.atUs < (limitsUs.get(branch) ?? 0) ? [{ ...pin, note }] : [];
	});
	// The file of a paused run ends with its last event, which can be earlier than a note.
	return pinned
		.sort((a, b) => a.atUs - b.atUs)
		.map((each, position) => ({ ...each, atUs: Math.min(each.atUs, shown.endUs), number: position + 1 }));
}
