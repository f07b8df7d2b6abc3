// Also runs under Wine.
/** The built-in lessons, exercises and design tasks are in one order, in which nothing is needed before it is taught. */
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { required } from "../../../src/shared/errors.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import { blockTexts } from "../../../src/teaching/lesson/text/expressions.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";

/** The lessons whose ideas each item uses without teaching them again. Indirect prerequisites are left out. */
const prerequisites: { readonly [id: string]: readonly string[] } = {
	"many-machines": [],
	"who-has-my-file": ["many-machines"],
	"shared-memory-or-messages": ["who-has-my-file"],
	"which-event-came-first": ["shared-memory-or-messages"],
	"load-balancer": ["who-has-my-file"],
	"fifty-servers": ["load-balancer"],
	"slowest-answer": ["fifty-servers"],
	"job-goes-on": ["load-balancer"],
	"copies-in-three-regions": ["who-has-my-file"],
	"files-on-cheap-drives": ["copies-in-three-regions"],
	"bring-the-work": ["files-on-cheap-drives", "slowest-answer"],
	"stateless-servers": ["load-balancer"],
	"split-brain": ["job-goes-on"],
	quorum: ["split-brain"],
	"film-goes-on": ["copies-in-three-regions"],
	review: ["slowest-answer", "files-on-cheap-drives", "stateless-servers", "quorum", "film-goes-on"],
	"lost-messages": ["split-brain"],
	"remote-calls": ["lost-messages", "fifty-servers"],
	"failure-detectors": ["lost-messages", "split-brain"],
	gossip: ["failure-detectors"],
	"clock-sync": ["which-event-came-first"],
	"vector-clocks": ["which-event-came-first"],
	"causal-order": ["vector-clocks"],
	snapshot: ["clock-sync", "causal-order"],
	"mutual-exclusion": ["which-event-came-first"],
	deadlock: ["mutual-exclusion"],
	tickets: ["lost-messages"],
	elections: ["failure-detectors", "quorum"],
	"primary-replicas": ["elections", "tickets"],
	raft: ["elections", "primary-replicas"],
	"raft-logs": ["raft"],
	paxos: ["quorum", "raft"],
	commit: ["tickets", "paxos"],
	leaderless: ["quorum", "vector-clocks"],
	consistency: ["leaderless", "raft"],
	"consistency-by-hand": ["consistency", "causal-order"],
	misbehaving: ["shared-memory-or-messages"],
	"service-calls": ["remote-calls", "misbehaving"],
	caches: ["film-goes-on", "service-calls"],
	sharding: ["primary-replicas"],
	queues: ["remote-calls"],
	"second-review": ["mutual-exclusion", "commit", "consistency-by-hand", "caches", "sharding", "queues"],

	"exercise-lamport-clocks": ["which-event-came-first"],
	"exercise-load-balancer": ["load-balancer"],
	"design-failover": ["quorum"],
	"design-storage": ["files-on-cheap-drives", "quorum"],
	"design-shop": ["fifty-servers", "stateless-servers", "quorum", "review"],
	"exercise-at-most-once": ["remote-calls"],
	"exercise-broadcast": ["remote-calls", "gossip"],
	"design-replicas": ["primary-replicas"],
	"exercise-leader-election": ["tickets", "raft"],
	"exercise-raft": ["tickets", "raft-logs"],
	"exercise-register": ["tickets", "leaderless", "consistency"],
};

const { lessons: listed } = listLessons("en");
const path = listed.filter(({ isExercise }) => !isExercise);
const exercises = listed.filter(({ isExercise }) => isExercise);
/** Each exercise comes directly after the lesson that it follows. */
const order = path.flatMap((lesson) => [lesson, ...exercises.filter(({ follows }) => follows === lesson.id)]);
const positionOf = (id: string | undefined): number => order.findIndex((item) => item.id === id);
const lessonOf = (id: string): Lesson => readCachedLesson(id).lesson;

/** What a student reads in the steps, except in notes, which may look ahead. */
function sentencesOf({ steps }: Lesson): readonly string[] {
	const blocks = steps.flatMap((step) => step.blocks).filter(({ kind }) => kind !== "note");
	return blocks
		.flatMap((block) => Object.values(blockTexts(block)).flat())
		.flatMap((text) => text.split(/(?<=[.?!])\s/));
}

test("the order and the table of prerequisites have every lesson, exercise and design task", () => {
	expect(order.map(({ id }) => id).sort()).toEqual(listed.map(({ id }) => id).sort());
	expect(Object.keys(prerequisites).sort()).toEqual(listed.map(({ id }) => id).sort());
});

test("lessons and exercises are each numbered from 1 in this order, without gaps or duplicates", () => {
	for (const group of Map.groupBy(order, ({ isExercise }) => isExercise).values())
		expect(group.map(({ number }) => number)).toEqual(group.map((_, index) => index + 1));
	expect(path.filter(({ follows }) => follows !== undefined)).toEqual([]);
});

test("the lessons of a chapter are consecutive", () => {
	const chapters = path.map(({ chapter }) => chapter).filter((chapter, index, all) => chapter !== all[index - 1]);
	expect(chapters).toEqual([...new Set(chapters)]);
});

test("each half ends with a review, whose optional part is exam practice", () => {
	const reviews = path.filter(
		({ id }) => lessonOf(id).steps.find(({ isOptional }) => isOptional)?.heading === "Exam practice",
	);
	expect(reviews.map(({ id, number }) => [id, number])).toEqual([
		["review", 16],
		["second-review", path.length],
	]);
});

