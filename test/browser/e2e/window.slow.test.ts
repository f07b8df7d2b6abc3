/** General window behaviour: keyboard-only use, guides, reloading during a run, two windows, and dropped files. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, test } from "vitest";
import { readLab } from "../../../src/main/catalog/lab-catalog.ts";
import { quorate } from "../../support/hosts/cli-process.ts";
import { WindowDriver } from "./window-driver.ts";
import { setUpWindow } from "./window-fixture.ts";

const fixture = setUpWindow();
const { driver, openRun } = fixture;

beforeEach(async () => {
	await driver.page.locator(".card").first().waitFor();
});

test("a user steps a run, injects faults, rewinds and creates a branch, all by keyboard", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
	await driver.keyboard.press("n");
	await driver.page.locator(".row-name:focus").waitFor();
	await driver.waitForRowState("web-3", "up");
	await driver.button("web-3").focus();
	await driver.keyboard.press("x");
	await driver.keyboard.press("m");
	await driver.waitForRowState("web-3", "down");
	await driver.command("cut balancer web-1");
	await driver.keyboard.press("m");
	await driver.waitForRowState("balancer – web-1", "cut");
	await driver.keyboard.press("Home");
	await driver.page.getByText("Viewing the past").waitFor();
	await driver.waitForRowState("balancer – web-1", "up");
	await driver.keyboard.press("End");
	await driver.waitForRowState("balancer – web-1", "cut");
	await driver.keyboard.press("f");
	await driver.page.getByText("branch 1", { exact: true }).waitFor();
});

test("nodes selected in the list are partitioned from the rest", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
	await driver.showNodes();
	await driver.page.getByRole("checkbox", { name: "Select web-1 for partition" }).press(" ");
	await driver.page.getByRole("checkbox", { name: "Select web-2 for partition" }).press(" ");
	await driver.page.getByRole("button", { name: "Partition 2 nodes from the rest" }).first().press("Enter");
	await driver.page.getByText("Partition: web-1 and web-2 cannot reach 5 other nodes").first().waitFor();
});

test("an invalid command shows an inline error and has no effect", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("/");
	await driver.page.getByRole("combobox", { name: "Command" }).waitFor();
	await driver.keyboard.type("crash web-99 ");
	await driver.keyboard.press("Enter");
	await driver.page.getByRole("status").filter({ hasText: "web-99" }).waitFor();
	await driver.keyboard.press("Escape");
	await driver.showNodes();
	expect(await driver.row("web-1").count()).toBe(1);
});

test("the guide panel of a lab without a guide offers the lab's variants and lessons", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("g");
	const guide = driver.page.getByRole("region", { name: "Guide" });
	await guide.getByRole("button", { name: "No retries" }).click();
	const dialog = driver.page.getByRole("dialog");
	await dialog.getByText(/Makes the check “.+” fail/).waitFor();
	expect(await dialog.getByRole("combobox", { name: "Variant" }).inputValue()).toBe("no-retries");
	await driver.keyboard.press("Escape");
	expect(await driver.axe()).toEqual([]);
	await guide.getByRole("region", { name: "The load balancer" }).getByRole("button", { name: "Open lesson" }).click();
	await driver.page.getByRole("button", { name: "Work without a name" }).click();
	await driver.page.getByRole("heading", { name: "The load balancer" }).waitFor();
	await driver.page.getByRole("button", { name: "All lessons" }).click();
	await driver.toLabs();
});

test("links in a custom lab's guide inspect a node and prefill the new-run dialog", async () => {
	const labFolder = join(fixture.folder, "own-lab");
	mkdirSync(labFolder);
	writeFileSync(join(labFolder, "lab.yaml"), readLab("front-door").text);
	writeFileSync(
		join(labFolder, "guide.md"),
		'# My servers\n\nLook at `web-3`.\n\n- `--at "9s crash web-4"`: one more\n',
	);
	const path = join(fixture.folder, "guided.quorate");
	await quorate(["run", labFolder, "--save", path, "--speed", "max", "--until", "1s"]);
	await driver.drop({ name: "guided.quorate", bytes: readFileSync(path) }, "main");
	await driver.page.locator(".lab").waitFor();
	await driver.keyboard.press("g");
	const guide = driver.page.getByRole("region", { name: "Guide" });
	await guide.getByRole("button", { name: "web-3: show this node" }).click();
	await driver.page.getByRole("complementary", { name: "Inspect" }).waitFor();
	await driver.page.locator(".side .panel").getByText("web-3").first().waitFor();
	await driver.keyboard.press("g");
	expect(await driver.axe()).toEqual([]);
	await guide.getByRole("button", { name: '--at "9s crash web-4": set up this run' }).click();
	const dialog = driver.page.getByRole("dialog");
	expect(await dialog.getByRole("textbox", { name: "Additional commands" }).inputValue()).toBe("9s crash web-4");
	await driver.keyboard.press("Escape");
});

test("pressing ? opens the list of keyboard shortcuts", async () => {
	await driver.keyboard.press("?");
	await driver.page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
	expect(await driver.page.locator(".keys kbd").count()).toBeGreaterThan(20);
	await driver.keyboard.press("Escape");
});

test("reloading the page during a run returns to that run, which keeps playing", async () => {
	await openRun({ lab: "front-door", time: "1s" });
	await driver.playSlowly();
	await driver.waitForRowRate("web-1", /^[1-9]/);
	await fixture.lab.reload();
	await driver.page.locator(".lab").waitFor();
	await driver.button("Pause").waitFor();
	await driver.waitForRowRate("web-1", /^[1-9]/);
	await driver.keyboard.press(" ");
	await driver.button("Play").waitFor();
});

test("two windows that show the same run see each other's commands", async () => {
	await openRun({ lab: "front-door" });
	await driver.keyboard.press("m");
	await driver.waitForRowState("web-2", "up");
	const otherDriver = new WindowDriver(await fixture.lab.openAnother());
	await otherDriver.liveSession().locator(".session-open").click();
	await otherDriver.waitForRowState("web-2", "up");
	await otherDriver.command("crash web-2");
	await otherDriver.keyboard.press("m");
	await otherDriver.waitForRowState("web-2", "down");
	await driver.waitForRowState("web-2", "down");
	await driver.command("pause web-1");
	await driver.keyboard.press("m");
	await driver.waitForRowState("web-1", "paused");
	await otherDriver.waitForRowState("web-1", "paused");
	expect(otherDriver.pageErrors).toEqual([]);
	await otherDriver.page.close();
});

test("a dropped session is imported and opened; any other file shows an error", async () => {
	const path = join(fixture.folder, "homework.quorate");
	await quorate(["run", "ping", "--save", path, "--speed", "max"]);
	await driver.drop({ name: "essay.quorate", bytes: new TextEncoder().encode("My holidays") }, "main");
	await driver.page.locator(".notice.fault").waitFor();
	await driver.page.locator(".notice.fault").getByRole("button", { name: "Dismiss" }).click();
	await driver.drop({ name: "homework.quorate", bytes: readFileSync(path) }, "main");
	await driver.page.locator(".lab").waitFor();
	await driver.home();
	await driver.page.locator(".session-name", { hasText: "homework" }).waitFor();
});
