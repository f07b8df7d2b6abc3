/** `npm run dev` in a browser. It runs in a copy of the checkout, because the test edits sources. */
import { type ChildProcess, spawn } from "node:child_process";
import { once } from "node:events";
import { appendFileSync, cpSync, globSync, readFileSync, symlinkSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, beforeAll, expect, test } from "vitest";
import { WebSocket } from "ws";
import { sourceFingerprint, stampPathOf } from "../../../scripts/build-state.mjs";
import { rootDirectory } from "../../architecture/files.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { WindowDriver } from "../e2e/window-driver.ts";

const checkout = new TempFolder();
const driver = new WindowDriver();
let server: ChildProcess;
let browser: Browser;

beforeAll(async () => {
	for (const path of globSync(["src", "scripts", "resources", "docs", "out", "LICENSE", "*.{json,ts}"], {
		cwd: rootDirectory,
	}))
		cpSync(join(rootDirectory, path), checkout.file(path), { recursive: true });
	symlinkSync(join(rootDirectory, "node_modules"), checkout.file("node_modules"), "junction");
	// The copies are newer than the build, which would otherwise be repeated.
	writeFileSync(stampPathOf(checkout.path), JSON.stringify({ fingerprint: sourceFingerprint(checkout.path) }));
	const env = { ...process.env, NODE_ENV: undefined, QUORATE_LIBRARY: checkout.file("library") };
	server = spawn(process.execPath, ["scripts/dev.ts", "--no-open"], { cwd: checkout.path, env });
	const url = await new Promise<string>((resolve, reject) => {
		let output = "";
		for (const stream of [server.stdout, server.stderr])
			stream?.on("data", (text) => {
				output += text;
				const match = /http:\S+token=\S+(?=\n)/.exec(output);
				if (match !== null) resolve(match[0]);
			});
		server.once("close", () => reject(new Error(output)));
	});
	browser = await openBrowser();
	driver.attach(await browser.newPage());
	await driver.page.goto(url);
});

afterAll(async () => {
	server?.kill("SIGKILL");
	await browser?.close();
	checkout.remove();
});

async function expectHotReload(): Promise<void> {
	const { page } = driver;
	await driver.start("budget-pdf", "Start paused");
	await driver.runUntil("100ms");
	const input = page.locator(".terminal textarea");
	await driver.button(/^What the user sees/).click();
	await input.fill("unsent text");

	const component = checkout.file("src/renderer/views/shell/Prompt.tsx");
	writeFileSync(component, readFileSync(component, "utf8").replace('"terminal-field"', '"terminal-field edited"'));
	await page.locator(".edited").waitFor();
	appendFileSync(checkout.file("src/renderer/views/shell/terminal.css"), ".edited { visibility: hidden; }\n");
	await page.locator(".edited").waitFor({ state: "hidden" });
	expect(await input.inputValue()).toBe("unsent text");
	// Vite reloads the page when it finds a dependency that its scan missed.
	expect(await page.evaluate(`performance.getEntriesByType("navigation")[0].type`)).toBe("navigate");
	expect(driver.pageErrors).toEqual([]);
}

async function expectOtherOriginRejected(): Promise<void> {
	const cookie = (await driver.page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join("; ");
	const socket = new WebSocket(`ws://${new URL(driver.page.url()).host}/lab`, {
		headers: { cookie, origin: "http://other.example" },
	});
	await expect(once(socket, "open")).rejects.toThrow("403");
}

async function expectManualServed(): Promise<void> {
	const { page } = driver;
	const manual = await page.evaluate(`fetch("docs/manual.json").then((response) => response.text())`);
	expect(manual).toContain("The Quorate manual");
	const picture = `Object.assign(new Image(), { src: "docs/screenshots/start-light.png" })`;
	await page.evaluate(`${picture}.decode()`);
}

test("the server serves the manual, applies edits, rejects other origins, and closes the recording on SIGTERM", async () => {
	await expectManualServed();
	await expectHotReload();
	await expectOtherOriginRejected();
	if (process.platform === "win32") return;
	server.kill("SIGTERM");
	expect(await once(server, "exit")).toEqual([0, null]);
	expect(globSync("*.quorate*", { cwd: checkout.file("library") })).toEqual([expect.stringMatching(/\.quorate$/)]);
});
