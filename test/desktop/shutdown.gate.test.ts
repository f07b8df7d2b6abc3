/** However the application ends, it closes its recordings first. It asks about unsaved work where it can. */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator } from "playwright-core";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { required } from "../../src/shared/errors.ts";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp } from "../support/desktop/desktop-app.ts";
import { runCli } from "../support/hosts/command-line.ts";

/** Copied from src/main/desktop/quit-handlers.ts, which only Electron can load. */
const quitFlag = "--end-quorate";

let computer: Computer;
let app: DesktopApp;

beforeEach(async () => {
	computer = await Computer.create();
	app = await computer.start();
	// A paused run keeps its recording open too, and needs no animation.
	await app.driver.start("ping", "Start paused");
	await app.driver.keyboard.press("m");
	await app.driver.waitForOtherTime("00:00.000000");
});
afterEach(() => computer.dispose());

/** Expects the exit code, and an intact session file with no journal or lock files. */
async function expectCleanExit(exitCode = 0): Promise<void> {
	expect(await app.ended).toBe(exitCode);
	const files = readdirSync(computer.library);
	expect(files.filter((name) => name.includes(".quorate-"))).toEqual([]);
	const session = files.find((name) => name.endsWith(".quorate"));
	const { code, out } = await runCli(["info", join(computer.library, required(session, "the session")), "--json"]);
	expect([code, JSON.parse(out).damage ?? []]).toEqual([0, []]);
}

test("closing the last window while a run plays closes recordings and exits", async () => {
	await app.driver.playSlowly();
	await app.closeWindow();
	await expectCleanExit();
});

test("SIGTERM closes recordings and exits", async () => {
	app.child.kill("SIGTERM");
	await expectCleanExit();
});

test("repeated quit requests exit once, after recordings are closed", async () => {
	for (const signal of ["SIGINT", "SIGINT", "SIGHUP", "SIGTERM"] as const) app.child.kill(signal);
	await expectCleanExit();
});

test("a quit request from a second instance, as the Windows launcher sends it, closes recordings and exits", async () => {
	expect(await computer.spawn({ args: [quitFlag] }).ended).toBe(0);
	await expectCleanExit();
});

test("an OS shutdown is delayed until recordings are closed", async () => {
	const isDelayed = await app.evaluate(({ powerMonitor }) => {
		const event = new Event("shutdown", { cancelable: true });
		powerMonitor.emit("shutdown", event);
		return event.defaultPrevented;
	});
	expect(isDelayed).toBe(true);
	await expectCleanExit();
});

describe("with unsaved work", () => {
	const noteField = (): Locator => app.page.getByRole("textbox", { name: "Add note" });
	const reload = (): Promise<void> =>
		app.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.webContents.reload());
	const isOnDisk = (text: string): boolean =>
		readdirSync(join(computer.profile, "Local Storage"), { recursive: true, withFileTypes: true }).some(
			(entry) => entry.isFile() && readFileSync(join(entry.parentPath, entry.name)).includes(text),
		);

	beforeEach(async () => {
		await app.driver.keyboard.press("o");
		await noteField().fill("Half a thought");
	});

	test("Cancel keeps the work and the application through a close, a reload and a quit", async () => {
		const attempts = [() => app.closeWindow(), reload, () => app.requestQuit(), () => app.requestQuit()];
		for (const [index, attempt] of attempts.entries()) {
			await app.answerMessage("Cancel");
			await attempt();
			await expect.poll(() => app.dialogs.length).toBe(index + 1);
			expect(await noteField().inputValue()).toBe("Half a thought");
		}

		await app.driver.button(/^Add note/).click();
		await app.page.locator(".pinned-note", { hasText: "Half a thought" }).waitFor();
		await expect.poll(() => noteField().inputValue()).toBe("");
		await app.closeWindow();
		await expectCleanExit();
		expect(app.dialogs).toHaveLength(attempts.length);
	});

	test("Discard lets a reload and a quit go ahead", async () => {
		await app.answerMessage("Discard");
		await Promise.all([app.page.waitForEvent("load"), reload()]);
		await app.page.locator(".lab").waitFor();
		await app.driver.keyboard.press("o");
		expect(await noteField().inputValue()).toBe("");
		await noteField().fill("Another thought");
		await app.answerMessage("Discard");
		expect(await app.quit()).toBe(0);
		expect(app.dialogs).toHaveLength(2);
	});

	test.for(["closeWindow", "requestQuit"] as const)("what %s discards is gone after a restart", async (leave) => {
		await expect.poll(() => isOnDisk("Half a thought"), { timeout: 30_000 }).toBe(true);
		await app.answerMessage("Discard");
		await app[leave]();
		await expectCleanExit();

		app = await computer.start();
		await app.driver.openSession();
		await app.driver.showPanel("Notes");
		expect(await noteField().inputValue()).toBe("");
	});

	test("every change to an unfinished note reaches the disk, and the note returns after a kill", async () => {
		// With Chromium's default rate limit, these writes would wait about a minute each.
		for (const text of ["One thought", "Two thoughts", "Three thoughts", "Four thoughts"]) {
			await noteField().fill(text);
			await expect.poll(() => isOnDisk(text), { timeout: 30_000 }).toBe(true);
		}
		await app.dispose();

		app = await computer.start();
		await app.driver.openSession();
		await app.driver.showPanel("Notes");
		expect(await noteField().inputValue()).toBe("Four thoughts");
	});

	test("an uncaught error closes recordings without asking, and names a log with the stack trace", async () => {
		await app.evaluate(() => {
			setImmediate(() => {
				throw new Error("a fault that nobody caught");
			});
		});
		await expectCleanExit(70);
		expect(app.dialogs).toMatchObject([{ kind: "error", options: { detail: expect.stringContaining("has closed.") } }]);
		const logPath = /Details: (.+)/.exec(app.dialogs[0]?.options.detail ?? "")?.[1];
		const log = readFileSync(required(logPath, "the log's path"), "utf8");
		expect(log).toMatch(/Error: a fault that nobody caught\n {4}at /);
	});
});
