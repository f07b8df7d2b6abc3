// Also runs under Wine.
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { flushJournals } from "../../../src/renderer/features/lessons/state/action-journal.ts";
import { LessonController } from "../../../src/renderer/features/lessons/state/lesson-controller.ts";
import {
	canPostpone,
	chooseMainAction,
	currentInput,
	playingComparison,
} from "../../../src/renderer/features/lessons/state/lesson-state.ts";
import { taskFeedback } from "../../../src/renderer/features/lessons/task-feedback.ts";
import type { Selection } from "../../../src/renderer/features/run/state/run-state.ts";
import { listUnsavedWrites } from "../../../src/renderer/state/unsaved-work.ts";
import type { ActionLog } from "../../../src/teaching/lesson/progress/action-log.ts";
import { pingLesson } from "../../support/teaching/assignment.ts";
import { parseTestLesson, setUpTab, taskLesson } from "./lesson-page.ts";
import type { LessonTab } from "./lesson-tab.ts";

let tab: LessonTab;
setUpTab((newTab) => {
	tab = newTab;
});

describe("a task", () => {
	test("rejects an invalid command without advancing time", async () => {
		await tab.practise(parseTestLesson(taskLesson), 2);
		await tab.lesson.command("crash sever-1");
		expect(tab.rejections).toEqual([expect.stringContaining("server-1")]);
		expect(tab.openBlock?.clock?.elapsedUs).toBe(0);
	});
});

describe("in practice mode", () => {
	test("a step cannot be postponed while its own button starts the run", async () => {
		await tab.practise(parseTestLesson(pingLesson));
		const offers = new Set<boolean>();
		onTestFinished(tab.lesson.store.subscribe(() => void offers.add(canPostpone(tab.lesson.state))));
		await tab.lesson.performMainAction();
		expect([tab.lesson.state.step.index, ...offers]).toEqual([1, false]);
	});

	test("unparsable input does not count as an attempt, and a wrong answer can be retried", async () => {
		await tab.practise(parseTestLesson(pingLesson.replace("answer=answers unit=messages", "answer=1.125")), 2);
		await tab.answer({ text: "2 or 3" });
		expect(tab.block("answers").verdict).toBeNull();
		await tab.answer({ text: "1,125" });
		expect(tab.block("answers").verdict).toEqual({ problem: expect.stringContaining("two numbers") });
		await tab.answer({ text: "2" });
		expect([tab.block("answers").verdict, chooseMainAction(tab.lesson.state).kind]).toEqual([
			{ isRight: false },
			"rejected",
		]);
		await tab.answer({ text: "9/8" });
		await tab.answer({ chosen: [0] });
		expect(tab.openBlock?.key).toBe("who");
		await tab.answer({ chosen: [1] });
		expect(tab.openBlock?.key).toBe("order");
	});

	test("every click in a select task gets a response, but only an element of the right kind is an answer", async () => {
		await tab.practise(
			parseTestLesson(taskLesson.replace(/:::task.*/, ':::select{#stop condition="node server-1"}')),
			2,
		);
		const { controller } = tab.lesson.state.run ?? {};
		const nodeNamed = (name: string): Selection => ({
			kind: "node",
			node: controller?.plan.nodes.findIndex((node) => node.name === name) ?? -1,
		});
		const responseTo = async (selection: Selection): Promise<readonly [string, number]> => {
			if (selection === null) tab.lesson.reportEmptyClick();
			else await controller?.selection.select(selection);
			await tab.lesson.settled;
			const { state } = tab.lesson;
			return [taskFeedback(state, tab.block("stop")), state.work.blocks.get("stop")?.attempts.length ?? 0];
		};
		expect(await responseTo(null)).toEqual([expect.stringContaining("nothing to select"), 0]);
		expect(await responseTo({ kind: "link", link: 0 })).toEqual(["That is not a node. Select a node.", 0]);
		expect(await responseTo(nodeNamed("client-1"))).toEqual(["It is not client-1. Try again.", 1]);
		expect(await responseTo(nodeNamed("client-1"))).toEqual(["It is not client-1 (attempt 2). Try again.", 2]);
		await responseTo(nodeNamed("server-1"));
		expect(tab.block("stop")).toMatchObject({ status: "done", verdict: { isRight: true } });
	});

	test("a failure to save typed text is reported, and the save is retried even after the student leaves the lesson", async () => {
		await tab.practise(parseTestLesson(taskLesson), 3);
		const callSpy = vi.spyOn(tab.host.client, "call").mockRejectedValueOnce(new Error("Disk full"));
		await tab.lesson.edit(tab.block("sent"), { text: "12" });
		expect(tab.lesson.state.saveError?.message).toBe("Disk full");
		callSpy.mockRestore();
		tab.close();
		expect(listUnsavedWrites()).toContainEqual(expect.objectContaining({ text: "12" }));
		expect(await flushJournals()).toBe(true);
		expect(listUnsavedWrites()).not.toContainEqual(expect.objectContaining({ text: "12" }));
		await tab.reload();
		expect(currentInput(tab.lesson.state, tab.block("sent")).text).toBe("12");
	});
});

