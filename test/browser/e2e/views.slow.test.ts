/**
 * Opens service views at a representative time of a lab, and checks their published facts, their fit in the narrowest
 * side panel and their accessibility in both themes. The runs are recorded once, by the command line, and opened in
 * turn in one window. The deep tier opens every view; view-highlighting.slow.test.ts renders all without a browser.
 */
import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { serviceProfiles } from "../../../src/os/profiles.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { isDeep, sample } from "../../support/depth.ts";
import { type ViewCase, viewCases } from "../../support/drawing/view-cases.ts";
import { record } from "../../support/hosts/command-line.ts";
import { showSession } from "./declared-run.ts";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";

const viewsFolder = join(rootDirectory, "src/renderer/views");
const viewSelector = ".service-view";

const sampledViews = sample(
	viewCases.map(({ view }) => view),
	["broadcast", "clocks", "commit", "raft", "shell"],
);
const sampledCases = viewCases.filter(({ view }) => sampledViews.includes(view));

/** Name of the recorded session in the library. */
const sessionNameOf = ({ lab, variant }: ViewCase): string => (variant === undefined ? lab : `${lab} ${variant}`);

/** The smallest window, in which the side panel is narrowest. */
const smallViewport = { width: 1024, height: 768 } as const;
/** Just below the smallest size of the type scale. */
const fontRemMin = 0.87;

/** Runs in the page: describes what in the view sticks out of the panel, scrolls sideways, is cut off or is too small. */
const findMisfits = `(() => {
	const view = document.querySelector("${viewSelector}");
	const panel = view.getBoundingClientRect();
	const fontPxMin = ${fontRemMin} * parseFloat(getComputedStyle(document.documentElement).fontSize);
	return [view, ...view.querySelectorAll("*")].flatMap((element) => {
		const box = element.getBoundingClientRect();
		const style = getComputedStyle(element);
		if (box.width <= 1 || element.closest(".is-stackable > thead, .hidden-visually, .uplot *, .view-sign svg")) return [];
		const hasText = [...element.childNodes].some((node) => node.nodeType === Node.TEXT_NODE && /\\w/.test(node.data));
		const fontPx = parseFloat(style.fontSize) * (element.getScreenCTM?.().a ?? 1);
		const problems = {
			outside: box.left < panel.left - 1 || box.right > panel.right + 1,
			clipped: style.overflowX !== "visible" && element.scrollWidth > element.clientWidth + 1,
			tiny: hasText && fontPx > 0 && fontPx < fontPxMin,
		};
		const name = element.tagName + "." + element.getAttribute("class");
		return Object.keys(problems).filter((problem) => problems[problem]).map((problem) => problem + ": " + name);
	});
})()`;

async function recordViewCases(library: string): Promise<void> {
	for (const viewCase of sampledCases) {
		const variantArgs = viewCase.variant === undefined ? [] : ["--variant", viewCase.variant];
		const args = [viewCase.lab, ...variantArgs, "--until", viewCase.until];
		await record(join(library, `${sessionNameOf(viewCase)}.quorate`), args);
	}
}

test("every view has a test case whose lab runs its service", () => {
	const viewFileNames = globSync("*/*.view.tsx", { cwd: viewsFolder }).map((path) => basename(path));
	expect(viewCases.map(({ view }) => `${view}.view.tsx`).sort()).toEqual(viewFileNames.sort());
	for (const { view, lab } of viewCases) {
		const services = serviceProfiles.filter((profile) => profile.view === view).map(({ name }) => name);
		const labText = readFileSync(join(rootDirectory, "resources/labs", lab, "lab.yaml"), "utf8");
		expect(services.some((service) => new RegExp(`service: ${service}\\b`).test(labText))).toBe(true);
	}
});

const { driver } = setUpSuiteWindow({
	keepsPage: true,
	prepare: ({ library }) => recordViewCases(library),
});

/** Waits for the pattern anywhere in the view's text. */
const waitForText = (view: Locator, pattern: RegExp): Promise<void> =>
	view
		.filter({ hasText: pattern })
		.waitFor()
		.catch(async () => {
			throw new Error(`the view does not show ${pattern}:\n${await view.innerText()}`);
		});

test.each(sampledCases.map((viewCase) => [viewCase.view, viewCase] as const))(
	"the view of %s shows the published facts",
	async (_, viewCase) => {
		const { page } = driver;
		await page.setViewportSize(smallViewport);
		await showSession(page, sessionNameOf(viewCase));
		// Press End before a tab has the focus, because in a tab list End selects the last tab.
		await driver.keyboard.press("End");
		await driver.showPanel(viewCase.tab);
		const view = page.locator(viewSelector);
		for (const pattern of viewCase.expectedText) await waitForText(view, pattern);
		const [selector, countMin] = viewCase.expectedElements;
		await view
			.locator(selector)
			.nth(countMin - 1)
			.waitFor({ state: "attached" });
		expect(await page.evaluate(findMisfits)).toEqual([]);
		const conclusion = viewCase.view === "shell" ? ".view-section" : ".view-verdicts";
		expect(await view.locator(`.view-body > .view > ${conclusion}:first-child`).count(), "conclusion first").toBe(1);
		await page.emulateMedia({ colorScheme: "dark" });
		expect(await driver.axe(["color-contrast"], { within: viewSelector }), "dark").toEqual([]);
		// Activating a fact selects its event and highlights the event's causes and effects.
		await view.locator("[data-events]").last().focus();
		// Query the focused link, because a re-render may have added links after it.
		const eventIndexes = (await view.locator("[data-events]:focus").getAttribute("data-events"))?.split(" ");
		await driver.keyboard.press("Enter");
		await view.locator(".view-cone", { hasText: "selected event" }).waitFor();
		await view.locator(".cone-self").first().waitFor();
		// The page around the view is the same for all views.
		const scope = isDeep || viewCase === sampledCases[0] ? {} : { within: viewSelector };
		expect(await driver.axe(["color-contrast"], scope), "highlighted, dark").toEqual([]);
		await page.emulateMedia({ colorScheme: "light" });
		expect(await driver.axe(undefined, scope), "highlighted, light").toEqual([]);
		expect(await page.evaluate(findMisfits), "highlighted").toEqual([]);
		await driver.showPanel("Inspect");
		const selectedEventIndex = await page.locator(".inspect-event").getAttribute("data-event");
		expect(eventIndexes).toContain(selectedEventIndex);
		expect(driver.pageErrors).toEqual([]);
	},
);

test("a service view updates during a live run, and benchmarks the user's computer on request", async () => {
	const { page } = driver;
	await driver.start("one-box-or-many", "Start");
	await driver.showPanel("Memory or messages");
	const view = page.locator(viewSelector);
	await waitForText(view, /[1-5] of 6 tasks finished|All results are correct/);
	await view.getByRole("button", { name: "Start measurement" }).click();
	await view.getByRole("button", { name: "Cancel" }).click();
	await waitForText(view, /Measurement cancelled/);
	await view.getByRole("button", { name: "Measure again" }).click();
	await waitForText(view, /One access to shared data/);
	await waitForText(view, /atomic operations\s*no updates lost/);
	await waitForText(view, /the crashed thread keeps the lock/);
	expect(await page.evaluate(findMisfits)).toEqual([]);
	expect(await driver.axe(), "light").toEqual([]);
	await page.emulateMedia({ colorScheme: "dark" });
	expect(await driver.axe(["color-contrast"]), "dark").toEqual([]);
	await page.emulateMedia({ colorScheme: "light" });
});
