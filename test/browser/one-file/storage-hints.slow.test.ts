/** What the one-file page and its replays say about saving. */

import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { exportAs } from "../e2e/export-dialog.ts";
import { setUpPage } from "./page-fixture.ts";

const { driver, open } = setUpPage();

test("unlike the page, a replay does not promise to save runs or answers", async () => {
	const lab = await open();
	await lab.page.getByText("Lab runs are saved automatically.").waitFor();
	await driver.start("ping", "Start paused");
	await driver.runUntil("100ms");
	const { page } = await open(readFileSync(await lab.saveFile(() => exportAs(lab.page, "replay")), "utf8"));

	await page.getByText("Replay", { exact: true }).waitFor();
	await page.getByText("Labs", { exact: true }).click();
	const sessions = await page.getByRole("region", { name: "Sessions", exact: true }).innerText();
	await page.getByText("Start page", { exact: true }).click();
	await page.getByText("Who is working?").click();
	for (const text of [sessions, await page.getByRole("dialog").innerText()]) {
		expect(text).toContain("saves nothing");
		expect(text).not.toContain("are saved");
	}
});
