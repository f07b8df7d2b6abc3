/**
 * Completes lessons by mouse in the smallest supported window, using the built-in help for tasks. Checks that each
 * question and its input fit the screen, and checks for clipped content and axe violations. The deep tier plays
 * every lesson.
 */
import { beforeAll, expect, test } from "vitest";
import { readLesson } from "../../../src/main/teaching/lesson-catalog/lesson-catalog.ts";
import type { AxeFinding } from "../../support/browser/axe.ts";
import { findClipped } from "../../support/browser/clipping.ts";
import { isDeep, sample } from "../../support/depth.ts";
import {
	lessonsWithEveryDrawing,
	lessonsWithNewExtras,
	longLessons,
	pathLessonIds,
} from "../../support/teaching/lesson-ids.ts";
import { watchArrangement } from "./arrangement-watch.ts";
import { findHiddenInput } from "./open-question.ts";
import { Student } from "./student.ts";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";

const { driver } = setUpSuiteWindow({ keepsPage: true });
const student = new Student(driver, "mouse");
/**
 * Layouts that axe has already checked. Axe is slow, and would report the same results for the same layout in another
 * lesson.
 */
const checkedLayouts = new Set<string>();
/** The `class` attributes of the elements that axe has seen. In a new layout it checks only other elements. */
const checkedClasses = new Set<string>();

/** Runs in the page: whether any of the elements overflows horizontally. */
function hasOverflow(elements: readonly unknown[]): boolean {
	return (elements as readonly { scrollWidth: number; clientWidth: number }[]).some(
		({ scrollWidth, clientWidth }) => scrollWidth > clientWidth,
	);
}

/** Runs in the page. */
function scrollToEnd(elements: readonly unknown[]): void {
	for (const element of elements as readonly { scrollTop: number; scrollHeight: number }[])
		element.scrollTop = element.scrollHeight;
}

/** Runs in the page: the `class` attributes of the visible elements. */
function listVisibleClasses(elements: readonly unknown[]): readonly string[] {
	return (elements as readonly { checkVisibility(): boolean; getAttribute(name: string): string }[])
		.filter((element) => element.checkVisibility())
		.map((element) => element.getAttribute("class"));
}

/** Runs axe on the elements whose classes no earlier call has seen. */
async function checkNewElements(): Promise<readonly AxeFinding[]> {
	const classes = new Set(await driver.page.locator("[class]").evaluateAll(listVisibleClasses));
	const newClasses = [...classes].filter((name) => !checkedClasses.has(name));
	if (newClasses.length === 0) return [];
	for (const name of newClasses) checkedClasses.add(name);
	// Axe needs one element that is certain to stay.
	const selectors = [".home", ...newClasses.map((name) => `[class=${JSON.stringify(name)}]`)];
	return driver.axe(undefined, { within: selectors.join() });
}

beforeAll(() => driver.page.clock.install());

test.each(sample(pathLessonIds(), lessonsWithEveryDrawing))(
	"a student completes the lesson %s by mouse, with every question in view, no clipped content and no axe violations",
	async (id) => {
		const { lesson } = readLesson(id);
		const problems: string[] = [];
		const findRearranged = watchArrangement(driver.page);
		const onState = async (state: string): Promise<void> => {
			// A step opens at its top, so a long one has its question below the edge.
			await driver.page.locator(".lesson-words").evaluateAll(scrollToEnd);
			for (const hidden of await findHiddenInput(driver.page)) problems.push(`${state}: ${hidden}`);
			for (const clipped of await findClipped(driver.page)) problems.push(`${state}: ${clipped}`);
			for (const moved of await findRearranged()) problems.push(`${state}: ${moved}`);
			if (await driver.page.locator(".lesson-step").evaluateAll(hasOverflow))
				problems.push(`${state}: the step is wider than its column`);
			const layout = await driver.page
				.locator(".stage-view, .lesson-block > *")
				.evaluateAll((elements) =>
					elements.map((element) => String((element as unknown as { readonly className: string }).className)).join(),
				);
			if (checkedLayouts.has(layout)) return;
			checkedLayouts.add(layout);
			for (const { rule, html } of await checkNewElements()) problems.push(`${state}: ${rule} ${html.join(" ")}`);
		};
		await driver.page.setViewportSize({ width: 1024, height: 768 });
		await student.learn(lesson, { onState });
		// The other extra parts draw nothing new. test/teaching/lessons covers their tasks.
		if (isDeep ? !longLessons.includes(id) : lessonsWithNewExtras.includes(id)) {
			await driver.button(/^Try the extra part: /).click();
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
