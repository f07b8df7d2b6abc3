/** An exercise in two languages on the command line, and the marks of saved hand-ins with Python. */

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { checkExercises } from "../../../src/engine/program-test/program-tests.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { AnswerSheet } from "../../../src/main/teaching/assignment/answer-sheet.ts";
import { openHandIn } from "../../../src/main/teaching/assignment/hand-in-file.ts";
import { WorkPool } from "../../../src/main/teaching/assignment/work-pool.ts";
import { applyAnswerSheet } from "../../../src/main/teaching/assignment/work-through.ts";
import {
	createPlanCache,
	parseWithLabs,
	readLessonText,
} from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { ClassMarking } from "../../../src/main/teaching/marking/class-marking.ts";
import { saveFailingRun } from "../../../src/main/teaching/marking/program-marks.ts";
import { readAssignment, readKey } from "../../../src/teaching/assignment/assignment.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { CliProcess, type CliResult } from "../../support/hosts/cli-process.ts";
import { pythonCounterCode, twoLanguageFiles, writeExercise } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const pool = new WorkPool({ threads: 1 });
afterAll(async () => {
	await pool.close();
	folder.remove();
});
const quorate = (...args: readonly string[]): Promise<CliResult> =>
	new CliProcess(args, { cwd: folder.path, env: { HOME: folder.path } }).finished;

const fixtures = join(import.meta.dirname, "../../fixtures/assignments/format-7");
const readFixture = (name: string): string => readFileSync(join(fixtures, name), "utf8");
const key = readKey(readFixture("rising-numbers.key.json"), "key");
writeExercise(folder.path, twoLanguageFiles);

test("saved hand-ins get the marks of the program in the chosen language, also from the cache", async () => {
	expect(readAssignment(readFixture("rising-numbers.assignment.json"), "assignment")).toEqual(key.assignment);
	const mark = async (markingPool: Pick<WorkPool, "run" | "threads">) => {
		const marking = new ClassMarking(key, { folder: folder.file("marks"), database: folder.file("marks.db") });
		const onBug = (error: unknown) => expect.unreachable(String(error));
		await marking.mark(fixtures, { pool: markingPool, onProgress: () => {}, onBug });
		return marking.records().results.toSorted((a, b) => a.student.name.localeCompare(b.student.name));
	};
	const results = await mark(pool);
	expect(results).toMatchObject([
		{ flags: [], questions: [{ language: "python", answer: pythonCounterCode.forgetful, points: 0.5 }] },
		{ flags: [], questions: [{ language: "python", answer: pythonCounterCode.solution, points: 2 }] },
	]);
	expect(await mark({ threads: 1, run: () => expect.unreachable("a hand-in was marked again") })).toEqual(results);

	await saveFailingRun(folder.file("failure.quorate"), key, { result: results[0], question: "rising/counter" });
	expect(await quorate("verify", "failure.quorate")).toMatchObject({ code: 0 });
}, 60_000);

test("a student gets the Python starter code, tests a program and hands it in", async () => {
	expect(await quorate("exercise", "rising/lesson.md", "work", "--language", "python")).toMatchObject({ code: 0 });
	expect(readdirSync(folder.file("work")).sort()).toEqual(["README.md", "counter.py", "quorate.pyi"]);
	expect(readFileSync(folder.file("work/counter.py"), "utf8")).toBe(pythonCounterCode.starter);

	writeFileSync(folder.file("mine.py"), pythonCounterCode.solution);
	expect(await quorate("test", "mine.py", "--exercise", "rising/lesson.md")).toMatchObject({ code: 0 });

	writeFileSync(folder.file("answers.yaml"), "rising:\n  counter: ./mine.py\n");
	const assignment = join(fixtures, "rising-numbers.assignment.json");
	await quorate("assignment", "work", assignment, "--name", "A", "--answers", "answers.yaml", "--out", "in");
	const { session, handIn } = openHandIn(folder.file("in/Rising numbers - A.quorate"));
	session?.close();
	const code = { kind: "code", block: "counter", text: pythonCounterCode.solution, language: "python" };
	expect(handIn).toMatchObject({ lessons: [{ log: expect.arrayContaining([code]) }] });
}, 60_000);

test("an assignment of an earlier release takes no Python", () => {
	const path = join(fixtures, "../format-5");
	const name = readdirSync(path).find((file) => file.endsWith(".assignment.json")) ?? "";
	const cases = assignCases(readAssignment(readFileSync(join(path, name), "utf8"), name), { name: "A", number: "" });
	writeFileSync(folder.file("old.py"), pythonCounterCode.solution);
	writeFileSync(folder.file("old.yaml"), `${cases[0]?.lesson.id}:\n  counter: ./old.py\n`);
	const sheet = AnswerSheet.read(folder.file("old.yaml"));
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	expect(() => applyAnswerSheet({ cases, sheet, simulator, print: () => {} })).toThrow("only JavaScript, not Python");
});

test("a lesson's check reports Python starter code that earns points, and a Python solution that fails", () => {
	const path = writeExercise(folder.file("swapped"), {
		...twoLanguageFiles,
		"counter.py": pythonCounterCode.forgetful,
		"solution.py": pythonCounterCode.broken,
	});
	const parsed = parseWithLabs(readLessonText(path));
	expect(checkExercises(engineContext, parsed).map(({ message }) => message)).toEqual([
		expect.stringContaining("the starter code counter.py earns the level no-faults"),
		expect.stringMatching(/the solution solution.py does not pass.*IndentationError/),
	]);
	expect(checkExercises(engineContext, parsed, undefined, ["javascript"])).toEqual([]);
}, 60_000);
