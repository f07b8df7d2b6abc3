/**
 * Keeps the marks that a release without Brightspace's student numbers gave. The command line reads the class list
 * again on every run, so an update alone would otherwise match hand-ins differently. Pure.
 */
import type { ClassList } from "./class-list.ts";
import { deriveClassResults } from "./class-results.ts";
import { changeClassList } from "./list-change.ts";
import type { MarkingRecords, Roster } from "./records.ts";

const studentIds = (roster: Roster): string =>
	roster
		.map(({ student }) => student.id)
		.sort()
		.join();

function describeOutcome(records: MarkingRecords): string {
	const rows = deriveClassResults(records).students.map(({ status, points, attempts }) =>
		JSON.stringify([status, points, attempts.map(({ id }) => id)]),
	);
	return rows.sort().join();
}

/** The list without its numbers, if the class was marked with that one and the numbers would change a result. */
export function chooseRoster(
	records: MarkingRecords,
	{ roster, formerRoster }: ClassList,
): Pick<ClassList, "roster" | "notes"> {
	if (formerRoster === undefined || studentIds(records.roster ?? []) !== studentIds(formerRoster))
		return { roster, notes: [] };
	const change = changeClassList(records, roster);
	const changed = { ...records, roster: change.roster, decisions: [...records.decisions, ...change.successors] };
	if (describeOutcome(changed) === describeOutcome(records)) return { roster, notes: [] };
	const note =
		"This class was marked without these student numbers, and they would change some results, so they are not used. To use them, rename their column to “Student number” and remove the # signs.";
	return { roster: formerRoster, notes: [note] };
}
