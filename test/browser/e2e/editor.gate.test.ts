/** The lab editor by keyboard, after a reload, and beside another program that changes its file. */
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { EditorDriver } from "./editor-driver.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;
const editor = new EditorDriver(driver);

test("unsaved changes survive a reload, and a change by another program is offered as a choice", async () => {
	const { page, keyboard } = driver;
	await editor.openTemplate("Web service");
	await driver.button("Save").click();
	await page.getByText("Saved in your library as").waitFor();
	await editor.field("Title").fill("Mine");
	const drafts = async (): Promise<string> => readdirSync(join(fixture.library, ".drafts")).join();
	await expect.poll(drafts, eventually).toMatch(/\.json$/);
	await fixture.lab.reload();
	expect(await editor.field("Title").inputValue()).toBe("Mine");

	await editor.showText();
	await editor.text.getByText("duration").click();
	await keyboard.press("End");
	await keyboard.type(": [t");
	await page.getByText("The plan shows its last readable version.").waitFor();
	expect(await editor.part("web-3").count()).toBe(1);
	await driver.button("Undo").click();
	await editor.waitForNoErrors();

	const file = join(fixture.library, "labs/web-service/lab.yaml");
	const theirs = readFileSync(file, "utf8").replace("title: Web service", "title: Theirs");
	writeFileSync(file, theirs);
	await page.getByRole("alert").getByText("has changed this lab’s file").waitFor();
	await driver.button("Labs").click();
	await page.getByTitle("Continue Mine").click();
	await driver.button("Load their version").click();
	expect(await editor.field("Title").inputValue()).toBe("Theirs");
	expect(readFileSync(file, "utf8")).toBe(theirs);

	await driver.button("Labs").click();
	await driver.button("Delete Theirs").click();
	await page.getByText("No labs yet.").waitFor();
	await driver.button("Undo").click();
	await driver.button("Edit Theirs").waitFor();
});

test("a lab is built, corrected, run, saved and opened from its file by keyboard alone", async () => {
	const { page, keyboard } = driver;
	const press = async (name: string | RegExp, direction = "Tab"): Promise<void> => {
		await editor.pressUntilFocused(direction, driver.button(name));
		await keyboard.press("Enter");
	};
	await press(/^Build a lab/, "Shift+Tab");
	await press(/^Empty lab/);
	for (const item of ["Client", "Balancer", "Server group"]) await press(item);
	const textToggle = driver.button("lab.yaml");
	await editor.pressUntilFocused("Tab", textToggle);
	if ((await textToggle.getAttribute("aria-expanded")) === "false") await keyboard.press("Enter");
	await editor.pressUntilFocused("Shift+Tab", page.getByRole("listbox", { name: "Plan" }).getByRole("option"));
	for (const [from, to] of [
		["crowd", "balancer"],
		["balancer", "web-1"],
	] as const) {
		await editor.pressUntilFocused("ArrowLeft", editor.part(from));
		await keyboard.press("c");
		await editor.pressUntilFocused("ArrowRight", editor.part(to));
		await keyboard.press("Enter");
	}
	await editor.part("Link from balancer to web-3").waitFor();
	await keyboard.press("Escape");
	await editor.pressUntilFocused("ArrowLeft", editor.part("balancer"));
	await keyboard.press("Shift+ArrowUp");
	await expect
		.poll(() => page.locator(".cm-line.cm-selected-part").allInnerTexts(), eventually)
		.toContainEqual(expect.stringContaining("position: ["));

	const field = editor.field("Health check every");
	await editor.pressUntilFocused("Tab", field);
	await keyboard.type("soon");
	await page.locator(".cm-line.cm-error-line", { hasText: "healthPeriod: soon" }).waitFor();
	expect(await field.getAttribute("aria-invalid")).toBe("true");
	expect(await editor.part("balancer").getAttribute("aria-description")).toBe("1 error");
	expect(await driver.axe()).toEqual([]);
	await press("Go to it", "Shift+Tab");
	await keyboard.press("Shift+End");
	await keyboard.type("300ms\nretri");
	await page.getByRole("option", { name: "retries" }).waitFor();
	// CodeMirror ignores Enter in the first 75 ms of a list.
	await driver.waitForFrames(12);
	await keyboard.press("Enter");
	await keyboard.type("1");
	await editor.waitForNoErrors();
	expect(await field.inputValue()).toBe("300");
	// Tab passes through the text, so it is no keyboard trap.
	await editor.pressUntilFocused("Shift+Tab", textToggle);

	await keyboard.press("Control+Enter");
	await driver.button("Pause").first().waitFor();
	await driver.command("cut balancer web-1");
	await driver.waitForRowState("balancer – web-1", "cut");
	await press("Menu", "Shift+Tab");
	await driver.menuItem("This run").press("ArrowRight");
	await driver.menuItem("Save as scenario").press("Enter");
	await editor.field("Time and command").waitFor();
	await keyboard.press("Control+s");
	await page.getByText("Saved in your library as").waitFor();
	const file = join(fixture.library, "labs/my-lab/lab.yaml");
	expect(readFileSync(file, "utf8")).toMatch(
		/healthPeriod: 300ms\n +retries: 1\n.*scenario:\n +- \S+ cut balancer web-1\n/s,
	);

	await press("Labs", "Shift+Tab");
	await driver.button("Edit My lab").waitFor();
	expect(await driver.axe()).toEqual([]);
	await fixture.lab.chooseFile(file, () => press("Open a lab file…"));
	await editor.part("Link from crowd to balancer").waitFor();
});
