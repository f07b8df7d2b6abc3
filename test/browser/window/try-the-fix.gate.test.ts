/** From a failure to its story and its fix, by mouse alone. */
import type { Core } from "cytoscape";
import { expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const pane = (name: string) => driver.page.getByRole("region", { name });
const guard = "Condition for a takeover, besides silence";
const brokenPair = {
	lab: "split-brain",
	freePlay: true,
	parameters: { tokens: "ignored", think: "300ms" },
	commands: ["2s cut server-1 server-2"],
	time: "7s",
};

test("the fix repeats the user's fault beside the original, and keeping it goes on there", async () => {
	await openRun(brokenPair);
	await driver.button("Show why").click();
	// Checking the tokens is found first, but it refuses orders, which a quorum does not.
	await driver.page.getByText("“Require a majority” would prevent it").waitFor();
	await driver.button("Try the fix").dblclick();
	await pane("This run: Your run").getByText(`${guard}: none`).waitFor();
	const fixed = pane("Other run: With the fix");
	await fixed.getByText("Require a majority").waitFor();
	await fixed.locator(".status-sentence", { hasText: /is cut/ }).waitFor();
	await fixed.getByText("3 checks OK so far").waitFor();
	await pane("This run: Your run").getByText("2 checks failed").waitFor();
	expect(await driver.exactTime()).toBe("00:07.000000");
	expect(await driver.axe()).toEqual([]);

	await driver.button("Keep the fix").click();
	await fixed.waitFor({ state: "detached" });
	await driver.showPanel("What if?");
	expect(await driver.page.locator("#parameter-guard").inputValue()).toBe("quorum");
	await driver.runUntil("8s");
});

test("a tool and a menu that are chosen right after closing a comparison are not lost", async () => {
	await openRun(brokenPair);
	await driver.button("Show why").click();
	await driver.button("Run without it").click();
	await driver.button("Close comparison").click();
	// The button answers at once, although the comparison stays until the run has been repeated.
	expect(await driver.button("Close comparison").count()).toBe(0);
	await driver.page.getByRole("button", { name: "Crash", exact: true }).click();
	await driver.runUntil("7500ms");
	await driver.page.getByRole("button", { name: "Crash", exact: true, pressed: true }).waitFor();
});

test("Show why opens its story while a replay plays", async () => {
	await openRun({ ...brokenPair, time: "50s" });
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("7000000");
	await driver.button("Play").click();
	await driver.waitForOtherTime("00:07.000000");
	await driver.button("Show why").click();
	await driver.page.locator(".story h2").waitFor();
});

/** The zoom of a pane's drawing, and where it has a node. Cytoscape stores its instance on the container. */
function readDrawing(name: string, node: number): Promise<{ zoom: number; position: { x: number; y: number } }> {
	return pane(name)
		.locator(".topology-graph")
		.evaluate((element, id) => {
			const { cy } = (element as unknown as { _cyreg: { cy: Core } })._cyreg;
			return { zoom: cy.zoom(), position: cy.getElementById(id).renderedPosition() };
		}, `n${node}`);
}

test("a comparison has few buttons and one scale, and takes faults by tap, right click and keyboard", async () => {
	const { page, keyboard } = driver;
	const [left, right] = ["This run: Web servers: 4", "Other run: Web servers: 5"];
	await openRun({ lab: "front-door", parameters: { servers: "4" }, time: "200ms" });
	const names = await driver.nodeNames();
	await driver.showPanel("What if?");
	await page.locator("#parameter-servers").fill("5");
	await driver.button("Repeat and compare").click();
	await pane(right).locator(".topology-key").waitFor();
	expect(await page.getByRole("button").count()).toBe(12);

	const before = await readDrawing(left, 0);
	await driver.chooseMenuItem("View", "Zoom out");
	const { zoom } = await readDrawing(left, 0);
	expect(zoom).toBeLessThan(before.zoom);
	expect((await readDrawing(right, 0)).zoom).toBeCloseTo(zoom);

	const crash = async (side: string, node: string, button: "left" | "right"): Promise<void> => {
		const { position } = await readDrawing(side, names.indexOf(node));
		await pane(side).locator(".topology-graph").click({ position, button });
		await page.getByRole("menu", { name: node }).getByRole("menuitem", { name: "Crash", exact: true }).click();
	};
	const expectInBoth = async (text: RegExp): Promise<void> => {
		for (const side of [left, right]) await pane(side).locator(".status-sentence", { hasText: text }).waitFor();
	};
	await crash(left, "web-1", "left");
	await crash(right, "web-2", "right");
	await driver.runUntil("300ms");
	await expectInBoth(/web-1 and web-2 are down|2 (web )?servers are down/);

	await pane(left).locator(".topology-graph").focus();
	await keyboard.press("ArrowDown");
	await keyboard.press("Enter");
	await page.getByRole("menuitem", { name: /^(Crash|Restart)$/ }).waitFor();
	await keyboard.press("Escape");
	await driver.chooseMenuItem("Tools", "Undo");
	await expectInBoth(/web-1 is down/);
});

test("a click and x cut a link of a comparison while the Clock tool is armed", async () => {
	const left = "This run: ";
	await openRun({ ...brokenPair, commands: [], time: "1s" });
	const names = await driver.nodeNames();
	await driver.showPanel("What if?");
	await driver.page.locator("#parameter-guard").selectOption("quorum");
	await driver.button("Repeat and compare").click();
	await driver.button("Close comparison").waitFor();
	await driver.chooseMenuItem("Tools", "Clock");
	const a = (await readDrawing(left, names.indexOf("server-1"))).position;
	const b = (await readDrawing(left, names.indexOf("server-2"))).position;
	const position = { x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 };
	await pane(left).locator(".topology-graph").click({ position });
	await driver.page.getByRole("menuitem", { name: "Cut link" }).waitFor();
	await driver.keyboard.press("x");
	await pane(left)
		.locator(".status-sentence", { hasText: /is cut/ })
		.waitFor();
});

test("the clock panel of a comparison covers neither run, and changes both", async () => {
	await openRun(brokenPair);
	const names = await driver.nodeNames();
	await driver.button("Show why").click();
	await driver.button("Try the fix").click();
	const right = pane("Other run: With the fix");
	await right.getByText("Click a node or link for a fault in both runs.").waitFor();
	const { position } = await readDrawing("Other run: With the fix", names.indexOf("server-1"));
	await right.locator(".topology-graph").click({ position });
	await driver.page.getByRole("menuitem", { name: "Change clock…" }).click();
	const panel = pane("Clock of server-1 in both runs");
	const { y: panelTop } = required(await panel.boundingBox(), "the panel");
	const { y, height } = required(await right.boundingBox(), "the pane");
	expect(y + height).toBeLessThanOrEqual(panelTop);
	await panel.getByRole("slider", { name: "Offset" }).press("End");
	await driver.runUntil("7100ms");
	await right.locator(".status-sentence", { hasText: /clock|2 faults/ }).waitFor();
});

test("the terminal of the one computer takes commands for both runs of a comparison", async () => {
	await openRun({ lab: "one-computer", freePlay: true, time: "2s" });
	await driver.showPanel("What if?");
	await driver.page.locator(".what-if h3 ~ .button").first().click();
	await driver.button("Close comparison").waitFor();
	await driver.showView("Terminal");
	await driver.page.getByLabel("Command, laptop").fill("echo answer | tr a-z A-Z");
	await driver.keyboard.press("Enter");
	await driver.runUntil("3s");
	await expect
		.poll(() => driver.page.locator(".beside-pane .terminal", { hasText: "ANSWER" }).count(), eventually)
		.toBe(2);
});
