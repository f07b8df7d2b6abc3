/** The page's work on assignments, which is split between the worker that has the files and the others. */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { AnswerSheet } from "../../../src/main/teaching/assignment/answer-sheet.ts";
import { openHandIn } from "../../../src/main/teaching/assignment/hand-in-file.ts";
import { saveHandIn } from "../../../src/main/teaching/assignment/save-hand-in.ts";
import { applyAnswerSheet } from "../../../src/main/teaching/assignment/work-through.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { uploadParts } from "../../../src/renderer/state/upload.ts";
import type { LoggedLesson } from "../../../src/teaching/assignment/answers.ts";
import type { Assignment } from "../../../src/teaching/assignment/assignment.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { summarizeSessionFile } from "../../support/sessions/session-summary.ts";
import { goodAnswers, makeTestAssignment, pingLesson } from "../../support/teaching/assignment.ts";
import type { LabWindow } from "../e2e/targets.ts";
import { connectToPage, uploadSession } from "./page-client.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const simulator = new LessonSimulator(engineContext, createPlanCache());
const student = { name: "Student A", number: "" };
const exploredSession = join(import.meta.dirname, "../../fixtures/sessions/892db54/commit.quorate");
let tab: LabWindow;
let client: LabClient;

beforeEach(async () => {
	tab = await fixture.open("");
	client = await connectToPage(tab.page, fixture.folder.path);
});

/** Keeps the workers that start from now on waiting for their work. @returns a function that lets them begin */
async function holdNewWorkers(page: Page): Promise<() => Promise<void>> {
	const hold = await page.evaluateHandle(() => {
		const released = Promise.withResolvers<void>();
		const send = Worker.prototype.postMessage;
		Worker.prototype.postMessage = function (...message: unknown[]): void {
			void released.promise.then(() => Reflect.apply(send, this, message));
		};
		return released;
	});
	return () => hold.evaluate(({ resolve }) => resolve());
}

function workThrough(assignment: Assignment): readonly LoggedLesson[] {
	const path = fixture.folder.file("answers.yaml");
	writeFileSync(path, JSON.stringify({ "one-link": goodAnswers }));
	const cases = assignCases(assignment, student);
	return applyAnswerSheet({ cases, sheet: AnswerSheet.read(path), simulator, print: () => {} }).lessons;
}

const download = (ticket: string): Promise<string> =>
	tab.saveFile(async () => void (await client.call("files.save", { ticket })));

function readHandIn(path: string): object {
	const { session, handIn, flags } = openHandIn(path);
	session?.close();
	return { handIn, flags, runs: summarizeSessionFile(path) };
}

test("the service answers while a hand-in is recorded, and the hand-in is the same as in Node", async () => {
	const { assignment } = await makeTestAssignment({ seeds: 1 });
	const session = await uploadSession(client, exploredSession);
	await client.call("progress.create", { learner: "ada", people: [student.name] });
	await client.call("progress.selectOwner", { owner: "ada" });
	const key = { learner: "ada", work: null, lesson: "one-link", writer: "0".repeat(16) };
	await client.call("progress.append", { ...key, actions: [{ kind: "attach", session }] });
	const lessons = workThrough(assignment).map(({ lesson, seed, log }) => ({
		lesson,
		seed,
		log: [...log, { kind: "attach" as const, session }],
	}));
	const header = { assignment: assignment.id, title: assignment.title, student, work: "0123456789abcdef" };

	const release = await holdNewWorkers(tab.page);
	const workerStarted = tab.page.waitForEvent("worker");
	let isSaved = false;
	const saving = client.call("assignments.handIn", { header, lessons }).finally(() => {
		isSaved = true;
	});
	await workerStarted;
	await client.call("notes.add", { session, branch: 0, eventIndex: -1, text: "Written meanwhile." });
	expect(isSaved).toBe(false);
	await release();
	const saved = await download((await saving).file.ticket);

	const attachments = [await download((await client.call("files.session", { session })).ticket)];
	const expected = fixture.folder.file("expected.quorate");
	const contents = { header: { ...header, quorate: assignment.quorate }, lessons, attachments, nowMs: 0 };
	expect(saveHandIn(expected, contents, simulator)).toEqual({ answers: 3, runs: 2 });
	expect(readHandIn(saved)).toEqual(readHandIn(expected));
});

test("the page opens an archive of the installed Quorate, finishes, and opens its own archive", async () => {
	const open = (path: string) =>
		uploadParts(client, new File([readFileSync(path)], "work.qarchive"), (upload) =>
			client.call("progress.import", { upload, current: null }),
		);
	const learner = (await open(join(import.meta.dirname, "../../fixtures/progress/format-1.qarchive"))).learner.id;
	const countWork = async (): Promise<readonly number[]> => {
		await client.call("progress.selectOwner", { owner: learner });
		const { labs } = await client.call("labs.list", {});
		const { sessions } = await client.call("sessions.list", {});
		const { drafts } = await client.call("drafts.list", {});
		return [sessions.filter(({ content }) => content !== null), drafts, labs.filter(({ id }) => id === "own")].map(
			({ length }) => length,
		);
	};
	expect(await countWork()).toEqual([1, 1, 1]);
	const { ticket, stamp } = await client.call("progress.archive", { learner, name: "work.qarchive" });
	const saved = await download(ticket);
	await client.call("progress.remove", { learner, stamp });
	expect(await countWork()).toEqual([0, 0, 0]);
	await open(saved);
	expect(await countWork()).toEqual([1, 1, 1]);
});

test("a lesson that repeats a question of the library's lessons can be assigned", async () => {
	await client.call("lessonEditor.save", { text: pingLesson, files: [], base: null });
	const text = pingLesson.replace("lab: ping", "lab: ping\nrepeats: one-link who");
	const lessons = [{ lesson: "sequel", text, questions: [] }];
	const { assignment } = await client.call("assignments.make", { title: "Sequel", lessons, seeds: 1, points: {} });
	const { file } = await client.call("marking.download", { assignment, kind: "assignment" });
	expect(file.name).toBe("Sequel.assignment.json");
});
