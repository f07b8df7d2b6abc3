/** Completes every lesson by mouse, using the built-in help for tasks, and checks for clipped content and axe violations. */
import { afterEach, beforeAll, expect, test } from "vitest";
import { lessonIds, readLesson } from "../../src/main/run/lesson-catalog.ts";
import { findClipped } from "../support/clipping.ts";
import { Student } from "./student.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();
const student = new Student(driver, "mouse");
/** Layouts already checked by axe, which is slow and would find the same in the next lesson. */
const checkedLayouts = new Set<string>();
/** Their optional parts are slow and draw nothing new. test/lessons covers their tasks. */
const expensiveLessons: readonly string[] = ["fifty-servers", "files-on-cheap-drives"];

/** Runs in the page. */
function hasOverflow(elements: readonly unknown[]): boolean {
	return (elements as readonly { scrollWidth: number; clientWidth: number }[]).some(({ scrollWidth, clientWidth }) => scrollWidth > clientWidth);
}

beforeAll(() => driver.page.clock.install());
// Also after a failure, so that the next lesson starts from the list.
afterEach(async () => {
	if ((await driver.page.locator(".lesson-screen").count()) > 0) await driver.page.locator(".home").click();
});

test.each(lessonIds())("%s", async (id) => {
	const { lesson } = readLesson(id);
	const problems: string[] = [];
	const onState = async (state: string): Promise<void> => {
		for (const line of await findClipped(driver.page)) problems.push(`${state}: ${line}`);
		if (await driver.page.locator(".lesson-step").evaluateAll(hasOverflow)) problems.push(`${state}: the step is wider than its column`);
		const layout = await driver.page
			.locator(".stage-view, .lesson-words > *")
			.evaluateAll((elements) => elements.map((element) => String((element as unknown as { readonly className: string }).className)).join());
		if (checkedLayouts.has(layout)) return;
		checkedLayouts.add(layout);
		for (const { rule, html } of await driver.axe()) problems.push(`${state}: ${rule} ${html.join(" ")}`);
	};
	await driver.page.setViewportSize({ width: 1280, height: 720 });
	await student.learn(lesson, { onState });
	if (!expensiveLessons.includes(id)) {
		// The header of an optional step is the widest.
		await driver.page.setViewportSize({ width: 1024, height: 768 });
		await driver.button("Try the extra part").click();
		await student.continueToSummary(lesson, { onState });
	}
	expect(problems).toEqual([]);
	await driver.page.locator(".home").click();
	await driver.page
		.locator(".stop", { has: driver.page.getByText(lesson.title, { exact: true }) })
		.getByText("Done")
		.waitFor();
});
