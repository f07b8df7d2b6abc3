/** An assignment with a program, on the command line: making it, handing in files, and marking them in the sandbox. */

import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { afterAll, beforeAll, expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { AnswerSheet } from "../../../src/main/teaching/assignment/answer-sheet.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { saveHandIn } from "../../../src/main/teaching/assignment/save-hand-in.ts";
import { WorkPool } from "../../../src/main/teaching/assignment/work-pool.ts";
import { createPlanCache, readLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { ClassMarking, type MarkOptions } from "../../../src/main/teaching/marking/class-marking.ts";
import { ProgramMarker, saveFailingRun } from "../../../src/main/teaching/marking/program-marks.ts";
import { QuorateError } from "../../../src/shared/errors.ts";
import { type AssignmentKey, readKey } from "../../../src/teaching/assignment/assignment.ts";
import type { MarkedHandIn } from "../../../src/teaching/assignment/marked-hand-in.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import { codeDigest } from "../../../src/teaching/lesson/exercise.ts";
import { lessonLimits } from "../../../src/teaching/lesson/lesson.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { CliProcess, type CliResult } from "../../support/hosts/cli-process.ts";
import {
	inlineTester,
	lessonWithoutTask,
	makeTestAssignment,
	withoutSources,
} from "../../support/teaching/assignment.ts";
import { counterCode, writeExercise } from "../../support/teaching/exercise.ts";
import { TempFolder } from "../../support/temp-folder.ts";

const folder = new TempFolder();
const handIns = new TempFolder();
const pool = new WorkPool({ threads: 2 });
const simulator = new LessonSimulator(engineContext, createPlanCache());
const quorate = (...args: readonly string[]): Promise<CliResult> =>
	new CliProcess(args, { cwd: folder.path, env: { HOME: folder.path } }).finished;
let key: AssignmentKey;

const codeByStudent = {
	Right: counterCode.solution,
	Twin: counterCode.solution,
	Long: counterCode.solution.padEnd(lessonLimits.codeChars, "/"),
	Forgetful: `// <script>\n${counterCode.forgetful}`,
	Looping: counterCode.looping,
	Flooding: counterCode.flooding,
	Nested: counterCode.nested,
	Broken: counterCode.broken,
	Judge: counterCode.starter.replace("() => {}", "() => node.judge.pass()"),
	Host: `import "node:child_process";\n${counterCode.solution}`,
	Unchanged: counterCode.starter,
} as const;

beforeAll(async () => {
	writeExercise(folder.path);
	expect(await quorate("assignment", "new", "rising/lesson.md", "--seeds", "2", "--out", ".")).toMatchObject({
		code: 0,
	});
	// The key's own seeds are random.
	key = { ...readKey(readFileSync(folder.file("rising-numbers.key.json"), "utf8"), "key"), firstTestSeed: 5_000_000 };
	writeFileSync(folder.file("fixed.key.json"), JSON.stringify(key));
	for (const [index, [name, text]] of Object.entries(codeByStudent).entries()) {
		const student = { name, number: "" };
		// Every student claims to have passed.
		const log: ActionLog = [
			{ kind: "next", to: 0 },
			{ kind: "code", block: "counter", text },
			{ kind: "tested", block: "counter", digest: codeDigest(text), isPassed: true },
		];
		const header = {
			assignment: key.assignment.id,
			title: "Numbers",
			quorate: key.assignment.quorate,
			student,
			work: String(index).padStart(16, "0"),
		};
		const lessons = assignCases(key.assignment, student).map(({ lesson, seed }) => ({ lesson, seed, log }));
		saveHandIn(handIns.file(`${name}.quorate`), { header, lessons, attachments: [], nowMs: 0 }, simulator);
	}
}, 60_000);
afterAll(async () => {
	await pool.close();
	folder.remove();
	handIns.remove();
});

async function mark(out: string, markingPool: MarkOptions["pool"]): Promise<ReadonlyMap<string, MarkedHandIn>> {
	const marking = new ClassMarking(key, { folder: folder.file(out), database: folder.file(`${out}.db`) });
	await marking.mark(handIns.path, {
		pool: markingPool,
		onProgress: () => {},
		onBug: (error) => expect.unreachable(String(error)),
	});
	return new Map(marking.records().results.map((result) => [result.student.name, result]));
}

test("only the key has the test seeds, or the solution in its source, and an assignment without programs has no test seeds", async () => {
	const [assignmentText, keyText] = ["assignment", "key"].map((kind) =>
		readFileSync(folder.file(`rising-numbers.${kind}.json`), "utf8"),
	) as [string, string];
	const key = readKey(keyText, "key");
	const { firstTestSeed = 0 } = key;
	expect(firstTestSeed).toBeGreaterThanOrEqual(1_000_000);
	expect(assignmentText).not.toContain(String(firstTestSeed));
	expect(assignmentText + JSON.stringify(withoutSources(key))).not.toContain("secret");
	const plain = await makeTestAssignment({ seeds: 1, lesson: lessonWithoutTask });
	expect(plain).not.toHaveProperty("firstTestSeed");
});

test("quorate lessons reports starter code that passes, and a solution that fails", async () => {
	expect(await quorate("lessons", "rising/lesson.md")).toMatchObject({
		code: 0,
		out: expect.stringContaining("the starter code does not pass; solution.js passes"),
	});
	const path = writeExercise(folder.file("swapped"), {
		"counter.js": counterCode.solution,
		"solution.js": counterCode.forgetful,
	});
	const { code, out } = await quorate("lessons", path);
	expect([code, ...out.trim().split("\n")]).toEqual([
		1,
		`${path}:9: the starter code counter.js passes the test already`,
		expect.stringMatching(/:9: the solution solution.js does not pass. Seed \d+ fails.*got 1 after.*crash server/),
	]);
}, 60_000);

test("an exercise whose solution fails cannot be assigned", async () => {
	const text = readLessonText(writeExercise(folder.file("wrong"), { "solution.js": counterCode.starter }));
	const making = makeAssignment(
		{ title: "Wrong", seeds: 1, points: {}, lessons: [{ text, isOpen: false, questions: [] }] },
		inlineTester,
	);
	await expect(making).rejects.toThrow("the solution solution.js does not pass");
});

test("marking tests each distinct program once with the key's seeds, and gives the same marks on one thread", async () => {
	const tasks: string[] = [];
	const run: WorkPool["run"] = (task, input) => {
		tasks.push(task);
		return pool.run(task, input);
	};
	const results = await mark("two-threads", { threads: 2, run });
	const markOf = (name: keyof typeof codeByStudent) => results.get(name)?.questions[0];
	expect([...results.values()].flatMap(({ flags }) => flags)).toEqual([]);
	const passed = [...results].flatMap(([name, { questions }]) =>
		questions[0]?.points === 0 ? [] : [`${name} ${questions[0]?.points}`],
	);
	expect([results.size, passed.sort()]).toEqual([11, ["Long 2", "Right 2", "Twin 2"]]);
	expect(tasks.filter((task) => task === "testCode")).toHaveLength(9);
	expect(markOf("Unchanged")?.state).toBe("none");
	expect(markOf("Broken")?.test).toMatchObject({
		summary: "The program does not compile.",
		explanation: expect.stringContaining("counter.js:3"),
	});
	expect(markOf("Looping")?.test?.explanation).toContain("counter.js");
	expect(markOf("Flooding")?.test?.summary).toContain("was stopped after 5,000 events");
	expect(markOf("Forgetful")?.test).toMatchObject({
		explanation: expect.stringContaining("got 1 after"),
		failure: { commands: [expect.stringContaining("crash server")] },
	});
	expect(markOf("Forgetful")?.test?.failure?.seed).toBeGreaterThanOrEqual(5_000_000);

	const marked = await quorate(
		"mark",
		handIns.path,
		"--key",
		"fixed.key.json",
		"--out",
		"marks.csv",
		"--threads",
		"1",
		"--with-answers",
	);
	expect(marked.code, marked.err).toBe(0);
	expect(await mark("marks", { threads: 1, run: () => expect.unreachable("every result is cached") })).toEqual(results);
	const pageName =
		readdirSync(folder.file("marks/feedback"), { recursive: true, encoding: "utf8" }).find((name) =>
			name.includes("Forgetful"),
		) ?? "";
	const page = readFileSync(join(folder.file("marks/feedback"), pageName), "utf8");
	for (const part of [
		"&lt;script&gt;",
		`Seed ${markOf("Forgetful")?.test?.failure?.seed}`,
		"crash server",
		"got 1 after",
	])
		expect(page).toContain(part);

	await saveFailingRun(folder.file("failing.quorate"), key, {
		result: results.get("Forgetful"),
		question: "rising/counter",
	});
	expect((await quorate("info", "failing.quorate")).out).toContain("got 1 after");
}, 120_000);

test("the failing run of a level has the level's scenario, and that of the full test has the lab's", async () => {
	const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-5", name);
	const levelsKey = readKey(readFileSync(pathOf("rising-numbers.key.json"), "utf8"), "key");
	const file = { path: pathOf("forgetful.quorate"), file: "", hash: "", platformId: null, name: "" };
	const unmarked = markHandIn(file, levelsKey, simulator);
	const answer = counterCode.forgetful.replace("++value", "1");
	const result = await new ProgramMarker(levelsKey, (toTest) => pool.run("testCode", toTest)).mark({
		...unmarked,
		questions: unmarked.questions.map((question) => ({ ...question, answer })),
	});
	for (const level of ["no-faults", "crashes"]) {
		await saveFailingRun(folder.file(`${level}.quorate`), levelsKey, { result, question: "rising/counter", level });
		expect((await quorate("info", `${level}.quorate`)).out).toContain("got 1 after 1");
		expect(/restart/.test((await quorate("replay", `${level}.quorate`)).out)).toBe(level === "crashes");
	}
}, 60_000);

test("a program whose test exceeds a limit of this computer waits for the teacher, and is not given 0 points", async () => {
	const run: WorkPool["run"] = (task, input) =>
		task === "testCode"
			? Promise.reject(new QuorateError("too-busy", "It takes longer than 5 min"))
			: pool.run(task, input);
	expect((await mark("too-slow", { threads: 2, run })).get("Right")).toMatchObject({
		flags: [{ kind: "failed" }],
		questions: [{ state: "toMark", points: null }],
	});
});

test("assignment work takes a program from a file, and says that it fails the test", async () => {
	writeFileSync(folder.file("mine.js"), counterCode.forgetful.replaceAll("\n", "\r\n"));
	writeFileSync(folder.file("ada.yaml"), "rising:\n  counter: ./mine.js\n");
	expect(AnswerSheet.read(folder.file("ada.yaml")).getCode("rising", "counter", "program")).toBe(counterCode.forgetful);
	const { code, out, err } = await quorate(
		"assignment",
		"work",
		"rising-numbers.assignment.json",
		"--name",
		"Ada",
		"--answers",
		"ada.yaml",
		"--out",
		"ada",
	);
	expect([code, out, err]).toEqual([
		0,
		expect.stringContaining("1 answer"),
		expect.stringMatching(/rising\/counter does not pass the test.*got 1 after/),
	]);
	writeFileSync(folder.file("ada.yaml"), "rising:\n  counter: ./typo.js\n");
	expect(() => AnswerSheet.read(folder.file("ada.yaml")).getCode("rising", "counter", "program")).toThrow(
		/the file with your program; there is no file .*typo.js/,
	);
}, 60_000);
