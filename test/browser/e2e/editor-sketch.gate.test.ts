/** A new user sketches a shop by mouse, breaks it in free play, and keeps what happened. */
import { expect, test } from "vitest";
import { CountingUser } from "./editor-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const { driver } = setUpWindow();

async function connect(user: CountingUser, ...cables: readonly (readonly [string, string])[]): Promise<void> {
	await user.click("Connect");
	for (const [from, to] of cables) await user.dragPart(from, to);
}

test("the visits of a sketched shop fail when its database crashes", async () => {
	const { page } = driver;
	const user = new CountingUser(driver);
	await user.openTemplate("Empty lab");
	expect(await user.editor.field("Id").count()).toBe(0);
	await user.drop("Client", [0.1, 0.5]);
	await user.drop("Balancer", [0.35, 0.5]);
	await user.drop("Server", [0.6, 0.25]);
	await user.drop("Server", [0.6, 0.75]);
	await user.drop("Database", [0.88, 0.5]);
	await connect(
		user,
		["crowd", "balancer"],
		["balancer", "web-1"],
		["balancer", "web-2"],
		["web-1", "db-1"],
		["web-2", "db-1"],
	);
	await page.getByText("No errors.").waitFor();
	expect(await user.editor.drawnWords()).not.toContain("?");
	await user.click("Run the lab");
	await page.getByText("Try this").first().waitFor();
	await page
		.getByText(/^[\d,]+ served$/)
		.first()
		.waitFor();
	const failures = page.getByText(/[1-9][\d,]* (visits? )?failed/);
	expect(await failures.count()).toBe(0);
	await user.act("crash db-1", () => driver.clickNodeMenu("db-1", "Crash"));
	await failures.first().waitFor();
	expect(user.actions.length).toBeLessThanOrEqual(15);

	await driver.chooseMenuItem("Menu", "This run", "Save as scenario");
	expect(await user.editor.field("Time and command").inputValue()).toMatch(/^\S+ crash db-1$/);
	await page.getByText("No errors.").waitFor();
	await user.click("Run the lab");
	await failures.first().waitFor();
	expect(await page.getByText("Try this").count()).toBe(0);
});

test("Connect says that a web server cannot use a Raft database, and the forms do not offer it", async () => {
	const { page } = driver;
	const user = new CountingUser(driver);
	const reason = /^web-1 and db-1 cannot work together/;
	await user.openTemplate("Empty lab");
	await user.drop("Client", [0.15, 0.5]);
	await user.drop("Server", [0.5, 0.5]);
	await user.drop("Raft database", [0.85, 0.5]);
	await connect(user, ["crowd", "web-1"], ["web-1", "db-1"]);
	await page.locator("#editor-advice").getByText(reason).waitFor();
	await page.getByRole("region", { name: "Settings" }).getByText(reason).waitFor();
	expect(await user.editor.drawnWords()).toEqual(expect.arrayContaining(["no requests", "?"]));
	expect(await driver.axe()).toEqual([]);

	await user.click("Select");
	await user.clickPart("web-1");
	await user.editor.field("Calls").click();
	expect(await page.getByRole("menu").innerText()).toBe("No node of this lab can answer.");
});
