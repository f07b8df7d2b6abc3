/** Works out what another inherited class list or late rule does to the marks of one assignment. Pure. */
import { deriveClassResults, type StudentResult, studentLabel } from "./class-results.ts";
import { withInherited } from "./course-class.ts";
import { findSuccessors } from "./list-change.ts";
import type { Decision, InheritedClass, MarkingRecords, TotalChange } from "./records.ts";

export interface ClassChange {
	/** Keep the teacher's decisions with their students. To be stored with the change. */
	readonly successors: readonly Decision[];
	readonly totals: readonly TotalChange[];
	readonly isAnonymous: boolean;
}

/** A new list can give a student another id and another name, but not another file. */
const identifiers: readonly ((result: StudentResult) => string | undefined)[] = [
	({ student }) => student.id,
	({ student }) => student.name,
	({ attempts: [best] }) => best?.id,
];

function compareTotals(before: readonly StudentResult[], after: readonly StudentResult[]): readonly TotalChange[] {
	const unpaired = new Set(before);
	const earlier = new Map<StudentResult, StudentResult>();
	for (const identify of identifiers) {
		const candidates = Map.groupBy(unpaired, identify);
		candidates.delete(undefined);
		for (const result of after.filter((each) => !earlier.has(each))) {
			const match = candidates.get(identify(result))?.shift();
			if (match === undefined) continue;
			earlier.set(result, match);
			unpaired.delete(match);
		}
	}
	return [
		...after.map((result) => ({ result, before: earlier.get(result)?.points ?? null, after: result.points })),
		...[...unpaired].map((result) => ({ result, before: result.points, after: null })),
	].flatMap(({ result, ...points }) =>
		points.before === points.after ? [] : { student: studentLabel(result), ...points },
	);
}

export function changeInherited(records: MarkingRecords, inherited: InheritedClass): ClassChange {
	const changed = withInherited(records, inherited);
	const successors = findSuccessors(records, changed.roster ?? []);
	const before = deriveClassResults(records);
	const after = deriveClassResults({ ...changed, decisions: [...records.decisions, ...successors] });
	return { successors, totals: compareTotals(before.students, after.students), isAnonymous: after.isAnonymous };
}
