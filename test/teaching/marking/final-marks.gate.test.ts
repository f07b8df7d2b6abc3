// Also runs under Wine.
/** An update of Quorate changes no saved mark. Here, the updated version cannot repeat any run of the lab `ping`. */
import { globSync, rmSync } from "node:fs";
import { describe, expect, onTestFinished, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { markHandIn } from "../../../src/main/teaching/assignment/mark-hand-in.ts";
import type { workerTasks } from "../../../src/main/teaching/assignment/worker-tasks.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { MarkingFolder } from "../../../src/main/teaching/marking/marking-folder.ts";
import { SavedResults } from "../../../src/main/teaching/marking/saved-results.ts";
import type { AssignmentKey } from "../../../src/teaching/assignment/assignment.ts";
import { correctKey } from "../../../src/teaching/marking/key-correction.ts";
import { updateEchoService } from "../../support/kernel/other-version.ts";
import { pingLesson, trustingTester } from "../../support/teaching/assignment.ts";
import { plan } from "../../support/teaching/corrections.ts";
import { buildHandIn, Course, key, type pool } from "./course.ts";

const handIns = {
	"ada.quorate": buildHandIn("Ada", { answers: "2" }),
	"ben.quorate": buildHandIn("Ben", { answers: "7" }),
};
const questions = ["one-link/answers", "one-link/who", "one-link/cut"];

/** Caches nothing, so that each replay uses the services of the moment. */
const freshPool = {
	threads: 1,
	run: async (_: string, input: Parameters<typeof workerTasks.markHandIn>[0]) =>
		markHandIn(input.file, input.key, new LessonSimulator(engineContext, createPlanCache()), input.parts),
	close: async () => {},
} as typeof pool;
const refusingPool = { ...freshPool, run: () => expect.unreachable("a hand-in was replayed") };

function update(): { undo(): void } {
	const updated = updateEchoService();
	onTestFinished(updated.undo);
	return updated;
}

async function markAndUpdate(): Promise<Course> {
	const course = new Course(handIns);
	await course.mark({}, freshPool);
	expect(course.columns(questions)).toEqual(["2|2|2", "0|2|2"]);
	update();
	return course;
}

async function markWith(course: Course, otherKey: AssignmentKey): Promise<readonly string[]> {
	course.write("key.json", JSON.stringify(otherKey));
	await course.mark({}, freshPool);
	return course.columns([...questions, "remarks"]);
}

describe("after an update", () => {
	test("the table and the feedback stay as they are, without a replay", async () => {
		const course = await markAndUpdate();
		const outputs = () => [course.read("marks.csv"), course.read("marks/texts.csv"), ...course.pages()];
		const before = outputs();
		for (const merge of [true, false]) {
			await course.mark({ merge }, refusingPool);
			expect(outputs()).toEqual(before);
		}
	});

	test("the new version marks everything again once the saved results are deleted", async () => {
		const course = await markAndUpdate();
		for (const name of globSync("marks/results*.jsonl", { cwd: course.path })) rmSync(course.file(name));
		await course.mark({}, freshPool);
		expect(course.columns(questions)).toEqual(["to mark|2|to mark", "to mark|2|to mark"]);
	});

	test("a corrected answer marks its question again, and no other", async () => {
		const corrected = correctKey(key, { question: "one-link/who", answer: "1" });
		expect(await markWith(await markAndUpdate(), corrected)).toEqual(["2|0|2|", "0|0|2|"]);
	});

	test("a corrected answer about the run is left to the teacher, with the reason", async () => {
		const corrected = correctKey(key, { question: "one-link/answers", tolerance: "1" });
		const [ada] = await markWith(await markAndUpdate(), corrected);
		expect(ada).toMatch(/^to mark\|2\|2\|.*cannot be repeated/);
	});

	test("other points scale the saved marks", async () => {
		const corrected = correctKey(key, { question: "one-link/answers", points: "5" });
		expect(await markWith(await markAndUpdate(), corrected)).toEqual(["5|2|2|", "0|2|2|"]);
	});

	test("an edition with other text keeps all marks", async () => {
		const edited = await plan(key, pingLesson.replace("## Two nodes", "## Both nodes")).verify(trustingTester);
		expect(edited.assignment.edition).toBe(2);
		expect(await markWith(await markAndUpdate(), edited)).toEqual(["2|2|2|", "0|2|2|"]);
	});

	test("a correction that was taken back costs no mark under the next one", async () => {
		const course = await markAndUpdate();
		await markWith(course, correctKey(key, { question: "one-link/answers", tolerance: "1" }));
		const corrected = correctKey(key, { question: "one-link/who", answer: "1" });
		expect(await markWith(course, corrected)).toEqual(["2|0|2|", "0|0|2|"]);
	});

	test("the window's marks are complete, and current for the course's table", async () => {
		const folder = new MarkingFolder(new Course().file("window"));
		folder.open(key);
		const course = new Course(handIns);
		for (const name of Object.keys(handIns)) await folder.add(course.file(`in/${name}`), { name, download: "1" });
		await folder.mark({ pool: freshPool, onProgress: () => {}, onBug: (error) => expect.unreachable(String(error)) });
		const before = folder.view();
		update();
		expect(folder.view()).toEqual({ ...before, isComplete: true });
		expect(folder.isCurrent(folder.load().records())).toBe(true);
	});
});

test("waiting answers are tried again, and get their marks from a version that repeats the run", async () => {
	const course = new Course(handIns);
	const updated = update();
	await course.mark({}, freshPool);
	expect(course.columns(questions)).toEqual(["to mark|2|to mark", "to mark|2|to mark"]);
	updated.undo();
	expect(await markWith(course, key)).toEqual(["2|2|2|", "0|2|2|"]);
});

test("an update changes no other mark of a hand-in that has a waiting answer", async () => {
	const course = new Course(handIns);
	const waiting = { kind: "version", reason: "Mark one-link/cut yourself." } as const;
	const run = async (...input: Parameters<typeof freshPool.run<"markHandIn">>) => {
		const result = await freshPool.run(...input);
		const marks = result.questions.map((mark) =>
			mark.question === "cut" ? { ...mark, state: "toMark", points: null, hasVersionMismatch: true } : mark,
		);
		return { ...result, questions: marks, flags: [waiting] };
	};
	await course.mark({}, { ...freshPool, run } as typeof pool);
	update();
	await course.mark({}, freshPool);
	expect(course.columns(questions)).toEqual(["2|2|to mark", "0|2|to mark"]);
});

test("the saved marks of another assignment with the same questions do not count", async () => {
	const course = new Course(handIns);
	await course.mark({}, freshPool);
	const otherKey = { ...key, assignment: { ...key.assignment, id: "0123456789abcdef" } };
	expect(new SavedResults(course.file("marks"), key).read().size).toBe(2);
	expect(new SavedResults(course.file("marks"), otherKey).read().size).toBe(0);
});
