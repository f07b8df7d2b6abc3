/** The calls behind the teacher's list: working copies of lessons, unpublished changes, and copies of courses. */
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { shiftDate } from "../../../src/main/teaching/assignment/local-dates.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { WorkingCopies } from "../../../src/main/teaching/marking/working-copies.ts";
import { type CorrectionChoices, noChoices } from "../../../src/teaching/assignment/correction/correction.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { defaultPublication } from "../../../src/teaching/course/publication.ts";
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
const listedItem = async (id: string) => (await client.call("teaching.list", {})).items.find((item) => item.id === id);
const requestWith = (choices: Partial<CorrectionChoices> = {}) => ({
	assignment,
	lessons: [],
	skipped: [],
	choices: { ...noChoices, ...choices },
});

async function correct(choices: Partial<CorrectionChoices> = {}, { isPublishing = false } = {}) {
	const { review: seen } = await client.call("assignments.reviewCorrection", requestWith(choices));
	return client.call("assignments.correct", { ...requestWith(choices), review: seen, isPublishing });
}

const review = () => client.call("assignments.reviewCorrection", requestWith());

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
	expect(await listedItem(assignment)).toMatchObject({ isAhead: true });
	await publish();
	expect(await changedIds()).toEqual([]);
	expect(await listedItem(assignment)).toMatchObject({ isAhead: false });
});

