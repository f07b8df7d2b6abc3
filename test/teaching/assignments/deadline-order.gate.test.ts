// Also runs under Wine.
/** A changed deadline makes no new edition, yet a student who opens an older file must keep it. */
import { readFileSync, writeFileSync } from "node:fs";
import { afterEach, beforeAll, beforeEach, expect, test, vi } from "vitest";
import { readStoredAssignment, storeAssignment } from "../../../src/main/lab-service/progress/stored-assignments.ts";
import { correctKeyFile, readKeyFile, restorePreviousKey } from "../../../src/main/teaching/marking/key-file.ts";
import { planCombinedLessons } from "../../../src/main/teaching/marking/merge-lessons.ts";
import { type Assignment, type AssignmentKey, readAssignment } from "../../../src/teaching/assignment/assignment.ts";
import { mergeKeys } from "../../../src/teaching/marking/merge/merge-keys.ts";
import { differenceId } from "../../../src/teaching/marking/merge/merge-review.ts";
import { makeTestAssignment, pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { plan } from "../../support/teaching/corrections.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const [early, late] = ["2030-01-01T12:00+00:00", "2030-02-01T12:00+00:00"];

let first: AssignmentKey;
let folder: TempFolder;
beforeAll(async () => {
	first = await makeTestAssignment({ seeds: 1 });
});
beforeEach(() => {
	folder = new TempFolder();
});
afterEach(() => {
	vi.restoreAllMocks();
	folder.remove();
});

function reschedule(key: AssignmentKey, deadline: string | null, nowMs: number): AssignmentKey {
	vi.spyOn(Date, "now").mockReturnValue(nowMs);
	writeFileSync(folder.file("key.json"), JSON.stringify(key));
	correctKeyFile(folder.file("key.json"), { deadline });
	return readKeyFile(folder.file("key.json"));
}

/** The student's deadline after each of the files. */
const openInTurn = (...files: readonly { readonly assignment: Assignment }[]): readonly (string | undefined)[] =>
	files.map(({ assignment }) => {
		storeAssignment(folder.path, assignment);
		return readStoredAssignment(folder.path, assignment.id)?.deadline;
	});

test.each([
	["extended", late],
	["removed", null],
])("a deadline that is %s survives the older files, even if the teacher's clock went back", (_, deadline) => {
	const second = reschedule(first, early, 2_000);
	const third = reschedule(second, deadline, 1_000);
	const last = deadline ?? undefined;
	expect(openInTurn(second, first, third, second, first)).toEqual([early, early, last, last, last]);
});

test("a deadline from the list of corrections survives the older file", async () => {
	const corrected = await plan(first, pingLesson, { deadline: late }).verify(trustingTester);
	expect(openInTurn(corrected, first)).toEqual([late, late]);
});

test("setting the same deadline again changes nothing", () => {
	const second = reschedule(first, early, 1_000);
	expect(reschedule(second, early, 2_000)).toEqual(second);
});

test("a change that the teacher undoes is replaced by the next file", () => {
	const mistaken = reschedule(reschedule(first, late, 1_000), early, 2_000);
	restorePreviousKey(folder.file("key.json"));
	expect(openInTurn(mistaken, readKeyFile(folder.file("key.json")), mistaken)).toEqual([early, late, late]);
});

test.each([
	["mine", early],
	["theirs", late],
] as const)("a merge that chooses the deadline %s replaces the files of both computers", async (side, deadline) => {
	const [mine, theirs] = [reschedule(first, early, 1_000), reschedule(first, late, 2_000)];
	const choices = { [differenceId("deadline")]: side };
	const { key } = await mergeKeys({ mine, theirs, backups: [] }, choices, planCombinedLessons);
	expect(openInTurn(mine, theirs, key, mine, theirs)).toEqual([early, late, deadline, deadline, deadline]);
});

test("a stored assignment of format 14 keeps its changed deadline", () => {
	const sample = readFileSync("test/fixtures/assignments/format-14/one-link.assignment.json", "utf8");
	const assignment = readAssignment(sample, "sample");
	const { rescheduledMs: _, ...original } = { ...assignment, deadline: early };
	expect(assignment).toMatchObject({ version: 14, isSearchOff: true });
	expect(openInTurn({ assignment }, { assignment: original })).toEqual([late, late]);
});
