/** The lab editor's main workflow, by mouse alone. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { startRequest, testLab } from "../../support/hosts/lab-window.ts";
import { EditorDriver } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const editor = new EditorDriver(driver);

test("a lab is built without typing, run, given a cut link as its scenario, saved, and run in another library", async () => {
	await editor.openTemplate("Empty lab");
	await editor.drop("Client", [0.15, 0.5]);
	await editor.drop("Balancer", [0.45, 0.5]);
	for (const y of [0.15, 0.5, 0.85]) await editor.drop("Server", [0.8, y]);
	await driver.page.getByText("Next: link crowd to balancer.").waitFor();
	expect(await driver.page.locator(".editor .tone-bad").count()).toBe(0);
	expect(await editor.drawnWords()).toContain("balancer");
	expect(await editor.drawnWords()).not.toContain("!");
	await driver.button("Connect").click();
	await editor.click("crowd");
	await editor.click("balancer");
	await editor.drag("balancer", await editor.centreOf("web-1"));
	await driver.page.getByText("Next: link balancer to web-2 and web-3.").waitFor();
	await driver.button("Add links").click();
	await editor.waitForNoErrors();

	await driver.button("Help").click();
	await driver.button("Keyboard shortcuts").click();
	await driver.page.getByRole("dialog").getByText("Start a link at the node").waitFor();
	await driver.keyboard.press("Escape");
	await driver.button("Close Help").click();

	await driver.button("Run the lab").click();
	await driver.button("Pause").first().click();
	await driver.showNodes();
	await driver.button("balancer – web-2").click({ button: "right" });
	await driver.page.getByRole("menuitem", { name: /^Cut link/ }).click();
	await driver.waitForRowState("balancer – web-2", "cut");
	await driver.chooseMenuItem("Menu", "This run", "Save as scenario");
	expect(await editor.field("Time and command").inputValue()).toMatch(/^\S+ cut balancer web-2$/);
	await driver.button("Save").click();
	await driver.page.getByText("Saved in your library as").waitFor();
	await driver.button("More ways to save").click();
	const bytes = readFileSync(
		await fixture.lab.saveFile(() => driver.page.getByRole("menuitem", { name: "Export lab file…" }).click()),
	);
	expect(bytes).toEqual(readFileSync(join(fixture.library, "labs/my-lab/lab.yaml")));

	const otherLibrary = testLab();
	try {
		const client = otherLibrary.connectClient();
		const { lab } = await client.call("ownLabs.open", { own: null, name: "my-lab.yaml", bytes: new Uint8Array(bytes) });
		const { run } = await client.call("runs.start", startRequest("my-lab", { sourceId: lab.own, startPaused: true }));
		const { plan } = await client.call("runs.describe", { runId: run.id });
		expect(plan.nodes.map(({ name }) => name)).toEqual(["crowd", "balancer", "web-1", "web-2", "web-3"]);
		expect(plan.links).toHaveLength(4);
		expect(plan.story.map(({ line }) => line)).toEqual(["cut balancer web-2"]);
	} finally {
		await otherLibrary.close();
	}
});

test("members of a group are deleted, boxed and dragged into a region, and a missing path is repaired", async () => {
	const { page, keyboard } = driver;
	await editor.openTemplate("Empty lab");
	await editor.drop("Raft cluster", [0.4, 0.3]);
	await editor.field("Number of nodes").fill("5");
	await keyboard.press("Enter");
	await editor.click("raft-2");
	await keyboard.press("Delete");
	await editor.part("raft-2").waitFor({ state: "detached" });

	await editor.part("Link from client to raft-1").focus();
	await keyboard.press("Delete");
	await page.getByText("client cannot reach raft-1").waitFor();
	await driver.button("Add links").click();
	await page.getByText("No errors.").waitFor();

	await editor.drop("Region", [0.8, 0.8]);
	const { x, y } = await editor.centreOf("raft-5");
	await editor.dragBetween({ x: x - 40, y: y - 40 }, { x: x + 40, y: y + 40 });
	await keyboard.down("Shift");
	await editor.click("raft-4");
	await keyboard.up("Shift");
	const region = await editor.centreOf("Region region-1");
	await editor.drag("raft-4", { x: region.x, y: region.y + 70 });
	for (const name of ["raft-4", "raft-5"]) await editor.part(`Link from ${name} to Region region-1`).waitFor();
	expect(await editor.part("Link from raft-1 to raft-5").count()).toBe(0);

	await editor.drag("Region region-1", { x: region.x - 100, y: region.y });
	expect(Math.abs((await editor.centreOf("Region region-1")).x - (region.x - 100))).toBeLessThan(6);
	for (const _ of ["the drag of the region", "the drag of the nodes"]) await driver.button("Undo").click();
	await editor.part("Link from raft-1 to raft-5").waitFor();
	expect(await driver.axe()).toEqual([]);
});