test("the exam practice of the second review has a step for each chapter of the second half", () => {
	const chapters = new Set(path.slice(path.findIndex(({ id }) => id === "review") + 1).map(({ chapter }) => chapter));
	const headings = lessonOf("second-review").steps.flatMap(({ isOptional, heading }) => (isOptional ? heading : []));
	expect(headings).toEqual(expect.arrayContaining([...chapters]));
});

/** Names of algorithms and concepts. Ordinary words that are also terms, such as "log" and "up to date", prove nothing. */
const technicalTerms = [
	...new Set(path.flatMap(({ id }) => lessonOf(id).recap?.called ?? []).filter((term) => /^[A-Z]|[ -]/.test(term))),
	...["linearizable", "idempotent", "consensus", "quorum", "shard", "deadlock"],
].filter((term) => term !== "up to date");

describe.each(order)("$id", ({ id, isExercise, follows }) => {
	const lesson = lessonOf(id);
	const earlier = order.slice(0, positionOf(id)).filter((item) => !item.isExercise);
	const later = order.slice(positionOf(id) + 1).filter((item) => !item.isExercise);

	test("comes after its prerequisites, and after the lesson whose question it repeats", () => {
		const needed = [...required(prerequisites[id], id), ...(lesson.earlier === null ? [] : [lesson.earlier.lesson])];
		expect(earlier.map((item) => item.id)).toEqual(expect.arrayContaining(needed));
	});

	if (isExercise)
		test("follows the last of its prerequisites", () => {
			expect(positionOf(follows)).toBe(Math.max(...required(prerequisites[id], id).map(positionOf)));
		});

	test("names a later lesson only as one that is still to come", () => {
		const isAboutLater = (sentence: string): boolean => later.some(({ title }) => sentence.includes(`"${title}"`));
		const mentions = sentencesOf(lesson).filter(isAboutLater);
		expect(mentions.filter((sentence) => !/\b(next|later|will)\b/.test(sentence))).toEqual([]);
		const aboutNext = mentions.filter((sentence) => sentence.includes("next lesson"));
		expect(aboutNext.filter((sentence) => !sentence.includes(`"${later[0]?.title}"`))).toEqual([]);
	});

	test("uses no term that only a later lesson explains", () => {
		const known = [...earlier.map((item) => lessonOf(item.id)), lesson].flatMap(({ terms }) => Object.keys(terms));
		const text = sentencesOf(lesson).join(" ");
		// A term in bold or italics is explained on the spot.
		const unexplained = technicalTerms.filter(
			(term) => !known.includes(term) && !text.includes(`*${term}*`) && new RegExp(`\\b${term}s?\\b`, "i").test(text),
		);
		expect(unexplained).toEqual([]);
	});
});

/** The cells of the table rows that match the pattern. */
function readRows(file: string, pattern: RegExp): readonly (readonly string[])[] {
	const rows = readFileSync(file, "utf8")
		.split("\n")
		.filter((line) => pattern.test(line));
	return rows.map((row) => row.split(/ *\| */).slice(1, -1));
}

test("the course plan has the lessons in this order, and each exercise in the week of the lesson that it follows", () => {
	const weeks = readRows("docs/teachers/course-plan.md", /^\| \d+ \|([^|]*\|){4}$/);
	expect(weeks.map(([week]) => Number(week))).toEqual(Array.from({ length: 14 }, (_, index) => index + 1));
	const titlesOf = (cell = ""): readonly string[] => cell.split(" · ").filter((title) => title !== "");
	expect(weeks.flatMap(([, , lessons]) => titlesOf(lessons))).toEqual(
		path.map(({ number, title }) => `${number}. ${title}`),
	);
	for (const [week, , lessonsCell, minutesCell, workCell] of weeks) {
		const lessons = path.filter(({ number, title }) => titlesOf(lessonsCell).includes(`${number}. ${title}`));
		const work = exercises
			.filter(({ follows }) => lessons.some(({ id }) => id === follows))
			.map(({ isDesign, title, minutes }) => `${isDesign ? "Design" : "Program"}: ${title} (${minutes} min)`);
		const planned = titlesOf(workCell).filter((title) => /^(Design|Program):/.test(title));
		expect(planned, `week ${week}`).toEqual(work);
		expect(Number(minutesCell), `week ${week}`).toBe(lessons.reduce((sum, { minutes }) => sum + minutes, 0));
	}
});

/** The path of release 0.5.0, by number. */
const releasedPath = `
	who-has-my-file shared-memory-or-messages which-event-came-first load-balancer fifty-servers slowest-answer job-goes-on
	copies-in-three-regions files-on-cheap-drives stateless-servers split-brain quorum film-goes-on review lost-messages
	failure-detectors gossip clock-sync causal-order snapshot mutual-exclusion deadlock tickets elections raft commit
	leaderless misbehaving raft-logs remote-calls consistency caches sharding`
	.trim()
	.split(/\s+/);

const addedIds = ["many-machines", "bring-the-work"];
/** The path of releases 0.6.0 and 0.7.0. */
const formerPath = path.filter(({ id }) => !addedIds.includes(id));

test("the changelog says how the lessons on the one computer have shifted the numbers", () => {
	expect(formerPath.slice(0, 14).map(({ id }) => id)).toEqual(releasedPath.slice(0, 14));
	const shifts = formerPath.map((lesson, index) => path.indexOf(lesson) - index);
	expect(shifts).toEqual(formerPath.map((_, index) => (index < 9 ? 1 : 2)));
	expect(readFileSync("CHANGELOG.md", "utf8")).toMatch(/lessons 1 to 9\s+are now 2 to 10/);
});
