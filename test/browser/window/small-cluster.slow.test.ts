/** The small cluster and the card of the selected node, beside the tabs other than Cluster. */
import type { Locator } from "playwright-core";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const cluster = (): Locator => driver.page.getByRole("region", { name: "Small cluster" });
const node = (name: string | RegExp): Locator => cluster().getByRole("option", { name });
const action = (name: string): Locator =>
	driver.page.locator(".inspect-actions").getByRole("button", { name, exact: true });
const ringed = (): Promise<string[]> => cluster().getByRole("option", { selected: true }).allTextContents();

test("a click opens a node's card, which crashes and repairs it and leads to its events", async () => {
	const { page } = driver;
	await openRun({ lab: "front-door", freePlay: true, time: "1200ms" });
	await driver.showView("Timeline");
	await cluster().getByRole("heading", { name: "Cluster at 1.2 s" }).waitFor();
	await node("web-3, up").click();
	await action("Crash").click();
	await page.locator(".inspect-head", { hasText: "down since 1.2 s" }).waitFor();
	await expect.poll(ringed, eventually).toEqual(["web-3, down"]);
	expect(await page.locator("aside.side").innerText()).not.toMatch(/µs|\d\.\d{6}|Runs on/);
	expect(await driver.axe()).toEqual([]);
	await action("Repair").click();
	await node(/^web-3, (up|starting)/).waitFor();
	await action("Show events").click();
	await page.locator(".event-row", { hasText: "web-3 crashed" }).click();
	await driver.pressKey("i");
	await page.locator(".event-title", { hasText: "web-3 crashed" }).waitFor();
	expect(await ringed()).toEqual([expect.stringMatching(/^web-3, /)]);
});

test("the arrow keys select a node, and the keyboard opens its menu and its card", async () => {
	await openRun({ lab: "front-door", freePlay: true, time: "1s" });
	await driver.showView("Charts");
	const list = cluster().getByRole("listbox");
	for (const name of ["crowd", "balancer", "web-3"]) {
		await list.press("ArrowRight");
		await expect.poll(ringed, eventually).toEqual([`${name}, up`]);
	}
	await list.press("Shift+F10");
	await driver.menuItem("Pause").press("Enter");
	await node("web-3, paused").waitFor();
	await list.press("Enter");
	await driver.page.locator(".inspect-head", { hasText: /web-3.*paused/ }).waitFor();
});

test("a link is cut from its line and healed from the list of links, while Raft's logs stay in view", async () => {
	const { page } = driver;
	await openRun({ lab: "leader-election", freePlay: true, time: "1s" });
	await driver.showView("Services");
	const box = await cluster().locator("polyline", { hasText: "server-3 — server-4" }).boundingBox();
	await page.mouse.click(box!.x + box!.width / 2, box!.y + box!.height / 2, { button: "right" });
	await page
		.getByRole("menu", { name: "server-3 — server-4" })
		.getByRole("menuitem", { name: /^Cut link/ })
		.click();
	await page.locator(".run-summary .fault-row", { hasText: /server-3.*server-4/ }).waitFor();
	await node(/^server-3/).click();
	await driver.button("Cut or heal a link").click();
	await page.getByRole("menuitem", { name: /server-3 — server-4/ }).click();
	await action("Heal link").click();
	await action("Cut link").waitFor();
	expect(await driver.tab("Services").getAttribute("aria-selected")).toBe("true");
});

test("the faults in the summary do not squeeze the small cluster", async () => {
	const commands = ["1s partition {server-1 server-2} {server-3 server-4 server-5}", "1s cut server-3 server-4"];
	await openRun({ lab: "leader-election", freePlay: true, commands, time: "2s" });
	await driver.page.setViewportSize({ width: 1024, height: 768 });
	await driver.showView("Services");
	const heading = driver.page.locator(".run-summary").getByRole("heading", { name: "Broken now" });
	await heading.waitFor();
	await node("server-4, up, in group B of the partition").waitFor();
	await driver.waitForFrames(3);
	const [drawing, below] = [await cluster().boundingBox(), await heading.boundingBox()];
	expect(drawing!.y + drawing!.height).toBeLessThanOrEqual(below!.y);
});

test("a lost message's card says why, rings both ends, and has its sending and its contents", async () => {
	const { page } = driver;
	await openRun({ lab: "front-door", commands: ["100ms crash web-3"], time: "200ms" });
	await driver.showPanel("All events");
	await page.locator("#event-search").fill("kind=messageDropped");
	await page.locator(".event-row", { hasNotText: "lost" }).first().waitFor({ state: "detached" });
	await page.locator(".event-row", { hasText: "to web-3 lost: receiver down (http.request)" }).first().click();
	await page.getByRole("heading", { name: "A message from balancer to web-3 was lost" }).waitFor();
	await page.getByText("The receiver is down.").waitFor();
	expect(await ringed()).toEqual(["balancer, up", "web-3, down"]);
	for (const title of ["Causes", "Message"]) await driver.unfold(title);
	await page.locator(".neighbour", { hasText: /sent here.*sent to web-3: http\.request/ }).waitFor();
	await page.locator(".tree-row", { hasText: "visitor" }).waitFor();
});
