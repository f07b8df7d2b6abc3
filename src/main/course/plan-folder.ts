/** Stores a teacher's course plans in the library, with the last edition of each and the assignments on offer. */
import { existsSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { type Assignment, readKey } from "../../application/assignment/assignment.ts";
import { newerAssignment } from "../../application/assignment/lineage.ts";
import type { CallReply } from "../../application/contract/calls.ts";
import { type Course, type CourseItem, compareEditions, courseJson, hasItem } from "../../application/course/course.ts";
import {
	applyPlanEdit,
	type CoursePlan,
	coursePlan,
	emptyPlan,
	type PlanEdit,
} from "../../application/course/course-plan.ts";
import { QuorateError } from "../../shared/errors.ts";
import { replaceFileSync } from "../files/atomic-file.ts";
import { moveSync, removeSync } from "../files/held-file.ts";
import { readTextFile } from "../files/text-file.ts";
import { readAssignmentFile } from "../run/assignment-file.ts";
import { readIdFiles } from "../run/catalog-folders.ts";
import { readCourseFile } from "../run/course-catalog.ts";

const planBytesMax = 2_097_152;
const keyBytesMax = 67_108_864;

function readPlanFile(path: string): CoursePlan {
	const json = readTextFile(path, { fileName: path, bytesMax: planBytesMax });
	try {
		return coursePlan.parse(JSON.parse(json));
	} catch (cause) {
		throw new QuorateError("usage", `${path} is damaged`, { advice: "Delete it, and reopen the course file.", cause });
	}
}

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
		this.#folder = join(library, ".course-plans");
	}

	#pathOf(kind: "plans" | "editions" | "former-editions" | "assignments" | "completion", id: string): string {
		return join(this.#folder, kind, `${id}.json`);
	}

	list(): CallReply<"coursePlans.list"> {
		const plans = readIdFiles(join(this.#folder, "plans"), readPlanFile);
		const assignments = readIdFiles(join(this.#folder, "assignments"), (path) => ({
			item: itemOf(readAssignmentFile({ path })),
			addedMs: statSync(path).mtimeMs,
		}));
		return {
			plans: plans.values,
			assignments: assignments.values,
			invalid: [...plans.invalid, ...assignments.invalid],
		};
	}

	plan(id: string): CoursePlan {
		const path = this.#pathOf("plans", id);
		return existsSync(path) ? readPlanFile(path) : emptyPlan(id);
	}

	edit(id: string, edit: PlanEdit): CoursePlan {
		const plan = applyPlanEdit(this.plan(id), edit);
		replaceFileSync(this.#pathOf("plans", id), JSON.stringify(plan));
		return plan;
	}

	delete(id: string): void {
		this.keepCompletionChoice(id, false);
		removeSync(this.#pathOf("former-editions", id));
		removeSync(this.#pathOf("editions", id));
		removeSync(this.#pathOf("plans", id));
	}

	/** Whether the course's last SCORM package reported completion. Not in the plan, which 0.5.0 must still read. */
	reportsCompletion(id: string): boolean {
		return existsSync(this.#pathOf("completion", id));
	}

	keepCompletionChoice(id: string, isReported: boolean): void {
		if (isReported) replaceFileSync(this.#pathOf("completion", id), "true");
		else removeSync(this.#pathOf("completion", id));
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

	/** Undoes the last `keepEdition`, if it kept this edition. */
	takeBack(id: string, edition: number): void {
		if (this.lastEdition(id)?.edition !== edition) return;
		const former = this.#pathOf("former-editions", id);
		if (existsSync(former)) moveSync(former, this.#pathOf("editions", id));
		else if (edition === 1) removeSync(this.#pathOf("editions", id));
	}

	/** Items that were selected here, but are in no edition that the file continues, stay selected. */
	reopen(course: Course): CallReply<"coursePlans.reopen"> {
		const { id, title, items } = course;
		const last = existsSync(this.#pathOf("plans", id)) ? this.lastEdition(id) : undefined;
		const relation = compareEditions(course, { to: last });
		if (relation === "same") return { course: id, relation };
		// Also if they have diverged: continuing from the lower number would use the higher ones a second time.
		if (course.edition < (last?.edition ?? 0)) return { course: id, relation: "older" };
		const superseded = relation === "newer" ? (last?.items ?? []) : [];
		let plan: CoursePlan = { id, title, items };
		for (const item of this.plan(id).items)
			if (!hasItem(superseded, item)) plan = applyPlanEdit(plan, { kind: "add", item });
		for (const assignment of course.assignments) this.offerAssignment(assignment);
		replaceFileSync(this.#pathOf("plans", id), JSON.stringify(plan));
		this.keepEdition(course);
		return { course: id, relation };
	}

	/** The copy on offer, unless the library has a later edition among opened files or marking keys. */
	newestAssignment(id: string): Assignment {
		const keyPath = join(this.#library, ".marking", id, "key.json");
		const copies = [
			() => readAssignmentFile({ path: join(this.#library, ".assignments", `${id}.json`) }),
			() => readKey(readTextFile(keyPath, { fileName: keyPath, bytesMax: keyBytesMax }), keyPath).assignment,
		].map(readIfUsable);
		return copies.reduce<Assignment>(newerAssignment, readAssignmentFile({ path: this.#pathOf("assignments", id) }));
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
