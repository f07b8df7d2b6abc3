// Also runs under Wine.
import { expect, test } from "vitest";
import { stepBackwards, stepForwards } from "../../../src/renderer/features/lessons/clicker.ts";
import { required } from "../../../src/shared/errors.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { parseTestLesson, setUpTab, taskLesson } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

test("the clicker submits only an answer that was entered, and only in the class view", async () => {
	await tab.practise(parseTestLesson(pingLesson), 2);
	await tab.lesson.skip();
	await tab.lesson.edit(tab.block("who"), { chosen: [1] });
	await stepForwards(tab.lesson);
	expect(tab.openBlock?.key).toBe("who");

	tab.lesson.classView.toggle();
	await stepForwards(tab.lesson);
	expect(tab.openBlock?.key).toBe("order");
	await stepForwards(tab.lesson);
	expect(tab.block("order").answer).toBeNull();
});

test("the clicker stops at a task", async () => {
	await tab.practise(parseTestLesson(taskLesson), 2);
	tab.lesson.classView.toggle();
	const { key } = required(tab.openBlock, "the task");
	await stepForwards(tab.lesson);
	expect(tab.openBlock?.key).toBe(key);
});

test("the clicker visits every sentence of a walkthrough, and chooses no option", async () => {
	await tab.practise("raft", 2);
	const { lesson } = tab;
	await stepForwards(lesson);
	await stepBackwards(lesson);
	const { moments } = required(lesson.state.walk ?? undefined, "the walkthrough");
	const shown: number[] = [];
	const answers = new Set<number | null>();
	for (let { walk } = lesson.state; walk !== null; { walk } = lesson.state) {
		if (!walk.isAsking) shown.push(walk.index);
		for (const answer of walk.answers.values()) answers.add(answer);
		await stepForwards(lesson);
	}
	expect(shown).toEqual([...moments.keys()]);
	expect([...answers]).toEqual([null]);
});
