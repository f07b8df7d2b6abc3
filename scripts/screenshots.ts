/**
 * `npm run screenshots` captures the documentation's screenshots in a browser and writes them to docs/screenshots. Each
 * is reproducible from a lab, a seed and a time. The README's pictures are Quorate's own exports, and go to
 * docs/readme; `-- --readme` makes only those. Run it before a release.
 */

import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { chooseExport } from "../test/browser/e2e/export-dialog.ts";
import { openWeb } from "../test/browser/e2e/targets.ts";
import { WindowDriver } from "../test/browser/e2e/window-driver.ts";
import { openBrowser } from "../test/support/browser/browser.ts";
import { quorate } from "../test/support/hosts/cli-process.ts";
import { ensureBuilt } from "./ensure-built.mjs";
import {
	type ClipNote,
	clipFileName,
	colourSchemes,
	type LessonScene,
	readmeClip,
	readmeFolder,
	type Scene,
	type Screenshot,
	screenshotFileName,
	screenshotFolder,
	screenshots,
} from "./screenshot-list.ts";

const screenshotOptions = { animations: "disabled", caret: "hide" } as const;
const triesMax = 20;

async function setScene(
	driver: WindowDriver,
	{ lab, isFreePlay, seed, until, commands = [], showsWhy, readyText }: Scene,
): Promise<void> {
	const { page } = driver;
	await driver.selectLab(lab);
	if (isFreePlay === true) await page.getByRole("radio", { name: /^Free play/ }).check();
	await page.locator("#seed").fill(String(seed));
	await page.getByRole("button", { name: "Start paused" }).click();
	await page.locator(".lab").waitFor();
	for (const line of commands) {
		await driver.command(line);
		await driver.button("Dismiss").click();
	}
	await driver.chooseMenuItem("Speed", "As fast as possible");
	await driver.runUntil(until);
	await driver.chooseMenuItem("Speed", "1×");
	if (showsWhy === true) await driver.button("Show why").click();
	await page.locator(".lab").getByText(new RegExp(readyText)).first().waitFor();
	await page.getByText("Finding the cause").waitFor({ state: "detached" });
}

async function setLessonScene(driver: WindowDriver, { lesson, step, answer }: LessonScene): Promise<void> {
	const { page } = driver;
	const nextButton = page.locator(".lesson-foot .go");
	const heading = page.locator(".lesson-words h2");
	const skip = driver.button("Skip to the result");
	await driver.openLesson(lesson);
	await page.locator(".lesson-foot").waitFor();
	while ((await heading.first().innerText()) !== step) {
		const buttonLabel = (await nextButton.innerText()).trim();
		if ((await nextButton.getAttribute("aria-busy")) === "true" && !/…$/.test(buttonLabel)) continue;
		if (buttonLabel === "Change your answer") await driver.button("Show the answer").click();
		else if (buttonLabel === "Choose an answer") await page.getByRole("radio").nth(answer).check();
		else if (buttonLabel === "Write an answer") await page.locator(".lesson-words textarea").fill("They see errors.");
		else if (!/…$/.test(buttonLabel)) await nextButton.click();
		// A click would wait in vain if the run ended, and the button disappeared, after it was found.
		else if ((await skip.count()) > 0)
			await skip.evaluateAll(([button]) => (button as unknown as { click(): void } | undefined)?.click());
		else await page.waitForTimeout(100);
	}
	await page.locator(".stage-view").first().waitFor();
}

/** Retries until two consecutive screenshots are identical. */
async function stableScreenshot(page: Page): Promise<Buffer> {
	let previous = await page.screenshot(screenshotOptions);
	for (let tries = 0; tries < triesMax; tries++) {
		const current = await page.screenshot(screenshotOptions);
		if (current.equals(previous)) return current;
		previous = current;
	}
	throw new Error("the screenshot is not stable");
}

