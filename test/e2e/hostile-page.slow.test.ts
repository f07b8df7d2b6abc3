/** Malicious pages in the same browser as the lab window get no access to the web host. */
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { windowFrameBytesMax } from "../../src/shared/contract/limits.ts";
import { openBrowser } from "../support/browser.ts";
import { CliProcess } from "../support/command-line.ts";
import { WindowDriver } from "./window-driver.ts";

/** Attacker-controlled host names that resolve to loopback (DNS rebinding). */
const reboundHosts = ["evil.example", "rebound.example"] as const;

let browser: Browser;
let context: BrowserContext;
let folder: string;
let lab: CliProcess;
let base: URL;
let driver: WindowDriver;
let attackerServer: Server;
let attackerPort: number;

beforeAll(async () => {
	browser = await openBrowser(reboundHosts.map((name) => `MAP ${name} 127.0.0.1`));
	folder = mkdtempSync(join(tmpdir(), "quorate-hostile-"));
	lab = new CliProcess(["serve", "--no-open", "--library", folder], { cwd: folder });
	let out = "";
	lab.child.stdout?.on("data", (text: string) => {
		out += text;
	});
	await lab.waitForOutput(/token=\S+\n/);
	base = new URL(out.trim());
	context = await browser.newContext();
	const page = await context.newPage();
	await page.goto(base.href);
	driver = new WindowDriver(page);
	await driver.start("front-door", "Start paused");
	attackerServer = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end("<!doctype html><title>Free games</title>"));
	await new Promise<void>((resolve) => attackerServer.listen(0, "127.0.0.1", resolve));
	attackerPort = (attackerServer.address() as AddressInfo).port;
});

afterAll(async () => {
	await context.close();
	await browser.close();
	attackerServer.close();
	lab.child.kill("SIGTERM");
	await lab.finished;
	rmSync(folder, { recursive: true, force: true });
});

/** Expects the original window to still work, without page errors. */
async function expectUnharmed(): Promise<void> {
	const before = await driver.page.locator(".clock").textContent();
	await driver.keyboard.press("m");
	await driver.page
		.locator(".clock")
		.filter({ hasNotText: before ?? "" })
		.waitFor();
	expect(driver.pageErrors).toEqual([]);
}

/** Opens a WebSocket from the page and reports the outcome. */
function trySocket(
	page: Page,
	url: string,
	send?: { readonly bytes: number } | { readonly text: string } | { readonly values: readonly number[] },
): Promise<string> {
	return page.evaluate(
		({ address, content }) =>
			new Promise<string>((resolve) => {
				interface Socket {
					binaryType: string;
					send(data: unknown): void;
					addEventListener(name: string, listener: (event: { readonly code: number }) => void): void;
				}
				const { WebSocket } = globalThis as unknown as { readonly WebSocket: new (url: string) => Socket };
				const socket = new WebSocket(address);
				let wasOpen = false;
				socket.addEventListener("open", () => {
					wasOpen = true;
					if (content === undefined) resolve("open");
					else if ("text" in content) socket.send(content.text);
					else if ("bytes" in content) socket.send(new Uint8Array(content.bytes));
					else socket.send(new Uint8Array(content.values));
				});
				socket.addEventListener("message", () => resolve("answered"));
				socket.addEventListener("close", ({ code }) => resolve(wasOpen ? `closed ${code}` : "refused"));
			}),
		{ address: url, content: send },
	);
}

/** Fetches a URL from the page and returns whatever the page can read of the response. */
function tryFetch(page: Page, url: string, mode: "cors" | "no-cors"): Promise<string> {
	return page.evaluate(
		async ({ address, how }) => {
			interface FetchResponse {
				readonly type: string;
				readonly status: number;
				text(): Promise<string>;
			}
			const { fetch } = globalThis as unknown as { fetch(url: string, options: object): Promise<FetchResponse> };
			try {
				const response = await fetch(address, { mode: how, credentials: "include" });
				return `${response.type} ${response.status} ${await response.text()}`;
			} catch {
				return "nothing";
			}
		},
		{ address: url, how: mode },
	);
}

