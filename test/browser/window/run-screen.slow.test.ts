/** The frame of the run screen: the topology's share of the window, the number of controls, the tabs and the side column. */
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { sample } from "../../support/depth.ts";
import { labIds } from "../../support/runs/lab-run.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

const sizes = [
	{ width: 1024, height: 768 },
	{ width: 1280, height: 720 },
];
/** The smallest lab, two of the largest, and labs with a service view, a shell and programs. */
const labs = sample(labIds, [
	"budget-pdf",
	"fifty-servers",
	"leader-election",
	"misbehaving",
	"one-computer",
	"ping",
	"ten-thousand-drives",
]);
const controlSelector = ".lab :is(button:not([role=tab]), [role=tablist], a, input, select, summary):visible";

async function boxOf(selector: string): Promise<{ x: number; y: number; width: number; height: number }> {
	const box = await driver.page.locator(selector).boundingBox();
	if (box === null) throw new Error(`${selector} is not visible`);
	return box;
}

// One test, because a reload for each lab would double the time.
test("a lab opens with 60% of the window for the cluster and its terminal or film, and at most 27 controls", async () => {
	for (const lab of labs) {
		await openRun({ lab, freePlay: true });
		await driver.button("Play").waitFor();
		for (const size of sizes) {
			await driver.page.setViewportSize(size);
			const parts = await driver.page.locator(".tabbed, .terminal, .film-screen").all();
			const boxes = await Promise.all(parts.map((part) => part.boundingBox()));
			const area = boxes.reduce((sum, box) => sum + (box === null ? 0 : box.width * box.height), 0);
			expect(area / (size.width * size.height), lab).toBeGreaterThanOrEqual(0.6);
			const controls = await driver.page.locator(controlSelector).allInnerTexts();
			expect(controls.length, `${lab}: ${controls.join(", ")}`).toBeLessThanOrEqual(27);
			expect(await findClipped(driver.page), lab).toEqual([]);
		}
		await driver.endRun();
	}
});

test("no fault, panel, selection or story resizes the topology", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "leader-election", freePlay: true, time: "3s" });
	const first = await boxOf(".topology");
	await driver.command("crash server-*");
	await driver.runUntil("7s");
	for (const name of ["Notes", "Guide", "What if?", "Inspect"]) {
		await driver.showPanel(name);
		await page.getByRole("complementary", { name }).waitFor();
		expect(await boxOf(".topology"), name).toEqual(first);
		await driver.button("Close the panel").click();
	}
	const { x, y } = await driver.positionOfIndex(0);
	await page.mouse.click(x, y);
	await page.getByRole("complementary", { name: "Inspect" }).waitFor();
	expect(await boxOf(".topology")).toEqual(first);
	await keyboard.press("Escape");
	await page.locator(".run-summary").waitFor();
	await driver.showView("Charts");
	await driver.button("Show why").click();
	await page.locator(".story").waitFor();
	expect(await boxOf(".topology")).toEqual(first);
});

test("digits and arrows select the tabs, only one view is mounted, and what closes returns the focus", async () => {
	const { page, keyboard } = driver;
	const selectedTab = (): Promise<string> => page.locator(".tab-row [aria-selected=true]").innerText();
	const focusedText = (): Promise<string[]> => page.locator(":focus").allInnerTexts();
	await openRun({ lab: "leader-election", freePlay: true, time: "1s" });
	for (const [index, name] of ["Cluster", "Timeline", "Charts", "Events", "Services", "Branches"].entries()) {
		await keyboard.press(String(index + 1));
		await expect.poll(selectedTab, eventually).toBe(name);
		for (const [selector, tab] of [
			[".topology", "Cluster"],
			[".free-play", "Cluster"],
			[".timeline-box", "Timeline"],
		] as const)
			expect(await page.locator(selector).count(), `${selector} in ${name}`).toBe(Number(name === tab));
		expect(await page.locator(".side-top").count()).toBe(Number(name !== "Cluster"));
	}
	await driver.button("Close Branches").click();
	await expect.poll(selectedTab, eventually).toBe("Cluster");
	await driver.tab("Cluster").press("ArrowRight");
	await expect.poll(selectedTab, eventually).toBe("Timeline");

	await driver.button("Undo").press("6");
	await driver.button("Close Branches").press("Enter");
	await expect.poll(focusedText, eventually).toEqual([expect.stringContaining("Undo")]);
	await driver.button("Export…").press("w");
	await driver.button("Close the panel").press("Enter");
	await expect.poll(focusedText, eventually).toEqual([expect.stringContaining("Export")]);
});

test("the timeline keeps its zoom while another tab is shown", async () => {
	const { page } = driver;
	await openRun({ lab: "ping", time: "2s" });
	await driver.showView("Timeline");
	await driver.button("Close-up").click();
	await driver.showView("Charts");
	await driver.showView("Timeline");
	await page.getByRole("button", { name: "Close-up", pressed: true }).waitFor();
});

