/**
 * The timeline in causal order. When a run has too many events to draw, the timeline shows those near the viewed time
 * and their count.
 */
import { join } from "node:path";
import { expect, test } from "vitest";
import { type CanvasFrame, lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { record } from "../../support/hosts/command-line.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun, openSession } = setUpWindow({
	recordsCanvas: true,
	prepare: ({ library }) => record(join(library, "door.quorate"), ["front-door", "--until", "3s"]),
});

const statusText = () => driver.page.locator(".timeline-note");
const timeline = (): Promise<CanvasFrame> => lastCanvasFrame(driver.page, ".timeline-canvas");

/** The largest Lamport timestamp on the axis. */
async function largestTimestamp(): Promise<number> {
	const { words } = await timeline();
	return Math.max(...words.flatMap(({ text }) => (/^L\d+$/.test(text) ? [Number(text.slice(1))] : [])));
}

/** Dragging by this distance moves everything drawn out of view. */
async function canvasWidth(): Promise<number> {
	return (await driver.page.locator(".timeline-canvas").boundingBox())?.width ?? 0;
}

/** Drags the timeline to the right, revealing earlier events. */
async function dragTimeline(deltaPx: number): Promise<void> {
	const box = await driver.page.locator(".timeline-canvas").boundingBox();
	if (box === null) throw new Error("the timeline is not visible");
	const { mouse } = driver.page;
	const x = box.x + box.width / 2;
	const y = box.y + box.height - 6;
	await mouse.move(x, y);
	await mouse.down();
	await mouse.move(x + deltaPx / 2, y, { steps: 3 });
	await mouse.move(x + deltaPx, y, { steps: 3 });
	await mouse.up();
}

test("a busy live run shows its newest events in causal order, with a count, and keeps updating", async () => {
	await openRun({ lab: "front-door", time: "1s" });
	await driver.keyboard.press("2");
	// Slow down, so that the run cannot end before the assertions on a slow computer.
	for (let presses = 0; presses < 2; presses++) await driver.keyboard.press("<");
	await driver.speed.filter({ hasText: /^0\.[1-5]\d?×$/ }).waitFor();
	await driver.button("Play").click();
	await driver.orderBy("Lamport time");
	await statusText()
		.filter({ hasText: /^the last [\d,]+ of [\d,]+ events: pause to see the others$/ })
		.waitFor();
	await expect.poll(largestTimestamp, eventually).toBeGreaterThan(0);
	const initialTimestamp = await largestTimestamp();
	// Messages are too dense for labels and are drawn as plain lines.
	expect((await timeline()).lines.length).toBeGreaterThan(100);
	// Newer events replace older ones.
	await expect.poll(largestTimestamp, eventually).toBeGreaterThan(initialTimestamp + 500);
	await driver.button("Pause").waitFor();
	await driver.orderBy("Vector clocks");
	await expect
		.poll(async () => (await timeline()).words.some(({ text }) => /^Σ\d+$/.test(text)), eventually)
		.toBe(true);
});

test("a paused session shows the events near the viewed time, and dragging or zooming reveals the others", async () => {
	await openSession("door");
	await driver.keyboard.press("2");
	await driver.orderBy("Lamport time");
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("1500000");
	await driver.clockAt(/^00:01\.5/).waitFor();
	await driver.button("Whole run").click();
	await statusText()
		.filter({ hasText: /^[\d,]+ of 1\d,\d{3} events: drag or zoom to see the others$/ })
		.waitFor();
	const cutDescription = driver.page.getByText(
		/^Consistent cut at 00:01\.5\d\d: crowd after L\d+, balancer after L\d+, /,
	);
	await cutDescription.waitFor({ state: "attached" });
	const initialTimestamp = await largestTimestamp();
	await dragTimeline(await canvasWidth());
	// The viewed time has left the drawn range.
	await cutDescription.waitFor({ state: "detached" });
	await expect.poll(largestTimestamp, eventually).toBeLessThan(initialTimestamp);
	await driver.keyboard.press("End");
	await driver.clockAt(/^00:03\.000000$/).waitFor();
	await statusText()
		.filter({ hasText: /^the last [\d,]+ of/ })
		.waitFor();
	await driver.keyboard.press("Home");
	await driver.clockAt(/^00:00\.000000$/).waitFor();
	await statusText()
		.filter({ hasText: /^the first [\d,]+ of/ })
		.waitFor();
	await driver.chooseMenuItem("View", "Zoom in");
	await statusText()
		.filter({ hasText: /^[\d,]+ events$/ })
		.waitFor();
	const [, count = ""] = /^([\d,]+) events$/.exec((await statusText().textContent()) ?? "") ?? [];
	expect(Number(count.replaceAll(",", ""))).toBeGreaterThan(100);
});
