// Also runs under Wine.
/** Feedback has the answers only when nobody can hand in any more, or when the teacher has released them. */
import { readFileSync } from "node:fs";
import { expect, onTestFinished, test, vi } from "vitest";
import { readBackup } from "../../../src/teaching/marking/merge/backup.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { buildHandIn, Course, key, moodlePath } from "./course.ts";

type Flags = Parameters<Course["mark"]>[0];

const deadline = "2030-01-15T23:59+01:00";
const modelAnswer = "Because the answer takes time.";

function createCourse(dates: { readonly deadline?: string } = { deadline }): Course {
	const course = new Course({ [moodlePath("Ana Ruiz", 1)]: buildHandIn("Ana Ruiz", { why: "No idea." }) });
	course.write("key.json", JSON.stringify({ ...key, assignment: { ...key.assignment, ...dates } }));
	onTestFinished(() => void vi.useRealTimers());
	return course;
}

/** @returns whether the pages and Moodle's comments give answers away, which must agree */
async function hasAnswersAt(time: string, course: Course, flags: Flags = {}): Promise<boolean> {
	vi.setSystemTime(time);
	const printed = await course.mark({ for: "moodle", withAnswers: false, ...flags });
	const isInPages = course.pages().join().includes(modelAnswer);
	expect(course.read("marks.csv").includes("Who answers?")).toBe(isInPages);
	expect(printed.includes("use --with-answers")).toBe(!isInPages);
	return isInPages;
}

const worksheet = (status: string): string =>
	`Identifier,Full name,Status,Grade,Maximum grade,Last modified (grade),Feedback comments
Participant 1,Ana Ruiz,Submitted for grading,,10,-,
Participant 2,Ben Okoro,"No submission - ${status}",,10,-,`;

test.each<[string, Flags, string, string]>([
	["the deadline", {}, "2030-01-15T22:59:59Z", "15 January 2030, 23:59"],
	["the grace period", { grace: "15min" }, "2030-01-15T23:14:59Z", "16 January 2030, 00:14"],
	["an extension", { extend: ["Ana Ruiz=2"] }, "2030-01-17T22:59:59Z", "17 January 2030, 23:59"],
	["both", { grace: "2h", extend: ["Ana Ruiz=0.5"] }, "2030-01-16T12:59:59Z", "16 January 2030, 13:59"],
])("the answers stay hidden until the last minute of %s has ended", async (_, flags, lastSecond, shown) => {
	const course = createCourse();
	expect(await hasAnswersAt(lastSecond, course, flags)).toBe(false);
	expect(await course.mark({ withAnswers: false })).toContain(`until ${shown} (UTC+01:00)`);
	expect(await hasAnswersAt(new Date(Date.parse(lastSecond) + 1_000).toISOString(), course)).toBe(true);
});

test("an extension in Moodle's worksheet counts until its day ends", async () => {
	const course = createCourse();
	const fill = course.write("sheet.csv", worksheet("Extension granted until: Sunday, 20 January 2030, 5:00 PM"));
	expect(await hasAnswersAt("2030-01-20T22:59Z", course, { fill })).toBe(false);
	expect(await hasAnswersAt("2030-01-20T22:59Z", course)).toBe(false);
	expect(await hasAnswersAt("2030-01-20T23:00Z", course)).toBe(true);
});

test("an overdue student without an extension holds nothing back", async () => {
	const course = createCourse();
	const fill = course.write("sheet.csv", worksheet("Assignment is overdue by: 3 days"));
	expect(await hasAnswersAt("2030-01-19T00:00Z", course, { fill })).toBe(true);
});

test.each<[string, () => readonly [Course, Flags]]>([
	["no deadline", () => [createCourse({}), {}]],
	["an unlimited extension", () => [createCourse(), { extend: ["Ana Ruiz=unlimited"] }]],
	[
		"an extension with a German date",
		() => {
			const course = createCourse();
			return [course, { fill: course.write("a.csv", worksheet("Verlängerung bis: Sonntag, 20. Januar 2030, 17:00")) }];
		},
	],
	["the teacher's choice to hide them", () => [createCourse(), { withoutAnswers: true }]],
])("with %s, the answers stay hidden until they are released, and then stay released", async (_, prepare) => {
	const [course, flags] = prepare();
	expect(await hasAnswersAt("2099-01-01", course, flags)).toBe(false);
	expect(await hasAnswersAt("2099-01-01", course)).toBe(false);
	expect(await hasAnswersAt("2029-01-01", course, { withAnswers: true })).toBe(true);
	expect(await hasAnswersAt("2029-01-01", course)).toBe(true);
	expect(await hasAnswersAt("2029-01-01", course, { withoutAnswers: true })).toBe(false);
});

test("until then, a page is the same for a right and a wrong choice", async () => {
	const pageFor = async (who: string, flags: Flags): Promise<readonly string[]> => {
		const course = new Course({ [moodlePath("Ana Ruiz", 1)]: buildHandIn("Ana Ruiz", { who }) });
		await course.mark(flags);
		return course.pages();
	};
	expect(await pageFor("1", { withAnswers: false })).toEqual(await pageFor("2", { withAnswers: false }));
	expect(await pageFor("1", { withAnswers: true })).not.toEqual(await pageFor("2", { withAnswers: true }));
});

test("Gradescope's results have the points of a choice only with the answers", async () => {
	const course = createCourse({});
	const gradescope = { for: "gradescope", out: "results.json", withAnswers: false };
	await course.mark(gradescope);
	expect(JSON.parse(course.read("results.json")).tests[1]).not.toHaveProperty("score");
	await course.mark({ ...gradescope, withAnswers: true });
	expect(JSON.parse(course.read("results.json")).tests[1]).toMatchObject({ score: 2 });
});

test.each([true, false])("a backup carries the choice %s to another computer", async (isReleased) => {
	const [course, other] = [createCourse(), createCourse()];
	await course.mark({ withAnswers: isReleased, withoutAnswers: !isReleased });
	const backup = ["--backup", other.file("key.json"), "--library", course.file("library")];
	expect(await runCli(["assignment", "correct", course.file("key.json"), ...backup])).toMatchObject({ code: 0 });
	expect(JSON.parse(other.read("key.json"))).toMatchObject({ version: 14, marks: { version: 9 } });
	expect(await hasAnswersAt(isReleased ? "2029-01-01" : "2099-01-01", other)).toBe(isReleased);
});

test("the sample of marks format 9 has its release", () => {
	const { changes } = readBackup(readFileSync("test/fixtures/marking/backup-9.key.json", "utf8"), "sample");
	expect(changes.map(({ input }) => input)).toContainEqual({ kind: "answerRelease", isReleased: true });
});

test("the two options exclude each other", async () => {
	await expect(createCourse().mark({ withAnswers: true, withoutAnswers: true })).rejects.toThrow("Use either");
});
