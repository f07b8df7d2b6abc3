/** The parts of Help that depend on the host: its files and the clipboard. The browser tests cover the rest. */
import { expect, test } from "vitest";
import { Computer } from "../support/desktop/computer.ts";

test("Help shows pictures, searches the manual, and copies code to the system's clipboard", async () => {
	const computer = await Computer.forTest();
	const app = await computer.start();
	const help = app.page.getByRole("complementary", { name: "Help" });
	await app.driver.button("Help").click();
	await help.getByRole("link", { name: "Your first experiment" }).first().click();
	const picture = help.getByRole("img").last();
	await picture.scrollIntoViewIfNeeded();
	await expect.poll(() => picture.evaluate((image: HTMLImageElement) => image.naturalWidth)).toBeGreaterThan(0);

	await help.getByRole("searchbox").click();
	await app.page.keyboard.type("rust\n");
	await help.getByRole("heading", { name: "Rust", exact: true }).waitFor();
	await help.getByRole("button", { name: "Copy code" }).first().press("Enter");
	const code = await help.locator("pre").first().textContent();
	await expect.poll(() => app.evaluate(({ clipboard }) => clipboard.readText())).toBe(code);
	expect(app.driver.pageErrors).toEqual([]);
});
