// Also runs under Wine.
/** Runs the example of docs/reference/exercises.md, as a teacher would save it. */

import { readFileSync, writeFileSync } from "node:fs";
import { afterAll, expect, test } from "vitest";
import { testInline } from "../../../src/engine/program-test/inline-test.ts";
import { readLabFile } from "../../../src/main/catalog/lab-catalog.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { readExercise } from "../../../src/main/teaching/lesson-catalog/lesson-exercise.ts";
import type { TestVerdict } from "../../../src/shared/batch/test-verdict.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const page = readFileSync(new URL("../../../docs/reference/exercises.md", import.meta.url), "utf8").replaceAll(
	"\r\n",
	"\n",
);
const [lesson = "", starter = "", judge = "", lab = "", solution = ""] = [
	...page.matchAll(/^```\w+\n(.*?)^```$/gms),
].map(([, block]) => block);

const folder = new TempFolder();
afterAll(() => folder.remove());

function save(program: string): void {
	for (const [name, text] of Object.entries({
		"lesson.md": lesson,
		"tickets.js": program,
		"judge.js": judge,
		"lab.yaml": lab,
	}))
		writeFileSync(folder.file(name), text);
}

function verdictOf(program: string): TestVerdict {
	save(program);
	return testInline(engineContext, readLabFile(folder.file("lab.yaml"), "lab.yaml"), { seeds: 10 });
}

test("the lesson is an exercise with its starter code", () => {
	save(starter);
	expect(readExercise(folder.file("lesson.md"), folder.file("library"))).toMatchObject({
		title: "Unique tickets",
		file: "tickets.js",
		starter,
	});
});

test("the solution passes", () => {
	expect(verdictOf(solution).status).toBe("passed");
});

test.each([
	["the starter code", starter],
	["the solution without its sync", solution.replace("await node.disk.sync();", "")],
])("%s fails after a crash, with the judge's explanation", (_, program) => {
	expect(verdictOf(program)).toMatchObject({
		status: "failed",
		explanation: expect.stringMatching(/ticket \d+ was given at \d+ ms and at \d+ ms/),
		commands: expect.arrayContaining([expect.stringMatching(/(crash|restart) server/)]),
	});
});

test("a program that never answers fails", () => {
	const silent = `export default (node) => node.on("take", () => new Promise(() => {}));`;
	expect(verdictOf(silent)).toMatchObject({
		status: "failed",
		explanation: expect.stringContaining("the server gave no ticket"),
	});
});
