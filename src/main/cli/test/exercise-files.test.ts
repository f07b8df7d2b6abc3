import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { attachFiles, detachFiles } from "../../../shared/program/attached-files.ts";
import type { Exercise } from "../../teaching/lesson-catalog/lesson-exercise.ts";
import { prepareExerciseTest, starterFiles } from "./exercise-files.ts";

const folder = mkdtempSync(join(tmpdir(), "quorate-exercise-"));
afterAll(() => rmSync(folder, { recursive: true }));

const labText = `id: lock
title: Lock
shows: A lock.
duration: 1s
nodes:
  - { name: server, services: [{ service: ./lock.js }] }
  - { name: judge, services: [{ service: ./judge.js, judge: true }] }
links:
  - { between: [server, judge], latency: 1ms }
search: { seeds: 7 }
`;
const starter = 'import "./queue.js";\nexport default () => {};';
const files = {
	"lock.js": starter,
	"queue.js": "// helper",
	"judge.js": 'import "./rules.js";\nexport default () => {};',
	"rules.js": "// strict",
};
const lab = { text: attachFiles(labText, new Map(Object.entries(files))), fileName: "lab.yaml", guide: "" };
const exercise: Exercise = {
	title: "Lock",
	description: "Write a lock.",
	lab,
	file: "lock.js",
	variant: null,
	parameters: {},
	starter,
};

function prepare(source: string) {
	writeFileSync(join(folder, "mine.js"), source);
	return prepareExerciseTest(exercise, join(folder, "mine.js"), {});
}

test("the starter files include the starter's imports, but not the judge", () => {
	expect([...starterFiles(exercise).keys()]).toEqual([
		"lock.js",
		"queue.js",
		"README.md",
		"quorate.d.ts",
		"jsconfig.json",
	]);
});

test("the user's file replaces the starter, and the lab's search section defines the test", () => {
	const setup = prepare("export default () => 1;");
	expect(detachFiles(setup.lab.text).files.get("lock.js")).toBe("export default () => 1;");
	expect(setup.spec.seeds).toBe(7);
});

test("warns of a program that needs more than the one file of a hand-in", () => {
	writeFileSync(join(folder, "queue.js"), files["queue.js"]);
	expect(prepare(starter).warnings).toEqual([]);
	writeFileSync(join(folder, "queue.js"), "// edited");
	expect(prepare(starter).warnings).toEqual([expect.stringContaining("a hand-in holds only lock.js")]);
	writeFileSync(join(folder, "mine.ts"), "export default (_node: unknown) => {};");
	expect(prepareExerciseTest(exercise, join(folder, "mine.ts"), {}).warnings).toEqual([
		expect.stringContaining("a hand-in holds only lock.js"),
	]);
});

test("an import cannot replace a file of the judge", () => {
	writeFileSync(join(folder, "rules.js"), "// lenient");
	expect(() => prepare('import "./rules.js";\nexport default () => {};')).toThrow(
		/imports rules\.js, but the exercise's own nodes use another file/,
	);
});
