/** A click on a lab opens free play, with the lab's actions beside the drawing. */

import { expect, test } from "vitest";
import { evaluateGraph } from "../../support/browser/cytoscape-graph.ts";
import { chooseExport } from "../e2e/export-dialog.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** The driver's way to a node opens the details. */
async function selectLowestNode(): Promise<void> {
	const graph = driver.page.locator(".topology-graph");
	const position = await evaluateGraph(graph, (cy) =>
		cy
			.nodes()
			.filter((node) => /^n\d+$/.test(node.id()))
			.nodes()
			.max((node) => node.position().y)
			.ele.renderedPosition(),
	);
	await graph.click({ position });
}

test("an action works from the palette, is no fault, and is refused with a reason once its nodes are down", async () => {
	const { page } = driver;
	await driver.playFreely("leader-election");
	await page.getByText(/^Crash the leader/).waitFor();
	await driver.speed.getByText("0.2×").waitFor();
	await page.locator(".status-sentence", { hasText: /^Working:/ }).waitFor();
	await driver.command("Write a value");
	await page.getByText(/^The value .* was written to key-0\.$/).waitFor();
	expect(await page.getByText(/^Crash the leader/).count()).toBe(1);
	expect(await page.locator(".status-sentence").innerText()).toMatch(/^Working: server-\d is the leader\.$/);
	expect(Number(await page.getByRole("slider", { name: "Time in the run" }).getAttribute("max"))).toBeLessThan(600e6);
	await driver.command("crash clients-*");
	await expect.poll(() => driver.button("Write a value").getAttribute("aria-disabled"), eventually).toBe("true");
	await page.getByText(/down\. When you have repaired that/).waitFor();
	await driver.button("Dismiss the suggestion").click();
	await page.getByText(/down\. When you have repaired that/).waitFor({ state: "detached" });
	await driver.chooseMenuItem("Menu", "About this lab");
	await driver.button("Show the suggestion").click();
	await page.getByText(/down\. When you have repaired that/).waitFor();
	await driver.button("Write a value").press("Enter");
	await page.getByText(/“Write a value” needs clients-.* to be running\./).waitFor();
});

test("in a small window, Inspect leaves room for the suggestion and the lab's action", async () => {
	await driver.page.setViewportSize({ width: 1024, height: 668 });
	await driver.playFreely("which-came-first");
	await driver.page.locator(".topology-key").waitFor({ state: "attached" });
	await driver.waitForFrames(2);
	await selectLowestNode();
	await driver.page.getByRole("complementary", { name: "Inspect" }).waitFor();
	const suggestion = driver.page.locator(".free-play", { has: driver.button("Write the note") });
	expect(await suggestion.evaluate((element) => element.scrollHeight - element.clientHeight)).toBe(0);
});

test("the timeline of a paused run is previewed in the export dialog", async () => {
	await openRun({ lab: "ping", time: "2s" });
	await chooseExport(driver.page, "png-timeline");
	const preview = driver.page.getByRole("img", { name: "Preview of the picture" });
	expect(decodeURIComponent((await preview.getAttribute("src")) ?? "")).toContain("0.0 s to 2.0 s");
});

test("a tool at the end of the scenario offers free play, and switching leaves one paused run and one session", async () => {
	const { page } = driver;
	await driver.playFreely("ping");
	await driver.chooseMenuItem("Menu", "Play the scenario");
	await page.locator(".free-play").waitFor({ state: "detached" });
	await driver.skipToEnd();
	await driver.button("Crash").click();
	await page.locator(".topology-graph").click();
	await driver.button("Start free play").click();
	await page.locator(".free-play").waitFor();
	await page.getByText("Click a node to crash it").waitFor();
	await driver.home();
	await expect.poll(() => page.locator(".session").count(), eventually).toBe(1);
	await expect
		.poll(() => page.locator(".running-row").allInnerTexts(), eventually)
		.toEqual([expect.stringContaining("paused")]);
});

const storageField = () =>
	driver.page
		.getByRole("dialog")
		.getByRole("combobox")
		.filter({ hasText: /^diskmemory$/ });

async function switchMode(item: "Play the scenario" | "Free play"): Promise<void> {
	await driver.chooseMenuItem("Menu", item);
	await driver.page.locator(".free-play").waitFor({ state: item === "Free play" ? "visible" : "detached" });
}

test("a card's values stay out of the scenario, also after a reload", async () => {
	const { page } = driver;
	await driver.playFreely("tickets");
	await page.getByText(/^The server keeps its count only in memory/).waitFor();
	await driver.chooseMenuItem("Menu", "This run", "Run with another seed…");
	expect(await storageField().inputValue()).toBe("memory");
	await page.getByRole("radio", { name: /^Scenario/ }).check();
	expect(await storageField().inputValue()).toBe("disk");
	await page.reload();
	await page.getByText(/^The server keeps its count only in memory/).waitFor();
	await switchMode("Play the scenario");
	await driver.chooseMenuItem("Menu", "This run", "Run with another seed…");
	expect(await storageField().inputValue()).toBe("disk");
});

test("a value that the user chose for the scenario comes back from free play, even if it is the card's", async () => {
	await openRun({ lab: "tickets", parameters: { storage: "memory" }, time: "1s" });
	await switchMode("Free play");
	await switchMode("Play the scenario");
	await driver.chooseMenuItem("Menu", "This run", "Run with another seed…");
	expect(await storageField().inputValue()).toBe("memory");
});

test("the narrow column has room for a selected node, and for closing a long answer", async () => {
	const { page } = driver;
	await page.setViewportSize({ width: 1024, height: 768 });
	await driver.playFreely("three-copies");
	await page.locator(".status-sentence", { hasText: /^Working:/ }).waitFor();
	await driver.button("Locate the replicas").click();
	const close = page.locator(".notice", { hasText: "photo.jpg is stored" }).getByRole("button", { name: "Dismiss" });
	const isInView = await close.evaluate((button) => {
		const { x, y, width, height } = button.getBoundingClientRect();
		return button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
	});
	expect(isInView).toBe(true);
	await close.click();
	await page.setViewportSize({ width: 1280, height: 720 });
	await driver.waitForFrames(2);
	await selectLowestNode();
	// The long suggestion comes first, and leaves room for the name and the buttons of the node.
	expect((await page.locator("aside.side").boundingBox())?.height).toBeGreaterThan(220);
});

test("What if gives the drawings the whole height, and the scenario says that it keeps the change", async () => {
	const { page } = driver;
	await driver.playFreely("shopping-cart");
	await driver.showView("Timeline");
	await driver.showPanel("What if?");
	await page.locator("#parameter-shoppers").fill("9");
	await driver.button("Repeat and compare").click();
	await page.locator(".beside-pane .topology").first().waitFor();
	expect(await page.locator(".beside-pane .timeline").count()).toBe(0);
	await driver.button("Keep the new run").click();
	await page.getByText(/^The other run is saved in/).waitFor();
	await driver.chooseMenuItem("Menu", "Play the scenario");
	expect(await page.getByText(/may end differently/).innerText()).toMatch(/^The scenario keeps your changes/);
});
