/** A finished session: replay, comparison with another session, event search and charts. */
import { cpSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openSession } = setUpWindow({
	async prepare({ library }) {
		for (const [name, seed, until] of [
			["first", "1", "3s"],
			["second", "2", "3s"],
			["short", "1", "2s"],
		] as const) {
			const args = [
				"front-door",
				"--seed",
				seed,
				"--set",
				"ratePerSecond=100",
				"--until",
				until,
				"--at",
				"1s crash web-2",
			];
			await record(join(library, `${name}.quorate`), args);
		}
		cpSync(join(library, "first.quorate"), join(library, "same.quorate"));
	},
});
beforeEach(async () => {
	await openSession("first");
	await driver.waitForRowState("web-1", "up");
});

test("a saved session can be replayed, paused and played to its end, showing the state at each time", async () => {
	await driver.page.getByText("Replay", { exact: true }).waitFor();
	await driver.keyboard.press("Home");
	await driver.clockAt(/^00:00\.000000$/).waitFor();
	await driver.chooseMenuItem("Speed", "0.01×");
	expect(await driver.speed.textContent()).toBe("0.01×");
	await driver.button("Play").click();
	await driver.waitForOtherTime(/^00:00\.000000$/);
	await driver.button("Pause").click();
	await driver.button("Play").waitFor();
	// At 0.01× the crash is still far away, even on a slow computer.
	await driver.waitForRowState("web-2", "up");
	// Seek to 10 ms before the crash. At this speed the state changes during playback, three minutes before the end.
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("990000");
	await driver.clockAt(/^00:00\.990000$/).waitFor();
	await driver.page.getByRole("slider", { name: "Time in the run" }).blur();
	await driver.button("Play").click();
	await driver.waitForRowState("web-2", "down");
	await driver.button("Pause").click();
	await driver.button("Play").waitFor();
	expect(await driver.exactTime()).toMatch(/^00:0[12]\./);
	const pausedClock = await driver.exactTime();
	for (let presses = 0; presses < 30; presses++) await driver.keyboard.press(">");
	expect(await driver.speed.textContent()).toBe("max");
	expect(await driver.exactTime()).toBe(pausedClock);
	await driver.button("Play").click();
	await driver.clockAt(/^00:03\.000000$/).waitFor();
	await driver.waitForRowState("web-2", "down");
	await driver.button("Play").waitFor();
});

async function compareWith(name: string): Promise<void> {
	await driver.keyboard.press("6");
	await driver.button(`Compare session ${name} with this`).click();
	await driver.page.getByRole("region", { name: "Differences" }).waitFor();
}

test("a compared session shows its end time only while the viewed time is past that end", async () => {
	await compareWith("short");
	await driver.showView("Cluster");
	await driver.keyboard.press("End");
	await driver.clockAt(/^00:03\.000000$/).waitFor();
	const endedLabel = driver.page
		.getByRole("region", { name: /^Other run/ })
		.locator("header")
		.getByText("ended at 00:02.000", { exact: true });
	await endedLabel.waitFor();
	expect(await driver.page.getByText(/^ended at/).count()).toBe(1);
	expect(await driver.axe()).toEqual([]);
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("1500000");
	await driver.clockAt(/^00:01\.5/).waitFor();
	await endedLabel.waitFor({ state: "detached" });
});

test("comparing sessions finds the first differing event, and finds no difference from a copy", async () => {
	await compareWith("second");
	await driver.page.getByText(/^The set-up differs: seed \(\d+ vs\. \d+\)\./).waitFor();
	await driver.page.getByRole("row", { name: "Seed 1 2", exact: true }).waitFor();
	expect(await driver.axe()).toEqual([]);
	const otherRun = driver.page.getByRole("region", { name: "Other run: seed 2" });
	await driver.keyboard.press("End");
	await driver.clockAt(/^00:03\.000000$/).waitFor();
	await driver.button("Go to first difference").click();
	await driver.waitForOtherTime(/^00:03\.000000$/);
	await otherRun.waitFor();
	await driver.button("Close comparison").click();
	await otherRun.waitFor({ state: "detached" });
	await compareWith("same");
	await driver.page.getByText("All events are the same.").waitFor();
});

test("events are searched by node, kind and text; an invalid query shows an error without emptying the list", async () => {
	await driver.keyboard.press("End");
	await driver.keyboard.press("Control+f");
	const field = driver.page.locator("#event-search");
	await driver.page.locator("#event-search:focus").waitFor();
	await driver.keyboard.type("node=web-3 kind=message text~/http\\.request/");
	const rows = driver.page.locator(".event-row");
	const areAllMatches = async (): Promise<boolean> => {
		const texts = await rows.allTextContents();
		return texts.length > 0 && texts.every((text) => text.includes("web-3") && text.includes("http.request"));
	};
	await expect.poll(areAllMatches, eventually).toBe(true);
	await field.fill("node=web-3 kind=message text~/503/");
	await driver.page.getByText("No matching events").waitFor();
	await field.fill("text~/(/");
	await driver.page.locator(".search-said").waitFor();
	await rows.first().waitFor();
});

test("the chart tables show p50 at most p99, a load between 0 and 1, and lost messages only after the crash", async () => {
	await driver.keyboard.press("3");
	const chart = (title: string) =>
		driver.page.locator(".chart", { has: driver.page.getByRole("heading", { name: title }) });
	const readChartTable = async (title: string): Promise<readonly (readonly number[])[]> => {
		await chart(title).getByText("Show as table").click();
		const rows = chart(title).locator("tbody tr");
		await rows.first().waitFor();
		const texts = await rows.evaluateAll((elements) =>
			elements.map((row) =>
				[...(row as unknown as { readonly cells: Iterable<{ readonly textContent: string }> }).cells].map(
					({ textContent }) => textContent,
				),
			),
		);
		const unitFactors: { readonly [unit: string]: number } = { µs: 1, ms: 1_000, s: 1_000_000, "%": 0.01, "": 1 };
		return texts.map(([time = "", ...values]) => [
			Number(time.split(":").at(-1)),
			...values.map((text) => {
				const [, number = "", unit = ""] = /^([\d.]+) ?(\S*)$/.exec(text) ?? [];
				return number === "" ? Number.NaN : Number(number) * (unitFactors[unit] ?? Number.NaN);
			}),
		]);
	};
	const durations = (await readChartTable("Duration of finished requests")).filter(([, p50]) => !Number.isNaN(p50));
	expect(durations.length).toBeGreaterThan(10);
	for (const [, p50 = 0, p99 = 0] of durations) expect(p50).toBeLessThanOrEqual(p99);
	// Two 20 ms trips plus the service time.
	const medianUs = durations.map(([, p50 = 0]) => p50).sort((a, b) => a - b)[durations.length >> 1] ?? 0;
	expect(medianUs).toBeGreaterThan(1_000);
	expect(medianUs).toBeLessThan(200_000);
	const load = await readChartTable("Load of the busiest node");
	expect(load.every(([, loadRatio = 0]) => loadRatio >= 0 && loadRatio <= 1)).toBe(true);
	expect(load.some(([, loadRatio = 0]) => loadRatio > 0.02)).toBe(true);
	const messageRates = await readChartTable("Messages per second");
	expect(messageRates.some(([, delivered = 0]) => delivered > 5)).toBe(true);
	expect(messageRates.filter(([seconds = 0, , lost = 0]) => lost > 0 && seconds < 0.9)).toEqual([]);
	expect(messageRates.some(([seconds = 0, , lost = 0]) => lost > 0 && seconds > 1)).toBe(true);
});
