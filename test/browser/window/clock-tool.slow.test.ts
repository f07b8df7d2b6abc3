/** The Clock tool: its sliders, its sentence, and that what it draws is what the kernel has. */
import { expect, test } from "vitest";
import { required } from "../../../src/shared/errors.ts";
import { lastCanvasFrame } from "../../support/browser/canvas-recorder.ts";
import { seedCount } from "../../support/depth.ts";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow({ recordsCanvas: true });
const { driver, openRun } = fixture;
const splitBrain = { lab: "split-brain", freePlay: true, parameters: { clock: "time-of-day" } };
const server2 = 1;

const slider = (name: string) => driver.page.getByRole("slider", { name });
const panel = () => driver.page.locator(".clock-panel");

async function showClock(node: string): Promise<void> {
	await driver.clickNodeMenu(node, "Change clock…");
	await slider("Offset").waitFor();
}

/** @param ratio 0 is the left end of the slider, and 1 the right */
async function drag(name: string, ratio: number): Promise<void> {
	const { mouse } = driver.page;
	await slider(name).scrollIntoViewIfNeeded();
	const { x, y, width, height } = required(await slider(name).boundingBox(), "a slider");
	const thumbPx = 22;
	await mouse.move(x + width * 0.2, y + height / 2);
	await mouse.down();
	await mouse.move(x + thumbPx / 2 + (width - thumbPx) * ratio, y + height / 2, { steps: 4 });
	await mouse.up();
}

const expectValue = (name: string, text: string): Promise<void> =>
	expect.poll(() => slider(name).getAttribute("aria-valuetext"), eventually).toBe(text);

async function liveRunId(): Promise<string> {
	const { runs } = await fixture.client.call("runs.list", {});
	return runs.findLast(({ mode }) => mode === "paused" || mode === "running")?.id ?? "";
}

async function commands(): Promise<readonly string[]> {
	return (await fixture.client.call("log.commands", { runId: await liveRunId() })).commands.map(({ line }) => line);
}

const expectCommands = (...lines: readonly string[]): Promise<void> => expect.poll(commands, eventually).toEqual(lines);

const drawnWords = async (): Promise<readonly string[]> =>
	(await lastCanvasFrame(driver.page, ".topology-canvas")).words.map(({ text }) => text);

const kernelSkewUs = async (): Promise<number> =>
	(await fixture.client.call("nodes.inspect", { runId: await liveRunId(), node: server2, atUs: null })).skewUs;

test("a drag and a row of keys are one command each, and Undo moves the slider back", async () => {
	await openRun({ ...splitBrain, time: "2s" });
	await showClock("server-2");
	await panel()
		.getByText(/server-2 has read its time of day \d+ times, so a jump can matter/)
		.waitFor();
	await drag("Offset", 0.7);
	await expectCommands("clock server-2 +2s");
	await expect.poll(drawnWords, eventually).toEqual(expect.arrayContaining(["12:00:02.0", "12:00:04.0", "+2 s"]));
	for (let press = 0; press < 12; press++) await driver.keyboard.down("ArrowLeft");
	await driver.keyboard.up("ArrowLeft");
	await expectCommands("clock server-2 +2s", "clock server-2 -3s");
	await expectValue("Offset", "1 s behind");
	await driver.button("Undo").click();
	await expectValue("Offset", "2 s ahead");
	await drag("Offset", 0.7);
	await drag("Rate", 1);
	await expectCommands("clock server-2 +2s", "drift server-2 1000000ppm");
});

test.each(["paused", "playing"])("Repair takes back what a drift has gained, in a run that is %s", async (mode) => {
	await openRun({ ...splitBrain, commands: ["1s clock server-2 +1h", "1s drift server-2 50%"], time: "3s" });
	await showClock("server-2");
	await expectValue("Rate", "50% fast");
	await expectValue("Offset", "1 h ahead");
	if (mode === "playing") {
		await driver.button("Play").click();
		await driver.button("Pause").waitFor();
	}
	await panel().getByRole("button", { name: "Repair" }).click();
	await expectValue("Offset", "none");
	await expectValue("Rate", "normal");
	expect(await kernelSkewUs()).toBe(0);
	await panel().getByRole("button", { name: "Repair" }).waitFor({ state: "detached" });
});

