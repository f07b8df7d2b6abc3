/** Puts a course into the one-file page or a SCORM package, and finds the items that the page cannot run. */
import { type Capability, describeUnmetNeeds, pageLacks } from "../../../contract/capabilities.ts";
import { builtInNeeds, lessonNeeds } from "../../../contract/material-needs.ts";
import { compile, embeddedLab } from "../../../engine/run/lab-text.ts";
import { registry } from "../../../os/registry.ts";
import { type Course, type CourseContent, type CourseItem, courseJson } from "../../../teaching/course/course.ts";
import type { CourseFinding } from "../../../teaching/course/course-review.ts";
import { answersOffMarker } from "../../catalog/answer-policy.ts";
import { addPagePayload, readBarePage } from "../../files/page-file.ts";
import type { PageCourse } from "../../files/page-html.ts";
import { planNeeds } from "../../run/plan-needs.ts";
import { scormPackage } from "./scorm-package.ts";

interface CoursePageOptions {
	readonly areAnswersOff: boolean;
	readonly platform?: PageCourse["platform"];
}

export function makeCoursePage(course: Course, { areAnswersOff, platform }: CoursePageOptions): Uint8Array {
	const files = {
		[`${course.id}.course.json`]: Buffer.from(courseJson(course)),
		...(areAnswersOff && { [answersOffMarker]: Buffer.from("\n") }),
	};
	const pageCourse = { id: course.id, ...(platform && { platform }) };
	return Buffer.from(addPagePayload(readBarePage(), { kind: "installation", files, course: pageCourse }));
}

/** The page, or with `platform` the SCORM package that contains it. */
export function makeCourseDownload(course: Course, options: CoursePageOptions) {
	const page = makeCoursePage(course, options);
	return options.platform === undefined
		? { name: `${course.title}.html`, mediaType: "text/html", bytes: page }
		: { name: `${course.title}.zip`, mediaType: "application/zip", bytes: scormPackage(course, page) };
}

/** @throws QuorateError as the lab compiler does */
export function reviewCoursePage({ items, lessons, labs, assignments }: CourseContent): readonly CourseFinding[] {
	// The cases of an assignment repeat their labs.
	const needsByText = new Map<string, readonly Capability[]>();
	function labNeeds(text: string): readonly Capability[] {
		const needs = needsByText.get(text) ?? planNeeds(compile(embeddedLab("lab-yaml", text), registry, {}).plan);
		needsByText.set(text, needs);
		return needs;
	}
	function contentNeeds({ kind, id }: CourseItem): readonly Capability[] {
		const isItem = (entry: { readonly id: string }): boolean => entry.id === id;
		if (kind === "lab") return labs.filter(isItem).flatMap(({ text }) => labNeeds(text));
		if (kind === "lesson") return lessons.filter(isItem).flatMap((lesson) => lessonNeeds(lesson, labNeeds));
		const cases = assignments.filter(isItem).flatMap(({ parts }) => parts.flatMap((part) => part.cases));
		return cases.flatMap(({ lesson }) => lessonNeeds(lesson, labNeeds));
	}
	return items.flatMap((item): readonly CourseFinding[] => {
		const needs = [...builtInNeeds(item.id), ...contentNeeds(item)];
		const message = describeUnmetNeeds(`The ${item.kind} “${item.title}”`, { needs, lacks: pageLacks });
		return message === null ? [] : [{ severity: "warning", message }];
	});
}
