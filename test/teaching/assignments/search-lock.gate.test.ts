// Also runs under Wine.
/** A new assignment with points for a task turns off "Find a failure". */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { makeAssignment, type NewAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { readKey } from "../../../src/teaching/assignment/assignment.ts";
import { copyKey } from "../../../src/teaching/assignment/copy-key.ts";
import { readCourse } from "../../../src/teaching/course/course.ts";
import { readBackup } from "../../../src/teaching/marking/merge/backup.ts";
import { lessonWithoutTask, pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { plan } from "../../support/teaching/corrections.ts";

const text = { fileName: "one-link/lesson.md", id: "one-link", language: "en" };
const lessonWith = (source: string): NewAssignment["lessons"] => [
	{ text: { ...text, text: source }, isOpen: false, questions: [] },
];
const assign = (options: Partial<NewAssignment> = {}): ReturnType<typeof makeAssignment> =>
	makeAssignment(
		{ title: "One link", seeds: 1, points: {}, lessons: lessonWith(pingLesson), ...options },
		trustingTester,
	);
const readSample = (path: string): string => readFileSync(`test/fixtures/${path}`, "utf8");

test.each<[string, Partial<NewAssignment>, readonly unknown[]]>([
	["a task", {}, [true, undefined]],
	["a task without points", { points: { "one-link/cut": 0 } }, [undefined, undefined]],
	["no task", { lessons: lessonWith(lessonWithoutTask) }, [undefined, undefined]],
	["a task and no solvers", { areSolversOff: true }, [undefined, true]],
])("the tools of an assignment with %s", async (_, options, expected) => {
	const { isSearchOff, areSolversOff } = (await assign(options)).assignment;
	expect([isSearchOff, areSolversOff]).toEqual(expected);
});

test("the tool stays off in a correction, and the teacher learns which release the students need", async () => {
	const corrected = await plan(await assign(), pingLesson.replace("Who answers?", "Who replies?")).verify(
		trustingTester,
	);
	expect(corrected.assignment).toMatchObject({ version: 14, isSearchOff: true });
});

test("an earlier assignment keeps the tool, but its copy for the next class does not", async () => {
	const key = await assign();
	const { isSearchOff: _, ...assignment } = key.assignment;
	const earlier = readKey(JSON.stringify({ ...key, version: 11, assignment: { ...assignment, version: 6 } }), "key");
	expect(earlier.assignment.isSearchOff).toBeUndefined();
	expect(copyKey(earlier, "0".repeat(16))).toMatchObject({ version: 14, assignment: { isSearchOff: true } });
});

test("the sample of course format 6 has an assignment of format 14", () => {
	const course = readCourse(readSample("courses/format-6.course.json"), "sample");
	const { assignment } = readBackup(readSample("marking/backup-9.key.json"), "sample").key;
	expect([course.version, course.assignments]).toEqual([6, [assignment]]);
	expect(assignment).toMatchObject({ version: 14, isSearchOff: true });
});
