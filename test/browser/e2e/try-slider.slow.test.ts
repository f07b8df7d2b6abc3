/** The slider of a lesson's `try` block, by pointer and by keyboard. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";
import { eventually } from "./window-driver.ts";

const lessonText = `---
title: How far?
summary: The student tries latencies.
lab: ping
---

## A slow link

:::try[Test it]{#latency parameter=latency unit=ms solution=3 step=1 until=200ms condition="errors == 1000"}
Which latency works?
:::
`;

const { driver } = setUpSuiteWindow({
	prepare({ library }) {
		mkdirSync(join(library, "lessons", "how-far"), { recursive: true });
		writeFileSync(join(library, "lessons", "how-far", "lesson.md"), lessonText);
	},
});

test("each release of the slider is one trial, also by keyboard, and typing moves the slider", async () => {
	const { page, keyboard } = driver;
	const slider = page.locator(".lesson-words").getByRole("slider");
	const field = page.getByLabel("Which latency works?");
	const expectTrials = (...values: readonly string[]): Promise<void> =>
		expect.poll(() => page.locator(".tried strong").allInnerTexts(), eventually).toEqual(values);
	await driver.openLesson("How far?");
	const { x, y, width, height } = required((await slider.boundingBox()) ?? undefined, "the slider's box");
	expect(await slider.getAttribute("aria-valuetext")).toBe("no number yet");
	await page.mouse.move(x + 5, y + height / 2);
	await page.mouse.down();
	await page.mouse.move(x + width * 0.7, y + height / 2, { steps: 6 });
	const dragged = required((await slider.getAttribute("aria-valuetext")) ?? undefined, "the slider's value");
	expect(await field.inputValue()).toBe("");
	await page.mouse.up();
	await expectTrials(dragged);
	expect(`${await field.inputValue()} ms`).toBe(dragged);

	await field.fill("7");
	await field.press("Enter");
	await expectTrials(dragged, "7 ms");
	await expect.poll(() => slider.getAttribute("aria-valuetext"), eventually).toBe("7 ms");

	await keyboard.press("Tab");
	await keyboard.press("ArrowRight");
	await expectTrials(dragged, "7 ms", "8 ms");
	await keyboard.press("ArrowRight");
	await expectTrials(dragged, "7 ms", "8 ms", "9 ms");
	expect(await driver.axe()).toEqual([]);
});
