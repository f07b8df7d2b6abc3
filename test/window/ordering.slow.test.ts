/** The timeline in causal order, for a run with too many events to draw: it shows those near the viewed time, and their count. */
import { join } from "node:path";
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { holdWindow } from "../e2e/window-fixture.ts";
import { record } from "../support/command-line.ts";
import { type Painting, paintingOf } from "../support/painted.ts";

const { hand } = holdWindow({
	isListenedTo: true,
	prepare: ({ library }) => record(join(library, "door.quorate"), ["front-door", "--until", "3s"]),
});

const statusText = () => hand.page.locator(".timeline-bar [role=status]");
const zoom = (name: string) => hand.page.locator(".timeline-bar").getByRole("button", { name, exact: true }).click();
const timeline = (): Promise<Painting> => paintingOf(hand.page, ".timeline-canvas");

/** The largest Lamport timestamp on the axis. */
async function newestStamp(): Promise<number> {
	const { words } = await timeline();
	return Math.max(...words.flatMap(({ text }) => (/^L\d+$/.test(text) ? [Number(text.slice(1))] : [])));
}

/** Dragging by this distance moves everything drawn out of view. */
async function canvasWidth(): Promise<number> {
	return (await hand.page.locator(".timeline-canvas").boundingBox())?.width ?? 0;
}

/** Drags the timeline to the right, revealing earlier events. */
async function drag(deltaPx: number): Promise<void> {
	const box = await hand.page.locator(".timeline-canvas").boundingBox();
	if (box === null) throw new Error("the timeline is not visible");
	const { mouse } = hand.page;
	const [x, y] = [box.x + box.width / 2, box.y + box.height - 6];
	await mouse.move(x, y);
	await mouse.down();
	await mouse.move(x + deltaPx / 2, y, { steps: 3 });
	await mouse.move(x + deltaPx, y, { steps: 3 });
	await mouse.up();
}

test("a busy live run shows its newest events in causal order, with a count, and keeps updating", async () => {
	await hand.start("front-door", "Start paused");
	await hand.keyboard.press("3");
	await hand.goOnTo("1s");
	// Slow down, so that the run cannot end before the assertions on a slow computer.
	for (let presses = 0; presses < 2; presses++) await hand.keyboard.press("<");
	await hand.page.locator(".speed output", { hasText: /^0\.[1-5]\d?×$/ }).waitFor();
	await hand.button("Play").click();
	await hand.orderBy("Lamport time");
	await statusText()
		.filter({ hasText: /^the last [\d,]+ of [\d,]+ events: pause to see the others$/ })
		.waitFor();
	await expect.poll(newestStamp, eventually).toBeGreaterThan(0);
	const stamp = await newestStamp();
	// Messages are too dense for labels and are drawn as plain lines.
	expect((await timeline()).lines.length).toBeGreaterThan(100);
	// Newer events replace older ones.
	await expect.poll(newestStamp, eventually).toBeGreaterThan(stamp + 500);
	await hand.button("Pause").waitFor();
	await hand.orderBy("vector clocks");
	await expect.poll(async () => (await timeline()).words.some(({ text }) => /^Σ\d+$/.test(text)), eventually).toBe(true);
});

test("a paused recording shows the events near the viewed time, and others by dragging or zooming", async () => {
	await hand.openSession("door");
	await hand.keyboard.press("3");
	await hand.orderBy("Lamport time");
	await hand.page.getByRole("slider", { name: "Time in the run" }).fill("1500000");
	await hand.clock.filter({ hasText: /^00:01\.5/ }).waitFor();
	await zoom("Show all");
	await statusText()
		.filter({ hasText: /^[\d,]+ of 1\d,\d{3} events: drag or zoom to see the others$/ })
		.waitFor();
	const cut = hand.page.getByText(/^Consistent cut at 00:01\.5\d\d: crowd after L\d+, balancer after L\d+, /);
	await cut.waitFor({ state: "attached" });
	const stamp = await newestStamp();
	await drag(await canvasWidth());
	// The viewed time has left the drawn range.
	await cut.waitFor({ state: "detached" });
	await expect.poll(newestStamp, eventually).toBeLessThan(stamp);
	await hand.keyboard.press("End");
	await hand.clock.filter({ hasText: /^00:03\.000000$/ }).waitFor();
	await statusText()
		.filter({ hasText: /^the last [\d,]+ of/ })
		.waitFor();
	await hand.keyboard.press("Home");
	await hand.clock.filter({ hasText: /^00:00\.000000$/ }).waitFor();
	await statusText()
		.filter({ hasText: /^the first [\d,]+ of/ })
		.waitFor();
	await zoom("Zoom in");
	await statusText()
		.filter({ hasText: /^[\d,]+ events$/ })
		.waitFor();
	const [, count = ""] = /^([\d,]+) events$/.exec((await statusText().textContent()) ?? "") ?? [];
	expect(Number(count.replaceAll(",", ""))).toBeGreaterThan(100);
});
