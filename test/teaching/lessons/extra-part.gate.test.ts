// Also runs under Wine.
/** An extra part that the student opens from the start page, before the required steps. */
import { expect, test } from "vitest";
import { listPendingSteps } from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const lesson = parseTestLesson(`---
title: Review
summary: Two steps and an extra part.
lab: ping
---

## One

::run[Start]{until=1s}

## Two

The run has paused.

# Practice

:::choice{#majority}
What is a majority of five?

- [ ] two
- [x] three
:::
`);

test("the extra part leads to the first step, and the lesson is done only after its required steps", async () => {
	await tab.openLesson(lesson);
	await tab.lesson.openStep(2);
	expect(tab.lesson.state.run).not.toBeNull();
	await tab.answer({ chosen: [1] });
	await tab.lesson.performMainAction();
	await tab.reload();
	expect(tab.lesson.state).toMatchObject({ step: { index: 0 }, work: { isDone: false } });

	await tab.lesson.performMainAction();
	await tab.lesson.performMainAction();
	expect(tab.lesson.state).toMatchObject({ isOnSummary: true, work: { isDone: true } });
	expect(listPendingSteps(tab.lesson.state)).toEqual([]);
	expect(tab.block("majority").status).toBe("done");
});
