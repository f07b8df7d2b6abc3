/** The topology and the node list with 200 nodes: labels, zooming and filtering. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeAll, expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";
import { lastCanvasFrame } from "../support/canvas-recorder.ts";
import { record } from "../support/command-line.ts";

const serverCount = 199;
const labText = `
format: 1
id: crowded
title: Two hundred
shows: Two hundred nodes, one of which all others ask.
duration: 1s
nodes:
  - name: hub
    role: balancer
    services: [{ service: echo }]
  - name: web-{n}
    count: ${serverCount}
    role: web
    services: [{ service: ping, config: { peer: hub, period: 100ms, timeout: 50ms } }]
links:
  - between: [hub, web-*]
    latency: 5ms
`;
const { driver } = setUpWindow({
	recordsCanvas: true,
	async prepare({ folder, library }) {
		const path = join(folder, "lab.yaml");
		writeFileSync(path, labText);
		await record(join(library, "crowded.quorate"), [path, "--until", "400ms", "--at", "200ms crash web-150"]);
	},
});
beforeAll(async () => {
	await driver.openSession();
	await driver.keyboard.press("End");
	await driver.keyboard.press("2");
	await driver.page.locator(".topology-graph").waitFor();
});

interface Point {
	readonly x: number;
	readonly y: number;
}

/** Rendered node positions and the size of the container. */
function renderedLayout(): Promise<{ readonly nodes: readonly Point[]; readonly width: number; readonly height: number }> {
	return driver.page.locator(".topology-graph").evaluate((element) => {
		interface GraphContainer {
			readonly _cyreg: { readonly cy: { getElementById(id: string): { renderedPosition(): Point; nonempty(): boolean } } };
			readonly clientWidth: number;
			readonly clientHeight: number;
		}
		const { _cyreg, clientWidth: width, clientHeight: height } = element as unknown as GraphContainer;
		const nodes: Point[] = [];
		for (let nodeIndex = 0; _cyreg.cy.getElementById(`n${nodeIndex}`).nonempty(); nodeIndex++) {
			const { x, y } = _cyreg.cy.getElementById(`n${nodeIndex}`).renderedPosition();
			nodes.push({ x, y });
		}
		return { nodes, width, height };
	});
}

async function visibleNodeCount(): Promise<number> {
	const { nodes, width, height } = await renderedLayout();
	return nodes.filter(({ x, y }) => x >= 0 && y >= 0 && x <= width && y <= height).length;
}

test("all 200 nodes are visible, and the crashed node is labelled", async () => {
	await expect.poll(visibleNodeCount, eventually).toBe(serverCount + 1);
	const paintedTexts = async () => (await lastCanvasFrame(driver.page, ".topology-canvas")).words;
	await expect.poll(async () => (await paintedTexts()).map(({ text }) => text), eventually).toEqual(expect.arrayContaining(["web-150"]));
});

test("the Fit button shows all nodes again after zooming in", async () => {
	const button = (name: string) => driver.page.locator(".topology").getByRole("button", { name, exact: true });
	for (let presses = 0; presses < 6; presses++) await button("Zoom in").click();
	await expect.poll(visibleNodeCount, eventually).toBeLessThan(serverCount / 2);
	await button("Fit").click();
	await expect.poll(visibleNodeCount, eventually).toBe(serverCount + 1);
});

test("the node list reports its row count, renders only visible rows, and filters by name", async () => {
	const table = driver.page.getByRole("table", { name: "Nodes" });
	expect(await table.getAttribute("aria-rowcount")).toBe(String(serverCount + 2));
	expect(await table.locator("tbody tr .row-name").count()).toBeLessThan(80);
	await driver.page.getByRole("searchbox", { name: "Filter nodes and links" }).fill("web-150");
	await driver.waitForRowState("web-150", "down");
	expect(await table.locator("tbody tr .row-name").count()).toBe(1);
	await driver.page.getByRole("searchbox", { name: "Filter nodes and links" }).fill("");
	await driver.button("web-1").focus();
	// Arrow down past the rows that were rendered initially.
	for (let presses = 0; presses < 100; presses++) await driver.keyboard.press("ArrowDown");
	await driver.page
		.locator('tr[aria-selected="true"] .row-name')
		.filter({ hasText: /^web-101$/ })
		.waitFor();
	expect(await driver.axe()).toEqual([]);
});
