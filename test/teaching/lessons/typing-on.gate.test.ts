// Also runs under Wine.
/** The terminal keeps its prompt when a step has no task left. */
import { expect, test } from "vitest";
import { canType } from "../../../src/renderer/features/lessons/state/line-target.ts";
import { askedText } from "../../../src/shared/command/command-grammar.ts";
import { makeTestAssignment } from "../../support/teaching/assignment.ts";
import { parseTestLesson, setUpTab } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";
import { laptopCommand } from "./task-cases/task-case.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

const fileName = "latest shell.file file.path with file";
const saveTask = (id: string, files: number): string => `:::task{#${id} lineTurn=5s turn=0s \
condition="facts shell.line with word=echo with state=done >= ${files}" solution='ask laptop "echo a > ${id}"'}
Save a file.
:::`;
const lessonText = `---
title: Typing on
summary: Lines after the tasks.
lab: one-computer
variant: no-faults
---

## 1

::show[Terminal]{view=terminal}

::run[Log in]{until=3s}

## 2

${saveTask("first", 1)}

You saved {${fileName}}.

## 3

The latest file is {${fileName}}.

## 4

${saveTask("second", 2)}
`;

const type = (line: string): Promise<void> => tab.lesson.command(laptopCommand(line));
const typedLines = () => tab.lesson.state.run?.point.commands.map(({ line }) => askedText(line));
const fileInText = () => tab.lesson.state.values.byBlockIndex.at(-1)?.get(fileName)?.text;

test("later lines leave the step's text as it is, survive a reload, and are there in the next steps", async () => {
	await tab.practise(parseTestLesson(lessonText), 2);
	await Promise.all([type("echo a > a"), type("cp a b")]);
	await tab.reload();
	await tab.lesson.settled;
	expect([typedLines(), fileInText()]).toEqual([["echo a > a", "cp a b"], "a"]);
	await tab.lesson.performMainAction();
	await type("ls");
	expect([typedLines(), fileInText()]).toEqual([["echo a > a", "cp a b", "ls"], "b"]);
	await tab.lesson.back();
	expect(canType(tab.lesson.state), "in an earlier step").toBe(false);
});

test("a restart of the step removes those lines, but keeps the text at the prompt", async () => {
	await tab.practise(parseTestLesson(lessonText), 2);
	await tab.lesson.revealSolution();
	await type("ls");
	expect(typedLines()).toEqual(["echo a > first", "ls"]);
	tab.lesson.state.run?.controller.terminal.input.set({ draft: "echo half" });
	await tab.lesson.restartStep();
	expect(tab.lesson.state.run?.controller.terminal.input.get().draft).toBe("echo half");
	await type("echo b > b");
	expect(typedLines()).toEqual(["echo b > b"]);
});

test("a line runs after another tab has finished its task, and is rejected if that tab has left the step", async () => {
	await tab.practise(parseTestLesson(lessonText), 2);
	const other = await tab.duplicate();
	await other.lesson.command(laptopCommand("echo a > a"));
	await type("echo b > b");
	expect(typedLines()).toEqual(["echo a > a", "echo b > b"]);
	await other.lesson.performMainAction();
	await type("echo c > c");
	expect(tab.rejections).toEqual([expect.stringContaining("“echo c > c” had no effect")]);
	other.close();
});

test("a hand-in with such lines is marked on the run that the student saw", async () => {
	const key = await makeTestAssignment({ lesson: lessonText, seeds: 1 });
	await tab.openAssignment(key);
	await tab.lesson.performMainAction();
	await type("echo a > a");
	await type("echo b > b");
	await tab.lesson.performMainAction();
	await tab.lesson.performMainAction();
	const { flags, questions } = await tab.handIn(key);
	expect([flags, questions.map(({ state }) => state)]).toEqual([[], ["right", "right"]]);
});
