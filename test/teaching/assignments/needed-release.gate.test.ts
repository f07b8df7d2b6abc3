// Also runs under Wine.
/** Only files that need it get a format that 0.7.0 refuses, and the teacher learns of it. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { withoutLaterOptions } from "../../../src/shared/lab/later-options.ts";
import { withoutPresentation } from "../../../src/shared/lab/presentation-text.ts";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { copyKey } from "../../../src/teaching/assignment/copy-key.ts";
import { courseVersionFor, readCourse } from "../../../src/teaching/course/course.ts";
import { describeReleaseForAssignment, describeReleaseForCourse } from "../../../src/teaching/course/needed-release.ts";
import { pauseConditionOf } from "../../../src/teaching/lesson/lesson.ts";
import { labIds, labText } from "../../support/runs/lab-run.ts";
import { lessonWithoutTask, makeTestAssignment, trustingTester } from "../../support/teaching/assignment.ts";
import { mark, plan } from "../../support/teaching/corrections.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { temporaryFolder } from "../progress/fixtures.ts";

const pausingLesson = lessonWithoutTask.replace("{until=2s}", '{until=2s when="answers >= 1"}');
const sentence = "Students need Quorate 0.8.0 or later for this assignment.";

const assign = (lesson: string): Promise<AssignmentKey> => makeTestAssignment({ lesson, seeds: 1 });
const versionsOf = ({ assignment, version }: AssignmentKey): readonly number[] => [assignment.version, version];

test("an assignment without new features keeps its formats, also when it is corrected or copied", async () => {
	const key = await assign(lessonWithoutTask);
	const correction = plan(key, lessonWithoutTask.replace("Who answers?", "Who replies?"));
	expect(versionsOf(key)).toEqual([6, 11]);
	expect(versionsOf(await correction.verify(trustingTester))).toEqual([11, 11]);
	expect(versionsOf(copyKey(key, "0".repeat(16)))).toEqual([6, 11]);
	expect([...describeReleaseForAssignment(key.assignment), ...correction.review.warnings]).toEqual([]);
});

test("a run that pauses on a condition needs format 12, also in corrections and copies", async () => {
	const key = await assign(pausingLesson);
	const corrected = await plan(key, pausingLesson.replace("Who answers?", "Who replies?")).verify(trustingTester);
	for (const each of [key, corrected, copyKey(key, "0".repeat(16))]) expect(versionsOf(each)).toEqual([12, 12]);
	expect(describeReleaseForAssignment(key.assignment)).toEqual([sentence]);
});

test("a lab with the Unix shell needs 0.9.0, although its assignment has an old format", async () => {
	const { assignment } = await assign(`${quizLesson.replace("lab: ping", "lab: one-computer")}\n::run[Go]{until=1ms}`);
	expect([assignment.version, describeReleaseForAssignment(assignment)]).toEqual([
		6,
		[sentence.replace("0.8.0", "0.9.0")],
	]);
});

test("of the built-in labs, only those with new settings need the new release", () => {
	const needsRelease = (id: string): boolean => {
		const labs = [{ id: "own", text: withoutLaterOptions(withoutPresentation(labText(id))), guide: "" }];
		const items = [{ kind: "lab", id: "own", title: id }] as const;
		return describeReleaseForCourse({ items, labs, lessons: [], assignments: [] }).length > 0;
	};
	expect(labIds.filter(needsRelease).toSorted()).toEqual(["one-computer", "one-computer-500"]);
});

test("a course has format 4 only with such a lesson or assignment, and names what needs the new release", async () => {
	const author = new CourseAuthor(temporaryFolder());
	const warning = (titles: string, release = "0.8.0"): string =>
		`warning: Students need Quorate ${release} or later for ${titles}. A web page or package includes it.`;
	author.addLesson("quiz", quizLesson);
	author.add("lab", "ping");
	expect(author.check()).toEqual([]);
	author.add("lab", "one-computer");
	expect([author.publish().version, author.check()]).toEqual([1, [warning("“one-computer”", "0.9.0")]]);
	author.drop("lab", "one-computer");

	author.addLesson("pausing", pausingLesson);
	expect([author.publish().version, author.check()]).toEqual([4, [warning("“One link”")]]);

	const { assignment } = await assign(pausingLesson);
	const item = { kind: "assignment", id: assignment.id, title: "Homework" } as const;
	const content = { items: [item], lessons: [], labs: [], assignments: [assignment] };
	expect(courseVersionFor(content)).toBe(4);
	expect(describeReleaseForCourse(content)).toEqual([expect.stringContaining("0.8.0 or later for “Homework”")]);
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
