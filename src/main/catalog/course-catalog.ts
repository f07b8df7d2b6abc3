/**
 * Reads the courses that are installed in a library. Each stays one file, so that a new edition replaces it atomically.
 * Its lessons and labs are served under ids that no other course and no folder of the user has.
 */
import { basename, join } from "node:path";
import { LRUCache } from "lru-cache";
import type { CourseView } from "../../contract/course-calls.ts";
import { type Course, type CourseItem, contentOf, courseLimits, readCourse } from "../../teaching/course/course.ts";
import { asTranslationOf } from "../../teaching/lesson/editions/layout.ts";
import type { Lesson } from "../../teaching/lesson/lesson.ts";
import { toListing } from "../../teaching/lesson/lesson-listing.ts";
import { fileStampSync } from "../files/file-stamp.ts";
import { sha256Hex } from "../files/hash.ts";
import { readTextFile } from "../files/text-file.ts";
import { type FolderContents, preferredLanguage, readIdFiles } from "./catalog-folders.ts";

const coursesFolder = (library: string): string => join(library, ".courses");
export const installedCoursePath = (library: string, id: string): string => join(coursesFolder(library), `${id}.json`);

/** @throws QuorateError `usage`, `lab-invalid`, `lab-not-found` */
export const readCourseFile = (path: string, fileName = basename(path)): Course =>
	readCourse(readTextFile(path, { fileName, bytesMax: courseLimits.fileBytes, expected: "course" }), fileName);

const cache = new LRUCache<string, { readonly stamp: string; readonly course: Course }>({ max: 8 });

export function installedCourses(library: string): FolderContents<Course> {
	return readIdFiles(coursesFolder(library), (path) => {
		const stamp = fileStampSync(path);
		const cached = cache.get(path);
		const course = cached?.stamp === stamp ? cached.course : readCourseFile(path);
		cache.set(path, { stamp, course });
		return course;
	});
}

const suffixChars = 8;
/** Leaves room for the suffix within the 63 characters of an id. */
const stemCharsMax = 54;
const installedIdPattern = new RegExp(`-[0-9a-f]{${suffixChars}}$`);

/** Progress is stored under this id, so its derivation is frozen. */
function installedId(course: Course, { kind, id }: Pick<CourseItem, "kind" | "id">): string {
	if (kind === "assignment" || contentOf(course, { kind, id }).length === 0) return id;
	return `${id.slice(0, stemCharsMax)}-${sha256Hex(`${course.id}/${id}`).slice(0, suffixChars)}`;
}

/** The course's own lessons under their installed ids, each in the language that fits best. */
function lessonsOf(course: Course, requestedLanguage: string): readonly Lesson[] {
	const idOf = (id: string): string => installedId(course, { kind: "lesson", id });
	return [...Map.groupBy(course.lessons, ({ id }) => id).values()].map((translations) => {
		const languages = translations.map(({ language }) => language);
		const preferred = preferredLanguage(requestedLanguage, languages);
		const original = translations[0] as Lesson;
		const chosen = translations.find(({ language }) => language === preferred) ?? original;
		const lesson = chosen === original ? original : asTranslationOf(original, chosen);
		const { id, earlier } = lesson;
		return { ...lesson, id: idOf(id), earlier: earlier && { ...earlier, lesson: idOf(earlier.lesson) } };
	});
}

const courseLessons = (library: string, language: string): readonly Lesson[] =>
	installedCourses(library).values.flatMap((course) => lessonsOf(course, language));

export function findCourseLesson(
	library: string,
	{ id, language }: Pick<Lesson, "id" | "language">,
): Lesson | undefined {
	return installedIdPattern.test(id) ? courseLessons(library, language).find((lesson) => lesson.id === id) : undefined;
}

/** The labs of all installed courses, under their installed ids. */
export function courseLabs(library: string): Course["labs"] {
	return installedCourses(library).values.flatMap((course) =>
		course.labs.map((lab) => ({ ...lab, id: installedId(course, { kind: "lab", id: lab.id }) })),
	);
}

export function viewCourse(course: Course, language: string): CourseView {
	const { id, title, edition } = course;
	const items = course.items.map((item) => ({ ...item, id: installedId(course, item) }));
	return { id, title, edition, items, lessons: lessonsOf(course, language).map(toListing) };
}
