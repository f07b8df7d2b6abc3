/**
 * Completes lessons by keyboard only, injecting the faults without the built-in help, then opens each run on the
 * full run screen.
 */
import { describe, expect, test } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import { sample } from "../../support/depth.ts";
import { Student } from "./student.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

describe("by keyboard only", () => {
	const { driver } = setUpWindow();
	const student = new Student(driver, "keyboard");
	const createCrashTask =
		(...nodes: readonly string[]) =>
		async (): Promise<void> => {
			const focused = driver.page.locator(":focus");
			for (const name of nodes) {
				await student.press(driver.page.getByRole("button", { name: new RegExp(`^${name}, `) }));
				await student.press(driver.button("Crash"));
				if (name !== nodes.at(-1)) await focused.and(driver.button(new RegExp(`^${name}, down`))).waitFor();
			}
			await driver.page.getByText("Done", { exact: true }).waitFor();
			// The nodes of a finished task take no focus.
			await focused.and(driver.page.locator(".lesson-foot .go")).waitFor();
		};
	const selectOverwrittenWrite = async (): Promise<void> => {
		await student.press(driver.button(/^Record \d+: [^;]+$/).first());
		await driver.page.getByText("That record still holds its first order.").waitFor();
		// A selection offers its solution only after its hints.
		expect(await driver.button("Show the answer").count()).toBe(0);
		await student.press(driver.page.getByRole("button", { name: /was overwritten/ }).first());
		await expect.poll(() => driver.page.locator(".lesson-foot .go").innerText(), eventually).not.toContain("Select it");
	};

	const tasksByLesson: { readonly [id: string]: { readonly [button: string]: () => Promise<void> } } = {
		"load-balancer": { "Do the task first": createCrashTask("web-1", "web-2") },
		"split-brain": { "Select it on the drawing": selectOverwrittenWrite },
		quorum: {},
	};
	const lessons = sample(Object.keys(tasksByLesson), ["load-balancer", "split-brain"]);

	test.each(lessons)("a student completes the lesson %s and explores its run", async (id) => {
		const { lesson } = readLesson(id);
		await student.learn(lesson, { tasks: tasksByLesson[id]! });
		await student.press(driver.button("Explore with all tools").first());
		await driver.page.locator(".lab").waitFor();
		await student.press(driver.button("Lesson"));
		await driver.page.locator(".lesson-summary").waitFor();
		await student.press(driver.page.locator(".home"));
		await driver.page
			.locator(".stop", { has: driver.page.getByText(lesson.title, { exact: true }) })
			.getByText("Done")
			.waitFor();
	});
});
