/** Stores a teacher's course plans in the library, with the last edition of each and the assignments on offer. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import type { CallReply } from "../../../contract/calls.ts";
import type { ClassEffect } from "../../../contract/term-calls.ts";
import { type Infer, z } from "../../../shared/encoding/schema.ts";
import { QuorateError } from "../../../shared/errors.ts";
import type { Assignment } from "../../../teaching/assignment/assignment.ts";
import { newerAssignment } from "../../../teaching/assignment/lineage.ts";
import {
	type Course,
	type CourseItem,
	compareEditions,
	courseJson,
	courseLimits,
	hasItem,
} from "../../../teaching/course/course.ts";
import { applyPlanEdit, type CoursePlan, emptyPlan, type PlanEdit } from "../../../teaching/course/course-plan.ts";
import { defaultPublication, type Publication, publication } from "../../../teaching/course/publication.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import { readAssignmentFile } from "../../catalog/assignment-file.ts";
import { readIdFiles } from "../../catalog/catalog-folders.ts";
import { readCourseFile } from "../../catalog/course-catalog.ts";
import { plansFolderOf, readPlanFile } from "../../catalog/plan-file.ts";
import { replaceFileSync } from "../../files/atomic-file.ts";
import { moveSync, removeSync } from "../../files/held-file.ts";
import { readCached } from "../marking/cached-json.ts";
import { readKeyIfValid } from "../marking/key-file.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";
import { followItems, releaseItems } from "./course-classes.ts";

/** The subfolders. A plan is deleted last, so that an interrupted deletion can be repeated. */
const fileKinds = [
	"classes",
	"completion",
	"publications",
	"material",
	"assignments",
	"former-editions",
	"editions",
	"plans",
] as const;

const publicationRecord = z.strictObject({
	publication,
	/** For an assignment: the content id of the students' file. */
	content: z.string().optional(),
});
type PublicationRecord = Infer<typeof publicationRecord>;

/** Undefined if the file is missing, damaged or of a newer format. */
function readIfUsable(read: () => Assignment): Assignment | undefined {
	try {
		return read();
	} catch (error) {
		if (error instanceof QuorateError) return undefined;
		throw error;
	}
}

const itemOf = ({ id, title }: Assignment): CourseItem => ({ kind: "assignment", id, title });

export class PlanFolder {
	readonly #library: string;
	readonly #folder: string;

	constructor(library: string) {
		this.#library = library;
		this.#folder = plansFolderOf(library);
	}

	#pathOf(kind: (typeof fileKinds)[number], id: string): string {
		return join(this.#folder, kind, `${id}.json`);
	}

	list(): CallReply<"coursePlans.list"> {
		const plans = readIdFiles(join(this.#folder, "plans"), readPlanFile);
		const assignments = readIdFiles(join(this.#folder, "assignments"), (path) => ({
			item: itemOf(readAssignmentFile({ path })),
			addedMs: statSync(path).mtimeMs,
		}));
		const own = MarkingFolder.listIn(this.#library).flatMap((folder) => {
			const assignment = readKeyIfValid(folder.keyPath)?.assignment;
			return assignment === undefined ? [] : { item: itemOf(assignment), addedMs: folder.changedMs };
		});
		const others = assignments.values.filter(({ item }) => !own.some((each) => each.item.id === item.id));
		return {
			plans: plans.values,
			assignments: [...own, ...others],
			invalid: [...plans.invalid, ...assignments.invalid],
		};
	}

