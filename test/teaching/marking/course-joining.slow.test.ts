/** A marked assignment that joins a course takes over its late rule, but only once the teacher has seen the effect. */
import { afterEach, beforeEach, expect, test } from "vitest";
import type { ClassEffect } from "../../../src/contract/term-calls.ts";
import { editClass } from "../../../src/main/teaching/course/course-classes.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { deriveClassResults } from "../../../src/teaching/marking/class-results.ts";
import { createHandIn, makeTestAssignment } from "../../support/teaching/assignment.ts";
import { CourseAuthor } from "../../support/teaching/course.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { pool } from "./course.ts";

const key = await makeTestAssignment({ title: "Week 1", seeds: 1 });
const item = { kind: "assignment", id: key.assignment.id, title: "Week 1" } as const;

let scratch: TempFolder;
let author: CourseAuthor;
let folder: MarkingFolder;

beforeEach(async () => {
	scratch = new TempFolder();
	author = new CourseAuthor(scratch.file("library"));
	folder = MarkingFolder.in(author.library, item.id);
	folder.open(key);
	const path = createHandIn({ folder: scratch.path, key, student: { name: "Ben Okoro", number: "41002" } });
	await folder.add(path, { name: "okoroben_LATE_7_9_work.quorate", download: "canvas" });
	await folder.mark({ pool, onProgress: () => {}, onBug: (error) => expect.unreachable(String(error)) });
});
afterEach(() => scratch.remove());

function setPenalty(amount: number): void {
	const lateRule = { latePenalty: { amount, unit: "points", per: "handIn" }, graceMinutes: 0 } as const;
	editClass(author.library, author.plans.plan(author.course), { lateRule });
}

const storedState = () => ({
	items: author.plans.plan(author.course).items.length,
	points: deriveClassResults(folder.load().records()).students[0]?.points,
});

function colleaguesCourse() {
	const colleague = new CourseAuthor(scratch.file("colleague"));
	colleague.addAssignment(key.assignment);
	return colleague.publish();
}

type Join = (confirmed?: readonly ClassEffect[]) => { readonly effects?: readonly ClassEffect[] | undefined };

test.each<[string, Join]>([
	["ticking an assignment", (confirmed) => author.plans.edit(author.course, { kind: "add", item }, confirmed)],
	["opening a course file", (confirmed) => author.plans.reopen(colleaguesCourse(), confirmed)],
])("%s changes no points until exactly those changes are confirmed", (_, join) => {
	setPenalty(1);
	const outdated = join().effects;
	expect(outdated).toMatchObject([{ changes: [{ student: "Ben Okoro", before: 4, after: 3 }] }]);
	expect(storedState()).toEqual({ items: 0, points: 4 });

	setPenalty(2);
	const current = join(outdated).effects;
	expect(current).toMatchObject([{ changes: [{ before: 4, after: 2 }] }]);
	expect(storedState()).toEqual({ items: 0, points: 4 });

	expect(join(current).effects).toBeUndefined();
	expect(storedState()).toEqual({ items: 1, points: 2 });
});
