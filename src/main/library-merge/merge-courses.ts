/** Merges the assignments and courses that a student has opened, and the courses that a teacher makes. */
import { statSync } from "node:fs";
import { join, posix } from "node:path";
import { QuorateError } from "../../shared/errors.ts";
import { newerAssignment } from "../../teaching/assignment/lineage.ts";
import { compareEditions, hasItem } from "../../teaching/course/course.ts";
import { applyPlanEdit, type CoursePlan } from "../../teaching/course/course-plan.ts";
import { readAssignmentFile } from "../catalog/assignment-file.ts";
import { readCourseFile } from "../catalog/course-catalog.ts";
import { readPlanFile } from "../catalog/plan-file.ts";
import { toPortableName } from "../lab-service/library/session-names.ts";
import { readStoredAssignment, storeAssignment } from "../lab-service/progress/stored-assignments.ts";
import { followItems } from "../teaching/course/course-classes.ts";
import { PlanFolder } from "../teaching/course/plan-folder.ts";
import { haveSameContent } from "./file-tree.ts";
import { itemsIn, listPlanItems } from "./library-items.ts";
import type { LibraryMerge } from "./library-merge.ts";

/** The higher edition counts, as when a teacher opens a course file. */
async function mergeEditions(merge: LibraryMerge, item: string): Promise<void> {
	const [ownPath, knownPath] = [join(merge.home, item), join(merge.library, item)];
	if (merge.isReplaceable(item)) return merge.replace(item);
	const [own, known] = [readCourseFile(ownPath, ownPath), readCourseFile(knownPath, knownPath)];
	const isHigher = own.edition > known.edition;
	if (compareEditions(own, { to: known }) === "diverged") {
		const path = await merge.setAside(isHigher ? knownPath : ownPath, `${toPortableName(own.title)}.course.json`);
		merge.remarks.push(`The course “${own.title}” has two different editions. The one that is not in use is ${path}.`);
	}
	if (isHigher) await merge.replace(item);
}

/** If neither copy is the newer one, that which was opened last counts. */
function mergeAssignmentCopy({ home, library }: LibraryMerge, item: string): void {
	const own = readAssignmentFile({ path: join(home, item) });
	const known = readStoredAssignment(library, own.id);
	const openedMsIn = (folder: string): number => statSync(join(folder, item)).mtimeMs;
	const isKnownLater = known !== null && openedMsIn(library) > openedMsIn(home);
	if (!isKnownLater || newerAssignment(known, own) === own) storeAssignment(library, own);
}

export async function mergeOpenedFiles(merge: LibraryMerge): Promise<void> {
	// A course comes after its assignments, so that it never lists one that is missing.
	await merge.moveEach(itemsIn(merge.home, ".assignments"), async (item) => mergeAssignmentCopy(merge, item));
	await merge.moveEach(itemsIn(merge.home, ".courses"), (item) => mergeEditions(merge, item));
}

/** If both sides have changed the plan, it gets the items of both. */
async function mergePlan(merge: LibraryMerge, item: string): Promise<void> {
	const plans = new PlanFolder(merge.library);
	const stored = readPlanFile(join(merge.home, item));
	const items = stored.items.map((each) => ({ ...each, id: merge.nameOf(`${each.kind}s`, each.id) }));
	const known = plans.plan(stored.id);
	let next: CoursePlan = { ...stored, items };
	if (!merge.isReplaceable(item)) {
		next = items.reduce((plan, each) => applyPlanEdit(plan, { kind: "add", item: each }), known);
		const hasOtherDates = items.some((each) =>
			known.items.some((other) => hasItem([other], each) && other.opens !== each.opens),
		);
		if (hasOtherDates || known.title !== stored.title) {
			const path = await merge.setAside(join(merge.home, item), `${toPortableName(stored.title)} plan.json`);
			merge.remarks.push(`The course “${known.title}” keeps its title and dates. The others are in ${path}.`);
		}
	}
	if (plans.has(stored.id) && followItems(merge.library, known, { next, confirmed: [] }).length > 0)
		throw new QuorateError(
			"usage",
			`Your changes to the assignments of the course “${stored.title}” would change marks`,
			{
				advice: "Edit that course, and add or remove those assignments again.",
			},
		);
	plans.create(next);
}

const kindOf = (item: string): string => posix.basename(posix.dirname(item));

async function mergePlanFile(merge: LibraryMerge, item: string): Promise<void> {
	const path = join(merge.home, item);
	const kind = kindOf(item);
	if (kind === "plans") return mergePlan(merge, item);
	if (kind === "editions") return mergeEditions(merge, item);
	if (merge.isReplaceable(item)) return merge.replace(item);
	if (kind === "assignments") new PlanFolder(merge.library).offerAssignment(readAssignmentFile({ path }));
	// The other kinds only remember how the library's own editions were made.
	if (kind !== "classes" || (await haveSameContent(path, join(merge.library, item)))) return;
	const { title } = new PlanFolder(merge.library).plan(posix.basename(item, ".json"));
	const aside = await merge.setAside(path, `${toPortableName(title)} class list.json`);
	merge.remarks.push(`The course “${title}” keeps its class list and late rule. The others are in ${aside}.`);
}

export async function mergeCoursePlans(merge: LibraryMerge): Promise<void> {
	const isPlan = (item: string): boolean => kindOf(item) === "plans";
	for (const [name, files] of Map.groupBy(listPlanItems(merge.home), (item) => posix.basename(item)))
		await merge.attempt(`.course-plans/plans/${name}`, async () => {
			const changed = files.filter((item) => merge.isChanged(item));
			if (changed.length === 0) return;
			// A course that the library has deleted comes back whole. Its plan comes last, because that makes it visible.
			const isMissing = files.some(isPlan) && !new PlanFolder(merge.library).has(posix.basename(name, ".json"));
			const items = (isMissing ? files : changed).toSorted((a, b) => Number(isPlan(a)) - Number(isPlan(b)));
			for (const item of items) await mergePlanFile(merge, item);
			for (const item of files) await merge.discard(item);
		});
}
