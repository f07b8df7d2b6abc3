/** A click on a card starts its lab. The new-run dialog shows the effective parameters, and the run uses them. */
import { expect, test } from "vitest";
import { interceptResponses } from "../e2e/held-responses.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

test("parameters set by the variant or the user are marked as changed, apply to the run, and carry over to a run with another seed", async () => {
	await driver.selectLab("front-door");
	const dialog = driver.page.getByRole("dialog");
	const rateField = dialog.getByLabel("Visitors per second (mean)");
	const serversField = dialog.getByLabel("Web servers", { exact: true });
	await dialog.getByLabel("Variant").selectOption("no-admission");
	expect(await rateField.inputValue()).toBe("1000");
	await dialog.getByText("Set by the variant. In the lab: 500").waitFor();
	await serversField.fill("4");
	await dialog.getByText("Changed from 5").waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.button("Start paused").click();
	await driver.page.locator(".lab").waitFor();
	await driver.showNodes();
	await driver.row("web-4").waitFor();
	expect(await driver.row("web-5").count()).toBe(0);

	await driver.chooseMenuItem("Menu", "This run", "Run with another seed…");
	await dialog.getByText("Changed from 5").waitFor();
	expect([
		await serversField.inputValue(),
		await rateField.inputValue(),
		await dialog.getByLabel("Seed").inputValue(),
	]).toEqual(["4", "1000", "43"]);
});

test("a double click on a card starts one run of its lab, without a dialog", async () => {
	const { page } = driver;
	await driver.toLabs();
	await page.locator(".card", { hasText: "ping ·" }).dblclick();
	await page.locator(".lab").getByRole("heading", { name: "Ping", exact: true }).waitFor();
	await driver.home();
	const sessions = page.locator(".session-open .session-name", { hasText: /^Ping[ ,]/ });
	await sessions.first().waitFor();
	expect(await sessions.count()).toBe(1);
});

test("a card that names a failure plays both runs side by side, and only one of them fails", async () => {
	const { page } = driver;
	await driver.toLabs();
	await page.locator(".card", { hasText: "which-came-first ·" }).getByRole("button", { name: "Start both" }).dblclick();
	await page
		.getByRole("region", { name: "This run: Physical clocks" })
		.locator(".beside-checks", { hasText: /checks? failed/ })
		.waitFor();
	await page
		.getByRole("region", { name: "Other run: Logical clocks" })
		.locator(".beside-checks", { hasText: /OK so far/ })
		.waitFor();
	await driver.showView("Differences");
	await driver.button("Run both to the end").click();
	await page.getByText(/\. \d checks? fails? only in “Physical clocks”\.$/).waitFor();
	await driver.home();
	const sessions = page.locator(".session-open .session-name", { hasText: /^Physical and logical clocks/ });
	await sessions.first().waitFor();
	expect(await sessions.count()).toBe(2);
});

test("the dialog shows no control before the lab's description, which would move it under the pointer", async () => {
	const responses = await interceptResponses(driver.page);
	await fixture.lab.reload();
	await driver.toLabs();
	const options = driver.button("Options of Consensus with Raft");
	await options.waitFor();
	responses.hold();
	await options.click();
	await expect.poll(() => responses.count, eventually).toBeGreaterThan(0);
	const modes = driver.page.getByRole("dialog").getByRole("radio");
	expect(await modes.count()).toBe(0);
	responses.release();
	await modes.last().check();
});

test("a real outage waits for Play beside its description, which links the report and offers the fix", async () => {
	const { page } = driver;
	await driver.button(/^Real outages/).click();
	await page.getByRole("navigation", { name: "Real outages" }).getByRole("button", { name: "GitHub 2018" }).click();
	const link = page.getByRole("link", { name: "Read the report on blog.github.com" });
	expect(await link.getAttribute("href")).toBe("https://blog.github.com/2018-10-30-oct21-post-incident-analysis/");
	await page.getByRole("heading", { name: "What is simplified" }).waitFor();
	expect(await page.getByRole("slider", { name: "Time in the run" }).inputValue()).toBe("0");
	await driver.button(/^Play$/).click();
	await page.locator(".status-why").waitFor();
	expect(await driver.axe()).toEqual([]);
	await driver.button(/GitHub's fix/).click();
	await page
		.getByRole("dialog")
		.getByText(/^Makes the .* pass\.$/)
		.waitFor();
});
