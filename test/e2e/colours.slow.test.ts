/** Runs axe on every view, panel and dialog, in the light and dark themes. */
import type { Locator } from "playwright-core";
import { describe, expect, test } from "vitest";
import { targets } from "./targets.ts";
import { holdWindow } from "./window-fixture.ts";

/** One target is enough: all show the same page. */
describe.each(targets.slice(0, 1))("on %s", (_title, target) => {
	const { whyNot } = target;
	const { hand } = holdWindow({ target });
	/** All rules in the light theme; only the colour rules in the dark theme. */
	const expectAccessible = async (label: string): Promise<void> => {
		expect(await hand.axe(), `${label}, light`).toEqual([]);
		await hand.page.emulateMedia({ colorScheme: "dark" });
		expect(await hand.axe(["color-contrast", "link-in-text-block"]), `${label}, dark`).toEqual([]);
		await hand.page.emulateMedia({ colorScheme: "light" });
	};

	/** Expects no animation under reduced motion, and some without it. */
	const expectReducedMotion = async (label: string): Promise<void> => {
		expect(await hand.moving(), label).toEqual([]);
		await hand.page.emulateMedia({ reducedMotion: "no-preference" });
		expect((await hand.moving()).length, label).toBeGreaterThan(0);
		await hand.page.emulateMedia({ reducedMotion: "reduce" });
	};

	const checkEach = async (items: Locator): Promise<void> => {
		const count = await items.count();
		expect(count).toBeGreaterThan(3);
		for (let index = 0; index < count; index++) {
			await items.nth(index).click();
			await expectAccessible((await items.nth(index).textContent()) ?? "");
		}
	};

	test.skipIf(whyNot)("the start page and the lab dialog pass axe", async () => {
		await hand.page.locator(".card").first().waitFor();
		await expectAccessible("start");
		await expectReducedMotion("start");
		await hand.choose("front-door");
		await hand.page.getByLabel("Visitors per second (mean)").waitFor();
		await expectAccessible("new run");
		await hand.page.getByRole("button", { name: "Start paused" }).click();
		await hand.page.locator(".lab").waitFor();
	});

	test.skipIf(whyNot)("every view passes axe", async () => {
		await hand.command("crash web-3");
		await hand.keyboard.press("m");
		await hand.rowIn("web-3", "down");
		await checkEach(hand.page.locator("button.tool[aria-pressed]"));
		await expectReducedMotion("views");
	});

	test.skipIf(whyNot)("every side panel passes axe when it has content", async () => {
		await hand.page.getByRole("tab", { name: "Nodes", exact: true }).click();
		await hand.row("web-1").getByRole("button", { name: "web-1", exact: true }).click();
		await checkEach(hand.page.getByLabel("Panels", { exact: true }).getByRole("tab"));
	});

	test.skipIf(whyNot)("every dialog and menu passes axe", async () => {
		await hand.keyboard.press("/");
		await hand.page.getByRole("combobox", { name: "Command" }).waitFor();
		await hand.keyboard.type("c");
		await expectAccessible("palette");
		await hand.keyboard.press("Escape");
		await hand.page.getByRole("dialog").waitFor({ state: "detached" });
		await hand.page.getByRole("button", { name: "Export…" }).click();
		await hand.page.getByRole("dialog").waitFor();
		await expectAccessible("export");
		await expectReducedMotion("export");
		await hand.keyboard.press("Escape");
		await hand.page.getByRole("button", { name: "Run until…" }).click();
		await expectAccessible("run-until menu");
		await hand.page.getByRole("menuitem").first().click();
		await hand.page.getByRole("dialog", { name: "Run until…" }).waitFor();
		await expectAccessible("run until");
		await hand.keyboard.press("Escape");
		await hand.page.getByRole("tab", { name: "Nodes", exact: true }).click();
		await hand.page.getByRole("button", { name: "Actions for web-2" }).click();
		await hand.page.getByRole("menu").waitFor();
		await expectAccessible("menu of a node");
		await hand.keyboard.press("Escape");
		await hand.page.getByRole("menu").waitFor({ state: "detached" });
		await hand.keyboard.press("?");
		await hand.page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
		await expectAccessible("keys");
		await hand.keyboard.press("Escape");
	});

	test.skipIf(whyNot)("the session list, its menu and the rename dialog pass axe", async () => {
		await hand.home();
		await hand.page.locator(".session").first().waitFor();
		await hand.page
			.locator(".session")
			.getByRole("button", { name: /^Actions for/ })
			.click();
		await expectAccessible("sessions and menu");
		await hand.page.getByRole("menuitem", { name: "Rename…" }).click();
		await hand.page.getByRole("dialog", { name: "Rename" }).waitFor();
		await expectAccessible("rename");
		expect(hand.troubles).toEqual([]);
	});
});
