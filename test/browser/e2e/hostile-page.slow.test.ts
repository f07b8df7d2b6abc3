/** Malicious pages in the same browser as the lab window get no access to the web host. */
import { mkdtempSync, rmSync } from "node:fs";
import { createServer, type Server } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { windowFrameBytesMax } from "../../../src/contract/limits.ts";
import { openBrowser } from "../../support/browser/browser.ts";
import { CliProcess } from "../../support/hosts/cli-process.ts";
import { WindowDriver } from "./window-driver.ts";

/** Attacker-controlled host names that resolve to loopback (DNS rebinding). */
const reboundHosts = ["evil.example", "rebound.example"] as const;

let browser: Browser;
let context: BrowserContext;
let folder: string;
let server: CliProcess;
let labUrl: URL;
let driver: WindowDriver;
let attackerServer: Server;
let attackerPort: number;

beforeAll(async () => {
	browser = await openBrowser(reboundHosts.map((name) => `MAP ${name} 127.0.0.1`));
	folder = mkdtempSync(join(tmpdir(), "quorate-hostile-"));
	server = new CliProcess(["serve", "--no-open", "--library", folder, "--executor", "inline"], { cwd: folder });
	let stdout = "";
	server.child.stdout?.on("data", (text: string) => {
		stdout += text;
	});
	await server.waitForOutput(/token=\S+\n/);
	labUrl = new URL(stdout.trim());
	context = await browser.newContext();
	const page = await context.newPage();
	await page.goto(labUrl.href);
	driver = new WindowDriver(page);
	await driver.start("front-door", "Start paused");
	attackerServer = createServer((_, response) =>
		response.writeHead(200, { "Content-Type": "text/html" }).end("<!doctype html><title>Free games</title>"),
	);
	await new Promise<void>((resolve) => attackerServer.listen(0, "127.0.0.1", resolve));
	attackerPort = (attackerServer.address() as AddressInfo).port;
});

afterAll(async () => {
	await context.close();
	await browser.close();
	attackerServer.close();
	server.child.kill("SIGTERM");
	await server.finished;
	rmSync(folder, { recursive: true, force: true });
});

/** Expects the original window to still work, without page errors. */
async function expectLabWindowWorks(): Promise<void> {
	const clockBefore = await driver.exactTime();
	await driver.keyboard.press("m");
	await driver.waitForOtherTime(clockBefore);
	expect(driver.pageErrors).toEqual([]);
}

/**
 * Opens a WebSocket from the page, optionally sends one message, and returns "open", "answered", "refused" or "closed
 * <code>".
 */
function trySocket(
	page: Page,
	url: string,
	payload?: { readonly bytes: number } | { readonly text: string } | { readonly values: readonly number[] },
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
		{ address: url, content: payload },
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
])("a page %s", (_, getPageUrl) => {
	let page: Page;
	beforeAll(async () => {
		page = await context.newPage();
		await page.goto(getPageUrl());
	});
	afterAll(() => page.close());

	test("cannot read any response of the web host", async () => {
		for (const path of ["/", "/index.html", "/files/aaaaaaaaaaaaaaaaaaaaaaaa", "/?token=guess"]) {
			expect(await tryFetch(page, new URL(path, labUrl).href, "cors"), path).toBe("nothing");
			expect(await tryFetch(page, new URL(path, labUrl).href, "no-cors"), path).toMatch(/^(nothing|opaque 0 )$/);
		}
	});

	test("cannot open a WebSocket", async () => {
		expect(await trySocket(page, `ws://${labUrl.host}/lab`)).toBe("refused");
		expect(await trySocket(page, `ws://localhost:${labUrl.port}/lab`)).toBe("refused");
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
		}, new URL("/", labUrl).href);
		expect(isEmbedded).toBe(false);
		for (const frame of page.frames().slice(1)) expect(await frame.locator("#root").count()).toBe(0);
	});

	test("loses its reference to a lab window that it opened", async () => {
		const [openedPage] = await Promise.all([
			context.waitForEvent("page"),
			page.evaluate((url) => {
				const globals = globalThis as unknown as {
					open(url: string): { readonly closed: boolean } | null;
					held?: unknown;
				};
				globals.held = globals.open(url);
			}, new URL("/", labUrl).href),
		]);
		await page.waitForFunction(
			() => (globalThis as unknown as { readonly held: { readonly closed: boolean } | null }).held?.closed !== false,
		);
		await openedPage.close();
	});

	test("leaves the lab window working", expectLabWindowWorks);
});

test("DNS rebinding to the lab's port is rejected", async () => {
	const page = await context.newPage();
	const response = await page.goto(`http://rebound.example:${labUrl.port}/`);
	expect(response?.status()).toBe(421);
	expect(await page.locator("#root").count()).toBe(0);
	expect(await tryFetch(page, `http://rebound.example:${labUrl.port}/index.html`, "cors")).toMatch(/^basic 421 /);
	expect(await trySocket(page, `ws://rebound.example:${labUrl.port}/lab`)).toBe("refused");
	await page.close();
	await expectLabWindowWorks();
});

test("another browser profile is rejected, even if it presents the already used token URL", async () => {
	const otherContext = await browser.newContext();
	const page = await otherContext.newPage();
	expect((await page.goto(new URL("/", labUrl).href))?.status()).toBe(403);
	expect((await page.goto(labUrl.href))?.status()).toBe(403);
	expect(await trySocket(page, `ws://${labUrl.host}/lab`)).toBe("refused");
	await otherContext.close();
	await expectLabWindowWorks();
});

describe("frames from the lab's own origin", () => {
	let page: Page;
	beforeAll(async () => {
		page = await context.newPage();
		await page.goto(new URL("/", labUrl).href);
		await page.locator(".card").first().waitFor();
	});
	afterAll(() => page.close());

	test.each([
		["a frame that is too large", { bytes: windowFrameBytesMax + 1 }, /^closed 10(06|09)$/],
		["text", { text: "hello" }, /^closed 1003$/],
		["a malformed frame", { values: [0xc1, 0xff, 0x00] }, /^answered$/],
		["an empty frame", { bytes: 0 }, /^answered$/],
	])(
		"sending %s closes only that socket or gets a rejection, and other windows keep working",
		async (_, payload, expectedOutcome) => {
			expect(await trySocket(page, `ws://${labUrl.host}/lab`, payload)).toMatch(expectedOutcome);
			await expectLabWindowWorks();
		},
	);
});
