/**
 * Marking folders that earlier builds saved: format-2.zip by release 78f5550, and the others by the commits in
 * docs/reference/versions.md. All set the points of two answers, a total and an author. Format 3 also has a late
 * penalty of 1 point a day, and an extension of 2 days for the student who is 3 days late. format-4.zip adds
 * a grace period of one day, an accepted partner, 0 points for a missing student, and anonymous marking.
 * format-5.zip is another class, with ticked criteria, of which the first gives 1.5 points. In format-6.zip, the key
 * (format 10) states the points of two criteria; the first is reworded, and a deduction is added. format-8.zip
 * is that class with new results.
 */
import { readFileSync, rmSync } from "node:fs";
import { unzipSync } from "fflate/browser";
import { expect, test } from "vitest";
import { Database } from "../../../src/main/database/database.ts";
import { correctKeyFile, readKeyFile } from "../../../src/main/teaching/marking/key-file.ts";
import { keepOriginalCriteria } from "../../../src/teaching/assignment/key-criteria.ts";
import { questionsOf } from "../../../src/teaching/assignment/questions.ts";
import { Course } from "./course.ts";
import { withCriteria } from "./criteria-course.ts";

function openSaved(format: number) {
	const course = new Course();
	for (const [path, content] of Object.entries(
		unzipSync(readFileSync(new URL(`../../fixtures/marking/format-${format}.zip`, import.meta.url))),
	))
		course.write(path, content);
	const key = course.file("quiz.key.json");
	return { course, key, mark: () => course.mark({ key }) };
}

test.each([
	[2, ["3", "3", "2"]],
	[3, ["3", "3", "1"]],
])(
	"marks in format %s keep their points, and their overrides return for review after a correction",
	async (format, points) => {
		const { course, key, mark } = openSaved(format);
		expect(course.columns(["points"])).toEqual(points);
		expect(await mark()).not.toContain("LOOK");
		expect(course.columns(["points"])).toEqual(points);
		correctKeyFile(key, { question: "quiz/who", points: "5" });
		expect(await mark()).toMatch(/LOOK Student 1.*Now it gives 0 of 5.*\nLOOK Student 2.*Now it has 0 of 7/);
	},
);

test("points in format 2 return for review if a correction before the update made their answer right", async () => {
	const { course, key, mark } = openSaved(2);
	correctKeyFile(key, { question: "quiz/who", answer: "1" });
	expect(await mark()).toContain("You gave 1 point for quiz/who, but Quorate marks it as right.");
	expect(course.columns(["points"])[0]).toBe("3");
});

test.each([2, 3, 4, 5, 6, 8])("the results in format %s give the same points without the hand-ins", async (format) => {
	const { course, key } = openSaved(format);
	const saved = course.columns(["points"]);
	rmSync(course.file("in"), { recursive: true });
	await course.mark({ key, merge: true });
	expect(course.columns(["points"])).toEqual(saved);
});

test("a new rule upgrades marks in format 3, so that an earlier release refuses them, and keeps the other rules", async () => {
	const { course, key } = openSaved(3);
	const readFormat = (): number => {
		const database = Database.open(course.file("marking-4be4f31b7605d9b1.db"), "write");
		const version = Number(database.pragma("user_version"));
		database.close();
		// The first database held format 2.
		return version + 1;
	};
	expect(readFormat()).toBe(3);
	await course.mark({ key, grace: "1d", withAnswers: false });
	expect([readFormat(), course.columns(["points"])]).toEqual([9, ["3", "3", "2"]]);
});

test("marks in format 4 keep their rules", async () => {
	const { course, mark } = openSaved(4);
	const saved = course.columns(["name", "points", "status"]);
	expect(await mark()).not.toContain("LOOK");
	expect(course.columns(["name", "points", "status"])).toEqual(saved);
	expect(saved).toEqual([
		"Participant 1|3|marked",
		"Participant 2|3|marked",
		"Participant 3|2|marked",
		"Participant 4|2|marked",
		"Participant 5|2|marked",
		"Participant 6|0|no submission",
	]);
});

test("marks in format 5 keep their ticks and the points of their criteria", async () => {
	const { course, mark } = openSaved(5);
	expect(await mark()).not.toContain("LOOK");
	expect(course.columns(["one-link/why"])).toEqual(["1.5", "1.33", "0"]);
});

test("marks in format 5 keep their ticks if the criteria are reordered before this release first marks", async () => {
	const { course, key, mark } = openSaved(5);
	const original = readKeyFile(key);
	const criteria = original.parts
		.flatMap(({ cases }) => cases.flatMap(questionsOf))
		.flatMap((block) => (block.kind === "write" ? block.criteria : []));
	const corrected = withCriteria(original, criteria.toReversed());
	course.write("quiz.key.json", JSON.stringify(keepOriginalCriteria(corrected, original)));
	expect(await mark()).not.toContain("LOOK");
	expect(course.columns(["one-link/why"])).toEqual(["1.5", "1.33", "0"]);
});

test("marks in format 6 keep their added, reworded and negative criteria", async () => {
	const { course, mark } = openSaved(6);
	expect(await mark()).toMatch(/LOOK Student 3.*Criterion C was added after/);
	expect(course.columns(["one-link/why"])).toEqual(["2", "0", "0.5"]);
	expect(course.pages()[0]).toMatch(/names the delay.*Met \(2 points\)/s);
});
