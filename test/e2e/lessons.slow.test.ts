/** Completes three lessons by keyboard only, injecting the faults without help, then opens each run with all tools. */
import { describe, expect, test } from "vitest";
import { readLesson } from "../../src/main/run/lesson-catalog.ts";
import { Student } from "./student.ts";
import { eventually } from "./window-driver.ts";
import { holdWindow } from "./window-fixture.ts";

describe("by keyboard only", () => {
	const { hand } = holdWindow();
	const student = new Student(hand, "keyboard");
	const crash =
		(...nodes: readonly string[]) =>
		async (): Promise<void> => {
			for (const name of nodes) {
				await student.press(hand.page.getByRole("button", { name: new RegExp(`^${name}, `) }));
				await student.press(hand.button("Crash"));
			}
			await hand.page.getByText("Done", { exact: true }).waitFor();
		};
	const selectOverwritten = async (): Promise<void> => {
		await student.press(hand.page.getByRole("button", { name: /was overwritten/ }).first());
		await expect.poll(() => hand.page.locator(".lesson-foot .go").innerText(), eventually).not.toContain("Select it");
	};

	test.each([
		["load-balancer", { "Do the task first": crash("web-1", "web-2") }],
		["split-brain", { "Select it on the drawing": selectOverwritten }],
		["quorum", {}],
	])("%s", async (id, does) => {
		const { lesson } = readLesson(id);
		await student.learn(lesson, { does });
		await student.press(hand.button("Explore with all tools").first());
		await hand.page.locator(".lab").waitFor();
		await student.press(hand.button("Lesson"));
		await hand.page.locator(".lesson-summary").waitFor();
		await student.press(hand.page.locator(".home"));
		await hand.page
			.locator(".stop", { has: hand.page.getByText(lesson.title, { exact: true }) })
			.getByText("Done")
			.waitFor();
	});
});
