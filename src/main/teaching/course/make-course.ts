/** Collects the material of a plan from the library, checks it, and makes the next edition. Runs no simulation. */

import { compile } from "../../../engine/run/lab-text.ts";
import { registry } from "../../../os/registry.ts";
import { QuorateError, unlessInvalid } from "../../../shared/errors.ts";
import { checkFileSize } from "../../../shared/text/text-decoding.ts";
import type { Assignment } from "../../../teaching/assignment/assignment.ts";
import {
	type Course,
	type CourseContent,
	type CourseItem,
	contentOf,
	continueCourse,
	courseLimits,
	hasItem,
	readCourse,
} from "../../../teaching/course/course.ts";
import { type CourseFinding, reviewCourse } from "../../../teaching/course/course-review.ts";
import { continueLessons, pairEditions } from "../../../teaching/course/lesson-editions.ts";
import { checkAssignedCopy, checkParsedLesson, checkSavedLesson } from "../../../teaching/course/lesson-findings.ts";
import { containsSolution } from "../../../teaching/course/solution-leaks.ts";
import { findRewordedOptions, type Rewording } from "../../../teaching/lesson/editions/next-edition.ts";
import { programBlocksOf } from "../../../teaching/lesson/exercise.ts";
import type { Lesson } from "../../../teaching/lesson/lesson.ts";
import { describeIgnoredPeriod } from "../../../teaching/lesson/text/expressions.ts";
import { describeFileProblem } from "../../catalog/catalog-folders.ts";
import { labIds, libraryLabIds, readLab, resolveLabName } from "../../catalog/lab-catalog.ts";
import {
	allLessonIds,
	lessonIds,
	parseWithLabs,
	readLesson,
	readTranslations,
	shippedLessons,
} from "../lesson-catalog/lesson-catalog.ts";
import { readKeyIfValid } from "../marking/key-file.ts";
import { lessonTextOf } from "../marking/lesson-source.ts";
import { MarkingFolder } from "../marking/marking-folder.ts";
import { Drafts } from "./drafts.ts";
import { PlanFolder } from "./plan-folder.ts";

export const isBuiltIn = ({ kind, id }: CourseItem): boolean =>
	kind !== "assignment" && (kind === "lesson" ? lessonIds() : labIds()).includes(id);

/** Parses the built-in lessons only if there is an assignment to compare with them. */
export function review(course: CourseContent, previous?: Course): readonly CourseFinding[] {
	return reviewCourse(course, { builtIn: course.assignments.length === 0 ? [] : shippedLessons(), previous });
}

interface MaterialSource {
	readonly library: string;
	readonly course: string;
	/** The ids of the rewordings that the teacher has confirmed. */
	readonly confirmed?: readonly string[];
}

/** The material of a plan, as the library has it now. */
export class CourseMaterial {
	readonly findings: CourseFinding[] = [];
	readonly libraryLessons: CourseItem[] = [];
	readonly previous: Course | undefined;
	readonly content: CourseContent;
	readonly #library: string;
	readonly #folder: PlanFolder;
	readonly #header: Pick<Course, "id" | "title">;
	readonly #items: CourseItem[] = [];
	readonly #lessons: Lesson[] = [];
	readonly #labs: Course["labs"][number][] = [];
	readonly #assignments: Assignment[] = [];

