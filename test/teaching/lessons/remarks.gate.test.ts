// Also runs under Wine.
/** Remarks and hints that depend on the student's attempt: on the page, in the check of a lesson, and in assignments. */

import { describe, expect, test } from "vitest";
import { walkLesson } from "../../../src/engine/lesson/lesson-walk.ts";
import { engineContext } from "../../../src/main/run/engine-context.ts";
import { createPlanCache, parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { matchesNumber } from "../../../src/teaching/lesson/progress/remarks.ts";
import { makeTestAssignment, withoutSources } from "../../support/teaching/assignment.ts";
import { parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const lesson = `---
title: Remarks
summary: Each mistake has a response.
lab: ping
---

## Start

::run[Start]{until=2s}

## Number

:::number{#half answer=20 unit=ms tolerance=1}
A round trip takes 40 ms. How long does one way take?
:::

::remark[REMARK both ways]{answer=40}

::remark[REMARK longer]{answer="> 40"}

## Selection

:::select{#who condition="node server-1"}
Who answers?
:::

::remark[REMARK asks]{answer="node client-*"}

## Task

:::task{#stop condition="crashes of server-1 >= 1" solution="crash server-1"}
Crash the server.

- Select it.
:::

::hint[REMARK {count nodePaused} paused]{condition="count nodePaused == 1"}
`;

const shown = (): readonly string[] => tab.lesson.state.values.remarks.map(({ text }) => tab.renderText(text, 1));

test.each([
	["3", [3]],
	["> 3", [4, 5]],
	[">= 2; < 4", [2, 3]],
	["<= -1", [-1]],
])("the pattern %s matches %j", (pattern, expected) => {
	expect([-1, 0, 1, 2, 3, 4, 5].filter((value) => matchesNumber(pattern, value))).toEqual(expected);
});

describe("on the page", () => {
	test("a wrong number gets its remark, in the field's unit and within the tolerance", async () => {
		await tab.practise(parseTestLesson(lesson), 2);
		expect(shown()).toEqual([]);
		for (const [text, expected] of [
			["0.04 s", ["REMARK both ways"]],
			["39", ["REMARK both ways"]],
			["80", ["REMARK longer"]],
			["10", []],
			["20", []],
		] as const) {
			await tab.answer({ text });
			expect(shown(), text).toEqual(expected);
		}
	});

	test("a wrong selection gets its remark", async () => {
		await tab.practise(parseTestLesson(lesson), 3);
		await tab.lesson.submit(tab.block("who"), { chosen: [], text: "node client-1" });
		expect(shown()).toEqual(["REMARK asks"]);
	});

	test("a task's hint follows the state of the attempt, and has its values", async () => {
		await tab.practise(parseTestLesson(lesson), 4);
		await tab.lesson.command("pause client-1");
		expect(shown()).toEqual(["REMARK 1 paused"]);
		await tab.lesson.command("pause server-1");
		expect(shown()).toEqual([]);
	});

	test("the lesson on deadlocks suggests a shorter timeout after one that was too long", async () => {
		await tab.practise("deadlock", 4);
		await tab.answer({ text: "2000" });
		expect(tab.lesson.state.values.remarks).toContainEqual(expect.objectContaining({ isHint: true }));
	});
});

test.each([
	["::remark[REMARK both", "Text.\n\n$&", "expected ::remark directly after"],
	["::remark[REMARK both", "::hint[REMARK both", "expected ::hint directly after the end of :::select"],
	["{answer=40}", '{answer="40 ms"}', "expected a number without a unit"],
	["{answer=40}", '{condition="crashes == 0"}', "expected only answer after :::number"],
	["node client-*", "node nobody", "nobody"],
	["- Select it.\n", "", "expected a list of hints"],
])("the parser rejects %s changed to %j", (from, to, message) => {
	expect(() => parseTestLesson(lesson.replace(from, to))).toThrow(message);
});

test.each([
	["{answer=40}", "{answer=21}", "applies to the right answer too"],
	["node client-*", "event nodeCrashed", "matches nothing"],
	["nodePaused == 1", "nodePaused == 0", "applies before the student has done anything"],
])("the check of a lesson reports %s changed to %s", (from, to, message) => {
	const parsed = parseWithLabs({ text: lesson.replace(from, to), fileName: "", id: "one-link", language: "en" });
	expect(walkLesson(engineContext, parsed, { seed: 1, planOf: createPlanCache() })).toEqual([
		expect.objectContaining({ message: expect.stringContaining(message) }),
	]);
});

test("an assignment and its key contain no remarks", async () => {
	const key = await makeTestAssignment({ lesson, seeds: 1 });
	expect(JSON.stringify(withoutSources(key))).not.toMatch(/REMARK|"remarks"/);
});
