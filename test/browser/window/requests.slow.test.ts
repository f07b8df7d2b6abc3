/** The requests view: recent requests ordered by latest, slowest or failed, and the waterfall of one request. */
import { beforeEach, expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const rows = () => driver.page.locator(".request");
/** The rows' durations; Infinity for unfinished requests. */
const durationsMs = async (): Promise<readonly number[]> =>
	(await rows().locator(".number").allTextContents()).map((text) =>
		text === "not finished" ? Number.POSITIVE_INFINITY : Number(/^([\d.]+) ms$/.exec(text)?.[1]),
	);

const summary = () => driver.page.locator(".request-head p");

beforeEach(async () => {
	await openRun({ lab: "front-door", time: "2s" });
	await driver.showView("Requests");
});

test("the latest requests are listed, and selecting one shows its waterfall", async () => {
	await summary()
		.filter({ hasText: /^[\d,]{3,} requests in the 2 s before this time\. The list shows 200\.$/ })
		.waitFor();
	const finishedRow = rows().filter({ hasText: " ms" }).first();
	const durationText = (await finishedRow.locator(".number").textContent()) ?? "nothing";
	await finishedRow.click();
	const waterfall = driver.page.locator(".waterfall");
	await waterfall.locator(".span-time", { hasText: durationText }).first().waitFor();
	for (const spanLabel of [
		"crowd \u2192 balancer",
		/^balancer \u2192 web-\d$/,
		/^web-\d$/,
		/^web-\d \u2192 balancer$/,
		"balancer \u2192 crowd",
	])
		await waterfall.locator(".span strong", { hasText: spanLabel }).first().waitFor();
	await waterfall.locator(".span-bar").first().click();
	await driver.page.locator(".inspect-event").waitFor();
	expect(await driver.axe()).toEqual([]);
});

test("requests can be sorted by duration or filtered to show only failures", async () => {
	await driver.command("crash web-*");
	await driver.runUntil("2500ms");
	await driver.button("Slowest").click();
	const isSorted = async (): Promise<boolean> => {
		const durations = await durationsMs();
		return durations.length === 200 && durations.every((ms, i) => i === 0 || ms <= (durations[i - 1] ?? 0));
	};
	await expect.poll(isSorted, eventually).toBe(true);
	await driver.button("Failed").click();
	await summary()
		.filter({ hasText: /^\d+ requests? failed in the 2 s before this time/ })
		.waitFor();
	const errorIcons = driver.page.locator(".request svg[aria-label=error]");
	await expect
		.poll(async () => [await rows().count(), await errorIcons.count()], eventually)
		.toEqual([await rows().count(), await rows().count()]);
	expect(await errorIcons.count()).toBeGreaterThan(0);
});
