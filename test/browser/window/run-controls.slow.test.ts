/** Ending, continuing and listing runs; dropped files; rejected commands; undo; and actions on groups of nodes. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

describe("with an empty library", () => {
	const fixture = setUpWindow();
	const { driver, openRun } = fixture;

	test("the start page lists a live run, reopens it and ends it, keeping its session", async () => {
		await openRun({ lab: "front-door" });
		await driver.home();
		const runningSection = driver.page.getByRole("region", { name: "Running" });
		await runningSection.getByText("paused", { exact: true }).waitFor();
		expect(await driver.axe()).toEqual([]);
		await runningSection.getByRole("button", { name: /^Show run of Load balancing/ }).click();
		await driver.page.locator(".lab").waitFor();
		await driver.home();
		await runningSection.getByRole("button", { name: /^End run of Load balancing.*Its session is kept/ }).click();
		await runningSection.waitFor({ state: "detached" });
		await driver.page.locator(".session", { hasText: "Load balancing" }).getByText("not finished").waitFor();
	});

	test("a session dropped on the run screen opens, and other files show an error", async () => {
		await openRun({ lab: "front-door" });
		await driver.endRun();
		const sessionFile = readdirSync(fixture.library).find((file) => file.endsWith(".quorate")) ?? "";
		await driver.home();
		await openRun({ lab: "one-box-or-many" });
		await driver.drop({ name: "shopping list.txt", bytes: new TextEncoder().encode("milk") }, ".stage");
		await driver.page.getByText("“shopping list.txt” is not a Quorate session file.").waitFor();
		await driver.drop({ name: "torn.quorate", bytes: new TextEncoder().encode("milk") }, ".stage");
		await driver.page.locator(".notice.fault").waitFor();
		await driver.drop({ name: "given.quorate", bytes: readFileSync(join(fixture.library, sessionFile)) }, ".stage");
		await driver.page.getByRole("heading", { name: "Load balancing", level: 1 }).waitFor();
	});
});

describe("on the run screen", () => {
	const { driver, openRun } = setUpWindow();

	test("a run that was ended with the keyboard shortcut can be continued from where it ended", async () => {
		await openRun({ lab: "front-door", commands: ["0s crash web-3"] });
		await driver.waitForRowState("web-3", "down");
		await driver.endRun();
		expect(await driver.axe()).toEqual([]);
		await driver.button("Continue").click();
		await driver.page.getByText("Ready to continue from").waitFor();
		await driver.page.getByText("Paused", { exact: true }).waitFor();
		await driver.waitForRowState("web-3", "down");
	});

	test("a rejected command is reported where it was issued: at the menu or in the palette", async () => {
		const failDrive = async (): Promise<void> => {
			await driver.row("web-1").getByRole("button", { name: "Actions for web-1" }).click();
			await driver.page.getByRole("menuitem", { name: "Disk" }).press("ArrowRight");
			await driver.page.getByRole("menuitem", { name: "Fail drive permanently" }).press("Enter");
		};
		await openRun({ lab: "front-door", commands: ["0s crash web-3"] });
		await driver.waitForRowState("web-3", "down");
		await driver.keyboard.press("/");
		await driver.page.getByRole("combobox", { name: "Command" }).fill("crash web-3");
		await driver.keyboard.press("Enter");
		await driver.page.getByText("“crash web-3” had no effect: web-3 is already down.").waitFor();
		expect(await driver.page.getByRole("dialog", { name: "Command" }).count()).toBe(1);
		await driver.keyboard.press("Escape");
		await failDrive();
		await driver.page.getByText("fail drive web-1 0", { exact: true }).waitFor();
		await failDrive();
		const notice = driver.page.locator(".said-here .notice");
		await notice.getByText(/^“fail drive web-1 0” had no effect: /).waitFor();
		const noticeBox = await notice.boundingBox();
		const rowBox = await driver.row("web-1").boundingBox();
		expect(Math.abs((noticeBox?.y ?? 0) - ((rowBox?.y ?? 0) + (rowBox?.height ?? 0)))).toBeLessThan(60);
	});

	test("undo reverts only the last command, even among commands at the same time", async () => {
		await openRun({ lab: "front-door" });
		await driver.keyboard.press("m");
		await driver.command("crash web-3");
		await driver.command("pause web-2");
		await driver.waitForRowState("web-2", "paused");
		await driver.keyboard.press("u");
		await driver.page.getByText("branch 1", { exact: true }).waitFor();
		await driver.waitForRowState("web-2", "up");
		await driver.waitForRowState("web-3", "down");
		await driver.keyboard.press("u");
		await driver.page.getByText("branch 2", { exact: true }).waitFor();
		await driver.waitForRowState("web-3", "up");
	});

	test("the node list offers actions for a region and for all nodes", async () => {
		await openRun({ lab: "movie-night" });
		await driver.keyboard.press("m");
		await driver.keyboard.press("n");
		await driver
			.button(/^Actions for region /)
			.first()
			.click();
		await driver.page.getByRole("menuitem", { name: "Pause", exact: true }).click();
		await driver.page.locator("tr .state", { hasText: "paused" }).first().waitFor();
		await driver.button("Actions for all nodes").click();
		await driver.page.getByRole("menuitem", { name: "Resume", exact: true }).click();
		await driver.page.locator("tr .state", { hasText: "paused" }).first().waitFor({ state: "detached" });
	});
});
