/** Keyboard completion in the command palette. */
import { expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { holdWindow } from "../e2e/window-fixture.ts";

const { hand } = holdWindow();

test("Tab completes a command, arrows select a suggestion, and Enter submits it", async () => {
	await hand.start("front-door", "Start paused");
	await hand.keyboard.press("m");
	await hand.rowIn("web-1", "up");
	await hand.keyboard.press("/");
	const field = hand.page.getByRole("combobox", { name: "Command" });
	await hand.keyboard.type("cra");
	await hand.keyboard.press("Tab");
	expect(await field.inputValue()).toBe("crash ");
	await hand.keyboard.type("web-");
	const options = hand.page.getByRole("listbox", { name: "Command" }).getByRole("option");
	const servers = ["web-*", "web-1", "web-2", "web-3", "web-4", "web-5"].map((name) => `crash ${name}`);
	expect(await field.inputValue()).toBe("crash web-");
	await expect.poll(() => options.allTextContents(), eventually).toEqual(servers);
	for (let presses = 0; presses < 2; presses++) await hand.keyboard.press("ArrowDown");
	await hand.keyboard.press("Enter");
	expect(await field.inputValue()).toBe("crash web-2 ");
	await hand.keyboard.press("Enter");
	await field.waitFor({ state: "detached" });
	await hand.rowIn("web-2", "down");
});