test("setting a lab's wrong clock right is not offered for repair, but can be reset", async () => {
	await openRun({ lab: "which-came-first", commands: ["1s clock B -2s"], time: "2s" });
	await showClock("B");
	await expectValue("Offset", "none");
	expect(await panel().getByRole("button", { name: "Repair" }).count()).toBe(0);
	await panel().getByRole("button", { name: "Reset" }).click();
	await expectValue("Offset", "2 s ahead");
});

test("the sentence follows the node's services and the shown time", async () => {
	await openRun({ ...splitBrain, commands: ["1s crash server-2"], time: "2s" });
	await showClock("database");
	await panel().getByText("database never reads its time of day, so a jump changes nothing.").waitFor();
	await showClock("server-2");
	await panel().getByText("server-2 is not running").waitFor();
	await driver.page.locator("main").press("Home");
	await showClock("server-1");
	await panel()
		.getByText(/has not read its time of day yet|is not running|time of day once/)
		.waitFor();
});

test("random moves, rewinds and Undo leave the slider and the drawing equal to the kernel", async () => {
	await openRun({ ...splitBrain, time: "2s" });
	await showClock("server-2");
	let random = 7;
	const below = (count: number): number => {
		random = (random * 48_271) % 2_147_483_647;
		return random % count;
	};
	/** The offset after each command that is in force. */
	let offsetsUs = [0];
	let nowSeconds = 2;
	for (let step = 0; step < seedCount(7, 30); step++) {
		const moves = ["drag", "undo", ...(nowSeconds > 0 ? ["rewind"] : [])];
		const move = offsetsUs.length === 1 ? "drag" : moves[below(moves.length)];
		if (move === "undo") {
			await driver.button("Undo").click();
			offsetsUs = offsetsUs.slice(0, -1);
		} else {
			if (move === "rewind") {
				await driver.page.locator("main").press("Home");
				await expectValue("Offset", "none");
				offsetsUs = [0];
				nowSeconds = 0;
			}
			const choices = [-4, -3, -1, 1, 2, 4].filter((seconds) => seconds * 1e6 !== offsetsUs.at(-1));
			const seconds = required(choices[below(choices.length)], "an offset");
			await drag("Offset", (seconds + 5) / 10);
			offsetsUs.push(seconds * 1e6);
		}
		const expectedUs = required(offsetsUs.at(-1), "an offset");
		const context = `step ${step}: ${move}`;
		await expect.poll(async () => (await commands()).length, eventually).toBe(offsetsUs.length - 1);
		await expect.poll(kernelSkewUs, { ...eventually, message: context }).toBe(expectedUs);
		const seconds = expectedUs / 1e6;
		await expectValue("Offset", seconds === 0 ? "none" : `${Math.abs(seconds)} s ${seconds > 0 ? "ahead" : "behind"}`);
		const time = new Date(Date.UTC(2000, 0, 1, 12, 0, nowSeconds + seconds)).toISOString().slice(11, 21);
		await expect.poll(drawnWords, { ...eventually, message: context }).toContain(time);
		if (nowSeconds === 0 && offsetsUs.length === 1) {
			await driver.runUntil("2s");
			nowSeconds = 2;
		}
	}
});

test("a search for skew finds the tool on the start page and in the palette", async () => {
	await driver.page.getByRole("searchbox").fill("clock skew");
	await driver.page.getByRole("button", { name: /^Clock Tool/ }).click();
	const tool = driver.button("Clock");
	await expect.poll(() => tool.getAttribute("aria-pressed"), eventually).toBe("true");
	await tool.click();
	await driver.keyboard.press("/");
	await driver.page.getByRole("combobox").fill("skew");
	await driver.keyboard.press("Enter");
	await expect.poll(() => tool.getAttribute("aria-pressed"), eventually).toBe("true");
});
