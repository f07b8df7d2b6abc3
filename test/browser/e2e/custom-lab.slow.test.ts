/** A custom lab file is opened, edited, broken and corrected while the window is open. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { openBrowser } from "../../support/browser/browser.ts";
import { CliProcess } from "../../support/hosts/cli-process.ts";
import { WindowDriver } from "./window-driver.ts";

const labYaml = readFileSync(new URL("../../../resources/labs/ping/lab.yaml", import.meta.url), "utf8").replace(
	/^title: .*$/m,
	"title: My pings",
);
const folder = mkdtempSync(join(tmpdir(), "quorate-own-lab-"));
const labPath = join(folder, "my-pings.yaml");
let browser: Browser;
let server: CliProcess;

beforeAll(async () => {
	writeFileSync(labPath, labYaml);
	browser = await openBrowser();
	const options = ["--no-open", "--library", join(folder, "library"), "--executor", "inline"];
	server = new CliProcess(["serve", ...options, labPath], { cwd: folder });
});
afterAll(async () => {
	await browser.close();
	server.child.kill("SIGTERM");
	await server.finished;
	rmSync(folder, { recursive: true, force: true });
});

test("a custom lab opens in the new-run dialog, reloads when its file is edited, and reports errors with line and column", async () => {
	let stdout = "";
	server.child.stdout?.on("data", (chunk: string) => {
		stdout += chunk;
	});
	await server.waitForOutput(/token=\S+\n/);
	const context = await browser.newContext({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });
	const page = await context.newPage();
	await page.goto(stdout.trim());
	const driver = new WindowDriver(page);

	const dialog = page.getByRole("dialog");
	await dialog.getByText("My pings").first().waitFor();
	await driver.button("Start paused").click();
	await page.locator(".lab").waitFor();
	await page.getByText("My pings").first().waitFor();
	await driver.home();

	writeFileSync(labPath, labYaml.replace("title: My pings", "title: More pings"));
	await page.getByText("“my-pings.yaml” has changed.").waitFor();
	writeFileSync(labPath, labYaml.replace(/^duration: .*$/m, "duration: soon"));
	const errorMessage = page.locator(".own-lab pre");
	await errorMessage.filter({ hasText: "duration" }).waitFor();
	const durationLineNumber = labYaml.split("\n").findIndex((candidate) => candidate.startsWith("duration:")) + 1;
	expect(await errorMessage.innerText()).toContain(`line ${durationLineNumber}, column 11`);

	writeFileSync(labPath, labYaml.replace("title: My pings", "title: Corrected pings"));
	await page.getByText("“my-pings.yaml” has changed.").waitFor();
	await page.locator(".own-lab").getByRole("button", { name: "Options" }).click();
	await dialog.getByText("Corrected pings").first().waitFor();
	expect(driver.pageErrors).toEqual([]);
});
