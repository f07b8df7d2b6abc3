/** A student whose browser has lost their work continues with a hand-in, and a teacher looks at one. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { findClipped } from "../../support/browser/clipping.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver } = fixture;
const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-1", name);
const drop = (name: string): Promise<void> => driver.drop({ name, bytes: readFileSync(pathOf(name)) }, "main");
const writtenAnswer = "It times out.";

test("an empty browser restores a hand-in, asks for the assignment, and then shows the answers", async () => {
	const { page, chooseFile } = await fixture.open();
	await driver.button("Who is working?").click();
	await chooseFile(pathOf("right.quorate"), () => driver.button("Continue with a file…").click());
	await page.getByText("The answers of your hand-in are restored.").waitFor();
	await chooseFile(pathOf("kinds.assignment.json"), () => driver.button("Open the assignment file…").click());
	await page.locator(".hand-in-answers").getByText(writtenAnswer).waitFor();
	await page.locator(".assignment .shelf-row").click();
	await driver.button("Assignment").click();
	await page.locator(".hand-in-answers").getByText(writtenAnswer).waitFor();
});

test("a dropped hand-in shows its answers, and restores them only on request", async () => {
	const { page } = await fixture.open();
	await driver.button("Who is working?").waitFor();
	await drop("kinds.assignment.json");
	await driver.button("Begin").waitFor();
	await drop("right.quorate");
	await page.getByRole("dialog").getByText(writtenAnswer).waitFor();
	expect([...(await findClipped(page)), ...(await driver.axe())]).toEqual([]);
	await driver.button("Look at the run").click();
	await drop("kinds.assignment.json");
	await driver.button("Begin").waitFor();
	await drop("right.quorate");
	await driver.button(/^Continue as/).click();
	await page.locator(".hand-in").getByText(writtenAnswer).waitFor();
});

test("a dropped key opens the marking screen, where a dropped hand-in is marked", async () => {
	const { page } = await fixture.open();
	await driver.button("Who is working?").waitFor();
	await drop("kinds.key.json");
	await driver.button("Open files…").first().waitFor();
	await drop("right.quorate");
	await page.locator(".marking-sum").first().waitFor();
});
