/** The wiring of the tabs Events, Charts and Services. The rows are tested in test/simulator/pictures. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const row = (text: RegExp): Locator => driver.page.locator(".turning-point", { hasText: text });
const pressed = (name: string): Locator => driver.page.getByRole("button", { name, exact: true, pressed: true });
const time = (): Promise<string> => driver.page.getByRole("slider", { name: "Time in the run" }).inputValue();

async function openTakeover(): Promise<void> {
	const commands = ['2s ask laptop "nonsense"', '3s ask laptop "primes 1000000 &"', "6s crash a1"];
	await openRun({ lab: "one-computer", freePlay: true, commands, time: "14s" });
	await driver.showView("Turning points");
	await row(/took over/).waitFor();
}

test("a turning point only moves the time, and its fault can be repaired or left out", async () => {
	const { page } = driver;
	await openTakeover();
	expect(await row(/nonsense/).count()).toBe(0);

	const crash = row(/a1 crashed/);
	await crash.getByRole("button", { name: /^6\.0 s Fault a1 crashed\./ }).click();
	await expect.poll(time, eventually).toBe("6000000");
	await crash.locator('[aria-current="true"]').waitFor();
	await page.locator(".turning-point.is-later", { hasText: "took over" }).waitFor();
	expect(await page.locator(".side-terminal").isVisible()).toBe(true);
	await page.getByRole("heading", { name: "Broken now" }).waitFor();
	await driver.button("Repair: a1 is down").waitFor();
	expect(await driver.axe()).toEqual([]);

	await crash.getByRole("button", { name: "Run without this fault" }).click();
	await page.getByText("Without the crash of a1").first().waitFor();
	await driver.showView("Turning points");
	await expect.poll(() => row(/a1 crashed/).count(), eventually).toBe(1);
	await driver.button("All events").last().click();
	await expect.poll(() => pressed("All events").count(), eventually).toBe(2);
	await driver.button("Close comparison").click();
	await page.locator(".branch-menu", { hasText: "main branch" }).waitFor();
});

test("the search leads from all events to the matching turning points, and can be cleared", async () => {
	const { page } = driver;
	await openTakeover();
	await page.getByRole("combobox", { name: "Search all events" }).pressSequentially("took over");
	await pressed("All events").waitFor();
	await driver.button("Show 1 matching turning point").click();
	await expect.poll(() => row(/./).allTextContents(), eventually).toEqual([expect.stringContaining("took over")]);

	await driver.button("Clear the search").click();
	await row(/a1 crashed/).waitFor();
	await page.getByRole("combobox", { name: "Search all events" }).fill("kind=fault");
	await page.locator(".event-row").first().waitFor();
	expect(await driver.button(/matching turning point/).count()).toBe(0);
	await driver.button("Clear the search").click();
	await driver.showView("All events");
	await page.locator(".event-row").last().click();
	await page.locator(".inspect-event").waitFor();
	expect(await driver.axe()).toEqual([]);

	await driver.showView("Turning points");
	await row(/took over/).click();
	await page.locator(".side-terminal").waitFor();
});

test("a note stands among the turning points, and Edit opens it for typing", async () => {
	await openRun({ lab: "ping", time: "200ms" });
	await driver.showView("Turning points");
	await driver.button("New note").click();
	await driver.keyboard.type("<b>quiet</b>\n");
	await row(/Note: <b>quiet<\/b>$|Note: <b>quiet<\/b>Edit/)
		.getByRole("button", { name: "Edit", exact: true })
		.click();
	await driver.keyboard.type(" so far\n");
	await row(/^0\.2 s Note: <b>quiet<\/b> so far/).waitFor();
});

test("a duration in the terminal opens Command under Services, and the charts fill their tab", async () => {
	const { page } = driver;
	await openTakeover();
	await page.locator("button.terminal-took").last().click();
	await page.getByRole("region", { name: "Command", exact: true }).getByText("primes 1000000 &").first().waitFor();

	await driver.showView("Charts");
	await page.getByRole("region", { name: "Work so far" }).waitFor();
	const plot = page.locator(".chart canvas").last();
	const heightPx = async (): Promise<number> => (await plot.boundingBox())?.height ?? 0;
	const lowPx = await heightPx();
	const { width, height } = page.viewportSize()!;
	await page.setViewportSize({ width, height: height + 600 });
	await expect.poll(heightPx, eventually).toBeGreaterThan(lowPx + 100);
});

test("a long list of checks scrolls, and leaves the time bar in the window", async () => {
	const { page } = driver;
	await page.setViewportSize({ width: 1280, height: 720 });
	await openRun({ lab: "leader-election", time: "1s" });
	await driver.showView("Checks");
	await page.locator(".check").first().waitFor();
	const bar = (await page.locator(".transport").boundingBox())!;
	expect(bar.y + bar.height).toBeLessThanOrEqual(721);
});
