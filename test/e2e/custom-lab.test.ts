/** A custom lab file is opened, edited, broken and corrected while the window is open. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "../support/browser.ts";
import { CliProcess } from "../support/command-line.ts";
import { WindowDriver } from "./window-driver.ts";

const text = readFileSync(new URL("../../resources/labs/ping/lab.yaml", import.meta.url), "utf8").replace(/^title: .*$/m, "title: My pings");
const folder = mkdtempSync(join(tmpdir(), "quorate-own-lab-"));
const file = join(folder, "my-pings.yaml");
let browser: Browser;
let host: CliProcess;

beforeAll(async () => {
	writeFileSync(file, text);
	browser = await openBrowser();
	host = new CliProcess(["serve", "--no-open", "--library", join(folder, "library"), file], { cwd: folder });
});
afterAll(async () => {
	await browser.close();
	host.child.kill("SIGTERM");
	await host.finished;
	rmSync(folder, { recursive: true, force: true });
});

test("a custom lab opens in the setup dialog, reloads when edited, and shows errors with their line", async () => {
	let out = "";
	host.child.stdout?.on("data", (chunk: string) => {
		out += chunk;
	});
	await host.waitForOutput(/token=\S+\n/);
	const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
	const page = await context.newPage();
	await page.goto(out.trim());
	const driver = new WindowDriver(page);

	const dialog = page.getByRole("dialog");
	await dialog.getByText("My pings").first().waitFor();
	await driver.button("Start paused").click();
	await page.locator(".lab").waitFor();
	await page.getByText("My pings").first().waitFor();
	await driver.home();

	writeFileSync(file, text.replace("title: My pings", "title: More pings"));
	await page.getByText("“my-pings.yaml” has changed.").waitFor();
	writeFileSync(file, text.replace(/^duration: .*$/m, "duration: soon"));
	const problem = page.locator(".own-lab pre");
	await problem.filter({ hasText: "duration" }).waitFor();
	const line = text.split("\n").findIndex((candidate) => candidate.startsWith("duration:")) + 1;
	expect(await problem.innerText()).toContain(`line ${line}, column 11`);

	writeFileSync(file, text.replace("title: My pings", "title: Corrected pings"));
	await page.getByText("“my-pings.yaml” has changed.").waitFor();
	await page.locator(".own-lab").getByRole("button", { name: "New run…" }).click();
	await dialog.getByText("Corrected pings").first().waitFor();
	expect(driver.pageErrors).toEqual([]);
});
