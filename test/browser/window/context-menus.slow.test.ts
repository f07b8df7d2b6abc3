/** Context menu actions on nodes and links, and their effect in the list, the inspector and the log. */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

/** Clicks a context menu item, or reaches a submenu item by keyboard. */
async function clickMenuItem(
	position: { readonly x: number; readonly y: number },
	itemName: string,
	subitemName?: string,
): Promise<void> {
	await driver.showDrawing();
	await driver.waitForFrames(2);
	await driver.page.mouse.click(position.x, position.y, { button: "right" });
	if (subitemName === undefined) await driver.menuItem(itemName).click();
	else {
		await driver.menuItem(itemName).press("ArrowRight");
		await driver.menuItem(subitemName).press("Enter");
	}
	await driver.page.getByRole("menu").first().waitFor({ state: "detached" });
}

/** The value of a labelled field in the active panel. */
const fieldValue = (name: string) =>
	driver.page.locator(".side .panel dl div", { hasText: name }).locator("dd").first();

test("a node's context menu pauses, slows, crashes and restarts it, and sets its clock skew and drift", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
	await driver.waitForRowState("web-1", "up");
	const position = await driver.positionOf("web-1");
	const otherPosition = await driver.positionOf("web-2");
	const expectStateAfter = async (state: string | RegExp, itemName: string, subitemName?: string): Promise<void> => {
		await clickMenuItem(position, itemName, subitemName);
		await driver.showNodes();
		await driver.row("web-1").getByText(state).first().waitFor();
	};
	await expectStateAfter("paused", "Pause");
	await expectStateAfter("up", "Resume");
	await expectStateAfter("slow", "Slow down", "Slow down 10×");
	await expectStateAfter("up", "Normal speed");
	await expectStateAfter("down", "Crash");
	await expectStateAfter(/^(up|starting)$/, "Restart");
	await driver.runUntil("1s");
	await driver.waitForRowState("web-1", "up");
	const moveSlider = async (name: string, key: string, count: number, text: string): Promise<void> => {
		const slider = driver.page.getByRole("slider", { name });
		for (let press = 0; press < count; press++) await slider.press(key);
		await slider.press("Enter");
		await driver.page.locator(".topology [role=log]").getByText(text).waitFor({ state: "attached" });
	};
	const inspect = async ({ x, y }: typeof position): Promise<void> => {
		await driver.button("Select").click();
		await driver.page.mouse.click(x, y);
	};
	await clickMenuItem(position, "Change clock…");
	await moveSlider("Offset", "ArrowRight", 8, "clock web-1 +2s");
	await clickMenuItem(otherPosition, "Change clock…");
	await moveSlider("Rate", "ArrowRight", 1, "drift web-2 200ppm");
	await inspect(position);
	await driver.unfold("Details");
	await expect.poll(() => fieldValue("Node clock").textContent(), eventually).toMatch(/^00:03\.0.* \(skew 2 s\)$/);
	await expect.poll(() => fieldValue("Starts").textContent(), eventually).toBe("2");
	await driver.runUntil("3s");
	await inspect(otherPosition);
	// Two seconds at 200 ppm give a skew of 400 µs.
	await expect.poll(() => fieldValue("Node clock").textContent(), eventually).toMatch(/\(skew (400|399(\.\d+)?) µs\)$/);
});

test('"Show events" lists only the events of the selected node', async () => {
	await openRun({ lab: "front-door", time: "300ms" });
	const { x, y } = await driver.positionOf("web-4");
	await driver.page.mouse.click(x, y);
	await driver.button("Show events").click();
	await driver.page.getByRole("tab", { name: "Events", selected: true }).waitFor();
	expect(await driver.page.locator("#event-search").inputValue()).toBe("node=web-4 ");
	await driver.page.locator(".event-row").first().waitFor();
	await expect.poll(() => driver.page.locator(".event-row", { hasNotText: "web-4" }).count(), eventually).toBe(0);
	await driver.button("Clear the search").click();
	await driver.page.locator(".event-row", { hasNotText: "web-4" }).first().waitFor();
});

