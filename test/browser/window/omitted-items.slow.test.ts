/** The library, the scrubber and the timeline show how many items they omit when there are too many. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { record } from "../../support/hosts/command-line.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

/** One fault per millisecond: more than the timeline draws and, with their effects, more than the scrubber marks. */
const faultArgs = Array.from({ length: 520 }, (_, i) => ["--at", `${i + 1}ms slow web-1 ${2 + (i % 2)}x`]).flat();
const { driver } = setUpWindow({
	async prepare({ library }) {
		await record(join(library, "much.quorate"), [
			"front-door",
			"--set",
			"ratePerSecond=10",
			"--until",
			"1s",
			...faultArgs,
		]);
	},
});

test("the thumbnail, scrubber and timeline show how many items they omit, and zooming in draws all faults", async () => {
	const session = driver.page.locator(".session", { hasText: "much" });
	await session
		.locator(".thumb title")
		.filter({ hasText: /^46[0-9] later commands not marked here$/ })
		.waitFor({ state: "attached" });
	await driver.openSession("much");
	await driver.page.getByTitle(/^\d+ older faults and commands not marked here$/).waitFor();
	expect(await driver.page.getByTitle(/older faults/).getAttribute("aria-label")).toBe("Time in the run");
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	const timelineFoot = driver.page.locator(".timeline-foot");
	await driver.button("Whole run").click();
	const omittedLabel = timelineFoot.getByText("120 faults not drawn", { exact: true });
	await omittedLabel.waitFor();
	await driver.page.getByText("460 more faults", { exact: true }).waitFor({ state: "attached" });
	expect(await driver.axe()).toEqual([]);
	for (let presses = 0; presses < 2; presses++) await driver.chooseMenuItem("View", "Zoom in");
	await omittedLabel.waitFor({ state: "detached" });
});
