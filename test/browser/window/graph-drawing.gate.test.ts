/** Cytoscape draws the graph. These tests fail if an update breaks the private methods that `cytoscape.ts` uses. */
import { expect, test } from "vitest";
import { graphLayer, lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { evaluateGraph } from "../../support/browser/cytoscape-graph.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });
const graph = () => driver.page.locator(".topology-graph");
const servers = ["server-1", "server-2", "server-3", "server-4", "server-5"];
const graphWords = async (): Promise<readonly string[]> =>
	(await lastCanvasFrame(driver.page, graphLayer)).words.map(({ text }) => text);

/** Evaluates a script that knows the graph as `cy`. */
const withGraph = <T>(script: string): Promise<T> =>
	driver.page.evaluate(`((cy) => { ${script} })(document.querySelector(".topology-graph")._cyreg.cy)`);

async function openServers(): Promise<void> {
	await openRun({ lab: "leader-election", time: "1s" });
	await driver.chooseMenuItem("View", "Show wiring");
	await expect.poll(graphWords, eventually).toEqual(expect.arrayContaining(servers));
}

test("Cytoscape draws the names as text instead of bitmaps, and an icon in each node", async () => {
	await openServers();
	const { words } = await lastCanvasFrame(driver.page, ".topology-canvas");
	expect(words.filter(({ text }) => text === "server-1")).toHaveLength(1);
	// In the middle of a node, only its icon is dark.
	const countIcons = (): Promise<number> =>
		withGraph(`
			const context = document.querySelector('${graphLayer}').getContext("2d");
			return cy.nodes().filter((node) => /^n\\d+$/.test(node.id()) && node.visible()).filter((node) => {
				const { x, y } = node.renderedPosition();
				const { data } = context.getImageData(x - 10, y - 10, 20, 20);
				return data.some((green, index) => index % 4 === 1 && green < 70 && data[index + 2] === 255);
			}).length;
		`);
	await expect.poll(countIcons, eventually).toBe(servers.length + 2);
});

test("a change is drawn in the same step as the canvas over the graph", async () => {
	await openServers();
	await driver.waitForFrames(5);
	await withGraph(`
		const context = document.querySelector(".topology-canvas").getContext("2d");
		let isPainting = false;
		context.clearRect = (...area) => {
			isPainting = true;
			queueMicrotask(() => (isPainting = false));
			CanvasRenderingContext2D.prototype.clearRect.apply(context, area);
		};
		window.renders = [];
		cy.on("render", () => cy.nodes().some((node) => node.style("label") === "cut") && renders.push(isPainting));
	`);
	await driver.command("cut server-1 server-2");
	await expect.poll(graphWords, eventually).toContain("cut");
	expect(await driver.page.evaluate("renders[0]")).toBe(true);
});

test("the caches that each frame empties still exist under their names", async () => {
	await openServers();
	const sizes = await withGraph(`
		cy.$id("n0").style("z-index", 1);
		cy.renderer().onUpdateEleCalcs(() => {});
		return [Object.keys(cy.style().propCache).length > 0, cy.renderer().onUpdateEleCalcsFns.length];
	`);
	expect(sizes).toEqual([true, 1]);
});

test("a pan restyles no element", async () => {
	await openServers();
	await driver.waitForFrames(5);
	await withGraph(`window.changes = 0; cy.on("style add remove", () => changes++); cy.panBy({ x: 30, y: 0 });`);
	await driver.waitForFrames(3);
	expect(await driver.page.evaluate("changes")).toBe(0);
});

test("a region follows a slow drag exactly, with its nodes", async () => {
	await openRun({ lab: "movie-night", time: "200ms" });
	await driver.chooseMenuItem("View", "Show wiring");
	const before = await driver.positionOf("ohio-door");
	const box = await graph().boundingBox();
	const corner = await evaluateGraph(graph(), (cy) => {
		const region = cy
			.nodes()
			.filter((node) => node.style("label") === "ohio-door")
			.parent();
		const { x1, y2 } = region.renderedBoundingBox({ includeLabels: false });
		return { x: x1 + 8, y: y2 - 8 };
	});
	const [x, y] = [(box?.x ?? 0) + corner.x, (box?.y ?? 0) + corner.y];
	const { mouse } = driver.page;
	await mouse.move(x, y);
	await mouse.down();
	await mouse.move(x - 30, y, { steps: 20 });
	await mouse.up();
	const after = await driver.positionOf("ohio-door");
	expect(Math.hypot(after.x - before.x + 30, after.y - before.y)).toBeLessThan(1);
	expect(await evaluateGraph(graph(), (cy) => cy.$(":grabbed").length)).toBe(0);
});