test("a link's context menu holds its messages, cuts and heals it, and sets its loss and latency", async () => {
	await openRun({ lab: "front-door" });
	const linkName = "balancer – web-1";
	await driver.waitForRowState(linkName, "up");
	const from = await driver.positionOf("balancer");
	const to = await driver.positionOf("web-1");
	const linkMidpoint = { x: (from.x + to.x) / 2, y: (from.y + to.y) / 2 };
	const expectStateAfter = async (state: string, itemName: string, subitemName?: string): Promise<void> => {
		await clickMenuItem(linkMidpoint, itemName, subitemName);
		await driver.waitForRowState(linkName, state);
	};
	await expectStateAfter("holds messages", "Hold messages");
	await expectStateAfter("up", "Heal link");
	await expectStateAfter("cut", "Cut link");
	await expectStateAfter("up", "Heal link");
	await expectStateAfter("cut one way", "One way", "Cut balancer → web-1 only");
	await clickMenuItem(linkMidpoint, "Inspect");
	expect(await fieldValue("balancer → web-1").textContent()).toBe("cut");
	expect(await fieldValue("web-1 → balancer").textContent()).toBe("up");
	await expectStateAfter("up", "One way", "Heal balancer → web-1 only");
	await expectStateAfter("changed", "Loss", "Lose 50%");
	await clickMenuItem(linkMidpoint, "Latency", "At least 100 ms");
	await driver.waitForRowState(linkName, "100 ms");
	await clickMenuItem(linkMidpoint, "Inspect");
	await driver.page.getByText(/^100 ms \(lab: /).waitFor();
	expect(await fieldValue("Loss").textContent()).toBe("50% (lab: none)");
	expect(await fieldValue("Lost so far").textContent()).toBe("0");
	await driver.runUntil("1s");
	await expect.poll(async () => Number(await fieldValue("Lost so far").textContent()), eventually).toBeGreaterThan(5);
});

test("the inspector shows that a crash clears memory but not the disk, and a wipe clears both", async () => {
	await openRun({ lab: "leader-election", time: "1s" });
	await driver.showNodes();
	await driver.row("server-1").getByRole("button", { name: "server-1", exact: true }).press("Enter");
	const memorySection = driver.page.locator(".block.ram");
	const diskSection = driver.page.locator(".block.disk");
	for (const section of [memorySection, diskSection]) await section.getByRole("button", { expanded: false }).click();
	await memorySection.locator(".tree-row").first().waitFor();
	await diskSection.locator("summary").first().waitFor();
	const files = await diskSection.locator("summary .mono").allTextContents();
	await driver.unfold("Details");
	const timers = driver.page.locator(".block .block", { hasText: "Timers" }).locator("li");
	await timers
		.filter({ hasText: /in [\d.]+ (ms|µs|s)$/ })
		.first()
		.waitFor();
	await driver.command("crash server-1");
	await memorySection.getByText("The node is down. Its memory is lost.").waitFor();
	expect(await memorySection.locator(".tree-row").count()).toBe(0);
	expect(await diskSection.locator("summary .mono").allTextContents()).toEqual(files);
	await driver.page.getByTitle("All actions for server-1").click();
	await driver.menuItem("Disk").press("ArrowRight");
	await driver.menuItem("Wipe disk").press("Enter");
	await driver.page.getByText("wipe server-1", { exact: true }).waitFor();
	await diskSection.locator("summary").first().waitFor({ state: "detached" });
});

test('"Run until" pauses at a crash, at a lost message and at a failed check', async () => {
	await openRun({ lab: "front-door", variant: "no-retries", parameters: { ratePerSecond: "200" } });
	const runUntil = (condition: string): Promise<void> => driver.chooseMenuItem("Go to", "Run until", condition);
	await runUntil("a node crashes");
	await driver.waitForRowState("web-3", "down");
	await driver.page.getByText("At 6 s, a node crashes.").waitFor();
	await driver.clockAt(/^00:06\.000000$/).waitFor();
	await driver.page.getByText("Paused", { exact: true }).waitFor();
	const clockUs = async (): Promise<number> => Number((await driver.exactTime()).replaceAll(/\D/g, ""));
	await runUntil("a message is lost");
	await expect.poll(clockUs, eventually).toBeGreaterThan(6_000_000);
	await driver.page.getByText("Paused", { exact: true }).waitFor();
	const lostUs = await clockUs();
	await driver.page.getByText(/^At 6\.[\d]+ s, a message is lost\.$/).waitFor();
	expect(lostUs).toBeLessThan(6_200_000);
	await runUntil("a check fails");
	await driver.showPanel("Checks");
	await driver.page.locator(".check", { hasText: "users-unaffected" }).getByText("failed", { exact: true }).waitFor();
	await driver.page.getByText("Paused", { exact: true }).waitFor();
	expect(await clockUs()).toBeGreaterThanOrEqual(lostUs);
	expect(await clockUs()).toBeLessThan(12_000_000);
});
