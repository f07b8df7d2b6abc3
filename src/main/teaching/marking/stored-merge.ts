/** Writes the marks of a merge into the teacher's database, and takes them out again. */

import { canonicalJson } from "../../../shared/encoding/canonical-json.ts";
import { undoHistory } from "../../../teaching/marking/merge/input-history.ts";
import type { MarksUpdate } from "../../../teaching/marking/merge/merge-marks.ts";
import { emptyMark, type MarkValue, type Roster } from "../../../teaching/marking/records.ts";
import type { StoredMerge, TeacherTables } from "./teacher-store.ts";

export type MergedRows = Pick<StoredMerge, "marks" | "decisions" | "roster">;

function putRoster(tables: TeacherTables, scope: string, roster: Roster | null): void {
	// The command line keeps a list under the empty scope until a class is marked.
	tables.remove("roster", "");
	if (roster === null) tables.remove("roster", scope);
	else tables.put("roster", scope, roster);
}

const isSame = (one: unknown, other: unknown): boolean => canonicalJson(one ?? null) === canonicalJson(other ?? null);

interface ClassInStore {
	readonly scope: string;
	/** The class's own list before the update. */
	readonly roster: Roster | null;
}

export function storeUpdate(tables: TeacherTables, update: MarksUpdate, { scope, roster }: ClassInStore): MergedRows {
	for (const [question, index] of Object.entries(update.criteria)) tables.put("criteria", question, index);
	const marks = update.marks.map((mark) => {
		const before = tables.latest(mark.target)?.value ?? emptyMark;
		return { before, after: tables.append(mark) };
	});
	const afterId = tables.lastDecisionId();
	for (const decision of update.decisions) tables.apply(decision);
	const hasNewRoster = !isSame(roster, update.roster);
	if (hasNewRoster) putRoster(tables, scope, update.roster);
	tables.put("history", "", update.history);
	return {
		marks,
		decisions: { afterId, lastId: tables.lastDecisionId() },
		roster: hasNewRoster ? { scope, before: roster, after: update.roster } : null,
	};
}

/** Keeps whatever the teacher has entered since the merge. */
function revertFields(present: MarkValue, { before, after }: Record<"before" | "after", MarkValue>): MarkValue {
	const sourceOf = (read: (value: MarkValue) => unknown): MarkValue =>
		isSame(read(present), read(after)) ? before : present;
	return {
		...sourceOf(({ points, ticks = null }) => [points, ticks]),
		comment: sourceOf(({ comment }) => comment).comment,
		extra: sourceOf(({ extra }) => extra).extra,
	};
}

export function undoUpdate(tables: TeacherTables, merge: StoredMerge): void {
	for (const { before, after } of merge.marks) {
		const present = tables.latest(after.target);
		if (present === undefined || present.revision === after.revision) tables.retract(after);
		else tables.append({ target: present.target, value: revertFields(present.value, { before, after: after.value }) });
	}
	tables.removeDecisions(merge.decisions);
	const { roster } = merge;
	if (roster !== null && isSame(tables.entries("roster").get(roster.scope), roster.after))
		putRoster(tables, roster.scope, roster.before);
	tables.put("history", "", undoHistory({ ...merge.history, present: tables.history() }));
	tables.remove("merge", "");
}