	constructor({ library, course: id, confirmed = [] }: MaterialSource) {
		this.#library = library;
		this.#folder = new PlanFolder(library);
		this.previous = this.#folder.lastEdition(id);
		const { title, items } = this.#folder.planToPublish(id);
		this.#header = { id, title: title.trim() };
		for (const item of items) {
			try {
				this.#items.push({ ...item, title: this.#collect(item) });
			} catch (error) {
				const message = `The ${item.kind} “${item.title}” cannot be used: ${describeFileProblem(error)}`;
				this.findings.push({ severity: "error", message });
			}
		}
		const lessons = this.#lessons.map((lesson) => this.#withReachableOpening(lesson));
		const continued = continueLessons(lessons, this.previous, confirmed);
		this.content = { items: this.#items, ...continued, labs: this.#labs, assignments: this.#assignments };
		this.findings.push(...review({ ...this.content, lessons: this.#lessons }, this.previous));
		this.findings.push(...this.#assignments.flatMap((assignment) => this.#findSolutions(assignment)));
	}

	/** A lab goes to the students with its programs. Only the key knows the model solutions. */
	#findSolutions({ id, title }: Assignment): readonly CourseFinding[] {
		const labs = [
			...this.#labs.map((lab) => ({ subject: `The lab “${lab.id}”`, text: lab.text })),
			...this.#lessons.flatMap((lesson) =>
				Object.values(lesson.labs ?? {}).map((text) => ({ subject: `A lab of the lesson “${lesson.title}”`, text })),
			),
		];
		const key = labs.length === 0 ? undefined : readKeyIfValid(MarkingFolder.in(this.#library, id).keyPath);
		const exercises = (key?.parts ?? []).flatMap(({ source, cases }, part) => {
			if (key === undefined || source === undefined || programBlocksOf(cases[0]?.steps ?? []).length === 0) return [];
			return unlessInvalid(() => parseWithLabs({ ...lessonTextOf(key, part, source), library: this.#library })) ?? [];
		});
		const leaks = labs.filter(({ text }) => exercises.some((exercise) => containsSolution(text, exercise)));
		return [...new Set(leaks.map(({ subject }) => subject))].map((subject) => ({
			severity: "error",
			message: `${subject} has the model solution of the assignment “${title}”, so remove one of the two.`,
		}));
	}

	get rewordings(): readonly Rewording[] {
		const found = pairEditions(this.content.lessons, this.previous).flatMap(findRewordedOptions);
		return found.map(({ from, to, ...rewording }) => rewording);
	}

	/** @returns the item's present title */
	#collect(item: CourseItem): string {
		const { kind, id } = item;
		const library = this.#library;
		if (isBuiltIn(item)) return item.title;
		if (kind === "assignment") {
			const assignment = this.#folder.newestAssignment(id);
			this.#assignments.push(assignment);
			if (!MarkingFolder.in(library, id).hasKey) this.findings.push(...this.#compareWithLibrary(assignment));
			return assignment.title;
		}
		if (kind === "lesson" && allLessonIds({ library }).includes(id)) {
			const parsed = readTranslations(id, library);
			const translations = parsed.map(({ lesson }) => lesson);
			this.findings.push(...parsed.flatMap(checkParsedLesson));
			for (const message of new Set(translations.flatMap((lesson) => describeIgnoredPeriod(lesson) ?? [])))
				this.findings.push({ severity: "error", message });
			this.#lessons.push(...translations);
			this.libraryLessons.push(item);
			return translations[0]?.title ?? item.title;
		}
		if (kind === "lab" && libraryLabIds(library).includes(id)) {
			const lab = readLab(resolveLabName(id, library));
			this.#labs.push({ id, text: lab.text, guide: lab.guide });
			return compile(lab, registry, {}).description.title;
		}
		this.#carryOver(item);
		return item.title;
	}

	#compareWithLibrary(assignment: Assignment): readonly CourseFinding[] {
		const library = this.#library;
		const ownIds = allLessonIds({ library }).filter((id) => !lessonIds().includes(id));
		return assignment.parts.flatMap(({ cases: [first] }) => {
			if (first === undefined || !ownIds.includes(first.lesson.id)) return [];
			const lesson = unlessInvalid(() => readLesson(first.lesson.id, "en", { library }).lesson);
			return lesson === null ? [] : checkAssignedCopy(assignment, { assigned: first.lesson, lesson });
		});
	}

	/** For a course that was reopened on another computer, or copied from such a course. */
	#carryOver(item: CourseItem): void {
		const previous = this.previous ?? this.#folder.inheritedMaterial(this.#header.id);
		if (previous === undefined || contentOf(previous, item).length === 0)
			throw new QuorateError("lab-not-found", "it is no longer in your library.");
		if (item.kind === "lesson") this.#lessons.push(...previous.lessons.filter(({ id }) => id === item.id));
		else this.#labs.push(...previous.labs.filter(({ id }) => id === item.id));
		if (item.kind === "lesson")
			this.findings.push(...previous.lessons.filter(({ id }) => id === item.id).flatMap(checkSavedLesson));
		const message = `The ${item.kind} “${item.title}” is not in your library, so it stays as in edition ${previous.edition}.`;
		this.findings.push({ severity: "warning", message });
	}

	/** A question from a lesson that students do not get would never be asked, but would reveal its answer. */
	#withReachableOpening(lesson: Lesson): Lesson {
		if (lesson.earlier === null) return lesson;
		const source: CourseItem = { kind: "lesson", id: lesson.earlier.lesson, title: lesson.earlier.title };
		return isBuiltIn(source) || hasItem(this.#items, source) ? lesson : { ...lesson, earlier: null };
	}

	/** The last edition again, if nothing has changed. @throws QuorateError `usage`, `lab-invalid` */
	nextEdition(): Course {
		const errors = this.findings.filter(({ severity }) => severity === "error");
		if (errors[0] !== undefined) throw new QuorateError("usage", errors[0].message);
		if (this.#header.title === "" || this.#items.length === 0)
			throw new QuorateError("usage", "A course needs a title, and at least one lesson, lab or assignment");
		// A course that exceeds a limit must fail now, not on the students' computers.
		return continueCourse({ ...this.#header, ...this.content }, this.previous, (json) => {
			const fileName = "The course";
			checkFileSize(new TextEncoder().encode(json).length, { fileName, bytesMax: courseLimits.fileBytes });
			return readCourse(json, fileName);
		});
	}

	/** Records the edition before its file is saved, so that no file can reach students without a record. */
	publish(course = this.nextEdition()): Course {
		for (const { id } of course.assignments) new Drafts(this.#library).end(id);
		if (course.edition !== this.previous?.edition) this.#folder.keepEdition(course);
		return course;
	}
}
