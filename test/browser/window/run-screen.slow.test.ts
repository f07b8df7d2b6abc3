/** The frame of the run screen: the topology's share of the window, the number of controls, the drawer and the panel. */
import { expect, test } from "vitest";
import { findClipped } from "../../support/clipping.ts";
import { sample } from "../../support/depth.ts";
import { labIds } from "../../support/lab-run.ts";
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
	"ping",
	"ten-thousand-drives",
]);
/** The content of the side panel consists of rows. */
const controlSelector = ".lab :is(button, a, input, select, summary, hr[tabindex]):not([role=tabpanel] *):visible";

async function boxOf(selector: string): Promise<{ x: number; y: number; width: number; height: number }> {
	const box = await driver.page.locator(selector).boundingBox();
	if (box === null) throw new Error(`${selector} is not visible`);
	return box;
}

// One test, because a reload for each lab would double the time.
test("a lab opens with half of the window for the topology, and at most 28 controls", async () => {
	for (const lab of labs) {
		await openRun({ lab });
		await driver.button("Play").waitFor();
		for (const size of sizes) {
			await driver.page.setViewportSize(size);
			const { width, height } = await boxOf(".topology");
			expect((width * height) / (size.width * size.height), lab).toBeGreaterThanOrEqual(0.5);
			const controls = await driver.page.locator(controlSelector).allInnerTexts();
			expect(controls.length, `${lab}: ${controls.join(", ")}`).toBeLessThanOrEqual(28);
			expect(await findClipped(driver.page), lab).toEqual([]);
		}
		await driver.endRun();
	}
});

test("the drawer is resized by pointer and keyboard, holds a second view, and closes to the topology's first size", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "ping" });
	const closed = await boxOf(".topology");
	await driver.showView("Timeline");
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
	await driver.button("Timeline").click();
	expect(await boxOf(".topology")).toEqual(closed);
});

test("a new branch keeps the drawer and the wide panel, and the branch menu leads back and compares", async () => {
	const { page, keyboard } = driver;
	await openRun({ lab: "leader-election", time: "300ms" });
	await keyboard.press("4");
	await page.getByRole("tab", { name: "Raft", selected: true }).waitFor();
	const narrow = await boxOf(".side");
	await driver.chooseMenuItem("More panels", "Widen panel");
	await driver.showView("Charts");
	await driver.chooseMenuItem("Branch", "New branch here");
	await page.locator(".branch-menu", { hasText: "branch 1" }).waitFor();
	await page.locator(".charts").waitFor();
	expect((await boxOf(".side")).width).toBeGreaterThan(1.5 * narrow.width);
	expect(await findClipped(page)).toEqual([]);

	await page.locator(".branch-menu").click();
	await page.getByRole("menuitemradio", { name: /^main branch/ }).click();
	await page.locator(".branch-menu", { hasText: "main branch" }).waitFor();
	await driver.chooseMenuItem("Branch", "Compare branches");
	await page.getByRole("region", { name: "Differences" }).waitFor();
	await driver.showView("Raft");
	await expect.poll(() => page.locator(".service-view").count(), eventually).toBe(2);
});
