/** The states of assignments and the lock on solvers, with the window's controllers and a real lab service. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { storeAssignment } from "../../../src/main/lab-service/progress/stored-assignments.ts";
import { listAssignments } from "../../../src/renderer/features/assignments/state/assignment-list.ts";
import { findSearchLock, findSolverLock } from "../../../src/renderer/features/assignments/state/assignment-locks.ts";
import { digestWork, loadHandInStatuses } from "../../../src/renderer/features/assignments/state/hand-in-status.ts";
import { required } from "../../../src/shared/errors.ts";
import { type Assignment, readAssignment } from "../../../src/teaching/assignment/assignment.ts";
import type { LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { startRequest, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { LessonTab } from "../lessons/lesson-tab.ts";

const fixture = new URL("../../fixtures/assignments/format-9-solvers/one-link.assignment.json", import.meta.url);
const assignment = readAssignment(readFileSync(fixture, "utf8"), "fixture");
const student = { name: "Student A", number: "1" };
let lab: TestLab;
let tab: LessonTab;

beforeEach(() => {
	lab = testLab();
	tab = new LessonTab(lab);
	storeAssignment(lab.folder, assignment);
});
afterEach(async () => {
	await lab.close();
	expect(tab.errors).toEqual([]);
});

const learner = () => required(tab.learners.current, "a learner");
const begin = () => tab.learners.beginAssignedWork(assignment.id, student);
const append = (...actions: LessonAction[]) =>
	tab.learners.logStore({ lesson: "one-link", assignment: assignment.id }).append(actions);
const type = (text: string) => append({ kind: "draft", block: "why", chosen: [], text });

async function save(): Promise<void> {
	const work = required(tab.learners.assignedWork(assignment.id), "a work");
	const digest = await digestWork(tab.host.client, { learner: learner().id, student: work.student }, [await append()]);
	await tab.learners.recordHandIn({ learner: learner().id, work: work.work, digest });
}

async function list() {
	const { assignments: stored } = await tab.host.client.call("progress.listAssignments", {});
	const handIns = await loadHandInStatuses(tab.host.client, learner());
	return listAssignments({ stored, works: learner().works, handIns });
}
const state = async () => (await list())[0]?.state;

function lockOf(labId: string, opened: Assignment | null = null): Promise<string | null> {
	const route = { page: opened === null ? "start" : "assignment", assignment: opened };
	return findSolverLock({ client: tab.host.client, learners: tab.learners, state: route }, labId);
}

test("an assignment is due, begun, then saved, for one learner only", async () => {
	tab.learners.begin([student.name]);
	expect(await state()).toBe("due");
	await begin();
	expect(await state()).toBe("begun");
	await save();
	expect(await state()).toBe("saved");
	tab.learners.begin(["Student B"]);
	expect(await state()).toBe("due");
});

test("answers, code, notes and the name outdate a hand-in, while looking around does not", async () => {
	await begin();
	await save();
	const { session } = (await tab.host.client.call("runs.start", startRequest("ping"))).run;
	await append({ kind: "next", to: 1 }, { kind: "back", to: 0 }, { kind: "attach", session }, { kind: "finish" });
	expect(await state()).toBe("saved");
	const changes = [
		() => type("Latency."),
		() => append({ kind: "code", block: "node", text: "// empty" }),
		() => tab.host.client.call("notes.add", { session, branch: 0, eventIndex: -1, text: "A note" }),
		() => tab.learners.beginAssignedWork(assignment.id, { ...student, name: "Student Z" }),
	];
	for (const change of changes) {
		await change();
		expect(await state(), String(change)).toBe("changed");
		await save();
		expect(await state(), String(change)).toBe("saved");
	}
});

test("work whose file is damaged or missing stays listed", async () => {
	await begin();
	await type("Latency.");
	expect(await list()).toMatchObject([{ summary: { title: "One link" } }]);
	writeFileSync(join(lab.folder, ".assignments", `${assignment.id}.json`), "{");
	expect(await list()).toMatchObject([{ summary: undefined, state: "begun" }]);
	await tab.host.client.call("progress.removeAssignment", { assignment: assignment.id });
	expect(await list()).toMatchObject([{ summary: undefined, state: "begun" }]);
});

test("removing a learner removes the record of their hand-ins", async () => {
	await begin();
	await save();
	const { id } = learner();
	await tab.learners.remove(id);
	expect(await tab.host.client.call("progress.listHandIns", { learner: id })).toEqual({ handIns: [] });
});

test("solvers are off in the assignment's labs for those who have begun it", async () => {
	expect(await lockOf("ping")).toBeNull();
	await begin();
	expect([await lockOf("ping"), await lockOf("front-door")]).toEqual(["One link", null]);
	tab.learners.begin(["Student B"]);
	expect(await lockOf("ping")).toBeNull();
	tab.learners.choose(null);
	expect(await lockOf("ping")).toBe("One link");
});

test("solvers return outside the assignment once it is saved and its deadline has passed", async () => {
	await begin();
	await save();
	storeAssignment(lab.folder, { ...assignment, deadline: "2999-01-01T12:00+00:00" });
	expect(await lockOf("ping")).toBe("One link");
	storeAssignment(lab.folder, { ...assignment, deadline: "2001-01-01T12:00+00:00" });
	expect([await lockOf("ping"), await lockOf("ping", assignment)]).toEqual([null, "One link"]);
	await type("Latency.");
	expect(await lockOf("ping")).toBe("One link");
});

test("without a deadline, solvers return a week after the save", async () => {
	await begin();
	await save();
	expect(await lockOf("ping")).toBe("One link");
	vi.setSystemTime(Date.now() + 8 * 86_400_000);
	onTestFinished(() => void vi.useRealTimers());
	expect(await lockOf("ping")).toBeNull();
});

test("an assignment with a task turns off only Find a failure, and one without solvers turns that off too", async () => {
	const searchLockOf = (labId: string, opened: Assignment | null = null): Promise<string | null> => {
		const route = { page: opened === null ? "start" : "assignment", assignment: opened };
		return findSearchLock({ client: tab.host.client, learners: tab.learners, state: route }, labId);
	};
	expect(await searchLockOf("ping", assignment)).toBe("One link");
	const ordinary = (await makeTestAssignment({ title: "Task", seeds: 1 })).assignment;
	storeAssignment(lab.folder, ordinary);
	await tab.learners.beginAssignedWork(ordinary.id, student);
	expect([await lockOf("ping"), await lockOf("ping", ordinary)]).toEqual([null, null]);
	expect([await searchLockOf("ping"), await searchLockOf("ping", ordinary)]).toEqual(["Task", "Task"]);
	expect(await searchLockOf("front-door")).toBeNull();
});
