/** Ending, continuing and listing runs; dropped files; rejected commands; undo; and actions on groups of nodes. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { holdWindow } from "../e2e/window-fixture.ts";

const fixture = holdWindow({ anew: "folder" });
const { hand } = fixture;

test("a run is ended by a shortcut and continues from where it ended", async () => {
	await hand.start("front-door", "Start paused");
	await hand.command("crash web-3");
	await hand.rowIn("web-3", "down");
	await hand.endRun();
	await hand.page.getByText(/^Run ended\. It is saved in/).waitFor();
	expect(await hand.axe()).toEqual([]);
	await hand.button("Continue").click();
	await hand.page.getByText("The run continues.").waitFor();
	await hand.page.getByText("Paused", { exact: true }).waitFor();
	await hand.rowIn("web-3", "down");
});

test("the start page lists a live run, reopens it and ends it, keeping its session", async () => {
	await hand.start("front-door", "Start paused");
	await hand.home();
	const running = hand.page.getByRole("region", { name: "Running" });
	await running.getByText("paused", { exact: true }).waitFor();
	expect(await hand.axe()).toEqual([]);
	await running.getByRole("button", { name: /^Show run of front-door/ }).click();
	await hand.page.locator(".lab").waitFor();
	await hand.home();
	await running.getByRole("button", { name: /^End run of front-door.*Its session is kept/ }).click();
	await running.waitFor({ state: "detached" });
	await hand.page.locator(".session", { hasText: "front-door" }).getByText("not finished").waitFor();
});

test("a session dropped on the run screen opens, and other files show an error", async () => {
	await hand.start("front-door", "Start paused");
	await hand.endRun();
	const name = readdirSync(fixture.library).find((file) => file.endsWith(".quorate")) ?? "";
	await hand.home();
	await hand.start("one-box-or-many", "Start paused");
	await hand.drop({ name: "shopping list.txt", bytes: new TextEncoder().encode("milk") }, ".stage");
	await hand.page.getByText("“shopping list.txt” is not a Quorate session file.").waitFor();
	await hand.drop({ name: "torn.quorate", bytes: new TextEncoder().encode("milk") }, ".stage");
	await hand.page.locator(".notice.fault").waitFor();
	await hand.drop({ name: "given.quorate", bytes: readFileSync(join(fixture.library, name)) }, ".stage");
	await hand.page.getByRole("heading", { name: "Load balancing", level: 1 }).waitFor();
});

test("a rejected command is reported where it was issued: at the menu or in the palette", async () => {
	const failDrive = async (): Promise<void> => {
		await hand.row("web-1").getByRole("button", { name: "Actions for web-1" }).click();
		await hand.page.getByRole("menuitem", { name: "Disk" }).press("ArrowRight");
		await hand.page.getByRole("menuitem", { name: "Fail drive permanently" }).press("Enter");
	};
	await hand.start("front-door", "Start paused");
	await hand.command("crash web-3");
	await hand.rowIn("web-3", "down");
	await hand.keyboard.press("/");
	await hand.page.getByRole("combobox", { name: "Command" }).fill("crash web-3");
	await hand.keyboard.press("Enter");
	await hand.page.getByText("“crash web-3” had no effect: web-3 is already down.").waitFor();
	expect(await hand.page.getByRole("dialog", { name: "Command" }).count()).toBe(1);
	await hand.keyboard.press("Escape");
	await failDrive();
	await hand.page.getByText("fail drive web-1 0", { exact: true }).waitFor();
	await failDrive();
	const notice = hand.page.locator(".said-here .notice");
	await notice.getByText(/^“fail drive web-1 0” had no effect: /).waitFor();
	const [box, row] = [await notice.boundingBox(), await hand.row("web-1").boundingBox()];
	expect(Math.abs((box?.y ?? 0) - ((row?.y ?? 0) + (row?.height ?? 0)))).toBeLessThan(60);
});

test("undo reverts only the last command, even among commands at the same time", async () => {
	await hand.start("front-door", "Start paused");
	await hand.keyboard.press("m");
	await hand.command("crash web-3");
	await hand.command("pause web-2");
	await hand.rowIn("web-2", "paused");
	await hand.keyboard.press("u");
	await hand.page.getByText("branch 1", { exact: true }).waitFor();
	await hand.rowIn("web-2", "up");
	await hand.rowIn("web-3", "down");
	await hand.keyboard.press("u");
	await hand.page.getByText("branch 2", { exact: true }).waitFor();
	await hand.rowIn("web-3", "up");
});

test("the list offers actions for a region and for all nodes", async () => {
	await hand.start("movie-night", "Start paused");
	await hand.keyboard.press("m");
	await hand.keyboard.press("n");
	await hand
		.button(/^Actions for region /)
		.first()
		.click();
	await hand.page.getByRole("menuitem", { name: "Pause", exact: true }).click();
	await hand.page.locator("tr .state", { hasText: "paused" }).first().waitFor();
	await hand.button("Actions for all nodes").click();
	await hand.page.getByRole("menuitem", { name: "Resume", exact: true }).click();
	await hand.page.locator("tr .state", { hasText: "paused" }).first().waitFor({ state: "detached" });
});
