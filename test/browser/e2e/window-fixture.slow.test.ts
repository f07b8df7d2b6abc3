/** Tests that share a worker's window find nothing of each other. Each case checks this, and then leaves traces. */
import { readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow({ prepare: ({ library }) => record(join(library, "prepared.quorate"), ["ping"]) });
const { driver, openRun, openSession } = fixture;
/** The addresses of the hosts of all cases so far. */
const origins = new Set<string>();

async function expectNoTraces(): Promise<void> {
	const { page } = driver;
	await page.locator(".stop").first().waitFor();
	expect(await driver.button(/^Continue as/).count()).toBe(0);
	expect(await page.evaluate("[localStorage.trace, sessionStorage.trace].filter(Boolean)")).toEqual([]);
	expect(page.context().pages()).toHaveLength(1);
	expect(readdirSync(fixture.folder).sort()).toEqual(["library", "tmp"]);
	expect(readdirSync(fixture.library).filter((name) => !name.startsWith("."))).toEqual(["prepared.quorate"]);
	expect(await page.getByRole("region", { name: "Running" }).count()).toBe(0);
}

test.each([1, 2])("case %i finds no run, branch, learner, file or storage of another, on the same host", async () => {
	await expectNoTraces();
	origins.add(new URL(driver.page.url()).origin);
	expect(origins.size).toBe(1);

	await driver.button("Who is working?").click();
	await driver.page.getByLabel("Name 1").fill("Ada");
	await driver.button("Begin").click();
	await driver.button("Working: Ada").waitFor();
	await openSession("prepared");
	await driver.keyboard.press("f");
	await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await openRun({ lab: "ping", seed: 9, commands: ["100ms crash server-1"], time: "200ms" });
	expect(await driver.seed()).toBe("9");
	await driver.clockAt("00:00.200").waitFor();
	await driver.waitForRowState("server-1", "down");
	await driver.page.evaluate("localStorage.trace = sessionStorage.trace = 'left'");
	await driver.page.context().newPage();
	writeFileSync(join(fixture.folder, "trace.txt"), "left");
});
