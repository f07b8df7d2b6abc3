/** Exporting a range of a run as an animated GIF. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { decode } from "fast-png";
import { expect, test } from "vitest";
import { SessionWriter } from "../../../src/main/session-store/writer.ts";
import { comparePixels, decodeGif } from "../../support/exports/gif.ts";
import { record } from "../../support/hosts/command-line.ts";
import { chooseExport, exportDialog, exportPreview } from "../e2e/export-dialog.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow({
	async prepare({ library }) {
		const path = join(library, "crash.quorate");
		await record(path, ["ping", "--at", "1s crash server-1", "--until", "4s"]);
		const writer = SessionWriter.open(path);
		for (const atUs of [500_000, 1_200_001, 3_000_000])
			writer.annotations.addNote({ branch: 0, eventIndex: -1, wallMs: 0, text: "Look.", pin: { atUs, node: 0 } });
		writer.close();
	},
});
const { driver } = fixture;

async function previewedPixels(): Promise<ArrayLike<number>> {
	const url = await exportPreview(driver.page).getByRole("img").getAttribute("src");
	return decode(Buffer.from(url!.replace("data:image/png;base64,", ""), "base64")).data;
}

test("a clip between two notes has the previewed frames, is the same at any displayed time, and changes nothing", async () => {
	const { page } = driver;
	await fixture.openSession("crash");
	await driver.keyboard.press("Home");
	const readSession = (): Buffer => readFileSync(join(fixture.library, "crash.quorate"));
	const choose = async () => {
		const save = await chooseExport(page, "gif");
		await page.getByLabel("From a note").selectOption("Note 2");
		await page.getByLabel("To a note").selectOption("Note 3");
		return save;
	};
	const save = await choose();
	const [session, time] = [readSession(), await driver.exactTime()];
	const first = await previewedPixels();
	expect(await driver.axe()).toEqual([]);
	const path = await fixture.lab.saveFile(() => save.click());
	expect(basename(path)).toMatch(/crash, 1\.2 s to 3\.0 s\.gif$/);
	expect(await driver.exactTime()).toBe(time);
	expect(readSession().equals(session)).toBe(true);

	const { frames, isLooping } = decodeGif(readFileSync(path));
	expect(isLooping).toBe(true);
	expect(frames.length).toBeGreaterThan(30);
	expect([0, 1, -2, -1].map((at) => frames.at(at)!.durationMs)).toEqual([2_500, 100, 2_500, 3_000]);
	// Only the edges of shapes have other colours than the palette's.
	const { differenceMax, differentRatio } = comparePixels(frames[0]!.rgba, first);
	expect(differenceMax).toBeLessThan(32);
	expect(differentRatio).toBeLessThan(0.05);

	await driver.keyboard.press("End");
	const again = await choose();
	const second = await fixture.lab.saveFile(() => again.click());
	expect(readFileSync(second).equals(readFileSync(path))).toBe(true);
});

test("a wrong range is explained, and a cancelled clip is not saved", async () => {
	const { page } = driver;
	await fixture.openSession("crash");
	const save = await chooseExport(page, "gif");
	const from = page.getByRole("textbox", { name: "From" });
	await from.fill("9");
	await exportDialog(page).getByText("The run only goes to 4 s.").waitFor();
	expect(await save.isDisabled()).toBe(true);
	await from.fill("0");
	const names: string[] = [];
	const onDownload = (download: { suggestedFilename(): string }): void => void names.push(download.suggestedFilename());
	page.on("download", onDownload);
	// Cancels as soon as the button appears, however fast the computer is.
	await page.evaluate(`new MutationObserver((_, observer) => {
		const button = document.querySelector(".export-aside:has(progress) button");
		if (button === null) return;
		observer.disconnect();
		button.click();
	}).observe(document.body, { childList: true, subtree: true })`);
	await save.click();
	await from.fill("2");
	await fixture.lab.saveFile(() => from.press("Enter"));
	page.off("download", onDownload);
	expect(names).toEqual(["crash, 2.0 s to 4.0 s.gif"]);
});
