/** Window start-up with unusual browser languages, start-up failures, and logging of later errors. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Page } from "playwright-core";
import { expect, test } from "vitest";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();

/** Opens a page in a new context, with `script` running before the application. */
async function openPageWithInitScript(script: string): Promise<Page> {
	const context = await fixture.browser.newContext({ storageState: await fixture.lab.page.context().storageState() });
	await context.addInitScript(script);
	return context.newPage();
}

test("the test browser reports a language tag that Intl rejects, as a system without a locale does", async () => {
	expect(
		await fixture.lab.page.evaluate("Object.getPrototypeOf(navigator).__lookupGetter__('language').call(navigator)"),
	).toBe("en-US@posix");
});

test.each(["", "de-DE"])("the window starts in a browser whose language is %j", async (language) => {
	const page = await openPageWithInitScript(
		`Object.defineProperty(Navigator.prototype, "language", { configurable: true, get: () => ${JSON.stringify(language)} })`,
	);
	await page.goto(fixture.lab.page.url());
	await page.locator(".card").first().waitFor();
	await page.context().close();
});

test("a start-up failure in the page makes the waiting test fail immediately with the page's error", async () => {
	const page = await openPageWithInitScript(
		"document.getElementById = () => { throw new Error('broken by the test'); }",
	);
	const startup = page.goto(fixture.lab.page.url()).then(() => page.locator(".card").first().waitFor({ timeout: 0 }));
	await expect(startup).rejects.toThrow(/The window cannot start: Error: broken by the test\n +at /);
	await page.context().close();
});

test("an unexpected window error is logged, and the notice names the log file", async () => {
	const page = await openPageWithInitScript("");
	await page.goto(fixture.lab.page.url());
	await page.locator(".card").first().waitFor();
	const logPath = join(fixture.library, "quorate-errors.log");
	await page.evaluate("void setTimeout(() => { throw new TypeError('thrown by the test'); })");
	await page.locator(".notice", { hasText: "Internal error in the window" }).getByText(logPath).waitFor();
	expect(readFileSync(logPath, "utf8")).toMatch(/in the window: TypeError: thrown by the test\n.*at /);

	const breakInputsScript =
		"const make = document.createElement; document.createElement = function (tag, ...more) { if (tag === 'input') throw new Error('not drawn'); return make.call(this, tag, ...more); }";
	await page.evaluate(`{ ${breakInputsScript} }`);
	await page.locator(".card .button.go").click();
	await page.getByRole("alert").getByText(logPath).waitFor();
	await page.getByRole("button", { name: "Reload" }).click();
	await page.locator(".card").first().waitFor();
	expect(readFileSync(logPath, "utf8")).toContain("in the window: Error: not drawn");
	await page.context().close();
});
