/** The entries that the start page's search and lists can show. No rendering. */
import type { CallReply } from "../../../../contract/calls.ts";
import type { CourseView } from "../../../../contract/course-calls.ts";
import { builtInNeeds } from "../../../../contract/material-needs.ts";
import { groupByTopic } from "../../../../shared/lab/topics.ts";
import { type Searchable, searchItems } from "../../../../shared/text/keyword-search.ts";
import type { CourseItem } from "../../../../teaching/course/course.ts";
import type { LessonListing } from "../../../../teaching/lesson/lesson-listing.ts";
import { positionOnPath } from "../../../../teaching/lesson/lesson-order.ts";
import type { LabSummary } from "../../../state/contract-types.ts";
import { strings } from "../../../strings.ts";
import { coursePath } from "./course-path.ts";

export type EntryKind = "lesson" | "exercise" | "design" | "practice" | "lab" | "outage" | "tool";

export interface Entry extends Searchable {
	readonly kind: EntryKind;
	/** Of the lesson or lab. A tool has that of the lab in which it opens. */
	readonly id: string;
	/** The number of the lesson that it is, or that it follows; 0 if there is none. */
	readonly position: number;
	readonly isOwn?: true | undefined;
	/** Undefined for a lab. */
	readonly lesson?: LessonListing;
}

export const kindOfLesson = ({ isExercise, isDesign }: LessonListing): "lesson" | "exercise" | "design" =>
	isDesign ? "design" : isExercise ? "exercise" : "lesson";

const labEntry = ({ id, title, shows, topic, keywords, serviceKeywords, isOwn }: LabSummary): Entry => ({
	kind: topic === "real-outages" ? "outage" : "lab",
	id,
	position: 0,
	isOwn,
	title,
	summary: shows,
	keywords,
	isPreferred: true,
	// A service's keywords also describe the labs that use it only in passing.
	mentions: [...serviceKeywords, id, strings.start.topics[topic ?? "others"].title],
});

/** The matching labs by topic, with the best match first. An empty query keeps all, in their usual order. */
export function findLabs(labs: readonly LabSummary[], query: string): ReturnType<typeof groupByTopic<LabSummary>> {
	const groups = groupByTopic(labs);
	if (query.trim() === "") return groups;
	const entries = groups.flatMap((group) => group.labs).map((lab) => ({ ...labEntry(lab), lab }));
	const matches = searchItems(entries, query).map(({ item }) => item.lab);
	return [...Map.groupBy(matches, ({ topic }) => topic)].map(([topic, group]) => ({ topic, labs: group }));
}

/** One jump of a clock breaks this lab's card. */
const clockToolLab = "split-brain";

function toolEntries(labs: readonly LabSummary[]): readonly Entry[] {
	const lab = labs.find(({ id }) => id === clockToolLab);
	return lab === undefined
		? []
		: [{ kind: "tool", id: lab.id, position: 0, ...strings.startPage.clockTool(lab.title) }];
}

type ListedLesson = CallReply<"lessons.list">["lessons"][number];

interface Listings {
	readonly lessons: readonly ListedLesson[];
	/** Also those that this host cannot run, which keep their numbers. */
	readonly allLessons: readonly ListedLesson[];
	readonly labs: readonly LabSummary[];
	readonly courses: readonly CourseView[];
}

function lessonEntries(listings: Listings, lesson: Omit<ListedLesson, "lab">): readonly Entry[] {
	const { id, title, summary, keywords, mentions, practice, isOwn } = lesson;
	const numbered = lesson.isExercise ? (lesson.follows ?? "") : id;
	const position = positionOnPath(listings.allLessons, numbered, coursePath(listings, numbered));
	const entry = { kind: kindOfLesson(lesson), id, position, isOwn, lesson };
	const practices = practice === undefined ? [] : [practice];
	return [
		{ ...entry, title, summary, keywords, mentions },
		...practices.map((part): Entry => {
			const about = strings.startPage.practiceAbout(part.questions, title);
			return { ...entry, kind: "practice", title: part.title, summary: about };
		}),
	];
}

/** Lessons in their order, then labs and tools. Leaves out the items that a course has not opened yet. */
export function listEntries(
	listings: Listings,
	isOpen: (item: Pick<CourseItem, "kind" | "id">) => boolean,
): readonly Entry[] {
	const { courses, labs } = listings;
	const lessons = [...courses.flatMap((course) => course.lessons), ...listings.lessons];
	const courseLabs = courses
		.flatMap(({ items }) => items)
		.filter(({ kind, id }) => kind === "lab" && !labs.some((lab) => lab.id === id) && builtInNeeds(id).length === 0)
		.map(({ id, title }): Entry => ({ kind: "lab", id, title, summary: "", position: 0 }));
	return [
		...lessons.flatMap((lesson) => lessonEntries(listings, lesson)),
		...courseLabs,
		...groupByTopic(labs).flatMap((group) => group.labs.map(labEntry)),
		...toolEntries(labs),
	].filter(({ id, lesson }) => isOpen({ kind: lesson === undefined ? "lab" : "lesson", id }));
}
