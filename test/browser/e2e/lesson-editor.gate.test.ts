/** The wiring of the lesson editor. */
import { cpSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { labsFolder } from "../../../src/main/catalog/lab-catalog.ts";
import { strings } from "../../../src/renderer/strings.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver } = fixture;

const lesson = `---
title: My ring
summary: A server crashes.
lab: front-door
variant: no-faults
---

## Start

![A ring](ring.svg)

::run[Start]{until=1s}

## Your turn

::claim{condition="crashes == 7"}

:::task{#crash condition="crashes >= 1"}
Crash a server.
:::
`;
const picture = '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="40"><circle r="20"/></svg>';
const file = (name: string, text: string) => ({ name, mimeType: "text/plain", buffer: Buffer.from(text) });

test("a teacher opens a lesson, adds its picture, records a solution and saves it", async () => {
	const { page } = driver;
	const preview = page.getByRole("region", { name: "Preview" });
	await driver.button(/For teachers/).click();
	await driver.button("Write a lesson").click();
	await driver.button("Use this lab").waitFor();
	await page.locator("input[type=file]").setInputFiles(file("lesson.md", lesson));
	await page.getByLabel("Add files…").setInputFiles(file("ring.svg", picture));
	await preview.getByRole("img", { name: "A ring" }).waitFor();
	await driver.button(/^Line 18/).click();
	await driver.button("Let time pass").click();
	await preview
		.getByRole("button", { name: /^web-2/ })
		.first()
		.press("Enter");
	await preview.getByRole("button", { name: "Crash", exact: true }).click();
	await driver.button("Use as solution").click();

	await driver.chooseMenuItem("Insert", "New step");
	await preview.getByRole("heading", { name: "A new step" }).waitFor();
	await driver.keyboard.press("End");
	await driver.keyboard.type(" of mine");
	await preview.getByRole("heading", { name: "A new step of mine" }).waitFor();
	await page.reload();
	await driver.button(/^Save$/).click();
	await driver.button(/^Line 16 "crashes == 7" is not true/).waitFor();
	expect(await page.locator(".cm-line.cm-error-line").allTextContents()).toEqual(['::claim{condition="crashes == 7"}']);
	const folder = join(fixture.library, "lessons", "my-ring");
	expect(readFileSync(join(folder, "lesson.md"), "utf8")).toMatch(/solution="2s crash web-2"[\s\S]*of mine/);
	expect(readFileSync(join(folder, "ring.svg"), "utf8")).toBe(picture);
	expect(readdirSync(join(fixture.library, ".drafts"))).toEqual([]);

	writeFileSync(join(folder, "lesson.md"), lesson.replace("My ring", "Their ring"));
	await driver.chooseMenuItem("Insert", "Formula");
	await preview.locator("math").waitFor();
	await driver.button("Save").click();
	await driver.button("Open their version").click();
	await page.getByRole("heading", { name: "Their ring" }).waitFor();
	await page.goBack();
	await driver.button(/^My ring/).click();
	await preview.locator("math").waitFor();
});

test("a copy of the selected lesson takes a large photo and a formula, whose samples are typed over", async () => {
	const { page } = driver;
	const preview = page.getByRole("region", { name: "Preview" });
	await driver.button(/For teachers/).click();
	await driver.button(/Quorum$/).click();
	await driver.button("Write a lesson").click();
	await driver.button("Edit a copy").click();
	await page.getByRole("heading", { name: "Quorum (copy)" }).waitFor();

	const buffer = Buffer.concat([await page.screenshot({ type: "jpeg" }), Buffer.alloc(3_000_000)]);
	const chooser = page.waitForEvent("filechooser");
	await driver.chooseMenuItem("Insert", "Picture…");
	await (await chooser).setFiles({ name: "Board (1).JPG", mimeType: "image/jpeg", buffer });
	await page.getByText("A smaller copy was added.").first().waitFor();
	await driver.keyboard.type("The board");
	await driver.chooseMenuItem("Insert", "Formula");
	await preview.locator("math").waitFor();
	await driver.keyboard.type("\\sqrt x");
	await preview.locator("msqrt").waitFor();
	await preview.getByRole("img", { name: "The board", exact: true }).waitFor();

	await driver.button(/^Save$/).click();
	await page.getByText("The lesson is saved").first().waitFor();
	await driver.button("Lessons").click();
	await driver.button("For teachers").click();
	await driver.button(/Quorum \(copy\)/).click();
	await expect.poll(() => page.locator(".paper msqrt").count(), { timeout: 30_000 }).toBe(1);
});

test("dictated lines leave the rest of the text intact, and a warning does not hide a passed check", async () => {
	const { page } = driver;
	await driver.button(/For teachers/).click();
	await driver.button("Write a lesson").click();
	await driver.button("Edit a copy").click();
	await page.locator(".cm-line:has-text('## A new computer') + .cm-line").click();
	await driver.keyboard.insertText("\nIt takes $n^2$ messages.\n");
	expect(await driver.button(/^Line \d+/).textContent()).toContain("dollar signs");
	await driver.button("Check lesson").click();
	await page.getByText("The check passed").waitFor();
});

test("a teacher is warned before deleting a lesson's lab, and restores a deleted lab and lesson", async () => {
	const { page } = driver;
	const { library } = fixture;
	cpSync(join(labsFolder(), "front-door"), join(library, "labs", "mine"), { recursive: true });
	mkdirSync(join(library, "lessons", "ring"), { recursive: true });
	const [firstStep = ""] = lesson.replace("front-door", "mine").split("## Your turn");
	writeFileSync(join(library, "lessons", "ring", "lesson.md"), firstStep);
	await page.reload();
	await driver.button(/For teachers/).click();
	await driver.button("Write a lesson").click();
	await driver.button("Delete My ring").click();
	await page.getByText("Deleted lessons (1)").click();
	await driver.button("Restore My ring").click();
	await driver.button("Delete My ring").waitFor();
	expect(await driver.axe()).toEqual([]);

	await driver.button(/For teachers/).click();
	await driver.button(strings.startPage.toStart).click();
	await driver.button(/^Build a lab/).click();
	await driver.button(/^Delete /).click();
	await page.getByRole("dialog").getByText("The lesson “My ring” cannot be opened without this lab.").waitFor();
	await driver.button("Delete the lab").click();
	await page.getByText("No labs yet.").waitFor();
	await page.reload();
	await page.getByText("Deleted labs (1)").click();
	await driver.button(/^Restore /).click();
	await driver.button(/^Delete /).waitFor();
	expect(readdirSync(join(library, "labs"))).toEqual(["mine"]);
});
