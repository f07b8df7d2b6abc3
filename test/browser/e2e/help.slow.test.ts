/** Help in the browser. The fixture fails on any request to another host. */
import { describe, expect, test } from "vitest";
import { setUpSuiteWindow } from "./suite-window-fixture.ts";

describe("Help", () => {
	const { driver } = setUpSuiteWindow();
	const help = () => driver.page.getByRole("complementary", { name: "Help" });
	const heading = (name: string) => help().getByRole("heading", { name, exact: true });
	const scrollTop = () =>
		help()
			.getByRole("region")
			.evaluate((element) => element.scrollTop);
	const waitForFocus = () => help().locator(":focus").waitFor();

	test("opens on demand, searches, follows links, goes back and keeps its place", async () => {
		const { page, keyboard } = driver;
		await driver.button("Help").waitFor();
		const loaded = await page.evaluate(() => performance.getEntriesByType("resource").map(({ name }) => name));
		expect(loaded.filter((name) => /HelpPanel|docs\//.test(name))).toEqual([]);
		await driver.button("Help").click();
		await heading("The Quorate manual").waitFor();
		expect(await driver.axe()).toEqual([]);

		await help().getByRole("searchbox").fill("quorum");
		const result = help()
			.getByRole("button", { name: /^Glossary/ })
			.first();
		expect(await result.innerText()).toMatch(/\nquorum · /);
		expect(await driver.axe()).toEqual([]);
		await result.click();
		const found = await help().locator(".is-found", { hasText: "quorum" }).boundingBox();
		expect(found?.y).toBeGreaterThan(0);
		expect(found?.y).toBeLessThan(page.viewportSize()?.height ?? 0);
		await help().getByRole("button", { name: "Back", exact: true }).click();
		await result.waitFor();
		await help().getByRole("button", { name: "Back", exact: true }).click();

		await help().getByRole("link", { name: "Your first experiment" }).first().click();
		for (const colorScheme of ["dark", "light"] as const) {
			await page.emulateMedia({ colorScheme });
			const picture = help().getByRole("img").last();
			await picture.scrollIntoViewIfNeeded();
			const source = await picture.evaluate((image: HTMLImageElement) => image.decode().then(() => image.src));
			expect(source).toContain(`-${colorScheme}.png`);
			expect(await driver.axe()).toEqual([]);
		}
		const place = await scrollTop();
		expect(place).toBeGreaterThan(0);
		await keyboard.press("Escape");
		await help().waitFor({ state: "detached" });
		await driver.button("Help").and(page.locator(":focus")).waitFor();

		await driver.start("front-door", "Start paused");
		await keyboard.press("F1");
		await heading("Your first experiment").waitFor();
		expect(await scrollTop()).toBe(place);
		await driver.button("About this screen").click();
		await heading("The run screen").waitFor();
		// Keys in Help are not shortcuts of the run.
		await keyboard.press("/");
		await keyboard.press("F1");
		expect(await page.getByRole("dialog").count()).toBe(0);
		await keyboard.press("/");
		await page.getByRole("combobox", { name: "Command" }).waitFor();
	});

	test("survives a reload with its place, and stays closed once closed", async () => {
		await driver.button("Help").click();
		await help().getByRole("link", { name: "The window" }).first().click();
		await heading("The workbench").scrollIntoViewIfNeeded();
		await driver.waitForFrames(2);
		const place = await scrollTop();
		await driver.page.reload();
		await heading("The workbench").waitFor();
		expect(await scrollTop()).toBe(place);
		await driver.button("Close Help").click();
		await help().waitFor({ state: "detached" });
		await driver.page.reload();
		await driver.button(/^For teachers/).waitFor();
		expect(await help().count()).toBe(0);
	});

	test("leaves the start page's links in view", async () => {
		await driver.button("Help").click();
		await heading("The Quorate manual").waitFor();
		for (const name of [/^Open a file/, /^Explore all labs/, /^Build a lab/, /^For teachers/]) {
			const bottom = await driver
				.button(name)
				.evaluate((button) => button.getBoundingClientRect().bottom / innerHeight);
			expect(bottom, String(name)).toBeLessThan(1);
		}
	});

	test("copies code, and keeps websites out of the window", async () => {
		const { page, keyboard } = driver;
		await driver.button("Help").click();
		await help().getByRole("link", { name: "Test a Go program" }).click();
		const external = help().locator("a[href^='https:']").first();
		expect(await external.getAttribute("target")).toBe("_blank");
		await page.evaluate("void (navigator.clipboard.writeText = async (text) => (window.copied = text))");
		await help().getByRole("button", { name: "Copy code" }).first().focus();
		await keyboard.press("Enter");
		await help().getByText("Copied.").waitFor();
		expect(await page.evaluate("window.copied")).toBe(await help().locator("pre").first().textContent());
	});

	test("works beside a half-filled form, which stays as it was", async () => {
		const { page, keyboard } = driver;
		await driver.selectLab("front-door");
		const field = page.getByRole("textbox", { name: "Visitors per second (mean)" });
		await field.fill("12");
		await keyboard.press("F1");
		await waitForFocus();
		await heading("Built-in labs").waitFor();
		await field.click();
		await help().getByRole("searchbox").click();
		await keyboard.type("rust\n");
		await heading("Rust").waitFor();
		await keyboard.press("Escape");
		await field.and(page.locator(":focus")).waitFor();
		await keyboard.press("End");
		await keyboard.type("3");
		expect(await field.inputValue()).toBe("123");
	});
});
