/**
 * The course file: an ordered list of items, and the content of those that are not built in. Lessons are stored parsed,
 * so the schema has no place for a teacher's notes, solution files or keys. See docs/reference/course-format.md. Pure.
 */

import { canonicalJson } from "../../shared/encoding/canonical-json.ts";
import { type Infer, labId, list, text, z } from "../../shared/encoding/schema.ts";
import { assignmentId, assignmentLimits, assignmentSchema, parseFile } from "../assignment/assignment.ts";
import { deadlineSchema } from "../assignment/deadline.ts";
import { lessonHistory } from "../lesson/editions/history.ts";
import { codeDigest } from "../lesson/exercise.ts";
import { lesson } from "../lesson/lesson.ts";

export const courseLimits = {
	items: 200,
	/** Each translation counts. */
	lessons: 1_000,
	titleChars: 100,
	ancestors: 1_000,
	guideChars: 1_048_576,
	fileBytes: assignmentLimits.fileBytes,
} as const;

const courseVersion = 6;
export const courseId = z.string().regex(/^[0-9a-f]{16}$/);
export const courseTitle = text(courseLimits.titleChars);

/** The title names an item whose content is not at hand, such as a built-in lesson of a later release. */
const itemFields = { title: text(1_024), opens: deadlineSchema.optional() };
export const courseItem = z.discriminatedUnion("kind", [
	z.strictObject({ kind: z.literal("lesson"), id: lesson.shape.id, ...itemFields }),
	z.strictObject({ kind: z.literal("lab"), id: labId, ...itemFields }),
	z.strictObject({ kind: z.literal("assignment"), id: assignmentId, ...itemFields }),
]);
export type CourseItem = Infer<typeof courseItem>;
export const courseItems = list(courseItem, courseLimits.items);

export const itemKey = ({ kind, id }: Pick<CourseItem, "kind" | "id">): string => `${kind} ${id}`;

export const hasItem = (items: readonly CourseItem[], item: Pick<CourseItem, "kind" | "id">): boolean =>
	items.some((other) => itemKey(other) === itemKey(item));

const courseFields = z.strictObject({
	format: z.literal("quorate-course"),
	version: z.literal([1, 2, 3, 4, 5, courseVersion]),
	/** The same in all editions. */
	id: courseId,
	edition: z.int().min(1).max(1_000_000),
	/** The digests of the editions that directly precede this one, oldest first. Absent in editions 1 and 2. */
	ancestors: list(z.string().regex(/^[0-9a-f]{32}$/), courseLimits.ancestors).optional(),
	title: courseTitle.min(1),
	/** The title in the SCORM manifest, if the course has been renamed since. */
	firstTitle: courseTitle.min(1).optional(),
	items: courseItems.min(1),
	/** One entry for each language of a lesson. The first is the fallback. */
	lessons: list(lesson, courseLimits.lessons),
	/** `text` has the lab's programs attached. */
	labs: list(
		z.strictObject({ id: labId, text: text(courseLimits.fileBytes), guide: text(courseLimits.guideChars) }),
		courseLimits.items,
	),
	assignments: list(assignmentSchema, courseLimits.items),
	/** The histories of lessons that only earlier editions had, in case they return. */
	omittedLessons: z.record(lesson.shape.id, lessonHistory).optional(),
});
export type Course = Infer<typeof courseFields>;

export type CourseContent = Pick<Course, "items" | "lessons" | "labs" | "assignments" | "omittedLessons">;

/** The entries of the course that hold the item's content. Empty for a built-in lesson or lab. */
export function contentOf(course: Course, { kind, id }: Pick<CourseItem, "kind" | "id">): readonly object[] {
	const entries: readonly { readonly id: string }[] = course[`${kind}s`];
	return entries.filter((entry) => entry.id === id);
}

function findInconsistency(course: Course): string | undefined {
	const { items, lessons, labs, assignments } = course;
	const duplicate = items.find((item, index) => hasItem(items.slice(0, index), item));
	if (duplicate !== undefined) return `the ${itemKey(duplicate)} is listed twice`;
	const missing = items.find((item) => item.kind === "assignment" && contentOf(course, item).length !== 1);
	if (missing !== undefined) return `expected one copy of the ${itemKey(missing)}`;
	const listedCount = items.flatMap((item) => contentOf(course, item)).length;
	return listedCount < lessons.length + labs.length + assignments.length ? "some material is not listed" : undefined;
}

const courseSchema = courseFields.superRefine((course, context) => {
	const message = findInconsistency(course);
	if (message !== undefined) context.addIssue({ code: "custom", message, path: ["items"] });
});

/** @throws QuorateError `usage` */
export const readCourse = (json: string, fileName: string): Course =>
	parseFile(json, { kind: "course", schema: courseSchema, versionMax: courseVersion, fileName });

export const courseJson = (course: Course): string => `${JSON.stringify(course)}\n`;

/** Later editions store this digest, so its derivation is frozen. */
const editionDigest = (course: Course): string => codeDigest(canonicalJson(course));

export type CourseDraft = CourseContent & Pick<Course, "id" | "title">;

/**
 * The edition that follows `previous`, or `previous` itself if the draft changes nothing.
 * @param read validates a course's JSON, as `readCourse` does
 */
export function continueCourse(
	draft: CourseDraft,
	previous: Course | undefined,
	read: (json: string) => Course,
): Course {
	const firstTitle = previous?.firstTitle ?? previous?.title;
	const build = (
		lineage: Pick<Course, "edition" | "ancestors">,
		version: Course["version"] = courseVersion,
	): Course => {
		const fields = { ...draft, ...lineage, firstTitle: firstTitle === draft.title ? undefined : firstTitle };
		return read(courseJson({ format: "quorate-course", version, ...fields }));
	};
	if (previous === undefined) return build({ edition: 1 });
	const { edition, ancestors, version } = previous;
	if (courseJson(build({ edition, ancestors }, version)) === courseJson(previous)) return previous;
	// All editions descend from the first, so the second needs no ancestors.
	if (edition === 1) return build({ edition: 2 });
	const extended = [...(ancestors ?? []), editionDigest(previous)].slice(-courseLimits.ancestors);
	return build({ edition: edition + 1, ancestors: extended });
}

/** `diverged`: neither edition descends from the other, as when two teachers each save the next edition. */
export const editionRelations = ["first", "newer", "same", "older", "diverged"] as const;
export type EditionRelation = (typeof editionRelations)[number];

/** Where the recorded ancestors do not reach back to `earlier`, the higher number decides. */
function descendsFrom(later: Course, earlier: Course): boolean {
	const ancestor = later.ancestors?.at(earlier.edition - later.edition);
	return ancestor === undefined || ancestor === editionDigest(earlier);
}

/** Both must come from `readCourse`, which orders their fields. */
export function compareEditions(course: Course, { to: known }: { readonly to: Course | undefined }): EditionRelation {
	if (known === undefined) return "first";
	if (course.edition > known.edition) return descendsFrom(course, known) ? "newer" : "diverged";
	if (course.edition < known.edition) return descendsFrom(known, course) ? "older" : "diverged";
	return courseJson(course) === courseJson(known) ? "same" : "diverged";
}
