/** Turns the task cases of a lesson into tests, for the fast and the slow tier. */
import { describe, expect, test } from "vitest";
import { readLesson } from "../../src/main/run/lesson-catalog.ts";
import { taskCases, waits } from "./task-cases.ts";
import { attemptTask } from "./task-driver.ts";

/** Each wait is at least a tenth of the lab's duration. */
const waitsPastLabEnd = waits(11);

export function describeTasks(lesson: string): void {
	const blocks = readLesson(lesson).lesson.steps.flatMap((step) => step.blocks);
	describe.each(Object.entries(taskCases[lesson] ?? {}))(`${lesson} %s`, (task, { solutions, mistakes, lateSolutionSkipReason }) => {
		const outcome = (inputs: readonly string[]): "open" | "solved" | readonly string[] => {
			const { isSolved, findings } = attemptTask({ lesson, task, inputs });
			if (findings.length > 0) return findings;
			return isSolved ? "solved" : "open";
		};

		for (const inputs of solutions) test(`is solved by: ${inputs.join(", ")}`, () => expect(outcome(inputs)).toBe("solved"));
		for (const inputs of mistakes) test(`stays open after: ${inputs.join(", ")}`, () => expect(outcome(inputs)).toBe("open"));

		const hasClock = task.startsWith("wait:") || blocks.some((block) => block.kind === "task" && block.id === task);
		if (!hasClock) return;

		test("stays open if the student only waits", () => expect(outcome(lateSolutionSkipReason === "costly" ? waits(1) : waitsPastLabEnd)).toBe("open"));

		if (lateSolutionSkipReason === undefined)
			test("can be solved after the lab's end", () => expect(outcome([...waitsPastLabEnd, ...solutions[0]])).toBe("solved"));

		if (lateSolutionSkipReason === "expires")
			test("has a hint that offers a restart", () => {
				const { block } = attemptTask({ lesson, task, inputs: [] }).progress;
				expect(block).toMatchObject({ hints: expect.arrayContaining([expect.stringContaining('"Restart this step"')]) });
			});
	});
}
