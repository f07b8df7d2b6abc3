/** The topology and the node list with 200 nodes: summary, zooming and filtering. */
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { lastCanvasFrame, type PaintedText } from "../../support/browser/canvas-recorder.ts";
import { record } from "../../support/hosts/command-line.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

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
const { driver, openSession } = setUpWindow({
	recordsCanvas: true,
	async prepare({ folder, library }) {
		const path = join(folder, "lab.yaml");
		writeFileSync(path, labText);
		await record(join(library, "crowded.quorate"), [path, "--until", "400ms", "--at", "200ms crash web-150"]);
	},
});
beforeEach(async () => {
	await openSession("crowded");
	await driver.keyboard.press("End");
	await driver.page.locator(".topology-graph").waitFor();
});

/** The texts that are painted within the stage. */
async function visibleWords(): Promise<readonly PaintedText[]> {
	const { width = 0, height = 0 } = (await driver.page.locator(".topology-graph").boundingBox()) ?? {};
	return (await lastCanvasFrame(driver.page, ".topology-canvas")).words.filter(
		({ x, y }) => x >= 0 && y >= 0 && x <= width && y <= height,
	);
}

const visibleTexts = async (): Promise<readonly string[]> => (await visibleWords()).map(({ text }) => text);
/** The members of an expanded group are labelled with their numbers. The count of their flow is larger. */
const visibleServerCount = async (): Promise<number> =>
	(await visibleTexts()).filter((text) => /^\d+$/.test(text) && Number(text) <= serverCount).length;

/** With their names at full size, they do not fit. */
async function showAllServers(): Promise<void> {
	await driver.page.getByText("Drag the background to see the rest.").waitFor();
	await driver.chooseMenuItem("View", "Show all");
	await expect.poll(visibleServerCount, eventually).toBe(serverCount);
}

async function expandServers(): Promise<void> {
	await expect.poll(visibleTexts, eventually).toContain("web-*");
	const position = (await visibleWords()).find(({ text }) => text === "web-*");
	await driver.page.locator(".topology-graph").click({ position: { x: position?.x ?? 0, y: position?.y ?? 0 } });
	await showAllServers();
}

test("the servers are a summary that names the crashed one, and that expands on a click or on Enter", async () => {
	await expect
		.poll(visibleTexts, eventually)
		.toEqual(expect.arrayContaining(["hub", "web-*", "web-150 down", "198 up"]));
	expect(await visibleServerCount()).toBe(0);
	await expandServers();
	await driver.chooseMenuItem("View", "Collapse groups");
	await expect.poll(visibleServerCount, eventually).toBe(0);
	// The first arrow key selects the hub, and the second a server.
	for (const key of ["ArrowLeft", "ArrowLeft", "Enter"]) await driver.page.locator(".topology-graph").press(key);
	await showAllServers();
});

test("Show all shows all nodes again after zooming in", async () => {
	await expandServers();
	for (let presses = 0; presses < 6; presses++) await driver.page.locator(".topology-graph").press("+");
	await expect.poll(visibleServerCount, eventually).toBeLessThan(serverCount / 2);
	await driver.chooseMenuItem("View", "Show all");
	await expect.poll(visibleServerCount, eventually).toBe(serverCount);
});

test("the node list reports its row count, renders only visible rows, and filters by name", async () => {
	await driver.showNodes();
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