describe.each([
	["on another host", () => `http://evil.example:${attackerPort}/`],
	["on another loopback port, which shares cookies", () => `http://127.0.0.1:${attackerPort}/`],
])("a page %s", (_, address) => {
	let page: Page;
	beforeAll(async () => {
		page = await context.newPage();
		await page.goto(address());
	});
	afterAll(() => page.close());

	test("cannot read any response of the web host", async () => {
		for (const path of ["/", "/index.html", "/files/aaaaaaaaaaaaaaaaaaaaaaaa", "/?token=guess"]) {
			expect(await tryFetch(page, new URL(path, base).href, "cors"), path).toBe("nothing");
			expect(await tryFetch(page, new URL(path, base).href, "no-cors"), path).toMatch(/^(nothing|opaque 0 )$/);
		}
	});

	test("cannot open a WebSocket", async () => {
		expect(await trySocket(page, `ws://${base.host}/lab`)).toBe("refused");
		expect(await trySocket(page, `ws://localhost:${base.port}/lab`)).toBe("refused");
	});

	test("cannot embed the lab in an iframe", async () => {
		const isEmbedded = await page.evaluate(async (url) => {
			interface Frame {
				src: string;
				onload: () => void;
				readonly contentDocument: unknown;
			}
			const { document } = globalThis as unknown as {
				readonly document: { createElement(name: string): Frame; readonly body: { append(frame: Frame): void } };
			};
			const frame = document.createElement("iframe");
			await new Promise<void>((resolve) => {
				frame.onload = resolve;
				frame.src = url;
				document.body.append(frame);
			});
			return frame.contentDocument !== null;
		}, new URL("/", base).href);
		expect(isEmbedded).toBe(false);
		for (const frame of page.frames().slice(1)) expect(await frame.locator("#root").count()).toBe(0);
	});

	test("loses its reference to a lab window that it opened", async () => {
		const [opened] = await Promise.all([
			context.waitForEvent("page"),
			page.evaluate((url) => {
				const globals = globalThis as unknown as { open(url: string): { readonly closed: boolean } | null; held?: unknown };
				globals.held = globals.open(url);
			}, new URL("/", base).href),
		]);
		await page.waitForFunction(() => (globalThis as unknown as { readonly held: { readonly closed: boolean } | null }).held?.closed !== false);
		await opened.close();
	});

	test("leaves the lab window working", expectUnharmed);
});

test("DNS rebinding to the lab's port is rejected", async () => {
	const page = await context.newPage();
	const response = await page.goto(`http://rebound.example:${base.port}/`);
	expect(response?.status()).toBe(421);
	expect(await page.locator("#root").count()).toBe(0);
	expect(await tryFetch(page, `http://rebound.example:${base.port}/index.html`, "cors")).toMatch(/^basic 421 /);
	expect(await trySocket(page, `ws://rebound.example:${base.port}/lab`)).toBe("refused");
	await page.close();
	await expectUnharmed();
});

test("another browser is rejected, even with the already used token URL", async () => {
	const stranger = await browser.newContext();
	const page = await stranger.newPage();
	expect((await page.goto(new URL("/", base).href))?.status()).toBe(403);
	expect((await page.goto(base.href))?.status()).toBe(403);
	expect(await trySocket(page, `ws://${base.host}/lab`)).toBe("refused");
	await stranger.close();
	await expectUnharmed();
});

describe("frames from the lab's own origin", () => {
	let page: Page;
	beforeAll(async () => {
		page = await context.newPage();
		await page.goto(new URL("/", base).href);
		await page.locator(".card").first().waitFor();
	});
	afterAll(() => page.close());

	test.each([
		["a frame that is too large", { bytes: windowFrameBytesMax + 1 }, /^closed 10(06|09)$/],
		["text", { text: "hello" }, /^closed 1003$/],
		["a malformed frame", { values: [0xc1, 0xff, 0x00] }, /^answered$/],
		["an empty frame", { bytes: 0 }, /^answered$/],
	])("%s closes that socket or is rejected, without affecting other windows", async (_, content, result) => {
		expect(await trySocket(page, `ws://${base.host}/lab`, content)).toMatch(result);
		await expectUnharmed();
	});
});
