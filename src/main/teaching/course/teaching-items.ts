/** Lists a library's courses and assignments for their teacher, and finds those with unpublished changes. */

import type { CallReply } from "../../../contract/calls.ts";
import type { TeachingItem } from "../../../contract/teaching-calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { type Assignment, type AssignmentKey, editionOf } from "../../../teaching/assignment/assignment.ts";
import { noChoices } from "../../../teaching/assignment/correction/correction.ts";
import type { CoursePlan } from "../../../teaching/course/course-plan.ts";
import { contentIdOf } from "../../../teaching/lesson/editions/layout.ts";
import { describeFileProblem, type InvalidFile } from "../../catalog/catalog-folders.ts";
import { readKeyFile } from "../marking/key-file.ts";
import { LibraryCorrection } from "../marking/library-correction.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";
import { WorkingCopies } from "../marking/working-copies.ts";
import { Drafts } from "./drafts.ts";
import { CourseMaterial } from "./make-course.ts";
import { PlanFolder } from "./plan-folder.ts";

/** A file that cannot be read must not hide the other items. */
function orOnError<Value>(read: () => Value, fallback: Value): Value {
	try {
		return read();
	} catch (error) {
		if (error instanceof QuorateError && error.code !== "internal") return fallback;
		throw error;
	}
}

interface OwnAssignment {
	readonly key: AssignmentKey;
	readonly assignment: Assignment;
	readonly folder: MarkingFolder;
}

class TeachingLibrary {
	readonly plans: readonly CoursePlan[];
	readonly assignments: OwnAssignment[] = [];
	readonly invalid: InvalidFile[];
	readonly #library: string;
	readonly #folder: PlanFolder;
	readonly #drafts: Drafts;
	/** The assignments in the courses' last editions. */
	readonly #inCourses: readonly Assignment[];

	constructor(library: string) {
		this.#library = library;
		this.#folder = new PlanFolder(library);
		this.#drafts = new Drafts(library);
		const { plans, invalid } = this.#folder.list();
		this.plans = plans;
		this.invalid = [...invalid];
		for (const folder of MarkingFolder.listIn(library)) {
			try {
				const key = readKeyFile(folder.keyPath);
				this.assignments.push({ key, assignment: key.assignment, folder });
			} catch (error) {
				this.invalid.push({ file: folder.keyPath, problem: describeFileProblem(error) });
			}
		}
		this.#inCourses = plans.flatMap(({ id }) => orOnError(() => this.#folder.lastEdition(id)?.assignments ?? [], []));
	}

	/** The content ids with which the assignment last went out, on its own or in a course. */
	publishedContents({ id }: Assignment): readonly string[] {
		const { content } = this.#folder.lastPublication(id);
		const inCourses = this.#inCourses.filter((other) => other.id === id).map(contentIdOf);
		return content === undefined ? inCourses : [content, ...inCourses];
	}

	isAhead(assignment: Assignment): boolean {
		const contents = this.publishedContents(assignment);
		return contents.length > 0 && !contents.includes(contentIdOf(assignment));
	}

	describeCourse({ id, title, items }: CoursePlan): TeachingItem {
		const edition = orOnError(() => this.#folder.lastEdition(id)?.edition ?? 0, 0);
		const assignments = items.flatMap(
			(item) => this.assignments.find(({ assignment }) => assignment.id === item.id)?.assignment ?? [],
		);
		const dates = [...items.map(({ opens }) => opens), ...assignments.map(({ deadline }) => deadline)];
		const [date] = dates.filter((each) => each !== undefined).toSorted((a, b) => Date.parse(a) - Date.parse(b));
		return {
			kind: "course",
			id,
			title,
			edition,
			date,
			assignments: assignments.map((assignment) => ({ id: assignment.id, title: assignment.title })),
			lessons: [],
			publication: this.#folder.lastPublication(id).publication,
			isPublished: edition > 0,
			isAhead: false,
			isDraft: edition === 0,
			lacksBackup: false,
			canUndoMerge: false,
		};
	}

	describeAssignment({ key, assignment, folder }: OwnAssignment): TeachingItem {
		const copies = new WorkingCopies(this.#library, key);
		const { id, title, deadline } = assignment;
		return {
			kind: "assignment",
			id,
			title,
			edition: editionOf(assignment),
			date: deadline,
			assignments: [{ id, title }],
			lessons: key.parts.flatMap((_, part) => orOnError(() => copies.find(part)?.id, undefined) ?? []),
			publication: this.#folder.lastPublication(id).publication,
			isPublished: this.publishedContents(assignment).length > 0,
			isAhead: this.isAhead(assignment),
			isDraft: this.#drafts.has(id),
			lacksBackup: !folder.hasBackup,
			canUndoMerge: folder.canUndoMerge,
		};
	}
}

/** Does not depend on the time of the last change, so that a correction moves no row. */
const byTitle = (a: TeachingItem, b: TeachingItem): number =>
	a.title.localeCompare(b.title, "en", { numeric: true }) ||
	(a.date ?? "").localeCompare(b.date ?? "") ||
	a.id.localeCompare(b.id);

export function listTeachingItems(library: string): CallReply<"teaching.list"> {
	const teaching = new TeachingLibrary(library);
	const courses = teaching.plans.map((plan) => teaching.describeCourse(plan));
	const assignments = teaching.assignments.map((own) => teaching.describeAssignment(own));
	return { items: [...courses.toSorted(byTitle), ...assignments.toSorted(byTitle)], invalid: teaching.invalid };
}

export function listChangedItems(library: string): readonly string[] {
	const teaching = new TeachingLibrary(library);
	const drafts = new Drafts(library);
	const isEdited = (assignment: string): boolean => {
		const correction = new LibraryCorrection({
			library,
			drafts,
			assignment,
			lessons: [],
			skipped: [],
			choices: noChoices,
		});
		const hasOwnChanges = correction.lessons.some(({ hasChanges, isForOthers }) => hasChanges && !isForOthers);
		return hasOwnChanges || correction.listLeaving().length > 0;
	};
	const all = teaching.assignments.map(({ assignment }) => assignment);
	const edited = all.map(({ id }) => id).filter((id) => orOnError(() => isEdited(id), true));
	const ahead = all.filter((assignment) => teaching.isAhead(assignment));
	const hasChanged = ({ id, items }: CoursePlan): boolean => {
		const material = new CourseMaterial({ library, course: id });
		if (material.previous === undefined) return false;
		return items.some((item) => edited.includes(item.id)) || material.nextEdition() !== material.previous;
	};
	const courses = teaching.plans.filter((plan) => orOnError(() => hasChanged(plan), true));
	return [...new Set([...edited, ...[...ahead, ...courses].map(({ id }) => id)])];
}
