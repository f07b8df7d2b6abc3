// Also runs under Wine.
/** Saved work refers to a lesson by its id, so moving the lesson on the path changes none of it. */
import { expect, test } from "vitest";
import { listLessons } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { shuffleSalt } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { lessonsInCourse } from "../../../src/renderer/features/start/state/course-path.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { courseJson } from "../../../src/teaching/course/course.ts";
import { layoutOf } from "../../../src/teaching/lesson/editions/layout.ts";
import { inlineTester, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { mark, Pupil, plan } from "../../support/teaching/corrections.ts";
import { CourseAuthor, quizLesson } from "../../support/teaching/course.ts";
import { pathLessonIds } from "../../support/teaching/lesson-ids.ts";
import { temporaryFolder } from "../progress/fixtures.ts";

const quizAt = (number: number): string =>
	quizLesson.replace("lab: ping", `lab: ping\nnumber: ${number}\nchapter: Chapter ${number}`);

test("the stamps of progress and the order of options do not depend on a lesson's number or chapter", () => {
	for (const id of pathLessonIds()) {
		const { lesson } = readCachedLesson(id);
		const moved = { ...lesson, number: 99, chapter: "Elsewhere" };
		const [salt, movedSalt] = [lesson, moved].map((each) =>
			shuffleSalt({ lesson: each, seed: 1, isAssigned: false }, "q"),
		);
		expect([layoutOf(moved), movedSalt], id).toEqual([layoutOf(lesson), salt]);
	}
});

test("correcting an assignment with a renumbered lesson keeps each student's seed and marks", async () => {
	const key = await makeTestAssignment({ lesson: quizAt(30), seeds: 8 });
	const pupil = new Pupil("student", key);
	pupil.answer("majority", ["three"]);
	const handIn = pupil.handIn(temporaryFolder());

	const correction = plan(key, quizAt(16));
	expect(correction.review.affectsWork).toBe(false);
	const corrected = await correction.verify(inlineTester);
	const seedsOf = ({ assignment }: typeof key): readonly number[] =>
		[..."abcdefgh"].flatMap((name) => assignCases(assignment, { name, number: "" }).map(({ seed }) => seed));
	expect(seedsOf(corrected)).toEqual(seedsOf(key));
	expect(mark(handIn, corrected)).toMatchObject({ flags: [], questions: [{ points: 2 }] });
});

test("a course stores only the ids of built-in lessons, and keeps the teacher's order", () => {
	const author = new CourseAuthor(temporaryFolder());
	const ids = ["raft", "remote-calls", "exercise-at-most-once", "gossip"];
	for (const id of ids) author.add("lesson", id);
	const course = author.publish();
	expect(courseJson(course)).not.toMatch(/"(number|chapter|follows)"/);
	expect(lessonsInCourse({ ...course, lessons: [] }, listLessons("en").lessons).map(({ id }) => id)).toEqual(ids);
});
