/** The command line exchanges backups with the window's folder. backup-7.key.json is a sample of marks format 7. */
import { readFileSync, statSync } from "node:fs";
import { unzipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { readBackup } from "../../../src/teaching/marking/merge/backup.ts";
import { runCli } from "../../support/hosts/command-line.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { Marker } from "../../support/teaching/marker.ts";
import { Course } from "./course.ts";
import { criteriaHandIns, criteriaKey } from "./criteria-course.ts";

const why = "one-link/why";

const correct = (course: Course, key: string, ...options: readonly string[]) =>
	runCli(["assignment", "correct", course.file(key), "--library", course.file("library"), ...options]);

test("a backup from the window starts the marking, is merged after a confirmation, and goes back", async () => {
	const course = new Course(criteriaHandIns);
	const lecturer = new Marker(course.file("window"), criteriaKey);
	lecturer.receive(criteriaHandIns);
	await lecturer.give("Student 1", why, { points: 2 });
	course.write("key.json", lecturer.save());
	await course.mark();
	expect(course.columns(["points"])).toEqual(["6", "4", "4"]);

	course.editTexts(({ name }): Record<string, string> => (name === "Student 2" ? { points: "1" } : {}));
	await lecturer.give("Student 2", why, { points: 0.5 });
	await lecturer.give("Student 3", why, { points: 1.5 });
	const join = ["--join", course.write("lecturer.json", lecturer.save())];
	const refused = await correct(course, "key.json", ...join);
	expect(refused.code).not.toBe(0);
	expect(refused.out).toMatch(/CONFLICT 1 Student 2.*yours \(stays\): 1 point.*CHANGES Student 3: 4 -> 5.5 points/s);
	expect((await correct(course, "key.json", ...join, "--take", "2", "--yes")).code).not.toBe(0);
	await correct(course, "key.json", ...join, "--take", "1", "--yes");
	await course.mark();
	expect(course.columns(["points"])).toEqual(["6", "4.5", "5.5"]);

	await correct(course, "key.json", "--undo-join");
	await course.mark();
	expect(course.columns(["points"])).toEqual(["6", "5", "4"]);

	await correct(course, "key.json", "one-link/who", "--points", "3");
	const saved = await correct(course, "key.json", "--backup", course.file("mine.json"));
	expect(saved.out).toContain("Keep it private");
	if (process.platform !== "win32") expect(statSync(course.file("mine.json")).mode & 0o077).toBe(0);
	await lecturer.merge(course.read("mine.json"), "theirs");
	expect(await lecturer.totals()).toEqual([7, 6, 6.5]);
});

test("a key of another assignment is neither joined nor replaced", async () => {
	const course = new Course();
	const other = course.write("other.json", JSON.stringify(await makeTestAssignment({ seeds: 1 })));
	const before = [course.read("key.json"), course.read("other.json")];
	for (const option of ["--join", "--backup"]) expect((await correct(course, "key.json", option, other)).code).toBe(2);
	expect([course.read("key.json"), course.read("other.json")]).toEqual(before);
});

const readFixture = (name: string): Buffer => readFileSync(new URL(`../../fixtures/marking/${name}`, import.meta.url));

function unpack(format: number): Course {
	const course = new Course();
	for (const [path, content] of Object.entries(unzipSync(readFixture(`format-${format}.zip`))))
		course.write(path, content);
	return course;
}

async function markElsewhere(source: Course, backup: string | Uint8Array): Promise<readonly string[]> {
	const course = new Course();
	await source.mark({ key: course.write("backup.json", backup), out: "elsewhere.csv" });
	return source.columns(["name", "points", "status"], "elsewhere.csv");
}

test.each([2, 3, 4, 5, 6])("the backup of marks in format %s gives the same points elsewhere", async (format) => {
	const course = unpack(format);
	await course.mark({ key: course.file("quiz.key.json") });
	await correct(course, "quiz.key.json", "--backup", course.file("backup.json"));
	expect(await markElsewhere(course, course.read("backup.json"))).toEqual(course.columns(["name", "points", "status"]));
});

test("the sample of marks format 7 has the points of the class that it was saved from", async () => {
	const course = unpack(6);
	const backup = readFixture("backup-7.key.json");
	expect(readBackup(backup.toString(), "sample").key).toEqual(JSON.parse(course.read("quiz.key.json")));
	expect(await markElsewhere(course, backup)).toEqual(course.columns(["name", "points", "status"]));
});
