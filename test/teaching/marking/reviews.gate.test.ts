/** An override returns for review when the automatic result behind it changes. The sample hand-in earns 2 of 10. */
import { expect, test } from "vitest";
import { correctKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import type { KeyCorrection } from "../../../src/teaching/marking/key-correction.ts";
import { buildHandIn, Course, moodlePath, pool } from "./course.ts";

const path = moodlePath("Student 1", 1);
const createCourse = (): Course => new Course({ [path]: buildHandIn("Student 1", { who: "1" }) });
const correct = (course: Course, correction: KeyCorrection): unknown =>
	correctKeyFile(course.file("key.json"), { ...correction, question: `one-link/${correction.question}` });

test("points for an answer that a corrected key makes right still count, and wait until the teacher decides", async () => {
	const course = createCourse();
	await course.mark({ set: ["Student 1:one-link/who=1"] });
	correct(course, { question: "who", answer: "1" });
	const review = "You gave 1 point for one-link/who when Quorate gave 0 of 2. Now it gives 2 of 2.";
	for (let repeat = 0; repeat < 2; repeat++) expect(await course.mark()).toContain(review);
	expect(course.columns(["points", "remarks"])).toEqual([`3|${review}`]);
	expect(course.pages()[0]).not.toContain("Partly right");

	course.editTexts(() => ({ comment: "A comment is no review." }));
	expect(await course.mark()).toContain(review);
	await course.mark({ keep: ["Student 1"] });
	expect(course.columns(["points", "remarks"])).toEqual(["3|"]);
	await course.mark({ set: ["Student 1:one-link/who="] });
	expect(course.columns(["points", "remarks"])).toEqual(["4|"]);
});

test("points that were typed into texts.csv before a correction, but read after it, return for review", async () => {
	const course = createCourse();
	await course.mark();
	course.editTexts(() => ({ points: "2" }));
	correct(course, { question: "why", points: "4" });
	expect(await course.mark()).toContain("You gave 2 points for one-link/why when its maximum was 2. Now it is 4.");
	course.editTexts(() => ({ points: "4" }));
	expect(await course.mark()).not.toContain("You gave");
});

test.each([
	["Student 1:one-link/who=2", { question: "who", answer: "1" }, null],
	["Student 1:one-link/who=1", { question: "order", points: "5" }, null],
	["Student 1:one-link/why=1", { question: "why", answer: "It is slow." }, "Its expected answer has changed"],
	["Student 1=3", { question: "who", answer: "1" }, "total to 3 when the hand-in had 2 of 10. Now it has 4 of 10."],
	["Student 1=3", { question: "order", drop: true }, "Now it has 2 of 8."],
])("after --set “%s”, the correction %j gives the review: %s", async (override, correction, review) => {
	const course = createCourse();
	await course.mark({ set: [override] });
	correct(course, correction);
	await course.mark();
	expect(course.columns(["remarks"])[0]).toEqual(review === null ? "" : expect.stringContaining(review));
	expect(await course.mark({ keep: ["all"] })).not.toContain("LOOK");
});

test("a total and the days late return for review when the student hands in another file", async () => {
	const course = createCourse();
	await course.mark({ set: ["Student 1=0"], late: ["Student 1=2"] });
	course.write(`in/${path}`, buildHandIn("Student 1", { who: "1", why: "Other." }));
	expect(await course.mark()).toMatch(/You entered 2 days late\..*You set the total to 0\. Another file counts now\./);
});

test("an assigned file returns for review when a new class list fits it to another student", async () => {
	const course = new Course({ "a.quorate": buildHandIn("Student 2") });
	const roster = (names: string): string => course.write("list.csv", `name,number\n${names}`);
	await course.mark({ roster: roster("Student 1,1"), assign: ["a.quorate=Student 1"] });
	expect(await course.mark({ roster: roster("Student 1,1\nStudent 2,2") })).toContain("it fits Student 2.");
	expect(course.columns(["points"])).toEqual(["4", ""]);
	expect(await course.mark({ keep: ["all"] })).not.toContain("it fits");
});

test("dropping a question replays nothing, and gives the marks of a new folder", async () => {
	const course = createCourse();
	await course.mark();
	correct(course, { question: "who", drop: true });
	await course.mark({}, { ...pool, run: () => expect.unreachable("a hand-in was replayed") });
	// A folder with a texts.csv is used as it is, so the results in `marks` are not reused.
	course.write("fresh/texts.csv", "");
	await course.mark({ out: "fresh.csv" });
	expect(course.pages()).toEqual(course.pages("fresh/feedback"));
	expect(course.columns(["points", "of"])).toEqual(["2|8"]);
});
