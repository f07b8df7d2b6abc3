/** The export dialog: its previews against the command line's files, the clipboard, and its layout. */
import { readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { expect, test } from "vitest";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { chooseExport, exportDialog, exportPreview, selectExport } from "../e2e/export-dialog.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const fixture = setUpWindow({
	prepare: ({ library }) =>
		record(join(library, "crash.quorate"), ["ping", "--at", "1s crash server-1", "--until", "4s"]),
});
const { driver } = fixture;

async function exportedByCli(format: string, ...options: readonly string[]): Promise<string> {
	const { code, out } = await runCli([
		"export",
		join(fixture.library, "crash.quorate"),
		"--format",
		format,
		...options,
	]);
	expect(code).toBe(0);
	return out;
}

async function previewedSvg(): Promise<string> {
	const url = await exportPreview(driver.page).getByRole("img").getAttribute("src");
	return decodeURIComponent(url!.replace("data:image/svg+xml,", ""));
}

test("the timeline and the data are previewed and saved as the command line writes them", async () => {
	const { page } = driver;
	await fixture.openSession("crash");
	await driver.keyboard.press("End");
	await driver.button("Show why").waitFor();
	await chooseExport(page, "jsonl");
	expect(await exportPreview(page).locator("pre").innerText()).toBe((await exportedByCli("jsonl")).trimEnd());

	const save = await selectExport(page, "svg-timeline");
	expect(await previewedSvg()).toBe(await exportedByCli("svg-timeline"));
	await driver.button("The story’s request").click();
	expect(await previewedSvg()).toBe(await exportedByCli("svg-timeline", "--story"));
	await exportDialog(page).getByRole("button", { name: "Whole run" }).click();
	await page.getByLabel("Every event").check();
	await page.getByLabel("Dark", { exact: true }).check();
	const path = await fixture.lab.saveFile(() => save.click());
	expect(basename(path)).toMatch(/crash, every event, dark\.timeline\.svg$/);
	expect(readFileSync(path, "utf8")).toBe(await exportedByCli("svg-timeline", "--every-event", "--theme", "dark"));
});

test("the report's preview gets the causes and the name, which outlasts another choice and Undo", async () => {
	const { page } = driver;
	await fixture.openRun({ lab: "ping", commands: ["1s crash server-1"], time: "4s" });
	await chooseExport(page, "html");
	await page.getByLabel("Your name").fill("<b>Student A");
	const causes = exportPreview(page).locator(".why").first();
	await causes.waitFor({ state: "attached" });
	await exportPreview(page).getByText("<b>Student A").waitFor();
	await page.getByLabel("Explain failures").uncheck();
	await causes.waitFor({ state: "detached" });
	await selectExport(page, "session");
	await driver.keyboard.press("Escape");
	await driver.button("Undo").click();
	await page.getByText("without the crash of server-1").first().waitFor();
	await chooseExport(page, "html");
	const path = await fixture.lab.saveFile(() => page.getByLabel("Your name").press("Enter"));
	expect(readFileSync(path, "utf8")).toContain("&lt;b&gt;Student A");
});

test("a picture is copied at print resolution, and a page without a clipboard says what to do", async () => {
	const { page } = driver;
	await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
	await fixture.openSession("crash");
	await chooseExport(page, "png-topology");
	await driver.button("Copy picture").click();
	await page.getByText("Copied to the clipboard.").waitFor();
	const widthPx = await page.evaluate(`navigator.clipboard.read()
		.then(([item]) => item.getType("image/png")).then(createImageBitmap).then(({ width }) => width)`);
	expect(widthPx).toBeGreaterThan(2_000);

	// As over plain HTTP.
	await page.evaluate("delete Navigator.prototype.clipboard");
	await driver.button("Copy picture").click();
	await exportDialog(page).getByText("Save the picture as PNG, and insert that file instead.").waitFor();
	expect(await page.getByText("Copied to the clipboard.").count()).toBe(0);
});

test("every choice has a preview, is accessible, and fits a 1280 by 720 screen", async () => {
	const { page } = driver;
	await fixture.openSession("crash");
	await driver.button("Export…").click();
	expect(page.viewportSize()).toEqual({ width: 1_280, height: 720 });
	const previews = [
		["html", "h1"],
		["svg-timeline", "img"],
		["svg-topology", "img"],
		["gif", "img"],
		["replay", "img"],
		["session", "ul"],
	] as const;
	for (const [format, content] of previews) {
		await selectExport(page, format);
		await exportPreview(page).locator(content).waitFor();
		const overflowPx = await exportDialog(page).evaluate(
			(dialog: { readonly scrollHeight: number; readonly clientHeight: number }) =>
				dialog.scrollHeight - dialog.clientHeight,
		);
		expect([overflowPx, await driver.axe()], format).toEqual([0, []]);
	}
});
