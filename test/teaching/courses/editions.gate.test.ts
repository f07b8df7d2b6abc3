// Also runs under Wine.
/** Course editions: the warnings before saving, the saved histories, and how stored answers resolve. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { unzipSync } from "fflate";
import { afterEach, beforeEach, expect, test } from "vitest";
import { findCourseLesson, installedCoursePath } from "../../../src/main/catalog/course-catalog.ts";
import { storeAssignment } from "../../../src/main/lab-service/progress/stored-assignments.ts";
import { scormPackage } from "../../../src/main/teaching/course/scorm-package.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { type Course, compareEditions, courseJson, readCourse } from "../../../src/teaching/course/course.ts";
import { namedBlocks, optionTexts, stampActions } from "../../../src/teaching/lesson/editions/layout.ts";
import { resolveWork } from "../../../src/teaching/lesson/editions/resolve-work.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { CourseAuthor, courseFixture, quizLesson } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";

// Points for the task would need a newer format.
const key = await makeTestAssignment({ seeds: 1, points: { "one-link/cut": 0 } });
let folder: TempFolder;
let author: CourseAuthor;
let studentCount = 0;
beforeEach(() => {
	folder = new TempFolder();
	author = new CourseAuthor(folder.file("teacher"));
});
afterEach(() => folder.remove());

/** The last option is right. */
const quizWith = (...options: readonly string[]): string =>
	quizLesson.replace(
		"- [ ] two\n- [x] three",
		options.map((text, index) => `- [${index === options.length - 1 ? "x" : " "}] ${text}`).join("\n"),
	);

/** The quiz, as a student who has installed the course gets it. */
function installedQuiz(course: Course, language = "en"): Lesson {
	const library = folder.file(`student-${++studentCount}`);
	const path = installedCoursePath(library, course.id);
	mkdirSync(dirname(path), { recursive: true });
	writeFileSync(path, courseJson(course));
	return findCourseLesson(library, { id: "quiz-27ad1e3f", language })!;
}

/** As release 0.5.0 stored it. */
const firstOptionByPosition: ActionLog = [{ kind: "answer", block: "majority", chosen: [0], text: "" }];
const firstOptionOf = (lesson: Lesson): ActionLog => stampActions({ lesson, isAssigned: false }, firstOptionByPosition);

function shownAnswer(lesson: Lesson, log: ActionLog): string | undefined {
	const { blocks, outdated } = resolveWork(lesson, log);
	if (outdated.has("majority")) return "asked again";
	return optionTexts(namedBlocks(lesson).get("majority")!)[blocks.get("majority")!.attempts.at(-1)!.chosen[0]!];
}

test.each([
	["That was all", "Goodbye", []],
	["What is a", "How large is a", []],
	["- [ ] two", "- [ ] one\n- [ ] two", []],
	["- [ ] two", "- [ ] 2", []],
	["- [ ] four\n", "", ["no longer has “four”, so students who chose that are asked again"]],
	["#majority", "#most", ["“majority” of “Quiz” is gone"]],
	[/choice[^:]*/, "number{#majority answer=3}\nHow many?\n", ["of another kind"]],
	["## A question", "## First\n\nHello.\n\n## A question", []],
	["## The end", "## Finally", []],
	["## The end\n\nThat was all.", "", ["The step “The end” of “Quiz” is gone"]],
])("changing %s to %j makes one edition, with the warnings %j", (from, to, warnings) => {
	const text = quizWith("two", "four", "three");
	author.addLesson("quiz", text);
	expect([author.publish().edition, author.publish().edition]).toEqual([1, 1]);
	author.addLesson("quiz", text.replace(from, to));
	expect(author.check()).toEqual(warnings.map((part) => expect.stringContaining(part)));
	const second = author.publish();
	expect(second).toMatchObject({ edition: 2 });
	expect([author.publish(), author.check()]).toEqual([second, []]);
});

test.each([
	[true, "2"],
	[false, "asked again"],
])("with a rewording confirmed: %s, an answer of format 1 or 2 is shown as %j editions later", (isConfirmed, shown) => {
	author.plans.reopen(readCourse(readFileSync(courseFixture, "utf8"), "course"));
	const logs = [firstOptionByPosition, firstOptionOf(installedQuiz(author.publish()))];
	author.addLesson("quiz", quizWith("one", "two", "three"));
	const moved = installedQuiz(author.publish());
	expect(logs.map((log) => shownAnswer(moved, log))).toEqual(["two", "two"]);
	author.addLesson("quiz", quizWith("one", "2", "three"));
	author.publish({ isConfirmed });
	author.addLesson("quiz", quizWith("five", "one", "2", "three"));
	const last = installedQuiz(author.publish());
	expect(logs.map((log) => shownAnswer(last, log))).toEqual([shown, shown]);
});

