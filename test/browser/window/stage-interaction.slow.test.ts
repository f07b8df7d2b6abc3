/** Direct interaction with the topology and the timeline, and comparing two branches. */
import { beforeEach, expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();
beforeEach(async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
});

test("Shift-drag selects the enclosed nodes, and a click removes or adds a node, with or without Shift", async () => {
	const web4 = await driver.positionOf("web-4");
	const web5 = await driver.positionOf("web-5");
	const web3 = await driver.positionOf("web-3");
	const { mouse } = driver.page;
	const left = Math.min(web4.x, web5.x) - 34;
	const right = Math.max(web4.x, web5.x) + 34;
	const top = Math.min(web4.y, web5.y) - 24;
	const bottom = Math.max(web4.y, web5.y) + 34;
	await driver.keyboard.down("Shift");
	await mouse.move(left, top);
	await mouse.down();
	await mouse.move(right, top, { steps: 4 });
	await mouse.move(right, bottom, { steps: 4 });
	await mouse.move(left, bottom, { steps: 4 });
	await mouse.up();
	await driver.button("Partition 2 nodes from the rest").waitFor();
	await mouse.click(web3.x, web3.y);
	await driver.keyboard.up("Shift");
	await mouse.click(web4.x, web4.y);
	await driver.button("Partition 2 nodes from the rest").waitFor();
	await mouse.click(web4.x, web4.y);
	await driver.button("Partition 3 nodes from the rest").click();
	await driver.page.getByText("Partition: web-3, web-4 and web-5 cannot reach 4 other nodes").first().waitFor();
});

test("a left click on a node or a link shows its actions as buttons, and keeps a note that was being typed", async () => {
	const balancer = await driver.positionOf("balancer");
	const web1 = await driver.positionOf("web-1");
	const action = (name: string) => driver.page.locator(".inspect-actions").getByRole("button", { name, exact: true });
	const openNotes = () => driver.showPanel("Notes");
	await openNotes();
	await driver.page.getByRole("textbox", { name: "Add note" }).fill("half a thought");
	// While Notes is open, a click chooses the note's node instead.
	await driver.button("Close the panel").click();
	await driver.page.mouse.click(web1.x, web1.y);
	await action("Show events").waitFor();
	await action("Crash").click();
	await action("Repair").waitFor();
	await openNotes();
	expect(await driver.page.getByRole("textbox", { name: "Add note" }).inputValue()).toBe("half a thought");
	await driver.button("Close the panel").click();
	await driver.page.mouse.click((balancer.x + web1.x) / 2, (balancer.y + web1.y) / 2);
	await action("Cut link").click();
	await action("Heal link").waitFor();
});

test("the timeline follows the time with content while playing, and zooms to single messages when paused", async () => {
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	const status = driver.page.locator(".timeline-note");
	await driver.keyboard.press(" ");
	await status.getByText(/^[1-9][\d,]+ events\. Pause or slow down/).waitFor();
	await driver.keyboard.press(" ");
	// The lab has about 6,000 events per second.
	await expect.poll(() => status.textContent(), eventually).toMatch(/^[1-4]?\d\d events$/);
});

test("a cut link appears in the timeline as a bar with a text alternative, and clicking the bar selects the link", async () => {
	await driver.command("cut balancer web-2");
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	const faultList = driver.page.getByRole("list", { name: "Lasting faults" });
	await driver.keyboard.press(" ");
	await faultList.getByText(/^cut balancer – web-2 since .*, for ([3-9]\d\d.* ms|[\d.]+ s) so far$/).waitFor();
	await driver.keyboard.press(" ");
	await driver.button("Play").waitFor();
	const canvas = driver.page.locator(".timeline-canvas");
	const box = await canvas.boundingBox();
	if (box === null) throw new Error("the timeline is not visible");
	// The current time is at four fifths of the width; the fault strip is just below the axis.
	await driver.page.mouse.click(box.x + 104 + (box.width - 104) * 0.7, box.y + 33);
	await driver.showNodes();
	await driver.page.locator('tr[aria-selected="true"]').getByText("balancer – web-2").waitFor();
});

test("an in-flight message is selected by keyboard, inspected, and dropped from its menu", async () => {
	await driver.runUntil("30ms");
	await driver.showNodes();
	await driver.page.getByText(/^Messages in transit: [1-9]/).waitFor();
	await driver.showDrawing();
	await driver.page.getByRole("application").focus();
	await driver.keyboard.press("]");
	await driver.keyboard.press("Enter");
	const name = await driver.page.locator(".inspect-head h2").textContent();
	expect(name).toMatch(/^http\.\w+ #\d+, \S+ → \S+$/);
	await driver.page.getByRole("application").focus();
	await driver.keyboard.press("Shift+F10");
	await driver.page.getByRole("menuitem", { name: "Drop message" }).click();
	await driver.page
		.getByRole("log")
		.filter({ hasText: /^drop \S+#\d+/ })
		.waitFor();
	await driver.page
		.locator(".inspect-head")
		.getByText(/^(lost|no longer in transit)$/)
		.waitFor();
});

test("two branches are shown side by side, with the command that only one has", async () => {
	await driver.command("crash web-3");
	await driver.keyboard.press("m");
	await driver.waitForRowState("web-3", "down");
	await driver.keyboard.press("u");
	await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await driver.keyboard.press("m");
	await driver.keyboard.press("m");
	await driver.chooseMenuItem(driver.page.locator(".branch-menu"), "Compare branches");
	await driver.page.getByText(/^At .+, web-3 crashes, but only in the run “main branch”\./).waitFor();
	await driver.button("Go to first difference").click();
	const otherBranch = driver.page.getByRole("region", { name: /^Other run: / });
	await otherBranch.getByText("main branch", { exact: true }).waitFor();
	await driver.page.getByText("Viewing the past").waitFor();
	await driver.button("Swap sides").click();
	await driver.page.getByRole("region", { name: "This run: main branch" }).waitFor();
	await driver.button("Close comparison").click();
	await otherBranch.waitFor({ state: "detached" });
});

test("right-clicking a second row replaces the open context menu and moves the focus", async () => {
	await driver.waitForRowState("web-1", "up");
	const menu = (name: string) => driver.page.getByRole("menu", { name, exact: true });
	await driver.row("web-1").click({ button: "right" });
	await menu("web-1").waitFor();
	await driver.row("web-2").click({ button: "right" });
	await menu("web-2").waitFor();
	await menu("web-1").waitFor({ state: "detached" });
	await driver.waitForFrames(10);
	await driver.keyboard.press("ArrowDown");
	await driver.keyboard.press("Enter");
	await menu("web-2").waitFor({ state: "detached" });
	await driver.waitForRowState("web-2", "down");
});
