/** Switching spares on in the drawing. */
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

async function click(node: string): Promise<void> {
	const { x, y } = await driver.positionOf(node);
	await driver.page.mouse.click(x, y);
}

test("Select, Crash and the menu switch a spare on, Repair does not, and Undo takes it back", async () => {
	await openRun({ lab: "spare-door", seed: 1, time: "1s" });
	await driver.showNodes();
	await driver.waitForRowState("web-4", "off");
	await click("web-4");
	await driver.waitForRowState("web-4", "starting");
	await driver.button("Undo").click();
	await driver.waitForRowState("web-4", "off");

	await driver.showDrawing();
	await driver.button("Repair").click();
	await click("web-4");
	await expect.poll(() => driver.pageText()).toContain("web-4 is a spare that is off, and needs no repair");
	await driver.button("Crash").click();
	await click("web-4");
	await driver.waitForRowState("web-4", "starting");

	await driver.clickNodeMenu("web-5", "Switch on");
	await driver.waitForRowState("web-5", "starting");
});