test("a lesson that is left out keeps its history without its text, also on another computer", () => {
	author.addLesson("quiz", quizLesson);
	author.add("lab", "ping");
	author.publish();
	author.drop("lesson", "quiz");
	author.publish();
	author.add("lab", "front-door");
	const without = author.publish();
	expect(courseJson(without)).not.toMatch(/three|majority of five/);
	const colleague = new CourseAuthor(folder.file("colleague"));
	colleague.plans.reopen(without);
	colleague.addLesson("quiz", quizWith("one", "two", "three"));
	const returned = colleague.publish();
	expect(shownAnswer(installedQuiz(returned), firstOptionByPosition)).toBe("two");
	expect([returned.omittedLessons, colleague.publish().edition]).toEqual([undefined, 4]);
});

test("a translation shares its original's answers, and a warning names options that moved in only one of them", () => {
	const write = (english: string, german: string): void =>
		author.write("lessons/quiz", { "lesson.md": english, "lesson.de.md": german });
	write(quizWith("two", "four", "three"), quizWith("zwei", "vier", "drei"));
	author.add("lesson", "quiz");
	const first = author.publish();
	const log = firstOptionOf(installedQuiz(first, "de"));
	write(quizWith("four", "two", "three"), quizWith("zwei", "vier", "drei"));
	expect(author.check()).toEqual([expect.stringContaining("moved differently")]);
	write(quizWith("four", "two", "three"), quizWith("vier", "zwei", "drei"));
	expect(author.check()).toEqual([]);
	const second = author.publish();
	expect(["de", "en"].map((language) => shownAnswer(installedQuiz(second, language), log))).toEqual(["zwei", "two"]);
	expect(shownAnswer(installedQuiz(second, "de"), firstOptionByPosition)).toBe("zwei");
});

test("an edition carries the newest edition of an assignment that the library knows", () => {
	const corrected = (edition: number) => ({
		...key.assignment,
		version: 10 as const,
		edition,
		title: `No. ${edition}`,
	});
	const publishedTitles = (): readonly string[] => {
		const { items, assignments } = author.publish();
		return [...new Set([...items, ...assignments].map(({ title }) => title))];
	};
	author.plans.updateOffered(corrected(9));
	expect(author.plans.list().assignments).toEqual([]);
	author.addAssignment(key.assignment);
	const first = author.publish();
	author.plans.updateOffered(corrected(2));
	expect([publishedTitles(), first.edition, author.publish().edition]).toEqual([["No. 2"], 1, 2]);
	storeAssignment(author.library, corrected(3));
	expect(publishedTitles()).toEqual(["No. 3"]);
	new MarkingFolder(join(author.library, ".marking", key.assignment.id)).open({ ...key, assignment: corrected(4) });
	expect(publishedTitles()).toEqual(["No. 4"]);
	author.addAssignment(corrected(5));
	author.addAssignment(key.assignment);
	author.plans.reopen({ ...first, edition: 99 });
	expect(publishedTitles()).toEqual(["No. 5"]);
});

test("an opening date stays with its item when that moves", () => {
	const opens = "2027-02-01T09:00+01:00";
	for (const id of ["ping", "front-door"]) author.add("lab", id);
	author.schedule("lab", "front-door", opens);
	author.plans.edit(author.course, { kind: "up", item: { kind: "lab", id: "front-door", title: "front-door" } });
	expect(author.publish()).toMatchObject({ items: [{ id: "front-door", opens }, { id: "ping" }] });
	author.schedule("lab", "front-door", undefined);
	expect(author.publish()).toMatchObject({ edition: 2 });
});

test("the sample of format 2 keeps an answer of format 1, and quorate course lists its date", async () => {
	const path = courseFixture.replace("format-1", "format-2");
	expect(shownAnswer(installedQuiz(readCourse(readFileSync(path, "utf8"), path)), firstOptionByPosition)).toBe("2");
	const { code, out } = await runCli(["course", path]);
	expect([code, out]).toEqual([0, expect.stringContaining("opens on 1 February 2027, 09:00 (UTC+01:00)")]);
});

const readSample = (version: number): Course =>
	readCourse(readFileSync(courseFixture.replace("format-1", `format-${version}`), "utf8"), "course");

