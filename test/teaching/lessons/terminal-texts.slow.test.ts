/** What the lessons at the terminal say must be true of the student's own files and run. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { LessonRun } from "../../../src/engine/lesson/lesson-run.ts";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { AnswerSheet } from "../../../src/main/teaching/assignment/answer-sheet.ts";
import { applyAnswerSheet } from "../../../src/main/teaching/assignment/work-through.ts";
import { createPlanCache } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { required } from "../../../src/shared/errors.ts";
import { deriveAnswers, renderQuestionAndAnswer } from "../../../src/teaching/assignment/answers.ts";
import { markAnswer } from "../../../src/teaching/assignment/points.ts";
import { questionsOf, withoutAnswers } from "../../../src/teaching/assignment/questions.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import type { LessonAction } from "../../../src/teaching/lesson/progress/action-log.ts";
import { deriveProgress } from "../../../src/teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import type { BlockProgress } from "../../../src/teaching/lesson/progress/progress.ts";
import { findRemarks } from "../../../src/teaching/lesson/progress/remarks.ts";
import { fillPlaceholdersAt, type Simulated } from "../../../src/teaching/lesson/progress/simulation.ts";
import { buildCommandActions } from "../../../src/teaching/lesson/progress/student-actions.ts";
import { expressionsInLesson } from "../../../src/teaching/lesson/text/expressions.ts";
import { firstSeeds } from "../../support/depth.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { temporaryFolder } from "../progress/fixtures.ts";

const simulator = new LessonSimulator(engineContext, createPlanCache());
const typed = (...lines: readonly string[]): readonly string[] => lines.map((line) => askLine("laptop", line));

class Student {
	readonly lesson: Lesson;
	readonly seed: number;
	readonly log: LessonAction[] = [];

	constructor(id: string, seed = 42) {
		this.lesson = readCachedLesson(id).lesson;
		this.seed = seed;
	}

	simulate<Result>(task: Simulated<Result>): Result {
		return simulator.run(task, expressionsInLesson(this.lesson));
	}

	/** Opens the steps up to the task. Earlier tasks without input count as solved by their solutions. */
	task(key: string): BlockProgress {
		for (;;) {
			const work = foldLog(this.log);
			const steps = this.simulate(deriveProgress({ lesson: this.lesson, seed: this.seed, isAssigned: false }, work));
			const found = steps.flatMap(({ blocks }) => blocks).find((block) => block.key === key);
			if (found?.clock != null) return found;
			const open = steps.at(-1)?.blocks.find(({ status }) => status === "open");
			if (found === undefined) this.log.push({ kind: "next", to: work.reached + 1 });
			else this.log.push({ kind: "reveal", block: required(open, "an open block").key });
		}
	}

	give(key: string, lines: readonly string[]): BlockProgress {
		for (const line of lines) this.log.push(...buildCommandActions(this.task(key), [line]));
		return this.task(key);
	}

	/** The pieces of code in the task's text and hints. */
	offered(key: string): readonly string[] {
		const { block, before } = this.task(key);
		const texts = "hints" in block ? [block.text, ...block.hints] : [];
		const text = this.simulate(fillPlaceholdersAt(texts.join("\n"), before));
		return [...text.matchAll(/`([^`]+)`/g)].map(([, code = ""]) => code);
	}
}

describe("the lines that a lesson offers work for the student's file", () => {
	test.each([
		['echo tea > "my list.txt"'],
		['echo tea > "Ann\'s list; $5 & more"'],
		["echo tea > 'say \"hi\" *'"],
		["echo tea > ./-list"],
		["mkdir docs", "cd docs", "echo tea > list"],
	])("in lesson 1, after %s", (...lines) => {
		const student = new Student("many-machines");
		student.give("wait:1", typed(...lines));
		const [read = "", , save = ""] = student.offered("wait:2");
		const remove = read.replace("cat", "rm");
		expect(student.give("wait:2", typed(remove, read)).status).toBe("open");
		expect(student.give("wait:2", typed(save, read)).status, read).toBe("done");
		const [machine, again = ""] = student.offered("file");
		expect(student.give("file", [`crash ${machine}`, ...typed(again)]).status, again).toBe("done");
	});

	test("in lesson 11, also if the student has written another file since", () => {
		const student = new Student("bring-the-work");
		student.give("wait:1", typed('lorem 384KB > "my book.txt"'));
		student.give("wait:2", typed("echo tea > list", "ls -l"));
		expect(student.offered("wait:3")).toEqual(['cat "my book.txt" | wc', 'lorem 384KB > "my book.txt"']);
		for (const key of ["wait:3", "wait:4"])
			expect(student.give(key, typed(student.offered(key)[0] ?? "")).status).toBe("done");
	});
});

test("lesson 1 accepts a failover only for the same file, while its machine is down", () => {
	const student = new Student("many-machines");
	student.give("wait:1", typed("echo tea > plan.txt"));
	const [machine] = student.offered("file");
	const otherFile = student.give("file", [`crash ${machine}`, ...typed("echo milk > other", "cat other")]);
	expect([otherFile.status, student.simulate(findRemarks(otherFile)).length]).toEqual(["open", 1]);
	expect(student.give("file", [`restart ${machine}`, ...typed("cat plan.txt")]).status).toBe("open");
	const { status, after } = student.give("file", [`crash ${machine}`, ...typed("cat plan.txt")]);
	const sender = student.simulate(
		fillPlaceholdersAt("{latest shell.route machines.0 with kind=read with bytes}", after),
	);
	expect([status, sender]).toEqual(["done", expect.not.stringContaining(required(machine, "a machine"))]);
});

describe.each(firstSeeds(2, 10))("with seed %d, no running machine is idle when the run pauses", (seed) => {
	test.each([
		["many-machines", "wait:7", typed("primes 12000000 -j 240 &")],
		["many-machines", "wait:7", ["restart a1 a2 a3 a4 b1 b2 b3 b4 c1 c2 c3 c4", ...typed("primes 5000000 -j 100 &")]],
		["many-machines", "wait:11", typed("primes 12000000 -j 240 &")],
		["bring-the-work", "wait:6", ["slow b3 1x", ...typed("wc book.txt &")]],
	])("in %s at %s, after %j", (id, key, lines) => {
		const { status, after } = new Student(id, seed).give(key, lines);
		const point = required(after, "a run");
		const plan = simulator.planOf(point.setup);
		const machines = plan.nodes.map(({ name }) => name).filter((name) => /^[abc]\d$/.test(name));
		const isOn = (name: string): string => `nodes files.machine of ${name}`;
		const coresBusy = (name: string): string => `nodes jobs.core of ${name} with job`;
		const run = new LessonRun(engineContext, plan, point, [...machines.map(isOn), ...machines.map(coresBusy)]);
		run.advanceTo(point);
		const values = run.readAll();
		const running = machines.filter((name) => values.get(isOn(name))?.number === 1);
		expect([status, running.length >= 10]).toEqual(["done", true]);
		expect(running.filter((name) => values.get(coresBusy(name))?.number === 0)).toEqual([]);
	});
});

describe("lesson 1 as an assignment", () => {
	const { lesson } = readCachedLesson("many-machines");
	const assigned = { lesson: withoutAnswers(lesson, "salt"), seed: 42 };

	function work(sheet: AnswerSheet): { readonly printed: string; readonly log: readonly LessonAction[] } {
		const lines: string[] = [];
		const cases = [assigned] as unknown as Parameters<typeof applyAnswerSheet>[0]["cases"];
		const { lessons } = applyAnswerSheet({ cases, sheet, simulator, print: (text) => lines.push(text) });
		return { printed: lines.join("\n"), log: lessons[0]?.log ?? [] };
	}

	test("has no blanks before the first answer, and says when the names will appear", () => {
		const { printed } = work(AnswerSheet.empty);
		expect(printed).toContain("Read the file with `cat FILE`.");
		expect(printed).toContain("Click the machine that sent your file, `…`, and choose");
		expect(printed).toContain("appear in this step once you have answered the tasks before them");
		expect(printed).not.toMatch(/``|[a-z] [,.] /);
	});

	test("shows what the student did, and expects the student's own file", () => {
		const path = join(temporaryFolder(), "answers.txt");
		const [save, read] = typed('echo "tea; milk" > "my plan.txt"', 'cat "my plan.txt"');
		const sheet = `many-machines:\n  step 2: ${save}; ${read}; ${typed("top", "df").join("; ")}\n  step 4: ${read}\n`;
		const workOn = (text: string): ReturnType<typeof work> => {
			writeFileSync(path, text);
			return work(AnswerSheet.read(path));
		};
		const machine = /sent your file, `(\w+)`/.exec(workOn(sheet).printed)?.[1];
		const { log } = workOn(`${sheet}  file: crash ${machine}; ${read}\n`);
		const simulate = <Result>(task: Simulated<Result>): Result => simulator.run(task, expressionsInLesson(lesson));
		const answer = required(simulate(deriveAnswers({ ...assigned, log }))[0], "an answer");
		const question = required(questionsOf(lesson)[0], "a question");
		const description = `crash ${machine}; type “cat "my plan.txt"”`;
		expect(simulate(renderQuestionAndAnswer(answer)).answer).toBe(description);
		expect(simulate(markAnswer(question, answer, { pointsMax: 2, firstCase: undefined }))).toMatchObject({
			state: "right",
			expected: description,
			// The teacher's saved marks find the answer by this text.
			untimedAnswer: `crash ${machine}; ${read}`,
		});
	});
});
