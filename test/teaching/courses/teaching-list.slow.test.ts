/** The calls behind the teacher's list: working copies of lessons, unpublished changes, and copies of courses. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import { type CorrectionChoices, noChoices } from "../../../src/application/assignment/correction/correction.ts";
import type { LabClient } from "../../../src/application/contract/client.ts";
import { defaultPublication } from "../../../src/application/course/publication.ts";
import { shiftDate } from "../../../src/main/assignment/local-dates.ts";
import { MarkingFolder } from "../../../src/main/marking/marking-folder.ts";
import { openKey, type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";

const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><circle r="20"/></svg>';
const lesson = quizLesson.replace("That was all.", "That was all.\n\n![A ring](<figures/ring #1.svg>)");
const deadline = "2099-02-01T09:00+05:45";

let lab: TestLab;
let client: LabClient;
let author: CourseAuthor;
let assignment: string;

beforeEach(async () => {
	lab = testLab();
	client = lab.connectClient();
	author = new CourseAuthor(lab.folder);
	author.write("lessons/quiz", { "lesson.md": lesson });
	author.write("lessons/quiz/figures", { "ring #1.svg": picture });
	const lessons = [{ lesson: "quiz", text: null, questions: [] }];
	({ assignment } = await client.call("assignments.make", { title: "Week", lessons, seeds: 1, points: {}, deadline }));
	author.add("assignment", assignment);
});
afterEach(() => lab.close());

const storedKey = (id = assignment) => MarkingFolder.in(lab.folder, id).readKey();
const editLesson = (text: string): void => writeFileSync(join(lab.folder, "lessons/quiz/lesson.md"), text);
const changedIds = async () => (await client.call("teaching.listChanged", {})).ids.toSorted();
const requestWith = (choices: Partial<CorrectionChoices> = {}) => ({
	assignment,
	lessons: [],
	skipped: [],
	choices: { ...noChoices, ...choices },
});

async function correct(choices: Partial<CorrectionChoices> = {}) {
	const { review } = await client.call("assignments.reviewCorrection", requestWith(choices));
	return client.call("assignments.correct", { ...requestWith(choices), review });
}

async function publish(): Promise<void> {
	await client.call("coursePlans.publish", { course: author.course, shown: [], confirmed: [] });
	await client.call("teaching.recordPublication", { id: author.course, publication: defaultPublication });
}

test("a changed lesson marks its assignment and its course until the course is published again", async () => {
	await publish();
	expect(await changedIds()).toEqual([]);
	editLesson(lesson.replace("That was all", "That is all"));
	const both = [assignment, author.course].toSorted();
	expect(await changedIds()).toEqual(both);
	await correct();
	expect(await changedIds()).toEqual(both);
	await publish();
	expect(await changedIds()).toEqual([]);
});

test("a changed answer is not stored without a decision", async () => {
	editLesson(lesson.replace("[ ] two", "[x] two").replace("[x] three", "[ ] three"));
	const before = storedKey();
	await expect(correct()).rejects.toThrow("needs your decision");
	expect(storedKey()).toEqual(before);
	await correct({ confirmed: ["quiz/majority"] });
	expect(storedKey()).not.toEqual(before);
});

test("the key alone gives back a lesson that can be edited, with its pictures", async () => {
	rmSync(join(lab.folder, "lessons/quiz"), { recursive: true });
	const document = await client.call("assignments.readLesson", { assignment, part: 0 });
	const { base } = await client.call("lessonEditor.save", document);
	await client.call("assignments.linkLesson", { assignment, part: 0, lesson: base.lesson });
	expect(readFileSync(join(lab.folder, "lessons", base.lesson, "figures/ring #1.svg"), "utf8")).toBe(picture);
	const { lessons } = await client.call("assignments.reviewCorrection", requestWith());
	expect(lessons).toMatchObject([{ workingCopy: base.lesson, hasChanges: false, problem: null }]);
});

test("a library's outdated lesson does not undo the correction of a newer key", async () => {
	const first = JSON.stringify(storedKey());
	editLesson(lesson.replace("That was all", "That is all"));
	await correct();
	const second = JSON.stringify(storedKey());
	await client.call("teaching.delete", { id: assignment });
	editLesson(lesson);
	expect(await openKey(client, first)).toMatchObject({ relation: "first" });
	expect(await openKey(client, second)).toMatchObject({ relation: "newer" });
	expect(await openKey(client, first)).toMatchObject({ relation: "older" });
	expect((await client.call("assignments.reviewCorrection", requestWith())).review.effects).toEqual([]);
});

test("a copy of a course has shifted dates and its own assignments, which keep their corrected answers", async () => {
	author.schedule("assignment", assignment, "2099-01-25T08:00+05:45");
	await client.call("marking.correct", { assignment, correction: { question: "quiz/majority", answer: "1" } });
	const { id } = await client.call("teaching.copyCourse", { id: author.course, title: "Next", weeks: 2 });
	const [item] = author.plans.plan(id).items;
	expect(item).toMatchObject({ opens: "2099-02-08T08:00+05:45" });
	const copy = storedKey(item!.id);
	expect(copy.assignment).toMatchObject({
		id: expect.not.stringMatching(assignment),
		deadline: "2099-02-15T09:00+05:45",
	});
	expect(copy.parts[0]?.cases).toEqual(storedKey().parts[0]?.cases);
	expect(storedKey().assignment.deadline).toBe(deadline);
});

test("a date in another time zone keeps its offset", () => {
	expect(shiftDate("2027-12-25T23:59+05:45", 70)).toBe("2028-03-04T23:59+05:45");
});

test("a correction whose file was not saved is taken back, unless the key has changed since", async () => {
	const before = storedKey();
	editLesson(lesson.replace("That was all", "That is all"));
	await client.call("assignments.takeBack", await correct());
	expect(storedKey()).toEqual(before);
	const again = await correct();
	await client.call("marking.correct", { assignment, correction: { question: "quiz/majority", points: "5" } });
	await client.call("assignments.takeBack", again);
	expect(storedKey()).toMatchObject({ assignment: { edition: 2 }, points: { "quiz/majority": 5 } });
});

test("a deleted assignment leaves its course", async () => {
	await client.call("teaching.delete", { id: assignment });
	expect(author.plans.plan(author.course).items).toEqual([]);
});
