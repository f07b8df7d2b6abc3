/** An open menu keeps the focus when a move of the focus that was scheduled earlier becomes due. */
import { expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** Holds back the page's animation frames, as a busy computer does, until the menu has opened after `action`. */
async function openMenuBeforeNextFrame(action: () => Promise<void>): Promise<void> {
	const { page } = driver;
	await page.evaluate(`{
		const request = requestAnimationFrame;
		const held = [];
		globalThis.requestAnimationFrame = (callback) => -held.push(callback);
		globalThis.releaseFrames = () => {
			globalThis.requestAnimationFrame = request;
			for (const callback of held) request(callback);
		};
	}`);
	await action();
	await driver.button("Go to").click();
	await page.getByRole("menu").waitFor();
	await page.evaluate("releaseFrames()");
	await driver.waitForFrames(3);
}

test("a menu stays open when a new run's screen or a shortcut focuses the side panel late", async () => {
	const menu = driver.page.getByRole("menu");
	// The table of this many nodes renders its rows a frame late, and a new branch keeps the panel.
	await openRun({ lab: "fifty-servers" });
	await driver.showNodes();
	await openMenuBeforeNextFrame(async () => {
		await driver.keyboard.press("f");
		await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
		await driver.page.locator(".workspace table").first().waitFor();
	});
	expect.soft(await menu.count(), "after the start").toBe(1);

	await driver.keyboard.press("Escape");
	await menu.waitFor({ state: "detached" });
	await openMenuBeforeNextFrame(() => driver.keyboard.press("o"));
	expect.soft(await menu.count(), "after a shortcut").toBe(1);
});
