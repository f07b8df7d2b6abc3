/** Pictures, formulas and links are displayed under the window's content security policy. */
import { cpSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { runCli } from "../../support/command-line.ts";
import { eventually } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const pathOf = (name: string): string =>
	join(import.meta.dirname, "../../fixtures/assignments/format-9-pictures", name);
const fixture = setUpWindow({
	prepare: ({ library }) => cpSync(pathOf("ring"), join(library, "lessons/ring"), { recursive: true }),
});
const { driver } = fixture;

async function expectPicture(description: string, width: number): Promise<void> {
	const picture = driver.page.getByAltText(description);
	await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth), eventually).toBe(width);
}

async function expectFirstStep(): Promise<void> {
	await expectPicture("Three nodes in a ring", 160);
	const overline = driver.page.locator("math [style*=border-top]");
	expect(await overline.evaluate((element) => getComputedStyle(element).borderTopStyle)).toBe("solid");
}

test("a lesson shows its pictures, formulas and links", async () => {
	await driver.openLesson("A ring");
	await expectFirstStep();
	const link = driver.page.getByRole("link", { name: "the paper" });
	expect(await link.getAttribute("href")).toBe("https://example.org/paper?a=1&b=2");
	expect(await driver.axe()).toEqual([]);
});

test("the teacher's page has them, and a new assignment names the picture that was not picked", async () => {
	const { page } = driver;
	await driver.button(/For teachers/).click();
	await page.getByRole("button", { name: /A ring$/ }).click();
	await expectFirstStep();
	await driver.button("Make an assignment").click();
	await page.getByLabel("Title").fill("Ring");
	await page.locator("[role=dialog] input[type=file]").setInputFiles(["ring/lesson.md", "ring/ring.svg"].map(pathOf));
	await page.getByText("lesson.md, ring.svg").waitFor();
	await page.getByLabel("Different runs").fill("2");
	await driver.button("Make the assignment").click();
	await page.getByText("no file keys.png").first().waitFor();
	expect(await page.getByText("no file ring.svg").count()).toBe(0);
});

test("the marking screen shows the picture of a model answer", async () => {
	const { page } = driver;
	const answers = join(fixture.folder, "answers.yaml");
	const out = join(fixture.folder, "in");
	writeFileSync(answers, "ring:\n  why: They are large.\n");
	await runCli([
		"assignment",
		"work",
		pathOf("ring.assignment.json"),
		"--name",
		"Ada",
		"--answers",
		answers,
		"--out",
		out,
	]);
	await driver.button(/For teachers/).click();
	await driver.button("Mark hand-ins").click();
	await page.getByLabel("Open the key…").last().setInputFiles(pathOf("ring.key.json"));
	await page
		.getByLabel("Open files…")
		.last()
		.setInputFiles(readdirSync(out).map((name) => join(out, name)));
	await expectPicture("The overlap", 900);
});
