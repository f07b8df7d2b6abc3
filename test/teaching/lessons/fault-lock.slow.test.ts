/** When a run with a hidden fault may be opened or exported, with the window's controllers and a real lab service. */
import { afterEach, beforeEach, expect, test } from "vitest";
import { storeAssignment } from "../../../src/main/lab-service/progress/stored-assignments.ts";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { findFaultLock } from "../../../src/renderer/app/fault-lock.ts";
import { digestWork } from "../../../src/renderer/features/assignments/state/hand-in-status.ts";
import { required } from "../../../src/shared/errors.ts";
import { hiddenFaultLabIds } from "../../../src/teaching/lesson/fault-questions.ts";
import type { LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { LessonTab } from "./lesson-tab.ts";

const review = readLesson("review").lesson;
const faultStep = review.steps.findIndex(({ heading }) => heading === "Find the fault");
const student = { name: "Student A", number: "1" };
const assignedLesson = `---
title: One link
summary: A node crashes.
lab: ping
---

## Start

::run[Start]{commands="1s to 2s crash one of server-1 client-1" until=3s}

## Find the fault

:::select{#node condition=hiddenFault}
Which node has crashed?

> It no longer answers.
:::
`;
let lab: TestLab;
let tab: LessonTab;

beforeEach(() => {
	lab = testLab();
	tab = new LessonTab(lab);
	tab.learners.begin([student.name]);
});
afterEach(async () => {
	await lab.close();
	expect(tab.errors).toEqual([]);
});

const lockOf = (labId: string, page = "start") =>
	findFaultLock({ client: tab.host.client, learners: tab.learners, state: { page, assignment: null } }, labId);
const practise = (...actions: LessonAction[]) =>
	tab.learners.logStore({ lesson: review.id, assignment: null }).append(actions);
const answer = (block: string, text: string): LessonAction => ({ kind: "answer", block, chosen: [], text });

test("a lesson locks only its own lab, for the learner who has begun it", async () => {
	expect(await lockOf("shopping-cart")).toBeNull();
	await practise({ kind: "next", to: 1 });
	expect(await lockOf("shopping-cart")).toContain("The lesson “Review”");
	expect([await lockOf("ping"), await lockOf("shopping-cart", "teacher")]).toEqual([null, null]);
	tab.learners.begin(["Student B"]);
	expect(await lockOf("shopping-cart")).toBeNull();
	tab.learners.choose(null);
	expect(await lockOf("shopping-cart")).toContain("The lesson “Review”");
});

test("in practice, a wrong guess keeps the lock, and a right answer ends it", async () => {
	await practise({ kind: "next", to: faultStep }, { kind: "skip", block: "node" }, answer("time", "1"));
	expect(await lockOf("shopping-cart")).toContain("The lesson “Review”");
	// The crash is between 4 s and 8 s, and the tolerance is 1 s.
	await practise(answer("time", "5"), answer("time", "7"));
	expect(await lockOf("shopping-cart")).toBeNull();
});

test("in an assignment, the lock lasts until the work is saved and the deadline has passed", async () => {
	const { assignment } = await makeTestAssignment({ seeds: 1, lesson: assignedLesson });
	storeAssignment(lab.folder, { ...assignment, deadline: "2999-01-01T12:00+00:00" });
	expect(await lockOf("ping")).toBeNull();
	await tab.learners.beginAssignedWork(assignment.id, student);
	const log = await tab.learners
		.logStore({ lesson: "one-link", assignment: assignment.id })
		.append([{ kind: "next", to: 1 }, answer("node", "node server-1"), { kind: "finish" }]);
	await tab.learners.recordHandIn({
		learner: required(tab.learners.current, "a learner").id,
		work: required(tab.learners.assignedWork(assignment.id), "a work").work,
		digest: await digestWork(tab.host.client, { learner: tab.learners.current?.id ?? "", student }, [log]),
	});
	expect(await lockOf("ping")).toContain("The assignment “One link”");
	expect(await lockOf("shopping-cart")).toBeNull();
	storeAssignment(lab.folder, { ...assignment, deadline: "2001-01-01T12:00+00:00" });
	expect(await lockOf("ping")).toBeNull();
});

test("an assignment that asks for no hidden fault locks nothing", async () => {
	const { assignment } = await makeTestAssignment({ seeds: 1 });
	storeAssignment(lab.folder, assignment);
	await tab.learners.beginAssignedWork(assignment.id, student);
	expect(await lockOf("ping")).toBeNull();
});

test("a lesson's own lab is locked by its id, which may differ from the name of its folder", () => {
	const labs = { "shopping-cart": "format: 1\nid: my-carts\n" };
	expect(hiddenFaultLabIds({ ...review, labs })).toContain("my-carts");
});
