/** What the one-file page shows while it starts, and when it cannot start. */
import { once } from "node:events";
import { createServer, type ServerResponse } from "node:http";
import type { AddressInfo } from "node:net";
import type { Page } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { oldestBrowsers } from "../../../scripts/supported-browsers.ts";
import { readBarePage } from "../../../src/main/files/page-file.ts";
import { setUpPage } from "./page-fixture.ts";

const { open } = setUpPage();
const htmlType = { "Content-Type": "text/html" };

/** Resolves once the first bytes have arrived. The driver ignores this tab, whose console may show violations. */
async function serve(respond: (response: ServerResponse) => void, initScript = ""): Promise<Page> {
	const server = createServer((_, response) => respond(response)).listen(0, "127.0.0.1");
	onTestFinished(() => void server.close());
	await once(server, "listening");
	const page = await (await open("")).openAnother();
	await page.addInitScript(initScript);
	await page.goto(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, { waitUntil: "commit" });
	return page;
}

/** Waits for the message, which must be all that the page says. */
async function expectOnly(page: Page, message: string): Promise<void> {
	await page.getByText(message).waitFor();
	await page.waitForLoadState();
	expect((await page.locator("body").innerText()).trim()).toBe(await page.getByText(message).innerText());
}

const allowing = {
	"default-src": "'none'",
	"script-src": "'unsafe-inline' 'wasm-unsafe-eval'",
	"style-src": "'unsafe-inline'",
	"worker-src": "blob:",
	"img-src": "data: blob:",
	"font-src": "data:",
};
const policyWith = (changes: object): string =>
	Object.entries({ ...allowing, ...changes })
		.map((directive) => directive.join(" "))
		.join("; ");

const serveWith = (headers: object): Promise<Page> =>
	serve((response) => response.writeHead(200, { ...htmlType, ...headers }).end(readBarePage()));

test.each([
	[{ "worker-src": "'self'" }, "content security policy forbids workers"],
	[{ "script-src": "'unsafe-inline'" }, "content security policy forbids WebAssembly"],
	[{ "style-src": "'self'" }, "content security policy forbids inline styles"],
	[{ "script-src": "'self'" }, "its scripts are not allowed to run here"],
])("a site's policy with %j is named as the cause", async (changes, message) => {
	await expectOnly(await serveWith({ "Content-Security-Policy": policyWith(changes) }), message);
});

test("the page starts under the policy that the manual gives, and under one that only reports", async () => {
	const page = await serveWith({
		"Content-Security-Policy": policyWith({}),
		"Content-Security-Policy-Report-Only": "default-src 'none'; report-to nobody",
	});
	await page.locator(".to-labs").waitFor();
	expect(await page.locator("#page-notice").textContent()).toBe("");
});

test.each([
	["delete Promise.withResolvers; delete Map.groupBy", "Promise.withResolvers, Map.groupBy"],
	["delete window.WebAssembly", "WebAssembly"],
	["CSS.supports = (condition) => !condition.includes(':has')", "selector(:has(a))"],
])("after %s, the page names the supported browsers and starts nothing", async (script, missing) => {
	const page = await serve((response) => response.writeHead(200, htmlType).end(readBarePage()), script);
	await expectOnly(page, `Use at least ${oldestBrowsers}. (Missing: ${missing})`);
	expect(await page.locator("style").count()).toBe(1);
});

test.each([
	['id="quorate-loader"', 100],
	['id="quorate-archive"', 100],
	['id="quorate-archive"', 3_000_000],
	['<template id="quorate-end"', 0],
])("a file that ends at %s plus %i bytes asks for a new download", async (marker, bytes) => {
	const html = readBarePage().slice(0, readBarePage().lastIndexOf(marker) + bytes);
	await expectOnly(
		await serve((response) => response.writeHead(200, htmlType).end(html)),
		"This file is incomplete. Download it again.",
	);
});

/** Notes the visible text after each change of the document. */
const recordTexts = `window.texts = [];
new MutationObserver(() => {
	if (document.getElementById("quorate-loader") !== null) texts.push(document.body.innerText.trim());
}).observe(document, { childList: true, subtree: true, attributes: true, characterData: true });`;

test("the page shows text from its first bytes until the start page, in light and dark", async () => {
	const html = readBarePage();
	const firstBytes = html.indexOf('id="quorate-loader"') + 100;
	const download = Promise.withResolvers<ServerResponse>();
	const page = await serve((response) => {
		response.writeHead(200, htmlType).write(html.slice(0, firstBytes));
		download.resolve(response);
	}, recordTexts);
	const message = page.getByText("Quorate is starting…");
	await message.waitFor();
	for (const [colorScheme, color] of [
		["dark", "rgb(255, 255, 255)"],
		["light", "rgb(0, 0, 0)"],
	] as const) {
		await page.emulateMedia({ colorScheme });
		expect(await message.evaluate((element) => getComputedStyle(element).color)).toBe(color);
	}
	(await download.promise).end(html.slice(firstBytes));
	await page.locator(".to-labs").waitFor();
	const texts = await page.evaluate<string[]>("texts");
	expect(texts[0]).toBe("Quorate is starting…");
	expect(texts).not.toContain("");
	expect(await message.count()).toBe(0);
});

test("the start page runs none of the deferred packages", async () => {
	const { page } = await open();
	await page.locator(".to-labs").waitFor();
	const scripts = await page.locator("head script").allTextContents();
	// The window's entry and the bundler's helpers.
	expect(scripts.length).toBe(2);
});
