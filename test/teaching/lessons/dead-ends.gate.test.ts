// Also runs under Wine.
/** A task that cannot succeed any more says so: in practice, in an assignment, and in the check of a lesson. */

import { describe, expect, test } from "vitest";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { chooseMainAction } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { makeTestAssignment, withoutSources } from "../../support/teaching/assignment.ts";
import { parseTestLesson, setUpTab, taskLesson } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";
import { attemptTask } from "./task-driver.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const parse = (text: string) => parseWithLabs({ text, fileName: "", id: "one-link", language: "en" });
const withGoal = (condition: string): string => taskLesson.replace("crashes of server-1 >= 1", condition);
const withDeadEnd = (condition: string): string =>
	taskLesson.replace(
		"Crash the server.\n:::\n",
		`$&\n::stuck[Crashed clients: {crashes of client-1}.]{condition="${condition}"}\n`,
	);
const declared = withDeadEnd("crashes of client-1 >= 1");

describe("a declared dead end", () => {
	test("is reported with the values of the attempt, and the main action restarts the step", async () => {
		await tab.practise(parseTestLesson(declared), 2);
		await tab.lesson.command("pause client-1");
		expect(tab.block("stop").deadEnd).toBeNull();
		await tab.lesson.command("crash client-1");
		const { deadEnd } = tab.block("stop");
		expect(deadEnd?.kind === "declared" && tab.renderText(deadEnd.text, 1)).toBe("Crashed clients: 1.");
		await tab.lesson.performMainAction();
		expect(tab.block("stop")).toMatchObject({ status: "open", deadEnd: null, clock: { elapsedUs: 0 } });
	});

	test("stays when its condition is false again, but never keeps a goal from counting", async () => {
		await tab.practise(parseTestLesson(withDeadEnd("count nodePaused == 1")), 2);
		await tab.lesson.command("pause client-1");
		await tab.lesson.command("pause server-1");
		expect(tab.block("stop").deadEnd?.kind).toBe("declared");
		await tab.lesson.command("crash server-1");
		expect(tab.block("stop")).toMatchObject({ status: "done", deadEnd: null, verdict: { isRight: true } });
	});

	test("must follow a task directly", () => {
		expect(() => parseTestLesson(declared.replace("::stuck", "Text.\n\n::stuck"))).toThrow(
			"expected ::stuck directly after",
		);
	});

	test("that is true for the task's solution fails the check of the lesson", () => {
		const parsed = parse(withDeadEnd("crashes >= 1"));
		expect(walkLesson(engineContext, parsed, { seed: 1, planOf: createPlanCache() })).toEqual([
			expect.objectContaining({ message: expect.stringContaining('::stuck with "crashes >= 1" is true') }),
		]);
	});
});

describe("without a declaration", () => {
	test.each([
		{ part: "crashes of client-1 == 0", inputs: ["crash client-1"], isDeadEnd: true },
		{ part: "not crashes of client-1 >= 1", inputs: ["crash client-1"], isDeadEnd: true },
		{ part: "count linkCut >= 1 between 0s and 2500ms", inputs: ["wait"], isDeadEnd: true },
		{ part: "count nodePaused == 2", inputs: ["pause client-1"], isDeadEnd: false },
		{ part: "count linkCut >= 1", inputs: Array<string>(12).fill("wait"), isDeadEnd: false },
		{
			part: "count nodePaused == 0 after last cut",
			inputs: ["cut client-1 server-1", "pause client-1"],
			isDeadEnd: false,
		},
	])("the goal $part has failed for good: $isDeadEnd", ({ part, inputs, isDeadEnd }) => {
		const lesson = parse(withGoal(`crashes of server-1 >= 1; ${part}`));
		expect(attemptTask({ lesson, task: "stop", inputs }).progress.deadEnd).toEqual(
			isDeadEnd ? { kind: "failedPart", part } : null,
		);
	});

	test("an attempt that has used up its time is a dead end", async () => {
		await tab.learners
			.logStore({ lesson: "one-link", assignment: null })
			.append([{ kind: "advance", block: "stop", durationUs: 1e15 }]);
		await tab.practise(parseTestLesson(taskLesson), 2);
		expect([tab.block("stop").deadEnd, chooseMainAction(tab.lesson.state).kind]).toEqual([
			{ kind: "exhausted" },
			"restart",
		]);
	});

	test("a dead end from an earlier step offers to skip, because a restart would change nothing", async () => {
		const lesson = withGoal("crashes of server-1 >= 1; crashes of client-1 == 0");
		await tab.practise(parseTestLesson(lesson.replace("until=2s", 'commands="1s crash client-1" $&')), 2);
		await tab.lesson.performMainAction();
		expect(tab.block("stop").status).toBe("skipped");
	});
});

describe("an assignment", () => {
	test("reports a declared dead end, but does not contain its reason", async () => {
		const key = await makeTestAssignment({ lesson: declared, seeds: 1 });
		expect(JSON.stringify(key.assignment)).not.toContain("Crashed clients");
		await tab.openAssignment(key);
		await tab.lesson.performMainAction();
		await tab.lesson.command("crash client-1");
		expect(tab.block("stop").deadEnd).toEqual({ kind: "declared", text: "" });
	});

	test("and its key omit the closing text of a wait block", async () => {
		const lesson = taskLesson.replace(":::task{#stop ", ":::wait{").replace("the server.\n", "$&\n> It is silent.\n");
		expect(parseTestLesson(lesson).steps[1]?.blocks).toMatchObject([{ kind: "wait", feedback: "It is silent." }]);
		const key = await makeTestAssignment({ lesson, seeds: 1 });
		expect(JSON.stringify(withoutSources(key))).not.toContain("It is silent");
	});
});
