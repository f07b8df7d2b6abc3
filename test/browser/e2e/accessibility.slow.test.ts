/** Runs axe on every view, panel and dialog, in the light and dark themes. */
import { expect, test } from "vitest";
import { setUpWindow } from "./window-fixture.ts";

const { driver, openRun } = setUpWindow();
/** Expects no axe violations. The light theme gets all rules, the dark theme only the colour rules. */
const expectAccessible = async (label: string): Promise<void> => {
	expect(await driver.axe(), `${label}, light`).toEqual([]);
	await driver.page.emulateMedia({ colorScheme: "dark" });
	expect(await driver.axe(["color-contrast", "link-in-text-block"]), `${label}, dark`).toEqual([]);
	await driver.page.emulateMedia({ colorScheme: "light" });
};

/** Expects no CSS animation while the user prefers reduced motion, and at least one otherwise. */
const expectReducedMotion = async (label: string): Promise<void> => {
	expect(await driver.animatedClasses(), label).toEqual([]);
	await driver.page.emulateMedia({ reducedMotion: "no-preference" });
	expect((await driver.animatedClasses()).length, label).toBeGreaterThan(0);
	await driver.page.emulateMedia({ reducedMotion: "reduce" });
};

const startWithCrash = async (): Promise<void> => {
	await openRun({ lab: "front-door", commands: ["0s crash web-3"], time: "100ms" });
	await driver.waitForRowState("web-3", "down");
};

test("the start page and the new-run dialog have no axe violations, and the start page respects reduced motion", async () => {
	await driver.page.locator(".card").first().waitFor();
	await expectAccessible("start");
	await expectReducedMotion("start");
	await driver.selectLab("front-door");
	await driver.page.getByLabel("Visitors per second (mean)").waitFor();
	await expectAccessible("new run");
});

test("no view has axe violations, and the run screen respects reduced motion", async () => {
	await startWithCrash();
	await expectAccessible("Cluster");
	for (const view of ["Timeline", "Charts", "Requests"]) {
		await driver.showView(view);
		await expectAccessible(view);
	}
	for (const key of ["5", "6", "1"]) {
		await driver.keyboard.press(key);
		await expectAccessible(`view ${key}`);
	}
	await expectReducedMotion("views");
});

test("no side panel has axe violations while a node is selected", async () => {
	await startWithCrash();
	await driver.showPanel("Nodes");
	await driver.row("web-1").getByRole("button", { name: "web-1", exact: true }).click();
	for (const panel of ["Turning points", "Nodes", "All events", "Inspect", "Checks", "Notes", "Guide"]) {
		await driver.showPanel(panel);
		await expectAccessible(panel);
	}
});

test("the dialogs and menus of the run screen have no axe violations", async () => {
	await startWithCrash();
	await driver.keyboard.press("/");
	await driver.page.getByRole("combobox", { name: "Command" }).waitFor();
	await driver.keyboard.type("c");
	await expectAccessible("palette");
	await driver.keyboard.press("Escape");
	await driver.page.getByRole("dialog").waitFor({ state: "detached" });
	await driver.page.getByRole("button", { name: "Export…" }).click();
	await driver.page.getByRole("dialog").waitFor();
	await expectAccessible("export");
	await expectReducedMotion("export");
	await driver.keyboard.press("Escape");
	await driver.button("Menu").click();
	await expectAccessible("main menu");
	await driver.keyboard.press("Escape");
	await driver.chooseMenuItem("Go to", "Run until", "a time");
	await driver.page.getByRole("dialog", { name: "Run until" }).waitFor();
	await expectAccessible("run until");
	await driver.keyboard.press("Escape");
	await driver.showPanel("Nodes");
	await driver.page.getByRole("button", { name: "Actions for web-2" }).click();
	await driver.page.getByRole("menu").waitFor();
	await expectAccessible("menu of a node");
	await driver.keyboard.press("Escape");
	await driver.page.getByRole("menu").waitFor({ state: "detached" });
	await driver.keyboard.press("?");
	await driver.page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
	await expectAccessible("keys");
	await driver.keyboard.press("Escape");
});

test("the session list, its menu and the rename dialog have no axe violations", async () => {
	await startWithCrash();
	await driver.home();
	await driver.page.locator(".session").first().waitFor();
	await driver.page
		.locator(".session")
		.first()
		.getByRole("button", { name: /^Actions for/ })
		.click();
	await expectAccessible("sessions and menu");
	await driver.page.getByRole("menuitem", { name: "Rename…" }).click();
	await driver.page.getByRole("dialog", { name: "Rename" }).waitFor();
	await expectAccessible("rename");
	expect(driver.pageErrors).toEqual([]);
});
