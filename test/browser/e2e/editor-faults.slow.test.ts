/** Faults by pointing: the time track and its picker, without the text and without typed syntax. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { runAxe } from "../../support/browser/axe.ts";
import { labPlan } from "../../support/runs/lab-run.ts";
import { CountingUser, EditorDriver } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

const menuItem = (name: string): Locator => driver.page.getByRole("menuitem", { name, exact: true });
const trackRow = (name: string | RegExp): Locator =>
	driver.page.getByRole("listbox", { name: "Scenario" }).getByRole("option", { name, exact: true });

/** From the middle of the only bar's grip, by a time in a run of 10 s. */
async function dragOf(grip: string, bySeconds: number): Promise<Parameters<EditorDriver["dragBetween"]>> {
	const ticks = driver.page.locator(".track-axis span");
	const centreOf = async (locator: Locator): Promise<{ readonly x: number; readonly y: number }> => {
		const { x = 0, y = 0, width = 0, height = 0 } = (await locator.boundingBox()) ?? {};
		return { x: x + width / 2, y: y + height / 2 };
	};
	const tenSecondsPx = (await centreOf(ticks.getByText("10 s"))).x - (await centreOf(ticks.first())).x;
	const from = await centreOf(driver.page.locator(grip));
	return [from, { x: from.x + (tenSecondsPx * bySeconds) / 10, y: from.y }];
}

test("five Raft servers in two regions, with a partition and a check, are built and run in at most 25 actions", async () => {
	const user = new CountingUser(driver);
	await user.openTemplate("Empty lab");
	await user.click("Raft cluster");
	await user.click("Add a node");
	await user.click("Add a node");
	await user.drop("Region", [0.12, 0.85]);
	await user.drop("Region", [0.88, 0.85]);
	for (const node of ["client", "raft-3", "raft-4", "raft-5"]) await user.dragPart(node, "Region region-1");
	for (const node of ["raft-1", "raft-2"]) await user.dragPart(node, "Region region-2");

	await user.click("Add fault");
	await user.click(menuItem("Partition"));
	await user.clickPart("Region region-2");
	await user.drag(...(await dragOf(".track-grip", 1)));
	await trackRow("Partition region-2 | all others, at 4 s for 2.5 s").waitFor();

	const sentence = "Every leader has all entries that were committed before.";
	await user.click("Checks");
	await user.click("Add check");
	await user.click(menuItem(sentence));
	await user.editor.waitForNoErrors();
	await user.click("Run the lab");
	await driver.page.getByText("Run finished.").first().waitFor();
	await driver.page.getByText("4 checks passed").filter({ visible: true }).first().waitFor();
	await driver.showView("Turning points");
	expect(await driver.pageText()).toMatch(/a partition separated raft-1 and raft-2 from/i);
	expect(user.actions.length, user.actions.join("\n")).toBeLessThanOrEqual(25);

	await driver.button("Editor").click();
	await driver.button("Save").click();
	await driver.page.getByText("Saved in your library as").waitFor();
	const [name = ""] = readdirSync(join(fixture.library, "labs"));
	const plan = labPlan(name, {}, readFileSync(join(fixture.library, "labs", name, "lab.yaml"), "utf8"));
	const servers = plan.nodes.filter(({ services }) => services.some(({ service }) => service === "store"));
	expect(servers.map(({ region }) => region)).toEqual([1, 1, 0, 0, 0]);
	expect(plan.story).toEqual([
		{ atUs: 4_000_000, line: "partition {raft-1 raft-2} {client raft-3 raft-4 raft-5} for 2.5s" },
	]);
	expect(plan.checks.at(-1)?.shows).toBe(sentence);
});

