// Also runs under Wine.
/** A drawing's heading is displayed only over the state of the run that it describes. */
import { expect, test } from "vitest";
import { drawnPoint, isDescribed, shownBlocks } from "../../../src/renderer/features/lessons/shown-blocks.ts";
import { required } from "../../../src/shared/errors.ts";
import { untilState } from "../../support/browser/store-state.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { crashedNodesOf, parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const lessonText = `---
title: Headings
summary: Each heading counts the crashed nodes.
lab: ping
---

## 1

::show[None]

::run[Start]{until=2s}

## 2

::continue[Crash]{commands="crash client-1" until=3s}

## 3

::show[One]

::show[One, too]{view=timeline}

::compare[Compare]{until=3s heading=Other}

## 4

:::task{#stop condition="crashes >= 2" solution="crash server-1" turn=0s}
Crash the server.
:::

## 5

Text.

## 6

::show[Two]
`;

/** The headings of the figures; a dash for one that is replaced by a neutral heading. */
function headings(): readonly string[] {
	const { state } = tab.lesson;
	const drawn = state.run === null ? null : drawnPoint(state.run.point, state.run.controller.state);
	return shownBlocks(state).map((shown) => (drawn !== null && isDescribed(shown, drawn) ? shown.block.heading : "-"));
}

/** Waits until the snapshot for a rewound time has been read. */
async function waitForSnapshot(): Promise<void> {
	const { store } = required(tab.lesson.state.run, "the displayed run").controller;
	await untilState(
		store,
		({ cursorUs, shown }) => shown !== null && shown.view.virtualUs <= (cursorUs ?? Number.POSITIVE_INFINITY) + 1,
	);
}

test("a heading from before the first run describes the end of that run, and no later state", async () => {
	await tab.practise(parseTestLesson(lessonText), 2);
	expect(headings()).toEqual(["None"]);
	await tab.lesson.performMainAction();
	expect([headings(), crashedNodesOf(tab)]).toEqual([["One", "One, too"], ["client-1"]]);
	await tab.lesson.back();
	await waitForSnapshot();
	expect(headings()).toEqual(["None"]);
});

test("both figures lose their headings while the student looks at an earlier time", async () => {
	await tab.practise(parseTestLesson(lessonText), 3);
	await tab.lesson.player.seek(1_000_000);
	// The later state is still drawn.
	expect(headings()).toEqual(["One", "One, too"]);
	await waitForSnapshot();
	expect(headings()).toEqual(["-", "-"]);
	await tab.lesson.player.seek(3_000_000);
	expect(headings()).toEqual(["One", "One, too"]);
});

test("a task ends the heading and the comparison before it, also for the following step", async () => {
	await tab.practise(parseTestLesson(lessonText), 4);
	expect(headings()).toEqual(["One, too"]);
	await tab.lesson.command("crash server-1");
	expect([headings(), tab.openBlock, tab.lesson.state.compared]).toEqual([["-"], undefined, null]);
	await tab.lesson.performMainAction();
	expect(headings()).toEqual(["-"]);
	await tab.lesson.performMainAction();
	expect(headings()).toEqual(["Two"]);
});

test("the same drawing after a task replaces the one before it", async () => {
	const text = lessonText.replace("## 4\n", "## 4\n\n::show[Before]\n").replace("## 5\n", "::show[After]\n\n## 5\n");
	await tab.practise(parseTestLesson(text), 4);
	expect(headings()).toEqual(["Before"]);
	await tab.lesson.command("crash server-1");
	expect(headings()).toEqual(["After"]);
});

test("in an assignment, a heading after a skipped task is not displayed", async () => {
	await tab.openAssignment(await makeTestAssignment({ lesson: lessonText, seeds: 1 }));
	while (tab.lesson.state.step.index < 5)
		await (tab.openBlock?.key === "stop" ? tab.lesson.skip() : tab.lesson.performMainAction());
	expect([headings(), crashedNodesOf(tab)]).toEqual([["-"], ["client-1"]]);
});
