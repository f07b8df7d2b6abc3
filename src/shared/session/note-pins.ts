/** Numbers the notes that are pinned to a time of a branch, for the window and the exports alike. Pure. */
import type { NotePin, SessionBranch, SessionNote } from "./session.ts";

export interface BranchOrigin extends Pick<SessionBranch, "branch" | "parent" | "forkUs" | "forkIndex"> {
	/** The time at which its record ends. */
	readonly endUs: number;
}

type PlacedNote = Pick<SessionNote, "branch" | "eventIndex" | "pin">;
type Fork = Pick<BranchOrigin, "forkUs" | "forkIndex">;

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

export function toBranchOrigin({ branch, parent, forkUs, forkIndex, head }: SessionBranch): BranchOrigin {
	return { branch, parent, forkUs, forkIndex, endUs: head.untilUs };
}

/** The time to show for a pin. The file of a paused run ends with its last event, which can be earlier than a note. */
export function pinTimeUs({ atUs }: NotePin, branch: number, branches: readonly BranchOrigin[]): number {
	return Math.min(atUs, branches.find((candidate) => candidate.branch === branch)?.endUs ?? atUs);
}

/** For the branch and each of its ancestors, the point up to which the branch has that one's history. */
function sharedHistory({ branch, branches }: NotedBranch): ReadonlyMap<number, Fork> {
	const limits = new Map([[branch, { forkUs: Number.POSITIVE_INFINITY, forkIndex: Number.POSITIVE_INFINITY }]]);
	// The iteration also visits the entries that it adds.
	for (const [child, limit] of limits) {
		const origin = branches.find((candidate) => candidate.branch === child);
		if (origin !== undefined && origin.parent >= 0 && !limits.has(origin.parent))
			limits.set(origin.parent, {
				forkUs: Math.min(limit.forkUs, origin.forkUs),
				forkIndex: Math.min(limit.forkIndex, origin.forkIndex),
			});
	}
	return limits;
}

/** The pinned notes of a branch, with those that it inherits up to its fork. Ties keep the order of `notes`. */
export function numberNotes<Note extends PlacedNote>(
	notes: readonly Note[],
	shown: NotedBranch,
): readonly NumberedNote<Note>[] {
	const limits = sharedHistory(shown);
	const pinned = notes.flatMap((note) => {
		const { pin, branch, eventIndex } = note;
		const limit = limits.get(branch);
		if (pin === undefined || limit === undefined) return [];
		const atUs = branch === shown.branch ? pin.atUs : pinTimeUs(pin, branch, shown.branches);
		// An event at the time of the fork may be the parent's alone.
		return atUs <= limit.forkUs && eventIndex < limit.forkIndex ? [{ ...pin, atUs, note }] : [];
	});
	return pinned
		.sort((a, b) => a.atUs - b.atUs)
		.map((each, position) => ({ ...each, atUs: Math.min(each.atUs, shown.endUs), number: position + 1 }));
}
