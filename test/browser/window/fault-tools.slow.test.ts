/** The tools over the topology, used by mouse, touch and keyboard. */
import type { Locator } from "playwright-core";
import { beforeEach, expect, onTestFinished, test } from "vitest";
import { viewport } from "../e2e/targets.ts";
import { eventually, WindowDriver } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

interface Point {
	readonly x: number;
	readonly y: number;
}

const tool = (name: string, { page } = driver): Locator =>
	page.getByRole("group", { name: "Tools" }).getByRole("button", { name });
const waitUntilArmed = (name: string): Promise<void> =>
	tool(name).and(driver.page.locator("[aria-pressed=true]")).waitFor();
/** What a screen reader announces. */
const announcement = (): Promise<string> => driver.page.locator(".topology-overlay[aria-live]").innerText();
const midpoint = (a: Point, b: Point): Point => ({ x: (a.x + b.x) / 2, y: (a.y + b.y) / 2 });
const click = ({ x, y }: Point): Promise<void> => driver.page.mouse.click(x, y);

/** Looks the state up in the table, and returns to the drawing. */
async function expectState(name: string, state: string, window = driver): Promise<void> {
	await window.waitForRowState(name, state);
	await window.showDrawing();
	await window.waitForFrames(2);
}

beforeEach(() => openRun({ lab: "front-door", time: "300ms" }));

async function findTargets(window = driver): Promise<{ readonly [name in "web1" | "web2" | "web3" | "link"]: Point }> {
	const web1 = await window.positionOf("web-1");
	const link = midpoint(web1, await window.positionOf("balancer"));
	return { web1, web2: await window.positionOf("web-2"), web3: await window.positionOf("web-3"), link };
}

test("a tool names its target and acts once; Shift keeps it, a refusal says why, and Esc cancels", async () => {
	const { web1, web2, web3, link } = await findTargets();
	await tool("Crash").click();
	await driver.page.getByText("Click a node to crash it").waitFor();
	await driver.page.mouse.move(web1.x, web1.y);
	await driver.page.getByText("Crash web-1", { exact: true }).waitFor();
	await driver.keyboard.down("Shift");
	await click(web1);
	await driver.keyboard.up("Shift");
	await expectState("web-1", "down");
	await click(web1);
	await driver.page.getByText("web-1 is already down.").waitFor();
	await click(link);
	await driver.page.getByText("“Crash” needs a node.").waitFor();
	await click(web3);
	await expectState("web-3", "down");
	await waitUntilArmed("Select");

	await tool("More").click();
	await driver.menuItem("Slow down…").click();
	await click(web2);
	await driver.menuItem("Slow down 10×").click();
	await driver.showNodes();
	await driver.row("web-2").getByText("slow").first().waitFor();
	await driver.showDrawing();
	await tool("Repair").click();
	await click(web2);
	await expectState("web-2", "up");

	await tool("Cut").click();
	await waitUntilArmed("Cut");
	await driver.keyboard.press("Escape");
	await waitUntilArmed("Select");
	await click(link);
	await driver.page.locator(".inspect-actions").getByRole("button", { name: "Cut link" }).waitFor();
});

test("the keyboard reaches and announces every link, and a kept tool follows the run into a new branch", async () => {
	await driver.page.getByRole("application").press(",");
	await driver.page.getByText("Viewing the past").waitFor();
	await tool("Cut").press("Enter");
	const links = ["crowd — balancer", ...[1, 2, 3, 4, 5].map((number) => `balancer — web-${number}`)];
	for (const link of links) {
		await expect.poll(announcement, eventually).toBe(`Cut ${link}`);
		await driver.keyboard.press("ArrowRight");
	}
	expect(await driver.axe(undefined, { within: ".topology" })).toEqual([]);
	await driver.keyboard.press("Shift+Enter");
	await driver.page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await waitUntilArmed("Cut");
	await expectState("crowd – balancer", "cut");
	await tool("Repair").press("Enter");
	await expect.poll(announcement, eventually).toBe("Heal: crowd — balancer");
	await driver.keyboard.press("Enter");
	await expectState("crowd – balancer", "up");
});

test("Cut on a node lists its links, and aims at the one under the pointer or the focus", async () => {
	const balancer = await driver.positionOf("balancer");
	await tool("Cut").click();
	await click(balancer);
	await driver.menuItem("Cut balancer off from everything").waitFor();
	await driver.page.getByRole("menuitem", { name: /^Link to web-2 \d/ }).hover();
	await expect.poll(announcement, eventually).toBe("Cut balancer — web-2");
	await driver.keyboard.press("ArrowDown");
	await expect.poll(announcement, eventually).toBe("Cut balancer — web-3");
	await driver.keyboard.press("Enter");
	await expectState("balancer – web-3", "cut");
	await waitUntilArmed("Select");
	await driver.page.getByRole("log").getByText("cut balancer web-3").waitFor();
	expect(await driver.page.locator(".notice", { hasText: "web-3" }).count()).toBe(0);
});

test("a finger crashes a node, cuts a link, makes a partition and repairs it", async () => {
	const storageState = await driver.page.context().storageState();
	const context = await fixture.browser.newContext({ viewport, storageState, hasTouch: true });
	onTestFinished(() => context.close());
	const page = await context.newPage();
	const window = new WindowDriver(page);
	await page.goto(new URL("/", driver.page.url()).href);
	await window.openSession();
	const { web1, web2, web3, link } = await findTargets(window);
	const use = async (name: string, ...targets: readonly Point[]): Promise<void> => {
		await tool(name, window).tap();
		for (const { x, y } of targets) await page.touchscreen.tap(x, y);
	};
	await use("Crash", web1);
	await expectState("web-1", "down", window);
	await use("Cut", link);
	await expectState("balancer – web-1", "cut", window);
	await use("Partition", web2, web3);
	await window.button("Partition 2 nodes from the rest").tap();
	await expectState("balancer – web-2", "blocked", window);
	await use("Repair");
	await window.button("Partition: actions").tap();
	await expectState("balancer – web-2", "up", window);
	await expectState("balancer – web-1", "cut", window);
	expect(window.pageErrors).toEqual([]);
});

test("the arrow keys announce a node's state with its name", async () => {
	await tool("Crash").click();
	await click(await driver.positionOf("web-2"));
	await expectState("web-2", "down");
	await waitUntilArmed("Select");
	await click(await driver.positionOf("web-1"));
	await driver.page.getByRole("application").press("ArrowDown");
	await expect.poll(announcement, eventually).toBe("web-2, down");
	await driver.keyboard.press("ArrowDown");
	await expect.poll(announcement, eventually).toBe("web-3, up");
});

test("the arrow keys announce the leader as such", async () => {
	await openRun({ lab: "leader-election", time: "1500ms" });
	await click(await driver.positionOfIndex(0));
	const announced = new Set<string>();
	// The servers stand in a ring.
	for (const key of ["Right", "Down", "Left", "Up", "Right", "Down"].flatMap((direction) => [direction, direction])) {
		await driver.page.getByRole("application").press(`Arrow${key}`);
		announced.add(await announcement());
	}
	expect([...announced].filter((text) => !text.endsWith(", up"))).toEqual([
		expect.stringMatching(/^server-\d, leader$/),
	]);
});
