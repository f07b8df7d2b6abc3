import { describe, expect, test, vi } from "vitest";
import { flushJournals } from "../../src/renderer/features/lessons/state/action-journal.ts";
import { chooseMainAction, currentInput } from "../../src/renderer/features/lessons/state/lesson-state.ts";
import { listUnsavedWrites } from "../../src/renderer/state/unsaved-work.ts";
import { pingLesson } from "../support/assignment.ts";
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

	test("selecting the wrong element leaves the question open, and selecting the right one completes it", async () => {
		await tab.practise(
			parseTestLesson(taskLesson.replace(/:::task.*/, ':::select{#stop condition="link server-1 client-1"}')),
			2,
		);
		for (const [selection, status] of [
			[{ kind: "node", node: 0 }, "open"],
			[{ kind: "link", link: 0 }, "done"],
		] as const) {
			await tab.lesson.state.run?.controller.select(selection);
			await tab.lesson.settled;
			expect(tab.block("stop")).toMatchObject({ status, verdict: { isRight: status === "done" } });
		}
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
