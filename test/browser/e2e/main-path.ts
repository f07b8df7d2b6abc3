/** The main job from end to end, for any host. */

import { readFileSync } from "node:fs";
import { expect } from "vitest";
import { exportAs } from "./export-dialog.ts";
import type { SuiteWindow } from "./suite-window-fixture.ts";

const link = "client-1 – server-1";

/** @returns the path of the saved session */
export async function walkMainPath({ driver, lab }: Pick<SuiteWindow, "driver" | "lab">): Promise<string> {
	const { page } = driver;
	await driver.start("ping", "Start paused");
	await driver.showNodes();
	await driver.button(link).click({ button: "right" });
	await page.getByRole("menuitem", { name: /^Cut link/ }).click();
	await driver.waitForRowState(link, "cut");
	await driver.runUntil("100ms");
	await driver.clickNodeMenu("server-1", "Crash");
	await driver.waitForRowState("server-1", "down");
	await driver.chooseMenuItem("Go to", "Go to end");
	await page.getByText("Ended", { exact: true }).waitFor();
	const sessionPath = await lab.saveFile(() => exportAs(page, "session"));
	await driver.home();

	await lab.chooseFile(sessionPath, () => page.getByRole("button", { name: "Open a file…" }).click());
	await driver.button("Watch from the start").waitFor();
	await driver.button("Stop watching").click();
	await page.getByText("Replay", { exact: true }).waitFor();
	await driver.chooseMenuItem("Go to", "Go to end");
	await driver.waitForRowState("server-1", "down");
	await driver.chooseMenuItem("Go to", "Go to start");
	await driver.waitForRowState("server-1", "up");
	await driver.button("Play").click();
	await driver.waitForRowState("server-1", "down");
	await driver.waitForRowState(link, "cut");
	await driver.keyboard.press("End");
	await driver.button("Play").waitFor();

	await driver.chooseMenuItem("Menu", "Branches");
	await page.getByRole("button", { name: "Verify session" }).click();
	await page.getByText("Verified: all events match.").waitFor();
	await exportAs(page, "jsonl");
	const exportPath = await lab.saveFile(() =>
		page.locator(".jobs .notice").getByRole("button", { name: "Save…" }).click(),
	);
	const events: unknown[] = readFileSync(exportPath, "utf8")
		.trimEnd()
		.split("\n")
		.map((line) => JSON.parse(line));
	expect(events).toContainEqual(expect.objectContaining({ kind: "linkCut", atUs: 0 }));
	expect(events).toContainEqual(expect.objectContaining({ kind: "nodeCrashed", node: "server-1", atUs: 100_000 }));
	return sessionPath;
}
