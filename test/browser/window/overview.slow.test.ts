/** The wiring of the faults, their causes and the status sentence. Their wording is tested in test/simulator/pictures/status*. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const status = (text: RegExp): Locator => driver.page.locator(".status-sentence", { hasText: text });
const card = (text: RegExp): Locator =>
	driver.page.locator(".fault-card", { has: driver.page.locator("h3", { hasText: text }) });
const faultRows = (): Locator => driver.page.locator(".run-summary .fault-row");
const repairOf = (text: RegExp): Locator =>
	faultRows()
		.filter({ hasText: text })
		.getByRole("button", { name: /^Repair/ });

test("the summary repairs faults in the present and in the past, to which a turning point leads", async () => {
	const { page } = driver;
	const entry = (text: RegExp): Locator => page.locator(".turning-point", { hasText: text });
	await openRun({ lab: "ping" });
	await driver.showView("Turning points");
	await status(/^Ready: press Play/).waitFor();
	await driver.runUntil("100ms");
	await page.getByText(/^No faults yet/).waitFor();
	await driver.command("clock server-1 +2s");
	await driver.command("pause client-1");
	await driver.runUntil("200ms");

	await repairOf(/clock/).dblclick();
	await entry(/server-1 was reset/).waitFor();
	await expect
		.poll(() => faultRows().allTextContents(), eventually)
		.toEqual([expect.stringMatching(/client-1 is paused/)]);
	await driver.runUntil("300ms");

	await entry(/jumped 2 s ahead/).click();
	await driver.clockAt("00:00.100").waitFor();
	await page.locator(".turning-point.is-later", { hasText: /server-1 was reset/ }).waitFor();
	await page.getByText("A repair here starts a new branch.").waitFor();
	await repairOf(/clock/).waitFor();
	expect(await driver.axe()).toEqual([]);

	// The branch keeps the faults that were given at the displayed time.
	await repairOf(/paused/).click();
	await page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await entry(/client-1 resumed/).waitFor();
	await repairOf(/clock/).click();
	await faultRows().waitFor({ state: "detached" });
});

test("an outage of Raft names the faults that were needed, and runs without one of them", async () => {
	const { page } = driver;
	await openRun({ lab: "leader-election", parameters: { think: "200ms" }, time: "1s" });
	await driver.showView("Turning points");
	await status(/^Working/).waitFor();
	await driver.command("cut server-1 server-2");
	await driver.command("partition {server-1 server-2} {server-3 server-4 server-5 clients-1 clients-2}");
	await driver.runUntil("2s");
	await driver.command("crash server-3");
	await driver.runUntil("2500ms");

	// No request is late yet, so the missing leader is only a reason.
	await status(/^Not working: a leader needs 3 of/).waitFor();
	await driver.button("Causes Both faults were needed for the problem").click();
	await page.getByRole("heading", { name: "Both faults were needed for the problem" }).waitFor();
	await driver.runUntil("3500ms");
	await page.getByRole("heading", { name: "Both faults were needed for the outage" }).waitFor();
	await card(/was cut/)
		.getByText("The run fails without it too.")
		.waitFor();
	await card(/server-3 crashed/)
		.getByText("You", { exact: true })
		.waitFor();
	expect(await driver.axe()).toEqual([]);

	await card(/server-3 crashed/)
		.getByRole("button", { name: "Run without this fault" })
		.click();
	await page.getByText("Without the crash of server-3").first().waitFor();

	await driver.button("Close comparison").click();
	await page.getByText(/^Ready to continue/).waitFor();
	await page.locator(".planned-fault").first().waitFor();
	await driver.runUntil("3600ms");
});

test("Charts counts the work up to the displayed time, and the time bar names a reason", async () => {
	const { page } = driver;
	const chart = (name: RegExp): Locator => page.getByRole("region", { name: "Work so far" }).getByRole("img", { name });
	const slider = page.getByRole("slider", { name: "Time in the run" });
	await openRun({ lab: "leader-election", freePlay: true, commands: ["4s crash server-*"], time: "8s" });
	await driver.showView("Charts");
	await chart(/^requests: [1-9]\d* served between .* waiting \(\d+ overdue\)/).waitFor();
	await expect
		.poll(() => slider.getAttribute("aria-description"), eventually)
		.toContain("since 4.0 s: there is no leader");
	expect(await driver.axe()).toEqual([]);

	await slider.fill("4000000");
	await chart(/^requests: [1-9]\d* served [^;]*; 0 failed; \d+ waiting$/).waitFor();
});

test("the lab's planned faults can be skipped", async () => {
	const { page } = driver;
	await openRun({ lab: "tickets" });
	await page.locator(".planned-fault", { hasText: /4\.0 s Lab server crashes/ }).waitFor();
	await driver.button("Skip these faults").click();
	await page.locator(".overview-planned").waitFor({ state: "detached" });
	await driver.runUntil("4500ms");
	await status(/^Working: ticket requests are succeeding/).waitFor();
});

test("a step to a failure goes to its time, and the steps stay until the user goes back", async () => {
	const { page } = driver;
	await driver.start("tickets", "Start paused");
	await driver.runUntil("4900ms");
	await driver.showView("Turning points");
	await driver.button(/^Causes/).click();
	await driver.button("What followed").first().click();
	const link = page.locator(".fault-steps .fault-effect", { hasText: /gave up waiting for server/ });

	await link.click();
	await driver.waitForOtherTime("00:04.900");
	await expect.poll(() => link.getAttribute("aria-current"), eventually).toBe("true");
	expect(await driver.axe()).toEqual([]);

	await driver.button("Back to 4.9 s").click();
	await driver.clockAt("00:04.900").waitFor();
	await link.waitFor();
});

test("with several faults, Show why names the failure at once, and tells its story only once that is confirmed", async () => {
	const { page } = driver;
	const commands = ["2s pause worker-1", "3s crash db"];
	await openRun({ lab: "web-shop", freePlay: true, commands, time: "8s" });
	await driver.button("Show why").click();
	await page.locator(".untold-failure, .story").first().waitFor();
	await page
		.locator(".story")
		.getByText(/db, which is down/)
		.waitFor();
	await card(/db crashed/).waitFor();
	expect(await page.locator(".untold-failure").count()).toBe(0);
});

test("a story that shows only half of its cause is withheld, and the cause stands alone", async () => {
	const { page } = driver;
	const commands = ["7s crash chicago-door", "12s crash texas-origin"];
	await openRun({ lab: "movie-night", freePlay: true, commands, time: "20s" });
	await driver.showView("Checks");
	const check = page.getByRole("listitem").filter({ hasText: "For all other viewers" });
	await check.getByRole("button", { name: "Show why" }).click();
	await page
		.locator(".untold-failure")
		.getByText(/^No single request shows the whole cause/)
		.waitFor();
	await card(/texas-origin crashed/).waitFor();
	await driver.clockAt("00:20.000").waitFor();
	expect(await page.locator(".story").count()).toBe(0);
	expect(await driver.axe()).toEqual([]);
	await driver.keyboard.press("Escape");
	await page.locator(".untold-failure").waitFor({ state: "detached" });
});

test("Show why goes to the story and steps through it, and its Repair acts on the present", async () => {
	const { page } = driver;
	const title = (name: RegExp): Locator => page.locator(".story").getByRole("heading", { name });
	await openRun({ lab: "front-door", freePlay: true, commands: ["5s crash web-2 web-3 web-4"], time: "8s" });
	await driver.button("Show why").dblclick();
	await title(/^Why this visit failed/).waitFor();
	await driver.clockAt(/00:0[56]\./).waitFor();
	await card(/crashed/).waitFor();
	expect(await driver.axe()).toEqual([]);

	// Nothing has failed yet at the first arrow, but the cause stays.
	await driver.button("Step through").click();
	await page.locator('.story [aria-current="step"]').waitFor();
	await page.locator(".status-sentence", { hasNotText: "Check failed" }).waitFor();
	await card(/crashed/).waitFor();
	await driver.button("Follow one that worked").click();
	await title(/^The path of/).waitFor();
	await driver.keyboard.press("Escape");
	await driver.clockAt("00:08.000").waitFor();
	await page.locator(".status-why:focus").waitFor();

	await driver.showPanel("Checks");
	await page.locator(".check").getByRole("button", { name: "Show why" }).first().click();
	await page
		.locator(".has-story")
		.getByRole("button", { name: /^Repair/ })
		.first()
		.click();
	await page
		.getByRole("log")
		.filter({ hasText: /restart/i })
		.waitFor();
	await driver.clockAt("00:08.000").waitFor();
	expect(await page.locator(".branch-menu").count()).toBe(0);
});

test("Show why at the very beginning of an outage names its cause", async () => {
	await openRun({ lab: "mutual-exclusion", freePlay: true, commands: ["94ms crash node-1"], time: "6s" });
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("209000");
	await status(/one lock request is still waiting/).waitFor();
	await driver.button("Show why").click();
	await driver.page.locator(".has-story").getByText("This fault was needed").waitFor();
});

test("a reload during a story returns to the time that the user had left", async () => {
	const { page } = driver;
	await openRun({ lab: "front-door", freePlay: true, commands: ["5s crash web-2 web-3 web-4"], time: "8s" });
	await driver.button("Show why").click();
	await driver.button("Step through").click();
	await page.getByText("Finding the cause").waitFor({ state: "detached" });
	await page.reload();
	await driver.button("Show why").waitFor();
	expect(await driver.exactTime()).toContain("00:08.000");
});

test("a row of Requests is drawn without moving the clock, and the lab's own action can be followed", async () => {
	const { page } = driver;
	await openRun({ lab: "leader-election", freePlay: true, time: "4s" });
	await driver.showView("Requests");
	await page.locator(".request").last().click();
	await page.locator(".story").waitFor();
	await page.locator(".waterfall").waitFor();
	expect(await driver.exactTime()).toContain("00:04.000");
	await driver.button("Hide the path").click();
	await page.locator(".story").waitFor({ state: "detached" });

	await driver.showView("Cluster");
	await driver.button("Write a value").click();
	await driver.button("Play").click();
	await page.locator(".notice").getByRole("button", { name: "Follow" }).click();
	await page
		.locator(".story")
		.getByRole("heading", { name: /^The path of/ })
		.waitFor();
	await driver.button("Back to live").click();
	await driver.button("Pause").waitFor();
});
