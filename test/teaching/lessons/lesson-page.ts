/** The fixture of the lesson page's tests in both tiers. */
import { afterAll, afterEach, beforeAll, beforeEach, expect, vi } from "vitest";
import { parseWithLabs } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { Lesson } from "../../../src/teaching/lesson/lesson.ts";
import { type TestLab, testLab } from "../../support/hosts/lab-window.ts";
import { LessonTab } from "./lesson-tab.ts";

export const taskLesson = `---
title: After a task
summary: A question depends on a task.
lab: ping
values:
  sent: count messageSent of client-1
---

## Start

::run[Start]{until=2s}

## Task

:::task{#stop condition="crashes of server-1 >= 1" solution="crash server-1"}
Crash the server.
:::

## Read

:::number{#sent answer=sent}
{sent}
:::

:::write{#why}
Why?

> Because.
:::
`;

export const parseTestLesson = (text: string): Lesson =>
	parseWithLabs({ text, fileName: "lesson.md", id: "one-link", language: "en" }).lesson;

/**
 * Registers hooks that give each test a new tab on one lab service, and fail it if the tab had an error.
 * @param receive called before each test
 */
export function setUpTab(receive: (tab: LessonTab, lab: TestLab) => void): void {
	let lab: TestLab;
	let tab: LessonTab;
	beforeAll(() => {
		vi.stubGlobal("cancelAnimationFrame", () => {});
		lab = testLab();
	});
	beforeEach(() => {
		tab = new LessonTab(lab);
		receive(tab, lab);
	});
	afterEach(() => {
		vi.restoreAllMocks();
		tab.close();
		expect(tab.errors).toEqual([]);
	});
	afterAll(() => lab.close());
}

export const runStateOf = (tab: LessonTab) => tab.lesson.state.run?.controller.state;

export const crashedNodesOf = (tab: LessonTab): readonly string[] | undefined =>
	runStateOf(tab)
		?.shown?.view.nodes.filter(({ status }) => status === "down")
		.map(({ name }) => name);
