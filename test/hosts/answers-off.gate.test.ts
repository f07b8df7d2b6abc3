/**
 * With `QUORATE_ANSWERS=off`, the lab service and the command line reject the teacher's tools, which would reveal
 * lesson answers.
 */
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { noChoices } from "../../src/teaching/assignment/correction/correction.ts";
import { lessonFormats } from "../../src/teaching/lesson/lesson-formats.ts";
import { runCli } from "../support/hosts/command-line.ts";
import { type TestLab, testLab } from "../support/hosts/lab-window.ts";

const lesson = "split-brain";
let lab: TestLab;

beforeEach(() => {
	vi.stubEnv("QUORATE_ANSWERS", "off");
	lab = testLab();
});

afterEach(async () => {
	vi.unstubAllEnvs();
	await lab.close();
});

test("with answers off, the lab service rejects exports, keys and marking, but still serves lessons", async () => {
	const client = lab.connectClient();
	expect((await client.welcome).areAnswersOff).toBe(true);
	const rejection = { code: "not-here", message: expect.stringContaining("turned off") };
	for (const format of lessonFormats)
		await expect(client.call("lessons.export", { lesson, language: "en", format })).rejects.toMatchObject(rejection);
	const lessons = [{ lesson, text: null, questions: [] }];
	await expect(client.call("assignments.make", { title: "Key", lessons, seeds: 1, points: {} })).rejects.toMatchObject(
		rejection,
	);
	const correction = { assignment: "0".repeat(16), lessons, skipped: [], choices: noChoices };
	await expect(client.call("assignments.reviewCorrection", correction)).rejects.toMatchObject(rejection);
	await expect(client.call("coursePlans.list", {})).rejects.toMatchObject(rejection);
	await expect(client.call("teaching.list", {})).rejects.toMatchObject(rejection);
	await expect(client.call("editor.readTask", { lesson })).rejects.toMatchObject(rejection);
	expect((await client.call("lessons.read", { lesson, language: "en" })).lesson.id).toBe(lesson);
});

test.each([
	`lessons ${lesson}`,
	"lessons --format page",
	`assignment new ${lesson}`,
	"course a.course.json --page a.html --with-answers",
	"mark . --key key.json --out marks.csv",
])("with answers off, quorate %s is rejected", async (line) => {
	expect(await runCli(line.split(" "))).toMatchObject({
		code: 2,
		out: "",
		err: expect.stringContaining("turned off"),
	});
});

test("with answers off, quorate lessons still lists the lessons", async () => {
	expect(await runCli(["lessons"])).toMatchObject({ code: 0, out: expect.stringContaining(lesson) });
});