test("the terminal folds to a bar for a selection, and Esc, typing or a click restores it with its text", async () => {
	const { page, keyboard } = driver;
	const prompt = page.getByRole("textbox", { name: "Command, laptop" });
	const bar = driver.button(/^What the user sees/);
	await openRun({ lab: "one-computer", freePlay: true, time: "2s" });
	const { x, y } = await driver.positionOf("a1");
	await prompt.click();
	await keyboard.type("ec");
	const width = (await boxOf(".stage")).width;
	for (const restore of [() => keyboard.press("Escape"), () => keyboard.type("h"), () => bar.click()]) {
		await page.mouse.click(x, y);
		await bar.waitFor();
		expect(await prompt.count()).toBe(0);
		expect((await boxOf(".stage")).width).toBe(width);
		await restore();
		await prompt.and(page.locator(":focus")).waitFor();
		expect(await page.locator("aside.side").count()).toBe(0);
	}
	expect(await prompt.inputValue()).toBe("ech");
});

test("the terminal's last line stays in view in every tab", async () => {
	const commands = ['2s ask laptop "seq 60"'];
	await openRun({ lab: "one-computer", freePlay: true, commands, time: "4s" });
	const screen = driver.page.locator(".terminal-screen", { hasText: "60" });
	const hiddenPx = (): Promise<number> => screen.evaluate((it) => it.scrollHeight - it.scrollTop - it.clientHeight);
	for (const tab of ["Charts", "Cluster", "Timeline"] as const) {
		await driver.showView(tab);
		await expect.poll(hiddenPx, eventually).toBeLessThanOrEqual(2);
	}
});

test("the summary repairs a whole shard at once, and keeps the outage and its check in view", async () => {
	const { page } = driver;
	const rows = (): Promise<string[]> => page.locator(".run-summary .fault-row > div").allTextContents();
	await openRun({ lab: "shards", freePlay: true, commands: ["2s crash b-1", "2s crash b-2 c-2 d-2"], time: "8s" });
	await expect.poll(rows, eventually).toEqual(["Shard B is down", "c-2 is down", "d-2 is down"]);
	expect(await driver.axe()).toEqual([]);
	await driver.button("Repair: Shard B is down").click();
	await driver.chooseMenuItem("Speed", "As fast as possible");
	await driver.runUntil("15s");
	await expect.poll(rows, eventually).toEqual(["c-2 is down", "d-2 is down"]);
	await driver.button(/^\d checks? failed/).waitFor();
	await driver.button(/^There (was an outage|were \d outages)/).click();
	await page.locator(".status-sentence", { hasText: /^(Partly|Not) working/ }).waitFor();
});

test("four faults and their repairs stay in view between a long Try this and a notice", async () => {
	const { page } = driver;
	const commands = ["1s crash @texas", "1s partition {@ireland} {@tokyo} {@sydney} {*}"];
	await openRun({ lab: "three-copies", freePlay: true, commands, time: "2s" });
	await driver.button("Repair: Tokyo is cut off").click();
	await expect.poll(() => page.locator(".run-summary .fault-row").count(), eventually).toBe(3);
	await driver.button("Undo").click();
	await driver.button("Repair: Tokyo is cut off").waitFor();
	await page.locator(".lab-notices .notice").hover();
	for (const size of sizes) {
		await page.setViewportSize(size);
		const faults = await boxOf(".run-summary-faults");
		const room = await boxOf(".run-summary > .scroll");
		const bar = await boxOf(".transport");
		expect(faults.height).toBeLessThanOrEqual(room.height + 1);
		expect(bar.y + bar.height).toBeCloseTo(size.height, 0);
	}
});

test("a new branch keeps the tab, and a comparison has one row of tabs for both runs", async () => {
	const { page } = driver;
	await openRun({ lab: "leader-election", freePlay: true, time: "300ms" });
	await driver.showView("Charts");
	await driver.pressKey("f");
	await page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await page.locator(".charts").waitFor();

	await page.locator(".branch-menu").click();
	await page.getByRole("menuitemradio", { name: /^main branch/ }).click();
	await page.locator(".branch-menu", { hasText: "main branch" }).click();
	await driver.menuItem("Compare branches").click();
	await page.getByRole("region", { name: "Differences" }).waitFor();
	const tabs = ["Cluster", "Timeline", "Charts", "Events", "Services", "Differences"];
	expect(await page.getByRole("tab").allInnerTexts()).toEqual(tabs);
	await driver.showView("Services");
	await expect.poll(() => page.locator(".service-view").count(), eventually).toBe(2);
	await driver.chooseMenuItem("Tools", "Crash");
	await expect.poll(() => page.locator(".topology").count(), eventually).toBe(2);
});
