/** Input that Quorate rejects gets a plain sentence, and is not lost. */
import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();

test("a note that is too long stays in its field", async () => {
	await openRun({ lab: "front-door", time: "100ms" });
	await driver.button("New note").click();
	const field = driver.page.getByRole("textbox", { name: "Add note" });
	await field.fill("x".repeat(20_000));
	await field.press("Enter");
	await driver.page.getByText("A note can have at most 16,384 characters, and this one has 20,000.").waitFor();
	expect(await field.inputValue()).toHaveLength(20_000);
});

test("the message about a cut-off progress file goes when a good file is opened", async () => {
	const bytes = readFileSync(new URL("../../fixtures/progress/format-4/repeated.progress.json", import.meta.url));
	await driver.button("Use one computer").waitFor();
	await driver.drop({ name: "cut.progress.json", bytes: bytes.subarray(0, 200) }, "main");
	const message = driver.page.getByText("“cut.progress.json” is incomplete or damaged.");
	await message.waitFor();
	await driver.drop({ name: "good.progress.json", bytes }, "main");
	await message.waitFor({ state: "detached" });
});