describe("a comparison", () => {
	const lesson = taskLesson.replace(
		/## Task.*/s,
		'## Compare\n\n::compare[Compare]{commands="1s crash server-1" until=2s}\n\n## Both\n\nTwo runs.\n',
	);

	test("gives the time bar to the second run while that plays, and then rewinds both runs together", async () => {
		await tab.practise(parseTestLesson(lesson), 2);
		const playing = new Set<unknown>();
		tab.lesson.store.subscribe(() => playing.add(playingComparison(tab.lesson.state)));
		await tab.lesson.performMainAction();
		const { run, compared } = tab.lesson.state;
		expect([...playing]).toEqual([null, compared]);
		const cursors = () => [run, compared].map((shown) => shown?.controller.state.cursorUs);
		await tab.lesson.player.seek(500_000);
		expect(cursors()).toEqual([500_000, 500_000]);
		await tab.lesson.player.seek(2_000_000);
		expect(cursors()).toEqual([null, null]);
	});
});

test("a repeated lesson begins at its first step without answers, and stays finished", async () => {
	await tab.practise(parseTestLesson(taskLesson), 2);
	await tab.lesson.command("crash server-1");
	await tab.learners
		.logStore({ lesson: "one-link", assignment: null })
		.append([{ kind: "finish" }, { kind: "repeat" }]);
	await tab.reload();
	expect(tab.lesson.state).toMatchObject({ step: { index: 0 }, isOnSummary: false, progress: { length: 1 } });
	await tab.lesson.performMainAction();
	expect(tab.block("stop")).toMatchObject({ status: "open", clock: { elapsedUs: 0 } });
	expect(tab.learners.progressOf("one-link")).toMatchObject({ step: 1, isDone: true });
});

describe("while a reopened lesson is still rebuilding its run", () => {
	/** Opens the lesson as the page does, which displays it without waiting for the run. */
	async function reopen(log: ActionLog): Promise<LessonController> {
		const logStore = tab.learners.logStore({ lesson: "one-link", assignment: null });
		await logStore.append(log);
		const lessonCase = { lesson: parseTestLesson(taskLesson), seed: 1, isAssigned: false };
		const controller = await LessonController.open(tab.host, lessonCase, logStore);
		onTestFinished(() => controller.close());
		expect(controller.state.activity).toBe("starting");
		return controller;
	}

	test("going back leaves the summary, and a repeated press counts once", async () => {
		const controller = await reopen([{ kind: "next", to: 2 }, { kind: "finish" }]);
		await Promise.all([controller.back(), controller.back()]);
		expect(controller.state).toMatchObject({ isOnSummary: false, step: { index: 2 } });
	});

	test("the main action submits the answer once", async () => {
		const controller = await reopen([
			{ kind: "next", to: 2 },
			{ kind: "draft", block: "sent", chosen: [], text: "-1" },
		]);
		await Promise.all([controller.performMainAction(), controller.performMainAction()]);
		expect(controller.state.work.blocks.get("sent")?.attempts).toHaveLength(1);
	});

	test("a link to a time is followed", async () => {
		const controller = await reopen([{ kind: "next", to: 1 }]);
		await controller.player.seek(1_000_000);
		expect(controller.state.run?.controller.state.cursorUs).toBe(1_000_000);
	});
});
