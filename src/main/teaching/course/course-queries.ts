/** The work on courses that parses whole files, and therefore runs on a reader thread. */
import type { CallRequest } from "../../../contract/calls.ts";
import { QuorateError } from "../../../shared/errors.ts";
import { compareEditions, courseJson } from "../../../teaching/course/course.ts";
import { readAssignmentFile } from "../../catalog/assignment-file.ts";
import { installedCourses, readCourseFile, viewCourse } from "../../catalog/course-catalog.ts";
import { makeCourseDownload, reviewCoursePage } from "./course-page.ts";
import { CourseMaterial } from "./make-course.ts";
import { PlanFolder } from "./plan-folder.ts";
import { listChangedItems, listTeachingItems } from "./teaching-items.ts";

interface InLibrary {
	readonly library: string;
}
type OfPlan = InLibrary & { readonly course: string };
type OfFile = InLibrary & { readonly path: string; readonly name: string };

export const courseQueries = {
	courses({ library, language }: InLibrary & { readonly language: string }) {
		const { values, invalid } = installedCourses(library);
		return { courses: values.map((course) => viewCourse(course, language)), invalid };
	},
	/** A damaged installed copy counts as none, so that opening the file again repairs it. */
	incomingCourse({ library, path, name }: OfFile) {
		const course = readCourseFile(path, name);
		const installed = installedCourses(library).values.find(({ id }) => id === course.id);
		return { course, relation: compareEditions(course, { to: installed }), formerEdition: installed?.edition ?? 0 };
	},
	coursePlans: ({ library }: InLibrary) => new PlanFolder(library).list(),
	reopenCourse: ({ library, path, name, confirmed }: OfFile & Pick<CallRequest<"coursePlans.reopen">, "confirmed">) =>
		new PlanFolder(library).reopen(readCourseFile(path, name), confirmed),
	offerAssignment: ({ library, path, name }: OfFile) => ({
		item: new PlanFolder(library).offerAssignment(readAssignmentFile({ path, name })),
	}),
	checkCourse(plan: OfPlan) {
		const { findings, rewordings, libraryLessons } = new CourseMaterial(plan);
		return { findings, rewordings, libraryLessons };
	},
	checkCoursePage: (plan: OfPlan) => ({ findings: reviewCoursePage(new CourseMaterial(plan).content) }),
	draftCourse: (plan: OfPlan) => courseJson(new CourseMaterial(plan).nextEdition()),
	teachingItems: ({ library }: InLibrary) => listTeachingItems(library),
	changedItems: ({ library }: InLibrary) => ({ ids: listChangedItems(library) }),
	publishCourse({ page, shown, ...request }: InLibrary & CallRequest<"coursePlans.publish">) {
		const material = new CourseMaterial(request);
		if (material.rewordings.some(({ id }) => !shown.includes(id)))
			throw new QuorateError("usage", "An option has just changed. Check the list of changes, then publish again.");
		const course = material.nextEdition();
		const file =
			page === undefined
				? {
						name: `${course.title}.course.json`,
						mediaType: "application/json",
						bytes: new TextEncoder().encode(courseJson(course)),
					}
				: makeCourseDownload(course, page);
		material.publish(course);
		return { ...file, newEdition: course.edition === material.previous?.edition ? null : course.edition };
	},
} as const;
