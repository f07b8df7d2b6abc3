/**
 * Every task has test cases, which tasks.slow.test.ts runs. test/simulator/labs/lessons.gate.test.ts tries
 * its own solution.
 */

import { describe, expect, test } from "vitest";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, lessonIds } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { readCachedLesson } from "../../support/teaching/cached-lessons.ts";
import { laptopCommand, waits } from "./task-cases/task-case.ts";
import { taskCases } from "./task-cases.ts";
import { attemptTask, listTasks } from "./task-driver.ts";

test("every task of every built-in lesson has test cases", () => {
	const tasks = lessonIds().flatMap((lesson) => listTasks(lesson).map(({ key }) => `${lesson} ${key}`));
	const covered = Object.entries(taskCases).flatMap(([lesson, cases]) =>
		Object.keys(cases).map((key) => `${lesson} ${key}`),
	);
	expect(covered.toSorted()).toEqual(tasks.toSorted());
});

test("a value outside the parameter's range asks the student for one inside it", () => {
	const { progress } = attemptTask({ lesson: "which-event-came-first", task: "error", inputs: ["99999999999"] });
	expect(progress.verdict).toEqual({ problem: expect.stringMatching(/^Type a duration from \S+ to \S+\.$/) });
});

describe("regressions", () => {
	test("failure-detectors: the walkthrough finds the suspicion after a minute of answered pings", () => {
		const inputs = [...waits(11), "cut node-1 node-2", "pause node-5"];
		expect(attemptTask({ lesson: "failure-detectors", task: "others", inputs })).toMatchObject({
			isSolved: true,
			findings: [],
		});
	});

	test("gossip: the claims hold with a seed whose rumour spreads unusually slowly", () => {
		expect(walkLesson(engineContext, readCachedLesson("gossip"), { seed: 11, planOf: createPlanCache() })).toEqual([]);
	});

	test.each([
		{
			lesson: "who-has-my-file",
			task: "wait:2",
			inputs: ["crash ireland-1", ...waits(4), laptopCommand("open budget.pdf"), laptopCommand("open budget.pdf")],
		},
		{ lesson: "load-balancer", task: "wait:1", inputs: ["crash web-1", ...waits(4), "crash web-2"] },
		{ lesson: "raft", task: "wait:1", inputs: ["crash server-2", ...waits(5), "crash server-3"] },
	])(
		"$lesson: an earlier crash still counts towards the task after the student waits past the end of the lab's duration",
		(attempt) => {
			expect(attemptTask(attempt)).toMatchObject({ isSolved: true, findings: [] });
		},
	);

	test("who-has-my-file: a mistyped file name does not count as an outage", () => {
		expect(
			attemptTask({ lesson: "who-has-my-file", task: "wait:2", inputs: [laptopCommand("open budgte.pdf")] }).isSolved,
		).toBe(false);
	});

	test("commit: the first task is solved even if a participant restarts later than the coordinator", () => {
		const inputs = ["crash participant-2", "restart coordinator", "wait", "restart participant-2"];
		expect(attemptTask({ lesson: "commit", task: "wait:1", inputs })).toMatchObject({ isSolved: true, findings: [] });
	});
});
