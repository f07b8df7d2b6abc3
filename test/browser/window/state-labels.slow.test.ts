/** The nodes' state labels follow the displayed time. The picture oracle checks that they are true. */
import { expect, test } from "vitest";
import { lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });

async function countLabels(label: string): Promise<number> {
	const { words } = await lastCanvasFrame(driver.page, ".topology-canvas", 0);
	// A label may be wrapped.
	const painted = words.map(({ text }) => text).join(" ");
	return painted.split(label).length - 1;
}

test("Raft's servers show their roles, then the votes in reach, and no votes after a rewind", async () => {
	await openRun({ lab: "leader-election", time: "1s" });
	await expect.poll(() => countLabels("follower"), eventually).toBe(4);
	await driver.command("crash server-1 server-2 server-3");
	await driver.runUntil("3s");
	await expect.poll(() => countLabels("2 votes in reach"), eventually).toBe(2);
	expect(await countLabels("3 requests wait")).toBe(2);
	await driver.keyboard.press("Home");
	await expect.poll(() => countLabels("2 votes in reach"), eventually).toBe(0);
	expect(await countLabels("3 requests wait")).toBe(0);
});

test("the balancer's belief about a crashed server follows the displayed time", async () => {
	await openRun({ lab: "front-door", commands: ["500ms crash web-3"], time: "1500ms" });
	await expect.poll(() => countLabels("believes web-3 is down"), eventually).toBe(1);
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("520000");
	await expect.poll(() => countLabels("down, believed up"), eventually).toBe(1);
});

test("split-brain draws its unused nodes only on request", async () => {
	await openRun({ lab: "split-brain", time: "1s" });
	await expect.poll(() => countLabels("heartbeats"), eventually).toBe(1);
	expect(await countLabels("witness")).toBe(0);
	await driver.chooseMenuItem("View", "Show unused nodes");
	await expect.poll(() => countLabels("witness"), eventually).toBe(1);
});
