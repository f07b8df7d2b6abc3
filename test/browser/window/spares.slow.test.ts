/** Switching spares on with their tile: in the drawing, the table of nodes and the timeline. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { spareLabText } from "../../support/runs/spare-lab.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({
	prepare({ library }) {
		const folder = join(library, "labs", "spare-door");
		mkdirSync(folder, { recursive: true });
		writeFileSync(join(folder, "lab.yaml"), spareLabText);
	},
});

/** The node's place is that of the tile, while it is the next spare. */
async function click(node: string): Promise<void> {
	await driver.showDrawing();
	const { x, y } = await driver.positionOfIndex(
		["crowd", "balancer", "web-1", "web-2", "web-3", "web-4", "web-5"].indexOf(node),
	);
	await driver.page.mouse.click(x, y);
}

async function waitForOffer(node: string): Promise<void> {
	await driver.showNodes();
	await driver.row("Add a server").getByText(`switches ${node} on`).waitFor();
}

test("Select and Crash switch the next spare on, Repair does not, and Undo takes it back", async () => {
	await openRun({ lab: "spare-door", seed: 1, time: "1s" });
	await waitForOffer("web-4");
	expect(await driver.row("web-5").count()).toBe(0);
	await click("web-4");
	await driver.waitForRowState("web-4", "starting");
	await waitForOffer("web-5");
	await driver.button("Undo").click();
	await waitForOffer("web-4");

	await driver.showDrawing();
	await driver.button("Repair").click();
	await click("web-4");
	await expect.poll(() => driver.pageText()).toContain("web-4 is a spare that is off, and needs no repair");
	await driver.button("Crash").click();
	await click("web-4");
	await driver.waitForRowState("web-4", "starting");
});

test("the arrow keys reach the tile, and its row in the table disappears with the last spare", async () => {
	await openRun({ lab: "spare-door", seed: 1, time: "1s" });
	await click("web-3");
	await driver.page.locator(".topology-graph").focus();
	for (const key of ["ArrowDown", "Enter"]) await driver.page.keyboard.press(key);
	await driver.waitForRowState("web-4", "starting");
	await driver.button("Add a server").press("Enter");
	await driver.waitForRowState("web-5", "starting");
	expect(await driver.button("Add a server").count()).toBe(0);
});

test("the timeline has the tile below the lanes of its group", async () => {
	await openRun({ lab: "spare-door", seed: 1, time: "1s" });
	await driver.showView("Timeline");
	await driver.button("Add a server").click();
	await driver.waitForRowState("web-4", "starting");
	await waitForOffer("web-5");
});