test("a changed answer is not stored without a decision", async () => {
	await publish();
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
	expect(await openKey(client, first)).toMatchObject({ outcome: "added" });
	const { outcome, review } = await openKey(client, second);
	expect([outcome, JSON.stringify(storedKey())]).toEqual(["review", first]);
	expect(await openKey(client, second, { choices: {}, seenReview: "other" })).toMatchObject({ outcome: "review" });
	expect(await openKey(client, second, { choices: {}, seenReview: review.id })).toMatchObject({ outcome: "merged" });
	expect(await openKey(client, first)).toMatchObject({ outcome: "unchanged" });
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
	await publish();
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

const second = ":::number{#crashes answer=2}\nHow many may crash?\n:::\n";
const withOtherQuestion = lesson.replace(/:::choice.*?\n:::\n/s, second);
const withTwoQuestions = lesson.replace("## The end", `${second}\n## The end`);
const askedIds = () => questionsOf(storedKey().assignment.parts[0]!.cases[0]!.lesson).map(({ id }) => id);

async function copyCourse(): Promise<string> {
	const { id } = await client.call("teaching.copyCourse", { id: author.course, title: "Next", weeks: 52 });
	return author.plans.plan(id).items[0]!.id;
}

test("the next term's edit leaves the last term alone, and goes out as a first edition", async () => {
	await publish();
	const lastTerm = storedKey();
	const copy = await copyCourse();
	editLesson(withOtherQuestion);
	expect(await review()).toMatchObject({ lessons: [{ hasChanges: false, isEditable: true }], review: { effects: [] } });
	expect(await changedIds()).toEqual([copy]);

	assignment = copy;
	expect(await review()).toMatchObject({ isDraft: true, review: { edition: null, rewordings: [], answers: [] } });
	await correct({}, { isPublishing: true });
	expect(askedIds()).toEqual(["crashes"]);
	expect(JSON.stringify(storedKey().assignment)).not.toMatch(/"(edition|changes|history)"|majority of five/);
	expect((await review()).review.effects).toEqual([]);
	expect(storedKey(lastTerm.assignment.id)).toEqual(lastTerm);
});

test("an edit before the copy belongs to both terms, and a later one only to the next", async () => {
	await publish();
	const edited = lesson.replace("That was all", "That is all");
	editLesson(edited);
	const copy = await copyCourse();
	expect(await changedIds()).toEqual(expect.arrayContaining([assignment, copy]));
	expect(await review()).toMatchObject({ lessons: [{ hasChanges: true, isForOthers: false, sharers: [] }] });
	expect(await listedItem(copy)).toMatchObject({ lessons: ["quiz"] });
	expect(await listedItem(assignment)).toMatchObject({ lessons: ["quiz-2"] });

	editLesson(edited.replace("That is all", "That is all for next term"));
	await correct({}, { isPublishing: true });
	expect(storedKey().parts[0]?.source?.text).toBe(edited);
	assignment = copy;
	await correct({}, { isPublishing: true });
	expect(storedKey().parts[0]?.source?.text).toContain("That is all for next term");
});

test("a question that was written before the copy can still be added to the last term", async () => {
	await publish();
	editLesson(withTwoQuestions);
	await copyCourse();
	editLesson(lesson);
	await correct({ add: ["quiz/crashes"] }, { isPublishing: true });
	expect(askedIds()).toEqual(["majority", "crashes"]);
});

test("two terms that an earlier release left with one lesson take its changes only into the unpublished one", async () => {
	await publish();
	const [lastTerm, copy] = [assignment, await copyCourse()];
	new WorkingCopies(lab.folder, storedKey()).link(0, "quiz");
	for (const id of [lastTerm, copy]) rmSync(join(lab.folder, ".marking", id, "draft.json"));
	editLesson(withOtherQuestion);
	expect(await review()).toMatchObject({
		lessons: [{ hasChanges: true, isForOthers: true, sharers: [copy] }],
		review: { effects: [] },
	});
	expect(await changedIds()).toEqual([copy]);
	const accepted = { ...requestWith({ add: ["quiz/crashes"] }), accepted: [0] };
	expect((await client.call("assignments.reviewCorrection", accepted)).review.edition).toBe(2);
	assignment = copy;
	expect(await review()).toMatchObject({ isDraft: true, lessons: [{ isForOthers: false, sharers: [lastTerm] }] });
});

test.each<[string, () => Promise<unknown>]>([
	["its course is published", publish],
	["its file is made", () => client.call("marking.download", { assignment, kind: "assignment" })],
	["its key is saved", () => client.call("marking.download", { assignment, kind: "key" })],
	[
		"its published course is deleted",
		() => publish().then(() => client.call("teaching.delete", { id: author.course })),
	],
	[
		"its key comes from a file",
		async () => {
			const json = JSON.stringify(storedKey());
			await client.call("teaching.delete", { id: assignment });
			await openKey(client, json);
		},
	],
])("an assignment gets editions once %s", async (_, handOut) => {
	editLesson(lesson.replace("That was all", "That is all"));
	expect(await review()).toMatchObject({ isDraft: true, review: { edition: null } });
	await handOut();
	expect(await review()).toMatchObject({ isDraft: false, review: { edition: 2 } });
});

test("a new question is reported as left out until it is added, also after the lesson's other changes are saved", async () => {
	await publish();
	editLesson(withTwoQuestions);
	const states = async () => (await review()).review.questions.map(({ state }) => state);
	expect(await states()).toEqual(["assigned", "leftOut"]);
	await correct();
	expect(await states()).toEqual(["assigned", "leftOut"]);
	await correct({ add: ["quiz/crashes"] });
	expect(await states()).toEqual(["assigned", "assigned"]);
});

test("a withdrawal can be undone until it is published", async () => {
	editLesson(withTwoQuestions);
	await correct();
	await publish();
	const before = storedKey();
	await correct({ withdraw: ["quiz/majority"] });
	expect(storedKey().assignment).toEqual(before.assignment);
	expect(await review()).toMatchObject({ leaving: ["What is a majority of five?"], review: { effects: [] } });
	expect(await changedIds()).toContain(assignment);
	await correct({ add: ["quiz/majority"], points: { "quiz/majority": 3 } });
	expect(storedKey()).toMatchObject({ parts: [{ cases: before.parts[0]?.cases }], points: { "quiz/majority": 3 } });
	expect(await changedIds()).toEqual([]);

	await correct({ withdraw: ["quiz/majority"] }, { isPublishing: true });
	expect(askedIds()).toEqual(["crashes"]);
	expect(await review()).toMatchObject({
		edition: 2,
		leaving: [],
		review: { questions: [{ state: "unassigned" }, {}] },
	});
});
