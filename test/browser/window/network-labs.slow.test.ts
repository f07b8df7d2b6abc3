/** A lab whose network is its subject, in the window. */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { lineOf, networkLab, numbered } from "../../support/drawing/network-labs.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const routers = numbered("sw", 5);

const { driver, openRun } = setUpWindow({
	recordsCanvas: true,
	prepare: ({ library }) => {
		const folder = join(library, "labs", "network");
		mkdirSync(folder, { recursive: true });
		writeFileSync(join(folder, "lab.yaml"), networkLab({ links: lineOf(["user", ...routers, "server"]) }));
	},
});

async function drawnRouters(): Promise<readonly string[]> {
	const { words } = await lastCanvasFrame(driver.page, ".topology-canvas", 0);
	return words.map(({ text }) => text).filter((text) => routers.includes(text));
}

test("a line of routers starts with its wiring, which the user can turn off", async () => {
	await openRun({ lab: "network", time: "200ms" });
	await expect.poll(drawnRouters, eventually).toEqual(routers);
	await driver.chooseMenuItem("View", "Show wiring");
	await expect.poll(drawnRouters, eventually).toEqual([]);
});
