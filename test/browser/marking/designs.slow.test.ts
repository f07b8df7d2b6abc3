import { join } from "node:path";
import { expect, test } from "vitest";
import { teacherList } from "../e2e/teacher-list.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver } = setUpWindow();
const pathOf = (name: string): string => join(import.meta.dirname, "../../fixtures/assignments/format-8", name);

test("the teacher sees a design's drawing, cost and levels, and opens the run that broke it", async () => {
	const { page } = driver;
	await teacherList(driver).markWithKey(pathOf("canteen.key.json"));
	await page.getByLabel("Open files…").last().setInputFiles(pathOf("one-region.quorate"));
	await driver.button(/Ben Okoro, question 1: to mark/).click();
	const drawing = page.getByRole("img", { name: "Drawing of the design" });
	await drawing.evaluate((image: HTMLImageElement) => image.decode());
	const text = await page.locator(".marking").innerText();
	for (const shown of ["Passed 2 of 4 levels", "Cost: 2, within the budget of 2.", "name: web-2"])
		expect(text).toContain(shown);
	expect(text).not.toMatch(/program|\bcode\b|JavaScript|similar/i);
	expect(await driver.axe()).toEqual([]);
	await driver.button("Open the failing run").click();
	await page
		.getByText(/visits? failed/)
		.first()
		.waitFor();
});
