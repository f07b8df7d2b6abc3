/** The flow view in the window: its Cytoscape graph, the tools on groups, folding, and the wiring. */
import { expect, test } from "vitest";
import type { Point } from "../../../src/drawing/geometry/points.ts";
import { graphLayer, lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { evaluateGraph } from "../../support/browser/cytoscape-graph.ts";
import { flowCanvases, rackCanvases } from "../../support/drawing/flow-picture.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });
const keyHeightPx = 30;

const words = async (): Promise<readonly string[]> =>
	(await lastCanvasFrame(driver.page, ".topology-canvas", 0)).words.map(({ text }) => text);
const countOf = (word: string) => async (): Promise<number> => (await words()).filter((text) => text === word).length;

/** On the page, just inside the left end of a painted heading. */
async function spotOf(heading: string): Promise<Point> {
	await expect.poll(words, eventually).toContain(heading);
	const frame = await lastCanvasFrame(driver.page, ".topology-canvas", 0);
	const { x, y } = frame.words.find(({ text }) => text === heading) as Point;
	const box = (await driver.page.locator(".topology-graph").boundingBox()) as Point;
	return { x: box.x + x + 10, y: box.y + y - 3 };
}

async function clickWith(tool: string, heading: string): Promise<void> {
	await driver.page.locator(".topology-tools").getByRole("button", { name: tool, exact: true }).click();
	const { x, y } = await spotOf(heading);
	await driver.page.mouse.click(x, y);
}

const readGraph = () =>
	evaluateGraph(driver.page.locator(".topology-graph"), (cy) => {
		return {
			zoom: cy.zoom(),
			size: { width: cy.width(), height: cy.height() },
			groups: cy.nodes(":parent").map((group) => group.children().length),
			ends: [...new Set(cy.edges().map((edge) => edge.source().id()))],
			selected: cy.elements(":selected").map((selected) => selected.id()),
			ys: Object.fromEntries(cy.nodes(":childless").map((node) => [node.id(), Math.round(node.position("y"))])),
		};
	});

test.each([
	{ lab: "three-copies", canvases: flowCanvases },
	{ lab: "one-computer", canvases: rackCanvases },
])("the drawing of $lab has the room that the layout tests assume, and is not scaled", async ({ lab, canvases }) => {
	await openRun({ lab, time: "200ms" });
	for (const [name, canvas] of Object.entries(canvases).reverse()) {
		const [width = 0, height = 0] = name.split("x").map(Number);
		await driver.page.setViewportSize({ width, height });
		const size = { ...canvas, height: canvas.height + keyHeightPx };
		await expect.poll(readGraph, eventually).toMatchObject({ zoom: 1, size });
	}
});

test("Cytoscape holds the groups and flows, follows the selection, and drags a shard with its servers", async () => {
	await openRun({ lab: "shards", time: "1s" });
	const { x, y } = await spotOf("Shard B");
	const before = await readGraph();
	expect(before).toMatchObject({ groups: [2, 2, 2, 2, 2, 1], selected: [] });
	expect(before.ends).toContain("n0");
	expect(before.ends).not.toContain("first anchor");
	const { mouse } = driver.page;
	await mouse.move(x, y);
	await mouse.down();
	await mouse.move(x, y - 60, { steps: 4 });
	await mouse.up();
	await expect.poll(async () => (await spotOf("Shard B")).y, eventually).toBeCloseTo(y - 60, -0.5);
	const { ys } = await readGraph();
	const servers = Array.from({ length: 10 }, (_, index) => `n${index + 1}`);
	expect(servers.filter((id) => ys[id] !== before.ys[id])).toEqual(["n3", "n4"]);
	await clickWith("Select", "shop");
	await expect.poll(readGraph, eventually).toMatchObject({ selected: ["n0"] });
});

test("a click crashes a region with its folded name server, and one Undo takes it back", async () => {
	await openRun({ lab: "three-copies", time: "1s" });
	await clickWith("Crash", "Texas");
	await expect.poll(words, eventually).toContain("names-texas down");
	expect(await countOf("down")()).toBe(4);
	await driver.button(/^Undo/).click();
	await expect
		.poll(async () => (await words()).filter((text) => /down|Texas/.test(text)), eventually)
		.toEqual(["Texas"]);
});

test("of two shards that are cut off, repairing one leaves the other", async () => {
	await openRun({ lab: "shards", time: "1s" });
	for (const [index, shard] of ["A", "D"].entries()) {
		await clickWith("Cut", `Shard ${shard}`);
		await driver.menuItem(`Cut shard ${shard} off from everything`).click();
		await expect.poll(countOf("cut off"), eventually).toBe(index + 1);
	}
	await clickWith("Repair", "Shard A");
	await expect.poll(countOf("cut off"), eventually).toBe(1);
	expect((await spotOf("cut off")).y).toBeCloseTo((await spotOf("Shard D")).y, -1);
	expect((await spotOf("cut off")).x - (await spotOf("Shard D")).x).toBeLessThan(100);
});

test("the keyboard reaches a hidden link, which appears with its switch", async () => {
	await openRun({ lab: "shards", time: "1s" });
	await spotOf("shop");
	expect(await words()).not.toContain("network");
	await driver.page.locator(".topology-tools").getByRole("button", { name: "Cut", exact: true }).press("Enter");
	await expect.poll(words, eventually).toContain("network");
	const { lines } = await lastCanvasFrame(driver.page, graphLayer);
	expect(lines.filter((line) => line.startsWith("rgba(210, 146, 0"))).toHaveLength(1);
});

test("a click unfolds a supporting service, and Show wiring gives the switches and latencies", async () => {
	await openRun({ lab: "three-copies", time: "1s" });
	await clickWith("Select", "Name servers");
	await expect.poll(words, eventually).toContain("names-sydney");
	const latencies = async (): Promise<readonly string[]> => (await words()).filter((text) => /^\d+ ms$/.test(text));
	expect(await latencies()).toEqual([]);
	await driver.chooseMenuItem("View", "Show wiring");
	await expect.poll(words, eventually).toContain("virginia");
	expect(await latencies()).not.toEqual([]);
});

test("a screen reader gets the flows and gauges as text", async () => {
	await openRun({ lab: "slack-2022", time: "12s" });
	await driver.page
		.getByRole("img", { name: /app to db: \d+ a second, all time out\..*db: \d+ queries in the queue/ })
		.waitFor({ state: "attached" });
});

test("a token leads to its event by mouse and by keyboard, and a tool takes it for its holder", async () => {
	const { page } = driver;
	await openRun({ lab: "shards", freePlay: true, time: "3s" });
	await page.getByRole("img", { name: /b-1, b-2: [^.]*olives/ }).waitFor({ state: "attached" });
	await clickWith("Select", "olives");
	await page.locator(".inspect-token", { hasText: "olives" }).waitFor();
	const heading = page.locator(".inspect-event");
	const eventTitle = await heading.innerText();
	await clickWith("Select", "b-1");
	await page
		.locator(".holdings")
		.getByRole("button", { name: /olives/ })
		.press("Enter");
	await page.locator(".holdings").first().waitFor({ state: "detached" });
	await expect.poll(() => heading.innerText(), eventually).toBe(eventTitle);
	await clickWith("Crash", "olives");
	await page.getByRole("img", { name: /b-1, b-2, out of reach: [^.]*olives/ }).waitFor({ state: "attached" });
});

test("the racks show a file's copies, and a click on a rack's name crashes it with its name server", async () => {
	await openRun({ lab: "one-computer", freePlay: true, commands: ['4s ask laptop "echo hi > notes.txt"'], time: "6s" });
	await expect.poll(countOf("notes.txt"), eventually).toBe(3);
	await clickWith("Crash", "Rack B");
	await expect.poll(words, eventually).toEqual(expect.arrayContaining(["2 of 3 copies in reach", "1 down"]));
	// The rack and its four machines; its spares stay off.
	expect(await countOf("down")()).toBe(5);
});