test("a repair ends its fault, Delete removes the selection, and no tool stays armed after a run", async () => {
	const editor = new EditorDriver(driver);
	await editor.openTemplate("Empty lab");
	await driver.button("Raft cluster").click();
	await driver.chooseMenuItem("Add fault", "Partition");
	await editor.click("raft-1");
	await trackRow(/^Partition/)
		.locator('[data-text="for 2.5 s"]')
		.waitFor();
	const addHeal = async (): Promise<void> => {
		await driver.button("Add fault").click();
		await menuItem("Repairs").click();
		await menuItem("Heal partition").click();
	};
	await addHeal();
	await editor.field("Time").fill("6");
	await trackRow(/^Partition/).click();
	await trackRow(/^Partition/)
		.locator('[data-text="for 3 s"]')
		.waitFor();
	await addHeal();
	await driver.page.locator("#editor-advice", { hasText: "there is nothing to repair" }).waitFor();
	await driver.button("Delete").click();
	await driver.page.getByText("No errors.").waitFor();

	await driver.page.getByRole("tab", { name: "Checks" }).click();
	const check = driver.page.locator(".editor-check-head [aria-expanded]");
	const checkCount = await check.count();
	await check.first().click();
	await driver.keyboard.press("Delete");
	expect(await check.count()).toBe(checkCount - 1);

	await driver.button("Connect").click();
	await driver.button("Run the lab").click();
	await driver.button("Editor").click();
	expect(await driver.button("Select").getAttribute("aria-pressed")).toBe("true");
});

test("a crash is made repeating, hidden and conditional in its form, and a sweep opens from the editor", async () => {
	const editor = new EditorDriver(driver);
	const choose = (field: string, label: string): Promise<unknown> => editor.field(field).selectOption({ label });
	await editor.openTemplate("Empty lab");
	await driver.button("Raft cluster").click();
	await driver.chooseMenuItem("Add fault", "Crash");
	await editor.click("raft-1");
	await choose("Happens", "Repeatedly");
	await editor.field("Times").fill("2");
	await editor.click("raft-2");
	await trackRow("Crash raft-1, raft-2, at 3 s for 1.2 s, every 2.3 s, 2 times").waitFor();
	await choose("Happens", "Hidden, on one of the nodes");
	await trackRow("Crash one of raft-1, raft-2, begins between 3 s and 5.3 s for 1.2 s").waitFor();
	await choose("Happens", "On a condition");
	await choose("Condition", "Lost messages");
	await editor.field("Every time").check();
	await editor.field("Then wait").fill("200");
	await driver.keyboard.press("Enter");
	await trackRow(
		"Crash raft-1, raft-2, whenever the number of lost messages is at least 1, 200 ms later, for 1.2 s",
	).waitFor();
	expect(await runAxe(driver.page, { ruleIds: undefined, within: ".editor-body" })).toEqual([]);
	await driver.button("Measure…").click();
	await driver.page.getByRole("dialog").getByRole("button", { name: "Start sweep" }).waitFor();
});

test("a fault is added, timed and deleted by keyboard, and one drag is one undo step", async () => {
	const editor = new EditorDriver(driver);
	const { keyboard } = driver;
	await editor.openTemplate("Empty lab");
	await driver.button("Raft cluster").click();
	await driver.button("Add fault").press("Enter");
	await menuItem("Cut link").press("Enter");
	await driver.page.locator(".editor-handle:focus").waitFor();
	await editor.pressUntilFocused("ArrowRight", editor.part("Link from raft-1 to raft-2"));
	await keyboard.press("Enter");
	await trackRow(/^Cut/).and(driver.page.locator(":focus")).waitFor();
	await keyboard.press("ArrowRight");
	await keyboard.press("Shift+ArrowLeft");
	await trackRow("Cut raft-1 – raft-2, at 3.1 s for 2.4 s").waitFor();

	await editor.field("Time").fill("soon");
	await keyboard.press("Enter");
	await driver.page.getByText("Type a number, such as 2.5").waitFor();
	await editor.field("Time").fill("2");
	await editor.click("client");
	await trackRow("Cut raft-1 – raft-2, at 2 s for 2.4 s").waitFor();
	await editor.dragBetween(...(await dragOf(".track-end-grip", 1.6)));
	await trackRow("Cut raft-1 – raft-2, at 2 s for 4 s").waitFor();
	expect(await runAxe(driver.page, { ruleIds: undefined, within: ".editor-body" })).toEqual([]);
	await keyboard.press("Control+z");
	await trackRow("Cut raft-1 – raft-2, at 2 s for 2.4 s").press("Delete");
	await driver.page.getByText("No faults.").waitFor();
	await editor.part("Link from raft-1 to raft-2").waitFor();
});
