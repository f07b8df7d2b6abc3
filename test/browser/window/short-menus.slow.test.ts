/** The run screen's menus as the page shows them, and the clock's precision. Their contents are tested below the browser. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** Opens every menu of the screen and, by keyboard, each of its submenus. @returns the number of entries, by path */
async function countEntries(): Promise<ReadonlyMap<string, number>> {
	const { page, keyboard } = driver;
	const counts = new Map<string, number>();
	const visit = async (path: string, depth: number): Promise<void> => {
		const menu: Locator = page.getByRole("menu").nth(depth);
		await menu.locator("[role^=menuitem]").first().waitFor();
		counts.set(path, await menu.locator("[role^=menuitem]").count());
		for (const submenu of await menu.locator("[aria-haspopup]").all()) {
			await submenu.press("ArrowRight");
			await visit(`${path} › ${await submenu.innerText()}`, depth + 1);
			const inner = page.getByRole("menu").nth(depth + 1);
			await inner.locator("[role^=menuitem]").first().press("ArrowLeft");
			await inner.waitFor({ state: "detached" });
		}
	};
	for (const button of await page.locator(".lab button[aria-haspopup=menu][aria-expanded]:visible").all()) {
		await button.click();
		await visit((await button.innerText()).trim(), 0);
		await keyboard.press("Escape");
		await page.getByRole("menu").waitFor({ state: "detached" });
	}
	return counts;
}

async function expectShortMenus(...paths: readonly string[]): Promise<void> {
	const counts = await countEntries();
	expect([...counts.keys()]).toEqual(expect.arrayContaining([...paths]));
	expect([...counts].filter(([, count]) => count > 9)).toEqual([]);
}

test("no menu has more than nine entries while working, comparing or watching", async () => {
	await openRun({ lab: "fifty-servers", freePlay: true, time: "300ms" });
	await expectShortMenus("Menu › This run", "Menu › Help", "More", "View", "Go to › Run until");
	await driver.pressKey("f");
	await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await driver.chooseMenuItem(driver.page.locator(".branch-menu"), "Compare branches");
	await driver.tab("Differences").waitFor();
	await driver.showView("Cluster");
	await expectShortMenus("Menu › This run", "Tools › More tools", "View");
	await driver.chooseMenuItem("Go to", "Watch from the start");
	await driver.page.locator(".is-watching").waitFor();
	await expectShortMenus("Menu › Appearance", "Go to");
});

test("the one View of Cluster is in the tab row, and leads to the table and back", async () => {
	const { page } = driver;
	await openRun({ lab: "ping" });
	for (const selector of [".workspace", ".topology"]) {
		await page.locator(".tab-row").getByRole("button", { name: "View" }).waitFor();
		expect(await driver.button("View").count()).toBe(1);
		await driver.chooseMenuItem("View", "Show as table");
		await page.locator(selector).waitFor();
	}
});

test("the clock shows tenths, and microseconds only after a step, in Close-up and in All events", async () => {
	const expectClock = (text: RegExp): Promise<void> =>
		expect.poll(() => driver.clock.textContent(), eventually).toMatch(text);
	const [tenths, exact] = [/^0:02\.0$/, /^0:02\.000000$/];
	await openRun({ lab: "ping", time: "2s" });
	await expectClock(tenths);
	await driver.showView("All events");
	await expectClock(exact);
	await driver.showView("Timeline");
	await driver.button("Whole run").click();
	await expectClock(tenths);
	await driver.button("Close-up").click();
	await expectClock(exact);
	await driver.showView("Cluster");
	await expectClock(tenths);
	for (const step of ["Next event", "Step back"]) {
		await driver.button(step).click();
		await expectClock(/^0:0\d\.\d{6}$/);
		await driver.chooseMenuItem("Go to", "Go to start");
		await expectClock(/^0:00\.0$/);
		await driver.chooseMenuItem("Go to", "Go to live");
	}
});
