/** The lab service in the one-file page. */

import { once } from "node:events";
import { readFileSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { addPagePayload, readBarePage } from "../../../src/main/files/page-file.ts";
import { record, runCli } from "../../support/hosts/command-line.ts";
import { walkMainPath } from "../e2e/main-path.ts";
import { WorkbenchDriver } from "../e2e/workbench-driver.ts";
import { setUpPage } from "./page-fixture.ts";

const fixture = setUpPage();
const { driver, open } = fixture;

test("the page has at most 8 MB", () => {
	expect(Buffer.byteLength(readBarePage())).toBeLessThanOrEqual(8_000_000);
});

test("the main path works, and its session passes quorate verify", async () => {
	const session = await walkMainPath({ driver, lab: await open() });
	expect(await runCli(["verify", session])).toMatchObject({ code: 0 });
});

test("the start page opens the one computer, which stores a text and counts it on its machines", async () => {
	const { page } = await open();
	await driver.button("Use one computer").click();
	await page.locator(".terminal textarea:focus").waitFor();
	await driver.keyboard.type("echo milk and eggs > notes.txt\nwc -w notes.txt\n");
	await page.locator(".terminal-answer", { hasText: /^3 notes\.txt$/ }).waitFor();
});

test("a replay opens in a sandboxed frame, and verifies on another worker", async () => {
	const session = fixture.folder.file("run.quorate");
	await record(session, ["ping"]);
	const files = { "<!--<script>.quorate": readFileSync(session) };
	writeFileSync(fixture.folder.file("replay.html"), addPagePayload(readBarePage(), { kind: "replay", files }));
	const { page } = await open('<iframe sandbox="allow-scripts" src="replay.html" width="1240" height="680"></iframe>');
	const frame = page.frameLocator("iframe");
	await frame.getByText("Replay", { exact: true }).click();
	await page.keyboard.press("6");
	await frame.getByRole("button", { name: "Verify session" }).click();
	await frame.getByText("Verified: all events match.").waitFor();
	expect(await frame.locator("#page-notice").textContent()).toBe("");
});

test("the causes of an outage are found", async () => {
	await open();
	await driver.start("leader-election", "Start paused");
	await driver.runUntil("1s");
	await driver.command("partition {server-1 server-2} {server-3 server-4 server-5 clients-1 clients-2}");
	await driver.runUntil("2s");
	await driver.command("crash server-3");
	await driver.runUntil("3500ms");
	await driver.showView("Turning points");
	await driver.button("Causes Both faults were needed for the outage").waitFor();
});

test("an exercise is found by a search and tested, and its code survives a reload", async () => {
	const { page, reload } = await open();
	const workbench = new WorkbenchDriver(page);
	await page.getByRole("searchbox").fill("broadcast");
	await page.getByRole("navigation", { name: "Search results" }).getByText("Broadcast across partitions").click();
	await driver.button("Work without a name").click();
	const code =
		'export default (node) => { node.on("broadcast", () => ({})); node.on("read", () => ({ messages: [] })); };';
	await workbench.setCode(code);
	expect(await workbench.test()).toContain("Seed 1 fails");
	await reload();
	expect(await workbench.code()).toContain(code);
});

test("served by a web server, neither the window nor a worker can make a request", async () => {
	const requests: unknown[] = [];
	const server = createServer(({ url }, response) => {
		requests.push(url);
		response.writeHead(200, { "Content-Type": "text/html" }).end(readBarePage());
	}).listen(0, "127.0.0.1");
	onTestFinished(() => void server.close());
	await once(server, "listening");
	const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
	const page = await (await open("")).openAnother();
	await page.goto(url);
	await page.locator(".to-labs").waitFor();
	const request = `fetch("${url}more").then(() => "sent", () => "blocked")`;
	expect([await page.evaluate(request), await page.workers()[0]?.evaluate(request)]).toEqual(["blocked", "blocked"]);
	expect(requests).toEqual(["/"]);
});
