import { mkdirSync, readFileSync, rmdirSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { findKnownStudents, hasWork, searchLearners } from "../../../src/contract/learner-names.ts";
import { continueWithFile } from "../../../src/renderer/app/continue-with-file.ts";
import { Learners } from "../../../src/renderer/features/learners/state/learner.ts";
import { type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { answer, copySampleLibrary } from "./fixtures.ts";

const assignment = "0123456789abcdef";
const student = { name: "Zoë Example", number: "7" };
const practiceLog = { lesson: "commit", assignment: null };
const assignedLog = { lesson: "commit", assignment };
const errors: unknown[] = [];
let lab: TestLab;

beforeEach(() => {
	lab = testLab();
});
afterEach(async () => {
	await lab.close();
	expect(errors.splice(0)).toEqual([]);
});

async function openTab(learner: string | null = null): Promise<Learners> {
	const learners = new Learners({
		client: lab.connectClient(),
		fail: (error) => errors.push(error),
		remembered: { get: () => learner, set: () => {} },
	});
	await learners.load();
	return learners;
}

test("going back a step in an older tab does not undo the lessons finished in another tab", async () => {
	const olderTab = await openTab();
	const log = olderTab.logStore(practiceLog);
	await log.append([{ kind: "next", to: 1 }]);
	const newerTab = await openTab(olderTab.current?.id);
	for (const lesson of ["quorum", "raft"])
		await newerTab.logStore({ lesson, assignment: null }).append([{ kind: "finish" }]);
	await log.append([{ kind: "back", to: 0 }]);
	const reloaded = await openTab(olderTab.current?.id);
	expect(["commit", "quorum", "raft"].map((lesson) => reloaded.progressOf(lesson)?.isDone)).toEqual([
		false,
		true,
		true,
	]);
});

test("a log store keeps writing to its original learner after the tab switches to a new learner", async () => {
	const tab = await openTab();
	const { id, people } = tab.begin([" Ada ", "Bo", "", "Ada"]);
	const log = tab.logStore(practiceLog);
	tab.begin(["Cy"]);
	await log.append([answer("ours")]);
	expect([people, tab.current?.people, tab.progressOf("commit")]).toEqual([["Ada", "Bo"], ["Cy"], null]);
	tab.choose(id);
	expect(await tab.logStore(practiceLog).append([])).toEqual([answer("ours")]);
});

test("working without a name continues the anonymous learner, but never work under a name", async () => {
	const earlierTab = await openTab();
	const anonymous = earlierTab.continueAnonymously();
	await earlierTab.logStore(practiceLog).append([answer("kept")]);
	earlierTab.begin(["Ada"]);
	await earlierTab.logStore(practiceLog).append([answer("Ada's")]);
	const tab = await openTab();
	expect(tab.current).toBeNull();
	expect(tab.continueAnonymously().id).toBe(anonymous.id);
	expect(await tab.logStore(practiceLog).append([])).toEqual([answer("kept")]);

	await tab.beginAssignedWork(assignment, student);
	const laterTab = await openTab();
	laterTab.continueAnonymously();
	expect([laterTab.assignedWork(assignment), await laterTab.logStore(practiceLog).append([])]).toEqual([null, []]);
});

test("after a restart, assigned work is found by the student's name or number", async () => {
	const tabBeforeRestart = await openTab();
	await tabBeforeRestart.beginAssignedWork(assignment, student);
	await tabBeforeRestart.logStore(assignedLog).append([answer("kept")]);
	await lab.service.close();
	lab = testLab(lab.folder);
	const tabAfterRestart = await openTab();
	const { all } = tabAfterRestart.store.get();
	const findStudents = (name: string, number = "") => findKnownStudents(all, assignment, { name, number });
	expect([findStudents("example,  ZOE"), findStudents("Z.", "7"), findStudents("Bo")]).toMatchObject([
		[{ work: { student } }],
		[{ work: { student } }],
		[],
	]);
	expect(["exam zoe", "7", "bo"].map((query) => searchLearners(all, query).length)).toEqual([1, 1, 0]);
	tabAfterRestart.choose(all[0]?.id ?? null);
	await tabAfterRestart.beginAssignedWork(assignment, student);
	expect(await tabAfterRestart.logStore(assignedLog).append([])).toEqual([answer("kept")]);
});

test("leaving an assignment in one tab does not delete the answers given in another tab", async () => {
	const staleTab = await openTab();
	await staleTab.beginAssignedWork(assignment, student);
	const workingTab = await openTab(staleTab.current?.id);
	const log = workingTab.logStore(assignedLog);
	await log.append([answer("one")]);
	await staleTab.dropAssignedWork(assignment);
	expect(staleTab.assignedWork(assignment)).toBeNull();
	expect(await log.append([answer("two")])).toEqual([answer("one"), answer("two")]);
	expect(workingTab.assignedWork(assignment)?.student).toEqual(student);
});

test("correcting a name keeps the answers if the student number is the same", async () => {
	const tab = await openTab();
	await tab.beginAssignedWork(assignment, student);
	await tab.logStore(assignedLog).append([answer("kept")]);
	await tab.dropAssignedWork(assignment);
	const corrected = { ...student, name: "Zoë Sample" };
	expect(
		[corrected, { ...student, number: "8" }].map((enteredStudent) => hasWork(tab.current, assignment, enteredStudent)),
	).toEqual([true, false]);
	await tab.beginAssignedWork(assignment, corrected);
	expect(tab.assignedWork(assignment)?.student).toEqual(corrected);
	expect(await tab.logStore(assignedLog).append([])).toEqual([answer("kept")]);
});

test("a reset deletes practice answers but not assignment answers, and an open lesson cannot recreate a removed learner", async () => {
	const tab = await openTab();
	await tab.beginAssignedWork(assignment, student);
	const logs = [tab.logStore(practiceLog), tab.logStore(assignedLog)] as const;
	for (const log of logs) await log.append([answer("one")]);
	await tab.reset();
	expect(await Promise.all(logs.map((log) => log.append([])))).toEqual([[], [answer("one")]]);
	await tab.remove(tab.current?.id ?? "");
	await expect(logs[0].append([answer("two")])).rejects.toThrow("was removed");
	expect([tab.current, (await openTab()).store.get().all]).toEqual([null, []]);
});

test("a learner who could not be saved is created when an append is retried", async () => {
	const tab = await openTab();
	mkdirSync(join(lab.folder, ".progress.db"));
	tab.begin(["Ada"]);
	const log = tab.logStore(practiceLog);
	await expect(log.append([answer("one")])).rejects.toThrow("cannot be saved");
	expect(errors.splice(0)).toHaveLength(1);
	rmdirSync(join(lab.folder, ".progress.db"));
	expect(await log.append([answer("one")])).toEqual([answer("one")]);
	expect((await openTab()).store.get().all).toMatchObject([{ people: ["Ada"] }]);
});

test("the learner list includes learners from format 1 files the first time it is loaded", async () => {
	copySampleLibrary(lab.folder);
	expect((await openTab()).store.get().all.map(({ people }) => people)).toEqual([["Ada"], ["Zoë", "Bo"]]);
});

test("opening a progress file switches the learner and returns to the open assignment, but opening an invalid file does neither", async () => {
	const learners = await openTab();
	const ada = learners.begin(["Ada"]);
	void learners.logStore(practiceLog).append([answer("in flight")]);
	const text = readFileSync(lab.service.files.get(await learners.exportFile(ada, "Ada.json")).path, "utf8");
	await learners.remove(ada.id);
	learners.begin(["Bo"]);
	const app = {
		learners,
		lessons: { reopenAssignment: vi.fn() },
		state: { page: "assignment" as const },
		goHome: vi.fn(),
		notify: vi.fn(),
		attempt: <Reply>(reply: Promise<Reply>) => reply.catch((error) => void errors.push(error)),
	};
	for (const content of ["", "{}"]) expect(await continueWithFile(app, new File([content], "notes.json"))).toBe(false);
	expect(app.notify).toHaveBeenCalledWith("warning", "“notes.json” is empty.", expect.anything());
	expect(errors.splice(0)).toMatchObject([{ message: "“notes.json” is not a progress file." }]);
	expect(learners.current?.people).toEqual(["Bo"]);
	expect(await continueWithFile(app, new File([text], "Ada.json"))).toBe(true);
	expect(app.goHome).toHaveBeenCalledExactlyOnceWith("assignment");
	expect(await learners.logStore(practiceLog).append([])).toEqual([answer("in flight")]);
});

test("on a learning platform, a file is merged only if it is the student's own, and is otherwise offered", async () => {
	const learners = await openTab();
	const exportFile = async (people: readonly string[]): Promise<File> => {
		const learner = learners.begin(people);
		await learners.logStore(practiceLog).append([answer(people.join())]);
		const { path } = lab.service.files.get(await learners.exportFile(learner, "progress.json"));
		return new File([readFileSync(path)], "progress.json");
	};
	const foreignFile = await exportFile(["Bo"]);
	await learners.remove(learners.current?.id ?? "");
	const ownFile = await exportFile(["Ada"]);
	await learners.reset();
	await learners.restrictTo(learners.current?.id ?? "");
	const onWrite = vi.fn();
	learners.onWrite(onWrite);
	const app = {
		learners,
		lessons: { reopenAssignment: vi.fn() },
		state: { page: "assignment" as const },
		goHome: vi.fn(),
		notify: vi.fn(),
		attempt: <Reply>(reply: Promise<Reply>) => reply,
	};
	await continueWithFile(app, foreignFile);
	expect([app.goHome.mock.calls, app.notify.mock.calls]).toEqual([[["start"]], []]);
	expect(learners.store.get()).toMatchObject({ current: { people: ["Ada"] }, others: [{ people: ["Bo"] }] });
	onWrite.mockClear();
	await continueWithFile(app, ownFile);
	expect(await learners.logStore(practiceLog).append([])).toEqual([answer("Ada")]);
	expect(onWrite).toHaveBeenCalled();
});
