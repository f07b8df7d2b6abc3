/** The frame of the run screen: the topology's share of the window, the number of controls, the drawer and the panel. */
import { expect, test } from "vitest";
import { type WindowActionEntry, windowActions } from "../../../src/application/contract/window-actions.ts";
import { required } from "../../../src/shared/errors.ts";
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
const controlSelector = ".lab :is(button, a, input, select, summary, hr[tabindex]):visible";

async function boxOf(selector: string): Promise<{ x: number; y: number; width: number; height: number }> {
	const box = await driver.page.locator(selector).boundingBox();
	if (box === null) throw new Error(`${selector} is not visible`);
	return box;
}

// One test, because a reload for each lab would double the time.
test("a lab opens with 60% of the window for the topology and its terminal, and at most 26 controls", async () => {
	for (const lab of labs) {
		await openRun({ lab, freePlay: true });
		await driver.button("Play").waitFor();
		for (const size of sizes) {
			await driver.page.setViewportSize(size);
			const parts = await driver.page.locator(".topology, .terminal").all();
			const boxes = await Promise.all(parts.map((part) => part.boundingBox()));
			const area = boxes.reduce((sum, box) => sum + (box === null ? 0 : box.width * box.height), 0);
			expect(area / (size.width * size.height), lab).toBeGreaterThanOrEqual(0.6);
			const controls = await driver.page.locator(controlSelector).allInnerTexts();
			expect(controls.length, `${lab}: ${controls.join(", ")}`).toBeLessThanOrEqual(26);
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
	const tabsByAction = {
		showServices: "Raft",
		showEvents: "Events",
		showChecks: "Checks",
		showNotes: "Notes",
		showGuide: "Guide",
		showWhatIf: "What if?",
		showInspector: "Inspect",
		showNodes: "Nodes",
	};
	for (const [id, name] of Object.entries(tabsByAction)) {
		const action: WindowActionEntry | undefined = windowActions.find((candidate) => candidate.id === id);
		await keyboard.press(required(action?.keys?.[0], id));
		await page.getByRole("tab", { name, selected: true }).waitFor();
		expect(await boxOf(".topology"), name).toEqual(first);
		await driver.button("Close the panel").click();
	}
	await keyboard.press("n");
	await driver.button("server-1").click();
	await keyboard.press("i");
	await page.locator(".inspect-head", { hasText: "server-1" }).waitFor();
	expect(await boxOf(".topology")).toEqual(first);
	await keyboard.press("Escape");
	await page.locator(".run-summary").waitFor();
	await driver.button("Show why").click();
	await page.locator(".story").waitFor();
	expect(await boxOf(".topology")).toEqual(first);

	await driver.showDetails();
	const withDetails = await boxOf(".topology");
	for (const name of Object.values(tabsByAction)) {
		await driver.showPanel(name);
		expect(await boxOf(".topology"), name).toEqual(withDetails);
	}
});

test("the controls of release 0.6 are all in view, in a menu, or among the details", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "budget-pdf", freePlay: true, time: "1s" });
	for (const name of ["Undo", "Export…", "Step back", "Play", "Next event"]) await driver.button(name).waitFor();
	const expectItems = async (menu: string, items: readonly string[]): Promise<void> => {
		await driver.button(menu).click();
		for (const item of items) await driver.menuItem(item).waitFor();
		await keyboard.press("Escape");
	};
	await expectItems("Menu", [
		...["Play the scenario", "Dismiss the suggestion", "Copy seed", "Run with another seed…"],
		...["New branch here", "Show all branches", "Compare branches", "Save as scenario", "End run"],
		...["Sweep…", "Find a failure…", "Large", "Light or dark", "Help", "Show all keys"],
	]);
	await expectItems("Go to", ["Go to start", "a time", "a check fails"]);
	await driver.button("Open the terminal").click();
	await page.getByLabel("Command, laptop").waitFor();
	await driver.showDetails();
	await expectItems("More panels", [
		"Inspect",
		"What if?",
		"Checks",
		"Nodes",
		"Events",
		"Notes",
		"Guide",
		"Widen panel",
	]);
	for (const name of ["Timeline", "Charts", "Requests", "main branch"]) await driver.button(name).waitFor();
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

test("the drawer is resized by pointer and keyboard, holds a second view, and closes to the topology's first size", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "ping" });
	const closed = await boxOf(".topology");
	await driver.button("Timeline and details").click();
	const handle = page.getByRole("separator", { name: "Height of the drawer" });
	const middleY = closed.y + closed.height / 2;
	await handle.hover();
	await page.mouse.down();
	await page.mouse.move(closed.width / 2, middleY, { steps: 3 });
	await page.mouse.up();
	await expect.poll(async () => (await boxOf(".drawer")).y, eventually).toBeCloseTo(middleY, -1);
	for (let presses = 0; presses < 4; presses++) await handle.press("ArrowUp");
	await page.locator(".topology").waitFor({ state: "detached" });
	await keyboard.press("ArrowDown");
	await page.locator(".topology").waitFor();

	await driver.button("Options").click();
	await driver.menuItem("Add a view below").press("ArrowRight");
	await driver.menuItem("Charts").press("Enter");
	await page.locator(".charts").waitFor();
	expect((await boxOf(".charts")).y).toBeGreaterThan((await boxOf(".timeline-canvas")).y);
	await driver.button("Hide the details").click();
	expect(await boxOf(".topology")).toEqual(closed);
});

test("a new branch keeps the drawer and the wide panel, and the branch menu leads back and compares", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "leader-election", time: "300ms" });
	await keyboard.press("4");
	await page.getByRole("tab", { name: "Raft", selected: true }).waitFor();
	await driver.showDetails();
	const narrow = await boxOf(".side");
	await driver.chooseMenuItem("More panels", "Widen panel");
	await driver.showView("Charts");
	await driver.chooseMenuItem("Menu", "New branch here");
	await page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await page.locator(".charts").waitFor();
	expect((await boxOf(".side")).width).toBeGreaterThan(1.5 * narrow.width);
	expect(await findClipped(page)).toEqual([]);

	await page.locator(".branch-menu").click();
	await page.getByRole("menuitemradio", { name: /^main branch/ }).click();
	await page.locator(".branch-menu", { hasText: "main branch" }).waitFor();
	await driver.chooseMenuItem("Menu", "Compare branches");
	await page.getByRole("region", { name: "Differences" }).waitFor();
	await driver.showView("Raft");
	await expect.poll(() => page.locator(".service-view").count(), eventually).toBe(2);
});
