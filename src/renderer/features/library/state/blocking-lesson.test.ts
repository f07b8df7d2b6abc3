import { expect, test } from "vitest";
import type { ActionLog } from "../../../../application/lesson/action-log.ts";
import type { Lesson } from "../../../../application/lesson/lesson.ts";
import { foldLog } from "../../../../application/lesson/lesson-work.ts";
import { findBlockingLesson } from "./blocking-lesson.ts";

/**
 * A lesson that asks about a run's hidden fault. Until it is answered, the lesson "blocks" the run: the run cannot be
 * opened outside the lesson.
 */
const reviewLesson = {
	title: "Review",
	steps: [
		{
			blocks: [
				{ kind: "run", lab: "shopping-cart" },
				{ kind: "select", id: "node", condition: "hiddenFault" },
				{ kind: "number", id: "time", answer: "hiddenFault" },
			],
		},
	],
} as unknown as Lesson;
const libraryLesson = { ...reviewLesson, labs: { "shopping-cart": "format: 1\nid: my-carts\n" } };
const readLesson = async (id: string) => ({ review: reviewLesson, mine: libraryLesson })[id];
const run = { hasHiddenFault: true, labId: "shopping-cart" };

type Logs = { readonly [lesson: string]: ActionLog };
const answer = (block: string) => ({ kind: "answer", block, chosen: [], text: "1" }) as const;
const summariseProgress = (logs: Logs) =>
	Object.entries(logs).map(([lesson, log]) => ({ lesson, step: 0, isDone: foldLog(log).isDone }));

function findBlocking(runView: typeof run, practice: Logs, assigned: Logs = {}) {
	const works = [
		{
			assignment: "one",
			work: "0",
			student: { name: "Ada", number: "" },
			isActive: true,
			lessons: summariseProgress(assigned),
		},
	];
	return findBlockingLesson(runView, [{ id: "ada", lessons: summariseProgress(practice), works }], {
		readLesson,
		readLog: async ({ work, lesson }) => (work === null ? practice : assigned)[lesson] ?? [],
	});
}

test("a started lesson blocks its run until every fault question is answered or skipped", async () => {
	expect(await findBlocking(run, { review: [] })).toMatchObject({ title: "Review" });
	expect(await findBlocking(run, { review: [answer("node"), { ...answer("time"), kind: "draft" }] })).toMatchObject({
		title: "Review",
	});
	expect(await findBlocking(run, { review: [answer("node"), answer("time")] })).toBeNull();
	expect(await findBlocking(run, { review: [answer("node"), { kind: "skip", block: "time" }] })).toBeNull();
	expect(await findBlocking(run, { review: [answer("node"), answer("time")] }, { review: [] })).toMatchObject({
		title: "Review",
	});
});

test("a run is not blocked if the lesson is not started, uses another lab, or no fault is hidden", async () => {
	expect(await findBlocking(run, {})).toBeNull();
	expect(await findBlocking({ ...run, hasHiddenFault: false }, { review: [] })).toBeNull();
	expect(await findBlocking({ ...run, labId: "ping" }, { review: [] })).toBeNull();
});

test("a lesson blocks the runs of its own lab, whose id differs from the name of its folder", async () => {
	expect(await findBlocking({ ...run, labId: "my-carts" }, { mine: [] })).toMatchObject({ title: "Review" });
	expect(await findBlocking({ ...run, labId: "ping" }, { mine: [] })).toBeNull();
});

test("a lesson that exists only in an assignment blocks the run until the lesson is finished", async () => {
	expect(await findBlocking(run, {}, { "own-lesson": [] })).toEqual({ title: null });
	expect(await findBlocking(run, {}, { "own-lesson": [{ kind: "finish" }] })).toBeNull();
	expect(await findBlocking(run, { "own-lesson": [] })).toBeNull();
});
