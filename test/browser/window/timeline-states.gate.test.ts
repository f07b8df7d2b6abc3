/** The timeline of states: its ranges, pointer and keys, and when it gives way to every event. */
import { expect, test } from "vitest";
import { palettes } from "../../../src/drawing/palette.ts";
import { required } from "../../../src/shared/errors.ts";
import { lastCanvasFrame, type PaintedText } from "../../support/browser/canvas-recorder.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow({ recordsCanvas: true });

const canvas = () => driver.page.locator(".timeline-canvas");
const frame = () => lastCanvasFrame(driver.page, ".timeline-canvas");
const rows = () => driver.page.getByRole("list", { name: "Rows of the timeline" });
const row = (hasText: RegExp) => rows().getByRole("listitem").filter({ hasText });
const note = (hasText: RegExp) => driver.page.locator(".timeline-note", { hasText });
const pressed = (name: string) => driver.page.getByRole("button", { name, pressed: true });
const readTexts = async () => (await frame()).words.map(({ text }) => text);

async function findText(text: string): Promise<PaintedText> {
	await expect.poll(readTexts, eventually).toContain(text);
	return required(
		(await frame()).words.findLast((word) => word.text === text),
		text,
	);
}

test("the whole run grows during play, names a brief crash, and moves the clock by click and key", async () => {
	await openRun({
		lab: "split-brain",
		seed: 1,
		commands: ["2s crash server-2", "2010ms restart server-2"],
		time: "4s",
	});
	await driver.keyboard.press("2");
	await pressed("Whole run").waitFor();
	await findText("active");
	const tick = await findText("2 s");
	expect(await rows().textContent()).not.toContain("cut");
	await driver.button("Play").click();
	// The lab cuts a link at 5 s.
	await expect.poll(() => rows().textContent(), eventually).toContain("cut");
	expect((await findText("2 s")).x).toBe(tick.x);

	await canvas().click({ position: { x: tick.x - 5, y: (await findText("server-2")).y - 4 } });
	await driver.clockAt(/^00:01\.[789]/).waitFor();
	await canvas().hover({ position: { x: tick.x, y: (await findText("server-2")).y - 4 } });
	// A restart takes 100 ms.
	await expect.poll(() => canvas().getAttribute("title"), eventually).toMatch(/^server-2: down \(2\.0 s to 2\.11 s/);
	await canvas().press("ArrowRight");
	await driver.clockAt(/^00:02\.000000$/).waitFor();
	await driver.page
		.getByRole("status")
		.getByText(/server-2: down/)
		.waitFor();
	expect(await driver.axe()).toEqual([]);
});

test("a close-up has arrows that keys and clicks select, and zooming out returns to the whole run", async () => {
	await openRun({ lab: "ping", seed: 1, time: "2s" });
	await driver.keyboard.press("2");
	await rows().waitFor();
	await driver.button("Close-up").click();
	await findText("ping");
	await canvas().press("ArrowUp");
	await driver.page.locator(".timeline-stage [role=status]", { hasText: /client-\d/ }).waitFor();
	const countYellowLines = async () => (await frame()).lines.filter((line) => line === palettes.light.select).length;
	await expect.poll(countYellowLines, eventually).toBe(2);
	// The time cursor is painted last, after the selected arrow.
	const { left, right, top, bottom } = required((await frame()).outlines.at(-2), "the selected arrow");
	await driver.keyboard.press("Escape");
	await expect.poll(countYellowLines, eventually).toBe(1);
	await canvas().click({ position: { x: (left + right) / 2, y: (top + bottom) / 2 } });
	await expect.poll(countYellowLines, eventually).toBe(2);
	expect(await driver.exactTime()).toBe("00:02.000000");

	await canvas().press("Enter");
	await note(/^\d+ events$/).waitFor();
	await driver.keyboard.press("Escape");
	await rows().waitFor();
	await driver.page.mouse.wheel(0, 3_000);
	await pressed("Whole run").waitFor();
});

test("another order and a search show every event only while they last", async () => {
	await openRun({ lab: "ping", time: "2s" });
	await driver.showView("Timeline");
	await driver.orderBy("Lamport time");
	await note(/\d events/).waitFor();
	await pressed("Close-up").waitFor();
	await driver.orderBy("Simulation time");
	await pressed("Whole run").waitFor();
	await driver.showView("All events");
	await driver.page.locator("#event-search").fill("kind=message");
	await driver.showView("Timeline");
	await note(/\d events/).waitFor();
	await driver.showView("All events");
	await driver.page.locator("#event-search").fill("");
	await driver.showView("Timeline");
	await rows().waitFor();
});

test("a branch shows where it begins, and not the later faults of its parent", async () => {
	await openRun({ lab: "split-brain", seed: 1, commands: ["2s crash server-1"], time: "3s" });
	await driver.showView("Timeline");
	await row(/^server-1.*down/).waitFor();
	await driver.page.getByRole("slider", { name: "Time in the run" }).fill("1200000");
	await driver.clockAt(/^00:01\.2/).waitFor();
	await driver.command("crash server-2");
	await note(/This branch begins at the dotted line, at 1\.2 s/).waitFor();
	await driver.runUntil("3s");
	await row(/^server-2.*down/).waitFor();
	expect(await row(/^server-1:/).textContent()).not.toContain("down");
	expect((await frame()).lines).toContain(`${palettes.light.accent} 3,3`);
});

test("chosen lanes are unfolded, and scroll above an axis that stays", async () => {
	await openRun({ lab: "gossip", seed: 1, time: "500ms" });
	await driver.showView("Timeline");
	await driver.chooseMenuItem("View", "Lanes…");
	await driver.page.getByRole("checkbox", { name: "node-2", exact: true }).uncheck();
	await driver.keyboard.press("Escape");
	await findText("node-3");
	expect(await readTexts()).not.toContain("node-2");
	const tick = await findText("0 s");
	await driver.page.getByRole("button", { name: /more lanes below/ }).click();
	await driver.page.getByRole("button", { name: /more lanes above/ }).waitFor();
	expect(await findText("0 s")).toEqual(tick);
	expect(tick.y).toBeLessThan(required(await canvas().boundingBox(), "the canvas").height);
});

test("until a hidden fault hits, the timeline is the same as without it", async () => {
	const readPicture = async (story: readonly string[]) => {
		await openRun({ lab: "split-brain", seed: 1, story, time: "2s" });
		await driver.keyboard.press("2");
		await findText("standby");
		const picture = { frame: await frame(), text: await driver.page.locator(".timeline-box").textContent() };
		await driver.home();
		return picture;
	};
	expect(await readPicture(["3s to 4s crash one of server-*"])).toEqual(await readPicture([]));
});

test("going to a time that a live run has passed moves the clock back", async () => {
	await openRun({ lab: "ping", time: "3s" });
	await driver.runUntil("1s");
	expect(await driver.exactTime()).toMatch(/^00:01\.000/);
});

test("the one computer has its racks, names the user's faults, and selects the node of a clicked lane", async () => {
	const commands = ['3s ask laptop "primes 6000000 -j 22"', "5s crash @rack-b", "14s restart @rack-b"];
	await openRun({ lab: "one-computer", freePlay: true, seed: 1, commands, time: "25s" });
	await driver.showView("Timeline");
	await findText("You crash Rack B");
	expect(await readTexts()).toEqual(expect.arrayContaining(["You repair it", "Rack A", "a1", "b2", "c4", "25.0 s"]));
	expect(await readTexts()).not.toContain("a5");
	expect(await driver.page.locator(".state-legend > span").allTextContents()).toEqual([
		"idle",
		"running tasks",
		"task taken over",
	]);
	await canvas().click({ position: { x: (await findText("10 s")).x, y: (await findText("b2")).y - 4 } });
	await driver.page.getByRole("heading", { name: /^b2/ }).waitFor();
	// The symbols follow the clock: those of machines that are down have dashed outlines.
	const countDashed = async () =>
		(await frame()).lines.filter((line) => line.startsWith(`${palettes.light.bad} `)).length;
	await expect.poll(countDashed, eventually).toBe(5);
	// The arrows to the machines that took over its tasks.
	await expect.poll(async () => (await frame()).lines, eventually).toContain(palettes.light.accent);

	await driver.button("Close-up").click();
	await driver.showView("Cluster");
	await canvas().waitFor({ state: "detached" });
	await driver.showView("Timeline");
	await pressed("Close-up").waitFor();
});

test("in a small frame, no text of either picture is below 11 pixels", async () => {
	await driver.page.setViewportSize({ width: 714, height: 666 });
	await openRun({ lab: "ping", seed: 1, time: "2s" });
	await driver.showView("Timeline");
	const smallestPx = async () => Math.min(...(await frame()).words.map(({ sizePx }) => sizePx));
	await findText("client-1");
	expect(await smallestPx()).toBeGreaterThanOrEqual(11);
	await driver.showEveryEvent();
	await findText("simulation time");
	expect(await smallestPx()).toBeGreaterThanOrEqual(11);
});
