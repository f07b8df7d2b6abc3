/** Step back goes to the previous event, even if that event has not been written to the session file yet. */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** The time on the window's clock. */
const readClockUs = async (): Promise<number> => {
	const [, minutes = "0", seconds = "0"] = /^(\d+):([\d.]+)/.exec(await driver.exactTime()) ?? [];
	return Number(minutes) * 60_000_000 + Math.round(Number(seconds) * 1_000_000);
};

test("stepping back works immediately after each forward step of a new run", async () => {
	await openRun({ lab: "front-door" });
	let previousUs = 0;
	for (let round = 0; round < 4; round++) {
		await driver.keyboard.press("m");
		await expect.poll(readClockUs, eventually).toBeGreaterThan(previousUs);
		const pausedUs = await readClockUs();
		await driver.keyboard.press(",");
		await driver.page.getByText("Viewing the past").waitFor();
		const viewedUs = await readClockUs();
		// In this lab there is an event between any two deliveries.
		expect(viewedUs).toBeGreaterThan(0);
		expect(viewedUs).toBeLessThan(pausedUs);
		expect(viewedUs).toBeGreaterThanOrEqual(previousUs);
		await driver.keyboard.press("End");
		await driver.page.getByText("Viewing the past").waitFor({ state: "detached" });
		previousUs = pausedUs;
	}
});

test("stepping back during a live run shows a time close to that of the key press", async () => {
	await openRun({ lab: "front-door", time: "1s" });
	await driver.playSlowly();
	await driver.waitForRowRate("web-1", /^[1-9]/);
	const keyPressUs = await readClockUs();
	await driver.keyboard.press(",");
	await driver.page.getByText("Viewing the past").waitFor();
	// Events are a few milliseconds apart, and the run may not have advanced since the clock was read.
	expect(await readClockUs()).toBeGreaterThan(keyPressUs - 50_000);
});
