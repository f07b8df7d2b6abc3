/**
 * Completes every lesson by mouse, using the built-in help for tasks, and checks for clipped content and axe
 * violations.
 */
import { beforeAll, expect, test } from "vitest";
import { readLesson } from "../../src/main/run/lesson-catalog.ts";
import { findClipped } from "../support/clipping.ts";
import { pathLessonIds } from "../support/lesson-ids.ts";
import { Student } from "./student.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();
const student = new Student(driver, "mouse");
/**
 * Layouts that axe has already checked. Axe is slow, and would report the same results for the same layout in another
 * lesson.
 */
const checkedLayouts = new Set<string>();
/**
 * Lessons whose optional parts are skipped here, because they are slow and draw nothing new. test/lessons covers their
 * tasks.
 */
const expensiveLessons: readonly string[] = ["fifty-servers", "files-on-cheap-drives"];

/** Runs in the page: whether any of the elements overflows horizontally. */
function hasOverflow(elements: readonly unknown[]): boolean {
	return (elements as readonly { scrollWidth: number; clientWidth: number }[]).some(
		({ scrollWidth, clientWidth }) => scrollWidth > clientWidth,
	);
}

beforeAll(() => driver.page.clock.install());

test.each(pathLessonIds())(
	"a student completes the lesson %s by mouse, with no clipped content or axe violations",
	async (id) => {
		const { lesson } = readLesson(id);
		const problems: string[] = [];
		const onState = async (state: string): Promise<void> => {
			for (const clipped of await findClipped(driver.page)) problems.push(`${state}: ${clipped}`);
			if (await driver.page.locator(".lesson-step").evaluateAll(hasOverflow))
				problems.push(`${state}: the step is wider than its column`);
			const layout = await driver.page
				.locator(".stage-view, .lesson-words > *")
				.evaluateAll((elements) =>
					elements.map((element) => String((element as unknown as { readonly className: string }).className)).join(),
				);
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
	},
);
