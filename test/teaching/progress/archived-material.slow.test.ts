/** An archive brings the assignments and courses that its learner has begun to another computer. */
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test } from "vitest";
import { uploadParts } from "../../../src/renderer/state/upload.ts";
import { required } from "../../../src/shared/errors.ts";
import { readAssignment } from "../../../src/teaching/assignment/assignment.ts";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { SharedComputer } from "./shared-computer.ts";

const fixture = new URL("../../fixtures/assignments/format-9-solvers/one-link.assignment.json", import.meta.url);
const assignmentJson = readFileSync(fixture, "utf8");

function newComputer(): SharedComputer {
	const computer = new SharedComputer();
	onTestFinished(() => computer.close());
	return computer;
}

function newAuthor(course: string): CourseAuthor {
	const folder = new TempFolder();
	onTestFinished(() => folder.remove());
	return new CourseAuthor(folder.path, course);
}

async function install({ client }: SharedComputer, author: CourseAuthor): Promise<void> {
	const file = new File([courseJson(author.publish())], "a.course.json");
	await uploadParts(client, file, (upload) => client.call("courses.install", { upload, isConfirmed: false }));
}

async function listCourses({ client }: SharedComputer): Promise<readonly string[]> {
	return (await client.call("courses.list", { language: "en" })).courses.map(({ id, edition }) => `${id} ${edition}`);
}

test("an assignment that the learner has begun opens on the other computer without its file", async () => {
	const [first, second] = [newComputer(), newComputer()];
	await uploadParts(first.client, new File([assignmentJson], "a.assignment.json"), (upload) =>
		first.client.call("progress.storeAssignment", { upload }),
	);
	await first.sitDown("Student A");
	await second.learners.importFile(await first.finish());
	const { id, title } = JSON.parse(assignmentJson);
	expect((await second.client.call("progress.listAssignments", {})).assignments).toMatchObject([{ id, title }]);
});

test("exploring again on the other computer counts the notes of the earlier session", async () => {
	const [first, second] = [newComputer(), newComputer()];
	await first.sitDown("Student A");
	await first.explore("The first ping is lost.");
	await second.learners.importFile(await first.finish());
	await second.tab.openAssignment({ assignment: readAssignment(assignmentJson, "fixture") });
	const run = required(await second.tab.lesson.explore(), "an explored run");
	await second.addNote(run.session, "A note in the new session.");
	expect(await second.tab.lesson.countOtherNotes(second.learner.id, run)).toBe(1);
});

test("only a begun course travels, and it does not replace a newer edition", async () => {
	const [first, second] = [newComputer(), newComputer()];
	const [own, others] = [newAuthor("aaaaaaaaaaaaaaaa"), newAuthor("bbbbbbbbbbbbbbbb")];
	for (const author of [own, others]) {
		author.addLesson("quiz", quizLesson);
		await install(first, author);
	}
	await first.sitDown("Student A");
	const { courses } = await first.client.call("courses.list", { language: "en" });
	const lesson = courses.find(({ id }) => id === own.course)?.items[0]?.id ?? "";
	await first.learners.logStore({ lesson, assignment: null }).append([{ kind: "next", to: 1 }]);
	const archive = await first.finish();
	await second.learners.importFile(archive);
	expect(await listCourses(second)).toEqual([`${own.course} 1`]);
	own.addLesson("second-quiz", quizLesson);
	await install(second, own);
	await second.learners.importFile(archive);
	expect(await listCourses(second)).toEqual([`${own.course} 2`]);
});
