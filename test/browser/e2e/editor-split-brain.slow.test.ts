/** A new user builds a pair that suffers a split brain, and cures it, without the text and without typing. */
import { expect, test } from "vitest";
import { CountingUser } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();

/** Runs the lab to its end. @returns the text of the screen */
async function runToEnd(user: CountingUser): Promise<string> {
	await user.editor.waitForNoErrors();
	await user.click("Run the lab");
	await driver.skipToEnd();
	await driver.page
		.getByText(/^\d checks? (passed|failed)$/)
		.first()
		.waitFor();
	await driver.showView("Turning points");
	return driver.pageText();
}

test("a split brain is caused and cured in at most 25 actions", async () => {
	const user = new CountingUser(driver);
	await user.openTemplate("Empty lab");
	await user.click("Failover pair with witness");
	await user.clickPart("witness");
	await user.act("press Delete", () => driver.keyboard.press("Delete"));
	await user.click("Add fault");
	await user.click(driver.page.getByRole("menuitem", { name: /^Cut link/ }));
	await user.clickPart("Link from server-1 to server-2");
	expect(await runToEnd(user)).toContain("2 checks failed");
	await driver.page
		.getByText(/split brain: server-1 and server-2 both considered themselves active/i)
		.first()
		.waitFor();

	await user.click("Editor");
	await user.clickPart("server-1");
	await user.click("Add witness");
	await user.editor.part("Link from server-2 to witness").waitFor();
	const cured = await runToEnd(user);
	expect(cured).toContain("3 checks passed");
	expect(cured).not.toMatch(/split brain/i);
	expect(user.actions.length).toBeLessThanOrEqual(25);
});
