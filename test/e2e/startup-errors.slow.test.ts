/** Window start-up with unusual browser languages, start-up failures, and logging of later errors. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();

/** Opens a page in a new context, with `script` running before the application. */
async function pageWithInitScript(script: string): Promise<Page> {
	const context = await fixture.browser.newContext({ storageState: await fixture.lab.page.context().storageState() });
	await context.addInitScript(script);
	return context.newPage();
}

test("the test browser reports a language that Intl rejects, like a system without a locale", async () => {
	expect(await fixture.lab.page.evaluate("Object.getPrototypeOf(navigator).__lookupGetter__('language').call(navigator)")).toBe("en-US@posix");
});

test.each(["", "de-DE"])("the window starts in a browser whose language is %j", async (language) => {
	const page = await pageWithInitScript(
		`Object.defineProperty(Navigator.prototype, "language", { configurable: true, get: () => ${JSON.stringify(language)} })`,
	);
	await page.goto(fixture.lab.page.url());
	await page.locator(".card").first().waitFor();
	await page.context().close();
});

test("a start-up failure fails the test immediately with the page's error", async () => {
	const page = await pageWithInitScript("document.getElementById = () => { throw new Error('broken by the test'); }");
	const loaded = page.goto(fixture.lab.page.url()).then(() => page.locator(".card").first().waitFor({ timeout: 0 }));
	await expect(loaded).rejects.toThrow(/The window cannot start: Error: broken by the test\n +at /);
	await page.context().close();
});

test("an unexpected window error is logged, and the notice names the log file", async () => {
	const page = await pageWithInitScript("");
	await page.goto(fixture.lab.page.url());
	await page.locator(".card").first().waitFor();
	const log = join(fixture.library, "quorate-errors.log");
	await page.evaluate("void setTimeout(() => { throw new TypeError('thrown by the test'); })");
	await page.locator(".notice", { hasText: "Internal error in the window" }).getByText(log).waitFor();
	expect(readFileSync(log, "utf8")).toMatch(/in the window: TypeError: thrown by the test\n.*at /);

	const breakForms =
		"const make = document.createElement; document.createElement = function (tag, ...more) { if (tag === 'input') throw new Error('not drawn'); return make.call(this, tag, ...more); }";
	await page.evaluate(`{ ${breakForms} }`);
	await page.locator(".card .button.go").click();
	await page.getByRole("alert").getByText(log).waitFor();
	await page.getByRole("button", { name: "Reload" }).click();
	await page.locator(".card").first().waitFor();
	expect(readFileSync(log, "utf8")).toContain("in the window: Error: not drawn");
	await page.context().close();
});
