/** General window behaviour: keyboard-only use, guides, reloading during a run, two windows, and dropped files. */
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, describe, expect, test } from "vitest";
import { readLab } from "../../src/main/run/lab-catalog.ts";
import { quorate } from "../support/command-line.ts";
import { targets } from "./targets.ts";
import { WindowDriver } from "./window-driver.ts";
import { holdWindow } from "./window-fixture.ts";

/** One target is enough: all show the same page. */
describe.each(targets.slice(0, 1))("on %s", (_title, target) => {
	const { whyNot } = target;
	const fixture = holdWindow({ target });
	const { hand } = fixture;

	beforeEach(async () => {
		if (whyNot !== null) return;
		if ((await hand.page.locator(".lab").count()) > 0) await hand.home();
		await hand.page.locator(".card").first().waitFor();
	});

	test.skipIf(whyNot)("a run is stepped, given faults, rewound and branched by keyboard", async () => {
		await hand.start("front-door", "Start paused");
		await hand.keyboard.press("m");
		await hand.rowIn("web-3", "up");
		await hand.button("web-3").focus();
		await hand.keyboard.press("x");
		await hand.keyboard.press("m");
		await hand.rowIn("web-3", "down");
		await hand.command("cut balancer web-1");
		await hand.keyboard.press("m");
		await hand.rowIn("balancer – web-1", "cut");
		await hand.keyboard.press("Home");
		await hand.page.getByText("Viewing the past").waitFor();
		await hand.rowIn("balancer – web-1", "up");
		await hand.keyboard.press("End");
		await hand.rowIn("balancer – web-1", "cut");
		await hand.keyboard.press("f");
		await hand.page.getByText("branch 1", { exact: true }).waitFor();
	});

	test.skipIf(whyNot)("nodes selected in the list are partitioned from the rest", async () => {
		await hand.start("front-door", "Start paused");
		await hand.keyboard.press("m");
		await hand.page.getByRole("checkbox", { name: "Select web-1 for partition" }).press(" ");
		await hand.page.getByRole("checkbox", { name: "Select web-2 for partition" }).press(" ");
		await hand.page.getByRole("button", { name: "Partition 2 nodes from the rest" }).first().press("Enter");
		await hand.page.getByText("partition {web-1 web-2} {crowd balancer web-3 web-4 web-5}").first().waitFor();
	});

	test.skipIf(whyNot)("an invalid command shows an inline error and has no effect", async () => {
		await hand.start("front-door", "Start paused");
		await hand.keyboard.press("/");
		await hand.page.getByRole("combobox", { name: "Command" }).waitFor();
		await hand.keyboard.type("crash web-99 ");
		await hand.keyboard.press("Enter");
		await hand.page.getByRole("status").filter({ hasText: "web-99" }).waitFor();
		await hand.keyboard.press("Escape");
		expect(await hand.row("web-1").count()).toBe(1);
	});

	test.skipIf(whyNot)("a lab without a guide offers its variants and its lessons", async () => {
		await hand.start("front-door", "Start paused");
		await hand.keyboard.press("g");
		const guide = hand.page.getByRole("region", { name: "Guide" });
		await guide.getByRole("button", { name: "No retries" }).click();
		const dialog = hand.page.getByRole("dialog");
		await dialog.getByText("Makes this check fail").waitFor();
		expect(await dialog.getByRole("combobox", { name: "Variant" }).inputValue()).toBe("no-retries");
		await hand.keyboard.press("Escape");
		expect(await hand.axe()).toEqual([]);
		await guide.getByRole("region", { name: "The load balancer" }).getByRole("button", { name: "Open lesson" }).click();
		await hand.page.getByRole("button", { name: "Work without a name" }).click();
		await hand.page.getByRole("heading", { name: "The load balancer" }).waitFor();
		await hand.page.getByRole("button", { name: "All lessons" }).click();
		await hand.toLabs();
	});

	test.skipIf(whyNot)("a custom lab's guide links to nodes and to run setups", async () => {
		const labFolder = join(fixture.folder, "own-lab");
		mkdirSync(labFolder);
		writeFileSync(join(labFolder, "lab.yaml"), readLab("front-door").text);
		writeFileSync(join(labFolder, "guide.md"), '# My servers\n\nLook at `web-3`.\n\n- `--at "9s crash web-4"`: one more\n');
		const path = join(fixture.folder, "guided.quorate");
		await quorate(["run", labFolder, "--save", path, "--speed", "max", "--until", "1s"]);
		await hand.drop({ name: "guided.quorate", bytes: readFileSync(path) }, "main");
		await hand.page.locator(".lab").waitFor();
		await hand.keyboard.press("g");
		const guide = hand.page.getByRole("region", { name: "Guide" });
		await guide.getByRole("button", { name: "web-3: show this node" }).click();
		await hand.page.getByRole("tab", { name: "Inspect", selected: true }).waitFor();
		await hand.page.locator(".panel[data-state=active]").getByText("web-3").first().waitFor();
		await hand.keyboard.press("g");
		expect(await hand.axe()).toEqual([]);
		await guide.getByRole("button", { name: '--at "9s crash web-4": set up this run' }).click();
		const dialog = hand.page.getByRole("dialog");
		expect(await dialog.getByRole("textbox", { name: "Additional commands" }).inputValue()).toBe("9s crash web-4");
		await hand.keyboard.press("Escape");
	});

	test.skipIf(whyNot)("? lists the keyboard shortcuts", async () => {
		await hand.keyboard.press("?");
		await hand.page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
		expect(await hand.page.locator(".keys kbd").count()).toBeGreaterThan(20);
		await hand.keyboard.press("Escape");
	});

	test.skipIf(whyNot)("a page reloaded during a run returns to the still running run", async () => {
		await hand.start("front-door", "Start");
		await hand.rowTakes("web-1", /^[1-9]/);
		await fixture.lab.reload();
		await hand.page.locator(".lab").waitFor();
		await hand.button("Pause").waitFor();
		await hand.rowTakes("web-1", /^[1-9]/);
		await hand.keyboard.press(" ");
		await hand.button("Play").waitFor();
	});

	test.skipIf(whyNot)("two windows on one run see each other's commands", async () => {
		await hand.start("front-door", "Start paused");
		await hand.keyboard.press("m");
		await hand.rowIn("web-2", "up");
		const other = new WindowDriver(await fixture.lab.another());
		await other.liveSession().locator(".session-open").click();
		await other.rowIn("web-2", "up");
		await other.command("crash web-2");
		await other.keyboard.press("m");
		await other.rowIn("web-2", "down");
		await hand.rowIn("web-2", "down");
		await hand.command("pause web-1");
		await hand.keyboard.press("m");
		await hand.rowIn("web-1", "paused");
		await other.rowIn("web-1", "paused");
		expect(other.troubles).toEqual([]);
		await other.page.close();
	});

	test.skipIf(whyNot)("a dropped session is imported and opened; any other file shows an error", async () => {
		const path = join(fixture.folder, "homework.quorate");
		await quorate(["run", "ping", "--save", path, "--speed", "max"]);
		await hand.drop({ name: "essay.quorate", bytes: new TextEncoder().encode("My holidays") }, "main");
		await hand.page.locator(".notice.fault").waitFor();
		await hand.page.locator(".notice.fault").getByRole("button", { name: "Dismiss" }).click();
		await hand.drop({ name: "homework.quorate", bytes: readFileSync(path) }, "main");
		await hand.page.locator(".lab").waitFor();
		await hand.home();
		await hand.page.locator(".session-name", { hasText: "homework" }).waitFor();
	});

	test.skipIf(whyNot)("the page had no errors and made no external requests", () => {
		expect(hand.troubles).toEqual([]);
		expect(fixture.lab.strayRequests).toEqual([]);
	});
});
