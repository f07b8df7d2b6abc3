/**
 * A student does the lessons on the one computer as an assignment, which has no "Show me". They type random lines and
 * cause random faults before each task, and then follow its hints. The hand-in must get the points of every task.
 */
import { expect, test } from "vitest";
import { LessonSimulator } from "../../../src/engine/lesson/lesson-simulator.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { makeAssignment } from "../../../src/main/teaching/assignment/new-assignment.ts";
import { createPlanCache, readListedLessonText } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { askLine } from "../../../src/shared/command/command-grammar.ts";
import { required } from "../../../src/shared/errors.ts";
import { assignCases } from "../../../src/teaching/assignment/student.ts";
import type { BlockOf } from "../../../src/teaching/lesson/lesson.ts";
import { deriveProgress } from "../../../src/teaching/lesson/progress/engine.ts";
import { foldLog } from "../../../src/teaching/lesson/progress/lesson-work.ts";
import type { BlockProgress } from "../../../src/teaching/lesson/progress/progress.ts";
import { fillPlaceholdersAt } from "../../../src/teaching/lesson/progress/simulation.ts";
import { buildCommandActions } from "../../../src/teaching/lesson/progress/student-actions.ts";
import { solutionAt } from "../../../src/teaching/lesson/progress/tasks.ts";
import { expressionsInTexts } from "../../../src/teaching/lesson/text/expression-syntax.ts";
import { expressionsInLesson } from "../../../src/teaching/lesson/text/expressions.ts";
import { firstSeeds } from "../../support/depth.ts";
import { drawsOf } from "../../support/programs/random-modules.ts";
import { inlineTester } from "../../support/teaching/assignment.ts";
import { mark, Pupil } from "../../support/teaching/corrections.ts";
import { temporaryFolder } from "../progress/fixtures.ts";

const typed = (...lines: readonly string[]): readonly string[] => lines.map((line) => askLine("laptop", line));
const letTimePass = "";

const strayLines = typed(
	...["rm *", "rm notes.txt", "rm book.txt", "mv notes.txt old", "cp book.txt copy", "echo x >> book.txt", "touch a"],
	...["cta notes.txt", "cat", "wc", "echo 'open", "ls | ", "sudo rm -rf /", "$(x)", "help", "clear", "^C", "wait"],
	...["primes 200000000", "primes 200000000 &", "primes 10 &", "kill 1", "move 1 b2", "top", "ps", "wc * &"],
);
const strayFaults = ["crash a1", "crash b3", "crash names-b", "crash laptop", "pause c2", "slow a2 10x", letTimePass];

/** Undoes the faults, and ends all processes. */
const repairs = [
	"restart laptop names-* a1 a2 b3",
	"resume c2",
	"slow a2 1x",
	letTimePass,
	...typed("^C", ...Array.from({ length: 24 }, (_, index) => `kill ${index + 1}`)),
];

/** What the hints tell a student to do if the solution alone does not help, by task. */
const lessons: { readonly [id: string]: (task: string) => readonly string[] } = {
	"many-machines": (task) => [
		...typed("rm *", "echo hello > notes.txt"),
		...(task === "file" ? typed("cat notes.txt") : []),
		...(task === "resume" || task === "wait:6" ? typed("primes 1000000 &") : []),
	],
	"bring-the-work": (task) => typed("rm *", "lorem 384KB > book.txt", ...(task === "crash" ? ["wc book.txt &"] : [])),
};

const cases = Object.keys(lessons).flatMap((id) => firstSeeds(1, 12).map((seed) => ({ id, seed })));

test.each(cases)("$id has no dead end, and its hand-in is marked (seed $seed)", async ({ id, seed }) => {
	const assigned = { text: readListedLessonText(id), isOpen: true, questions: [] };
	const key = await makeAssignment({ title: id, seeds: 1, points: {}, lessons: [assigned] }, inlineTester);
	expect([key.version, key.assignment.version]).toEqual([14, 14]);
	const pupil = new Pupil("student", key);
	const lessonCase = {
		...required(assignCases(key.assignment, { name: "student", number: "" })[0], id),
		isAssigned: true,
	};
	const solved = required(key.parts[0]?.cases[0], id);
	const simulator = new LessonSimulator(engineContext, createPlanCache());
	const watch = expressionsInLesson(solved);
	const deriveBlocks = (): readonly BlockProgress[] =>
		simulator.run(deriveProgress(lessonCase, foldLog(pupil.log)), watch).flatMap(({ blocks }) => blocks);
	const below = drawsOf(seed);

	function doTask(position: number, block: BlockOf<"wait" | "task">): void {
		const progress = (): BlockProgress => required(deriveBlocks()[position], "the task");
		const give = (lines: readonly string[]): void => {
			for (const line of lines)
				if (progress().status === "open")
					pupil.act(...buildCommandActions(progress(), line === letTimePass ? [] : [line]));
		};
		// A goal that names a machine means the one in the task's text. Otherwise the hints point to the present one.
		const moment = expressionsInTexts([block.condition]).length > 0 ? "before" : "after";
		const solve = (): void => give([...simulator.run(solutionAt(block, required(progress()[moment], "a run")), watch)]);
		// A goal that names a file has a hint that saves it again.
		const hints = simulator.run(fillPlaceholdersAt(block.hints.join(" "), progress().before), watch);
		const saveAgain = moment === "before" ? typed(...(hints.match(/(?<=`)echo [^`]+/g) ?? [])) : [];
		const strays = [strayLines, strayLines, strayFaults].map((list) => required(list[below(list.length)], "a line"));
		give(strays.filter(() => below(3) > 0));
		for (let round = 0; round < 3 && progress().status === "open"; round++) {
			give([...repairs, ...required(lessons[id], id)(progress().key), ...saveAgain]);
			solve();
			give([letTimePass]);
		}
		const { key: task, status, deadEnd, after } = progress();
		const lines = after?.commands.map(({ line }) => line).filter((line) => !line.includes('"kill '));
		expect({ task, status, deadEnd }, lines?.slice(-40).join("\n")).toEqual({ task, status: "done", deadEnd: null });
	}

	for (const [position, block] of solved.steps.flatMap(({ blocks }) => blocks).entries()) {
		if (block.kind === "wait" || block.kind === "task") doTask(position, block);
		if (block.kind === "choice")
			pupil.answer(
				block.id,
				block.options.filter(({ isRight }) => isRight).map(({ text }) => text),
			);
		if (block.kind === "predict") pupil.act({ kind: "answer", block: block.id, chosen: [0], text: "" });
		if (block.kind === "number") pupil.answer(block.id, block.answer);
		if (block.kind === "write") pupil.answer(block.id, "My own words.");
	}
	const { flags, questions } = mark(pupil.handIn(temporaryFolder()), key);
	expect(flags).toEqual([]);
	expect(questions.filter(({ kind }) => kind === "task").length).toBeGreaterThan(1);
	expect(questions.map(({ question, state }) => [question, state])).toEqual(
		questions.map(({ question, kind }) => [question, kind === "write" ? "toMark" : "right"]),
	);
});