async function capture(browser: Browser, screenshot: Screenshot): Promise<void> {
	const folder = mkdtempSync(join(tmpdir(), "quorate-picture-"));
	const { page, close } = await openWeb(browser, { folder, colours: "light" });
	try {
		const driver = new WindowDriver(page);
		await page.locator(".card").first().waitFor();
		if (screenshot.scene !== null)
			await ("lesson" in screenshot.scene
				? setLessonScene(driver, screenshot.scene)
				: setScene(driver, screenshot.scene));
		// Keep transient notices, hover and focus out of the screenshot.
		for (const notice of await page.locator(".notice").getByRole("button", { name: "Dismiss" }).all())
			await notice.click();
		await page.mouse.move(0, 0);
		await page.evaluate("document.activeElement?.blur()");
		for (const colour of colourSchemes) {
			writeFileSync(join(screenshotFolder, screenshotFileName(screenshot, colour)), await stableScreenshot(page));
			await driver.keyboard.press("t");
		}
	} finally {
		await close();
		rmSync(folder, { recursive: true, force: true });
	}
}

async function pinNote(driver: WindowDriver, { at, node, text }: ClipNote, nodeIndex: number): Promise<void> {
	await driver.runUntil(at);
	const { x, y } = await driver.positionOfIndex(nodeIndex);
	await driver.page.mouse.click(x, y);
	await driver.page.evaluate("document.activeElement?.blur()");
	await driver.keyboard.press("o");
	await driver.page.getByText(`, on ${node}`).waitFor();
	await driver.keyboard.type(text);
	await driver.keyboard.press("Enter");
	await driver.button(`Edit note: ${text}`).waitFor();
}

async function exportReadmeClips(browser: Browser): Promise<void> {
	const folder = mkdtempSync(join(tmpdir(), "quorate-clip-"));
	const { page, saveFile, close } = await openWeb(browser, { folder, colours: "light" });
	try {
		const driver = new WindowDriver(page);
		await page.locator(".card").first().waitFor();
		await setScene(driver, readmeClip.scene);
		await driver.showPanel("Nodes");
		await driver.row("laptop").first().waitFor();
		const names = await page.locator(".row-name").allTextContents();
		await driver.showDrawing();
		for (const note of readmeClip.notes) await pinNote(driver, note, names.indexOf(note.node));
		for (const colour of colourSchemes) {
			const save = await chooseExport(page, "gif");
			await page.getByRole("textbox", { name: "From" }).fill(readmeClip.from);
			await page.getByRole("checkbox", { name: "Dark" }).setChecked(colour === "dark");
			const clip = readFileSync(await saveFile(() => save.click()));
			if (clip.length > readmeClip.bytesMax) throw new Error(`the README's clip has ${clip.length} bytes`);
			writeFileSync(join(readmeFolder, clipFileName(colour)), clip);
		}
	} finally {
		await close();
		rmSync(folder, { recursive: true, force: true });
	}
}

async function exportReadmeTimelines(): Promise<void> {
	const folder = mkdtempSync(join(tmpdir(), "quorate-timeline-"));
	try {
		const session = join(folder, "split-brain.quorate");
		await quorate(["run", "split-brain", "--variant", "naive-pair", "--save", session]);
		for (const colour of colourSchemes) {
			const { code, out, err } = await quorate(["export", session, "--format", "svg-timeline", "--theme", colour]);
			if (code !== 0) throw new Error(err);
			writeFileSync(join(readmeFolder, `timeline-${colour}.svg`), out);
		}
	} finally {
		rmSync(folder, { recursive: true, force: true });
	}
}

async function main(): Promise<void> {
	if (!ensureBuilt()) throw new Error("the window could not be built");
	mkdirSync(screenshotFolder, { recursive: true });
	await exportReadmeTimelines();
	const browser = await openBrowser();
	try {
		await exportReadmeClips(browser);
		if (process.argv.includes("--readme")) return;
		for (const screenshot of screenshots) await capture(browser, screenshot);
	} finally {
		await browser.close();
	}
}

await main();
