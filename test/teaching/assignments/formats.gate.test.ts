// Also runs under Wine.
/** Quorate writes the newest format, and a file that it has not changed keeps its own. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { openHandIn } from "../../../src/main/teaching/assignment/hand-in-file.ts";
import { type AssignmentKey, assignmentVersion, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { copyKey } from "../../../src/teaching/assignment/copy-key.ts";
import { compareKeys } from "../../../src/teaching/assignment/lineage.ts";
import { readCourse } from "../../../src/teaching/course/course.ts";
import { contentIdOf } from "../../../src/teaching/lesson/editions/layout.ts";
import { pauseConditionOf } from "../../../src/teaching/lesson/lesson.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { readBackup } from "../../../src/teaching/marking/merge/backup.ts";
import { lessonWithoutTask, makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, plan } from "../../support/teaching/corrections.ts";

const versionsOf = ({ assignment, version }: AssignmentKey): readonly number[] => [assignment.version, version];
const newest = [assignmentVersion, assignmentVersion];

test("a new assignment has the newest format, whatever it uses", async () => {
	expect(versionsOf(await makeTestAssignment({ lesson: lessonWithoutTask, seeds: 1 }))).toEqual(newest);
});

test.each([6, 11] as const)("a corrected key of format %i gets the newest one, and keeps its id", async (version) => {
	const made = await makeTestAssignment({ lesson: lessonWithoutTask, seeds: 1 });
	const old = readKey(JSON.stringify({ ...made, version, assignment: { ...made.assignment, version: 6 } }), "key");
	expect(versionsOf(old)).toEqual([6, version]);
	expect(await plan(old, lessonWithoutTask).verify(trustingTester)).toEqual(old);

	const repointed = correctKey(old, { question: "one-link/why", fullPoints: true });
	expect([repointed.version, repointed.assignment]).toEqual([assignmentVersion, old.assignment]);
	const reworded = await plan(old, lessonWithoutTask.replace("Who answers?", "Who replies?")).verify(trustingTester);
	expect(versionsOf(reworded)).toEqual(newest);
	for (const corrected of [repointed, reworded]) {
		expect(corrected.assignment.id).toBe(old.assignment.id);
		expect(corrected.revisions).toContain(contentIdOf(old));
		expect(compareKeys(corrected, { to: old })).toBe("newer");
	}
	expect(versionsOf(copyKey(old, "0".repeat(16)))).toEqual(newest);
});

test("the sample of hand-in format 7 has the student's versions, and is marked", () => {
	const path = "test/fixtures/assignments/format-14/hand-in-7.quorate";
	const { session, handIn } = openHandIn(path);
	session?.close();
	expect(handIn).toMatchObject({ version: 7, versions: { "web-server": 3, "db.noLostWrite": 3 } });
	const { key } = readBackup(readFileSync("test/fixtures/marking/backup-9.key.json", "utf8"), "sample");
	const { flags, questions } = mark(path, key);
	expect([flags, questions.filter(({ state }) => state === "right").length]).toEqual([[], 1]);
});

test("the sample of format 12 marks its hand-in", () => {
	const sample = "test/fixtures/assignments/format-12";
	const key = readKey(readFileSync(`${sample}/terminal.key.json`, "utf8"), "sample");
	expect(versionsOf(key)).toEqual([12, 12]);
	expect(mark(`${sample}/hand-in.quorate`, key)).toMatchObject({
		flags: [],
		questions: [{ state: "right" }, { state: "right" }],
	});
});

test("the sample of course format 4 opens with the condition at which its run pauses", () => {
	const course = readCourse(readFileSync("test/fixtures/courses/format-4.course.json", "utf8"), "sample");
	const blocks = course.lessons.flatMap(({ steps }) => steps.flatMap((step) => step.blocks));
	expect([course.version, course.items.map(({ id }) => id)]).toEqual([4, ["pausing", "many-machines"]]);
	expect(blocks.flatMap((block) => pauseConditionOf(block) ?? [])).toEqual([expect.stringMatching(/>= 1$/)]);
});