	has(id: string): boolean {
		return existsSync(this.#pathOf("plans", id));
	}

	plan(id: string): CoursePlan {
		return this.has(id) ? readPlanFile(this.#pathOf("plans", id)) : emptyPlan(id);
	}

	edit(id: string, edit: PlanEdit, confirmed: readonly ClassEffect[] = []): CallReply<"coursePlans.edit"> {
		const former = this.plan(id);
		const plan = applyPlanEdit(former, edit);
		const effects = followItems(this.#library, former, { next: plan, confirmed });
		if (effects.length > 0) return { ...former, effects };
		this.create(plan);
		return plan;
	}

	/** For an assignment, a course with only that item, in which it can go into a page or a package. */
	planToPublish(id: string): CoursePlan {
		const assignment = this.#ownAssignment(id);
		if (assignment === undefined) return this.plan(id);
		return { id, title: assignment.title.slice(0, courseLimits.titleChars), items: [itemOf(assignment)] };
	}

	create(plan: CoursePlan): void {
		replaceFileSync(this.#pathOf("plans", plan.id), JSON.stringify(plan));
	}

	delete(id: string): void {
		if (existsSync(this.#pathOf("classes", id))) releaseItems(this.#library, this.plan(id));
		for (const kind of fileKinds) removeSync(this.#pathOf(kind, id));
	}

	/** Not in the plan, which earlier releases must still read. Release 0.6.0 kept only the choice about completion. */
	lastPublication(id: string): PublicationRecord {
		const reportsCompletion = existsSync(this.#pathOf("completion", id));
		const record = readCached(this.#pathOf("publications", id), publicationRecord);
		return record ?? { publication: { ...defaultPublication, reportsCompletion } };
	}

	recordPublication(id: string, publication: Publication): void {
		const assignment = this.#ownAssignment(id);
		const record: PublicationRecord = { publication, ...(assignment && { content: contentIdOf(assignment) }) };
		replaceFileSync(this.#pathOf("publications", id), JSON.stringify(record));
	}

	lastEdition(id: string): Course | undefined {
		const path = this.#pathOf("editions", id);
		return existsSync(path) ? readCourseFile(path, path) : undefined;
	}

	keepEdition(course: Course): void {
		const path = this.#pathOf("editions", course.id);
		if (existsSync(path)) replaceFileSync(this.#pathOf("former-editions", course.id), readFileSync(path));
		replaceFileSync(path, courseJson(course));
	}

	/** Gives a copied course the original's last edition, for the lessons and labs that the library lacks. */
	keepMaterial(id: string, { of: original }: { readonly of: string }): void {
		const course = this.lastEdition(original) ?? this.inheritedMaterial(original);
		if (course !== undefined) replaceFileSync(this.#pathOf("material", id), courseJson(course));
	}

	inheritedMaterial(id: string): Course | undefined {
		const path = this.#pathOf("material", id);
		return existsSync(path) ? readCourseFile(path, path) : undefined;
	}

	/** Undoes the last `keepEdition`, if it kept this edition. */
	takeBack(id: string, edition: number): void {
		if (this.lastEdition(id)?.edition !== edition) return;
		const former = this.#pathOf("former-editions", id);
		if (existsSync(former)) moveSync(former, this.#pathOf("editions", id));
		else if (edition === 1) removeSync(this.#pathOf("editions", id));
	}

	/** Items that were selected here, but are in no edition that the file continues, stay selected. */
	reopen(course: Course, confirmed: readonly ClassEffect[] = []): CallReply<"coursePlans.reopen"> {
		const { id, title, items } = course;
		const last = this.has(id) ? this.lastEdition(id) : undefined;
		const relation = compareEditions(course, { to: last });
		if (relation === "same") return { course: id, relation };
		// Also if they have diverged: continuing from the lower number would use the higher ones a second time.
		if (course.edition < (last?.edition ?? 0)) return { course: id, relation: "older" };
		const superseded = relation === "newer" ? (last?.items ?? []) : [];
		let plan: CoursePlan = { id, title, items };
		for (const item of this.plan(id).items)
			if (!hasItem(superseded, item)) plan = applyPlanEdit(plan, { kind: "add", item });
		const effects = followItems(this.#library, this.plan(id), { next: plan, confirmed });
		if (effects.length > 0) return { course: id, relation, effects };
		for (const assignment of course.assignments) this.offerAssignment(assignment);
		this.create(plan);
		this.keepEdition(course);
		return { course: id, relation };
	}

	#ownAssignment(id: string): Assignment | undefined {
		return readKeyIfValid(MarkingFolder.in(this.#library, id).keyPath)?.assignment;
	}

	/** That of the library's key, or else the copy on offer, unless another file in the library was made from that. */
	newestAssignment(id: string): Assignment {
		const offeredPath = this.#pathOf("assignments", id);
		const own = this.#ownAssignment(id);
		if (own === undefined && !existsSync(offeredPath))
			throw new QuorateError("lab-not-found", "it is no longer in your library.");
		const copies = [offeredPath, join(this.#library, ".assignments", `${id}.json`)].map((path) =>
			readIfUsable(() => readAssignmentFile({ path })),
		);
		return copies.reduce<Assignment>(newerAssignment, own ?? readAssignmentFile({ path: offeredPath }));
	}

	/** Keeps a newer edition that is on offer already. */
	offerAssignment(opened: Assignment): CourseItem {
		const path = this.#pathOf("assignments", opened.id);
		const assignment = newerAssignment(
			opened,
			readIfUsable(() => readAssignmentFile({ path })),
		);
		replaceFileSync(path, JSON.stringify(assignment));
		return itemOf(assignment);
	}

	/** Call after a correction. Does nothing unless the assignment is on offer. */
	updateOffered(assignment: Assignment): void {
		if (existsSync(this.#pathOf("assignments", assignment.id))) this.offerAssignment(assignment);
	}
}
