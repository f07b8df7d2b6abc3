/** Defines the tests for one lesson's entries in `taskCases`. */
import { describe, expect, test } from "vitest";
import { isDeep } from "../../support/depth.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { longLessons } from "../../support/teaching/lesson-ids.ts";
import { waits } from "./task-cases/task-case.ts";
import { taskCases } from "./task-cases.ts";
import { attemptTask } from "./task-driver.ts";

/** Each wait advances the run by at least a tenth of the lab's duration, so eleven waits go past its end. */
const waitsPastLabEnd = waits(11);
/** tasks.gate.test.ts has attempts that go past the end, for every tier. */
const lateStart = isDeep ? waitsPastLabEnd : waits(1);

export function describeTasks(lesson: string): void {
	const blocks = readCachedLesson(lesson).lesson.steps.flatMap((step) => step.blocks);
	const sampled = <Case>(cases: readonly Case[]): readonly Case[] =>
		longLessons.includes(lesson) && !isDeep ? cases.slice(0, 1) : cases;
	describe.each(Object.entries(taskCases[lesson] ?? {}))(
		`${lesson} %s`,
		(task, { solutions, mistakes, deadEnds = [], lateSolutionSkipReason, lateSolution }) => {
			const attemptWith = (inputs: readonly string[]): "open" | "stuck" | "solved" | readonly string[] => {
				const { isSolved, progress, wasStuck, findings } = attemptTask({ lesson, task, inputs });
				if (findings.length > 0) return findings;
				if (isSolved) return wasStuck ? ["solved after it was reported as a dead end"] : "solved";
				return progress.deadEnd === null ? "open" : "stuck";
			};

			for (const inputs of sampled(solutions))
				test(`is solved by: ${inputs.join(", ")}`, () => expect(attemptWith(inputs)).toBe("solved"));
			for (const inputs of sampled(mistakes))
				test(`stays open after: ${inputs.join(", ")}`, () => expect(attemptWith(inputs)).toBe("open"));
			for (const inputs of deadEnds)
				test(`is a dead end after: ${inputs.join(", ")}`, () => {
					expect(attemptWith(inputs)).toBe("stuck");
					for (const solution of solutions) expect(attemptWith([...inputs, ...solution])).toBe("stuck");
				});

			const acceptsCommands =
				task.startsWith("wait:") || blocks.some((block) => block.kind === "task" && block.id === task);
			if (!acceptsCommands) return;

			if (lateSolutionSkipReason === "completes") {
				test("is solved if the student only lets time pass", () => expect(attemptWith(waitsPastLabEnd)).toBe("solved"));
				return;
			}

			test("stays unsolved if the student only lets time pass", () => {
				if (lateSolutionSkipReason === "expires") expect(attemptWith(waitsPastLabEnd)).toBe("stuck");
				else expect(attemptWith(lateSolutionSkipReason === "costly" ? waits(1) : lateStart)).toBe("open");
			});

			const afterLateStart = isDeep && lateSolution !== undefined ? lateSolution : solutions[0];
			if (lateSolutionSkipReason === undefined)
				test("can still be solved after the student has waited", () =>
					expect(attemptWith([...lateStart, ...afterLateStart])).toBe("solved"));
		},
	);
}
