// Also runs under Wine.
import { readFileSync } from "node:fs";
import { describe, expect, test } from "vitest";
import { QuorateError } from "../../../src/shared/errors.ts";
import { createHandIn, goodAnswers } from "../../support/teaching/assignment.ts";
import { buildHandIn, Course, key, moodlePath, pool, worksheetHeader } from "./course.ts";

const busyPool = { ...pool, run: () => Promise.reject(new QuorateError("too-busy", "Too slow")) };
const worksheet = [worksheetHeader, ...[1, 2, 3].map((id) => `Participant ${id},Student ${id},,,10,,`)].join("\n");

function addLaterEdition(course: Course, path: string): void {
	const student = { name: "Student 1", number: "" };
	const file = createHandIn({ folder: course.path, key, student, answers: goodAnswers, changes: { edition: 9 } });
	course.write(`in/${path}`, readFileSync(file));
}

describe("a hand-in is waiting, has no points and is not called unreadable", () => {
	async function expectWaiting(course: Course, workers = pool): Promise<void> {
		const roster = course.write("worksheet.csv", worksheet);
		const printed = await course.mark({ roster, missing: "zero" }, workers);
		expect(printed).toContain("WAITING Student 1");
		expect(course.columns(["points", "status"])).toEqual(["|waiting", "0|no submission", "0|no submission"]);
		expect(course.columns(["status"], "marks/reconciliation.csv")).toContain("waiting");
		expect(course.pages()[0]).toContain("Your hand-in was received, but it is not marked yet.");
		const exported = await course.mark({ for: "moodle", fill: roster }, workers);
		expect(exported).toContain("Left out, because the hand-in is still waiting: Student 1.");
		expect(exported).not.toContain("no file could be marked");
		expect(course.columns(["Full name", "Grade"])).not.toContainEqual(expect.stringMatching(/^Student 1\|./));
	}

	test("if its marking is tried again", async () => {
		await expectWaiting(new Course({ [moodlePath("Student 1", 1)]: buildHandIn("Student 1") }), busyPool);
	});

	test("if the key does not know its edition, even beside a damaged file", async () => {
		const course = new Course({ [moodlePath("Student 1", 1, "b.zip")]: "broken" });
		addLaterEdition(course, moodlePath("Student 1", 1));
		await expectWaiting(course);
	});
});

test("no student gets 0 for missing work while a hand-in is unread, because it may name them", async () => {
	const course = new Course({
		[moodlePath("Student 1", 1)]: buildHandIn("Student 1"),
		[moodlePath("Student 2", 2)]: buildHandIn("Student 2"),
	});
	const rules = { roster: course.write("worksheet.csv", worksheet), missing: "zero" } as const;
	await course.mark({ part: "1/2" });
	await course.mark({ ...rules, merge: true });
	expect(course.columns(["points", "status"])).toEqual(["4|marked", "|waiting", "|no submission"]);
	await course.mark(rules);
	expect(course.columns(["points", "status"])).toEqual(["4|marked", "4|marked", "0|no submission"]);
});

test("a total is not final while another attempt of the student is waiting", async () => {
	const course = new Course({ [moodlePath("Student 1", 1, "old.quorate")]: buildHandIn("Student 1") });
	addLaterEdition(course, moodlePath("Student 1", 1));
	const printed = await course.mark({ for: "moodle", fill: course.write("worksheet.csv", worksheet) });
	expect(printed).toContain("Not final, because another attempt is still waiting: Student 1.");
});

test("anonymous marking hides the error of a waiting hand-in, which can name its file", async () => {
	const course = new Course({ "a.quorate": buildHandIn("Student 1") });
	const failingPool = { ...pool, run: () => Promise.reject(new QuorateError("usage", "Cannot read Ada.quorate")) };
	expect(await course.mark({ anonymous: "on" }, failingPool)).not.toContain("Ada");
	expect(course.columns(["status"])).toEqual(["waiting"]);
});