/** Publishes the quiz with these options, on a computer that has only reopened `parent`. */
function publishElsewhere(parent: Course, options: readonly string[], title = parent.title): Course {
	const colleague = new CourseAuthor(folder.file(`colleague-${++studentCount}`));
	colleague.plans.reopen(readCourse(courseJson(parent), "course"));
	colleague.plans.edit(parent.id, { kind: "rename", title });
	colleague.addLesson("quiz", quizWith(...options));
	return colleague.publish({ isConfirmed: true });
}

test("any two editions of a family tree compare as their places in it say", () => {
	author.addLesson("quiz", quizLesson);
	const editions = new Map([["", author.publish()]]);
	// A name is the path from the first edition. "aaa" and "baa" differ only in their history.
	for (const name of ["a", "b", "aa", "ab", "ba", "aaa", "baa"]) {
		const options = [name.length === 3 ? "last" : name, "three"];
		editions.set(name, publishElsewhere(editions.get(name.slice(0, -1))!, options));
	}
	for (const [name, course] of editions) {
		expect([course.edition, course.ancestors !== undefined]).toEqual([name.length + 1, name.length > 1]);
		for (const [otherName, other] of editions) {
			const related = name.startsWith(otherName) ? "newer" : otherName.startsWith(name) ? "older" : "diverged";
			const expected = name === otherName ? "same" : related;
			expect(compareEditions(course, { to: other }), `${name} to ${otherName}`).toBe(expected);
		}
	}
});

test("editions without ancestors compare by number, and stay the same edition while unchanged", () => {
	const [fourth, fifth] = [4, 5].map((edition) => ({ ...readSample(2), edition })) as [Course, Course];
	const sixth = publishElsewhere(fifth, ["one", "three"]);
	const relations = [fourth, fifth, { ...fifth, title: "Other" }].map((to) => compareEditions(sixth, { to }));
	expect([compareEditions(fifth, { to: fourth }), ...relations]).toEqual(["newer", "newer", "newer", "diverged"]);
	for (const course of [fifth, sixth]) {
		author.plans.reopen(course);
		expect(author.publish()).toEqual(course);
	}
});

test("reopening a diverged file keeps the items selected here, and never lowers the edition", () => {
	author.addLesson("quiz", quizLesson);
	const second = publishElsewhere(author.publish(), ["one", "three"]);
	const third = publishElsewhere(second, ["four", "three"]);
	author.add("lab", "ping");
	const own = author.publish();
	expect(author.plans.reopen(third).relation).toBe("diverged");
	expect(author.plans.reopen(own).relation).toBe("older");
	expect(author.publish()).toMatchObject({ edition: 4, items: [{ id: "quiz" }, { id: "ping" }] });
});

test("an answer keeps its option or is asked again in a diverged edition, and never becomes another option", () => {
	author.addLesson("quiz", quizLesson);
	const first = author.publish();
	const reworded = publishElsewhere(first, ["2", "three"]);
	const other = publishElsewhere(publishElsewhere(first, ["one", "two", "three"]), ["four", "one", "two", "three"]);
	const shownIn = (log: ActionLog) => [first, reworded, other].map((each) => shownAnswer(installedQuiz(each), log));
	expect(shownIn(firstOptionByPosition)).toEqual(["two", "2", "two"]);
	expect(shownIn(firstOptionOf(installedQuiz(first)))).toEqual(["two", "2", "two"]);
	expect(shownIn(firstOptionOf(installedQuiz(reworded)))).toEqual(["asked again", "2", "asked again"]);
	expect(shownIn(firstOptionOf(installedQuiz(other)))).toEqual(["asked again", "asked again", "four"]);
});

test("a renamed course keeps its manifest on every computer", () => {
	const manifestOf = (course: Course) => unzipSync(scormPackage(course, new Uint8Array()))["imsmanifest.xml"];
	const released = readSample(1);
	const second = publishElsewhere(released, ["two", "three"], "Networks II");
	const third = publishElsewhere(second, ["two", "three"], "Networks III");
	const restored = publishElsewhere(third, ["two", "three"], released.title);
	for (const course of [second, third, restored]) expect(manifestOf(course)).toEqual(manifestOf(released));
	expect([second.version, third.title, restored.firstTitle]).toEqual([6, "Networks III", undefined]);
});

test("the sample of format 3 descends from that of format 2, and from no other edition of that number", () => {
	const [second, third] = [readSample(2), readSample(3)];
	expect(third).toMatchObject({ version: 3, firstTitle: second.title });
	expect([second, { ...second, title: "Other" }].map((to) => compareEditions(third, { to }))).toEqual([
		"newer",
		"diverged",
	]);
});
