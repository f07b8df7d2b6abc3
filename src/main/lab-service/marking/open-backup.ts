/** Puts an opened backup into the library, or merges it with the assignment that is there. */
import type { CallReply, CallRequest } from "../../../contract/calls.ts";
import type { Backup } from "../../../teaching/marking/merge/backup.ts";
import type { ClassMarking } from "../../teaching/marking/class-marking.ts";
import { hasKey, readKeyIfValid } from "../../teaching/marking/key-file.ts";
import type { Assignments } from "./assignments.ts";

type OpenOptions = Omit<CallRequest<"teaching.openKey">, "upload"> & { readonly signal: AbortSignal };

/** @throws QuorateError */
export async function openBackup(
	assignments: Assignments,
	file: Backup,
	{ choices, seenReview, signal }: OpenOptions,
): Promise<CallReply<"teaching.openKey">> {
	const folder = assignments.folderOf(file.key.assignment.id);
	const isAdded = readKeyIfValid(folder.keyPath) === undefined;
	if (isAdded) folder.open(file.key);
	const markClass = (markings: readonly ClassMarking[]): Promise<boolean> =>
		assignments.withMarkOptions({ onProgress: () => {}, signal }, async (options) => {
			for (const marking of markings) await folder.mark(options, marking);
			return !signal.aborted;
		});
	const { review, hasChanges, changesPoints, store } = await folder.exchange.plan(file, {
		choices: choices ?? {},
		markClass,
	});
	const hasConflicts = review.differences.some(({ later }) => later === null);
	const isHarmless = !hasChanges || (isAdded && !changesPoints && !hasConflicts);
	const isStored = choices === undefined ? isHarmless : seenReview === review.id;
	if (isStored) store({ isUndoable: !isAdded });
	if (hasKey(folder.keyPath, file.key)) folder.recordBackup(file.key);
	const { id: assignment, title } = folder.readKey().assignment;
	const stored = isAdded ? "added" : hasChanges ? "merged" : "unchanged";
	return { assignment, title, outcome: isStored ? stored : "review", review };
}
