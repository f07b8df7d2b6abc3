/**
 * The timeline: arranging lanes by mouse and keyboard, and the text alternative of the viewed time in each time base.
 */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const laneLabels = (): Locator => driver.page.locator(".lane-list li label");

async function openLaneList(): Promise<readonly string[]> {
	await driver.chooseMenuItem("View", "Lanes…");
	await laneLabels().first().waitFor();
	return (await laneLabels().allTextContents()).map((name) => name.trim());
}

test("lanes can be moved and hidden by keyboard while the lane list stays open, and can be moved by dragging", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	expect((await openLaneList()).slice(0, 3)).toEqual(["crowd", "balancer", "web-1"]);
	await driver.button("Move crowd down").focus();
	await driver.keyboard.press("Enter");
	await laneLabels().first().getByText("balancer").waitFor();
	// The focus follows the lane, so the same key moves it again.
	await driver.keyboard.press("Enter");
	await laneLabels().first().waitFor();
	await driver.page.waitForFunction(
		`document.querySelectorAll(".lane-list li label")[2]?.textContent.trim() === "crowd"`,
	);
	await driver.page.getByRole("checkbox", { name: "web-2", exact: true }).focus();
	await driver.keyboard.press(" ");
	await driver.page.getByText("1 lane hidden").waitFor();
	await driver.button("Show all lanes").click();
	await driver.page.getByText("1 lane hidden").waitFor({ state: "detached" });
	await driver.keyboard.press("Escape");
	const box = await driver.page.locator(".timeline-canvas").boundingBox();
	if (box === null) throw new Error("the timeline is not visible");
	const laneCentreY = (row: number): number => box.y + 24 + ((box.height - 24) / 7) * (row + 0.5);
	const { mouse } = driver.page;
	await mouse.move(box.x + 50, laneCentreY(0));
	await mouse.down();
	await mouse.move(box.x + 50, laneCentreY(1), { steps: 4 });
	await mouse.move(box.x + 50, laneCentreY(3), { steps: 6 });
	await mouse.up();
	await driver.page.getByText("balancer is lane 4 of 7").waitFor();
	expect((await openLaneList()).slice(0, 4)).toEqual(["web-1", "crowd", "web-2", "balancer"]);
});

test("lanes that are scrolled out of view are counted, and can be reached by keyboard, mouse wheel or button", async () => {
	await openRun({ lab: "gossip" });
	await driver.keyboard.press("2");
	await driver.showEveryEvent();
	const [moreAboveButton, moreBelowButton] = ["above", "below"].map((side) =>
		driver.page.getByRole("button", { name: new RegExp(`^\\d+ more lanes ${side}$`) }),
	) as [Locator, Locator];
	await moreBelowButton.waitFor();
	await driver.page.locator(".timeline-canvas").focus();
	await driver.keyboard.press("PageDown");
	await moreAboveButton.waitFor();
	await moreAboveButton.click();
	await moreBelowButton.waitFor();
	await driver.page.locator(".timeline-canvas").hover({ position: { x: 40, y: 120 } });
	await driver.page.mouse.wheel(0, 2_000);
	await moreAboveButton.waitFor();
	expect(await moreBelowButton.count()).toBe(0);
});

test("the viewed time is described by each node's clock, or as a consistent cut in causal order", async () => {
	await openRun({ lab: "which-came-first" });
	await driver.keyboard.press("2");
	for (let step = 0; step < 40; step++) await driver.keyboard.press(".");
	await driver.orderBy("Node clocks");
	await driver.page
		.getByText(/^Clocks at simulation time 00:0\d\.\d{3}: A -?[\d.]+ \S+, B -?[\d.]+ \S+, C -?[\d.]+ \S+\.$/)
		.waitFor({ state: "attached" });
	await driver.orderBy("Lamport time");
	await driver.page
		.getByText(
			/^Consistent cut at 00:0\d\.\d{3}: .*\b[ABC] after L\d+.*\. All causes of an event before the cut are before it, too\.$/,
		)
		.waitFor({ state: "attached" });
	await driver.orderBy("Vector clocks");
	await driver.page.getByText(/^Consistent cut at 00:0\d\.\d{3}: .*\b[ABC] after Σ\d+/).waitFor({ state: "attached" });
	await driver.orderBy("Simulation time");
	await driver.page.getByText(/^Consistent cut at/).waitFor({ state: "detached" });
});
