/** The page is confined: it has no Node, no other files, no network, no navigation and almost no permissions. */
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { contractVersion } from "../../src/contract/calls.ts";
import { writeFrame } from "../../src/contract/frames.ts";
import { windowFrameBytesMax } from "../../src/contract/limits.ts";
import { Computer } from "../support/desktop/computer.ts";
import type { DesktopApp, ElectronApi } from "../support/desktop/desktop-app.ts";

/** The preload script's bridge, in the page. */
declare const quorate: { send(frame: unknown): void };

const pageUrl = "app://quorate/";
const website = createServer((_request, response) => response.end());
let websiteUrl: string;
let computer: Computer;
let app: DesktopApp;

beforeAll(async () => {
	await once(website.listen(0, "127.0.0.1"), "listening");
	websiteUrl = `http://127.0.0.1:${(website.address() as AddressInfo).port}/`;
	computer = await Computer.create();
	app = await computer.start();
	await app.page.locator(".card").first().waitFor();
});
afterAll(async () => {
	website.close();
	await computer.dispose();
});

test("the page sees the members of the preload bridge, and nothing of Node", async () => {
	expect(await app.page.evaluate(() => Object.keys(quorate).sort())).toEqual([
		"host",
		"nameUnsavedWork",
		"onFrame",
		"openDroppedFile",
		"send",
	]);
	const nodeGlobals = ["require", "process", "module", "Buffer", "electron", "ipcRenderer"];
	expect(await app.page.evaluate((names) => names.filter((name) => name in globalThis), nodeGlobals)).toEqual([]);
});

test("the bridge drops messages that are not byte arrays or that exceed the frame size limit", async () => {
	// Messages arrive in order, and the last one is an empty frame.
	const firstOddMessage = app.evaluate(
		({ ipcMain }, bytesMax) =>
			new Promise((resolve) => {
				ipcMain.on("quorate:frame", (_event, frame) => {
					if (!(frame instanceof Uint8Array)) resolve("no byte array");
					else if (frame.length > bytesMax) resolve("too large");
					else if (frame.length === 0) resolve("empty");
				});
			}),
		windowFrameBytesMax,
	);
	// The main process handles requests in order too, so the listener is in place after this one.
	await app.menu();
	await app.page.evaluate((bytesMax) => {
		for (const frame of ["hello", 5, null, {}, [1, 2, 3], new Uint8Array(bytesMax + 1)]) quorate.send(frame);
		quorate.send(new Uint8Array(0));
	}, windowFrameBytesMax);
	expect(await firstOddMessage).toBe("empty");
});

test.each([
	["GET", pageUrl, 200],
	["POST", pageUrl, 404],
	["GET", "app://quorate/../main/electron.js", 404],
	["GET", "app://quorate/%2e%2e/main/electron.js", 404],
	["GET", "app://quorate/..%2fmain/electron.js", 404],
	["GET", "app://quorate/..%5cmain", 404],
	["GET", "app://quorate//index.html", 404],
	["GET", "app://quorate/package.json", 404],
	["GET", "app://quorate/%00", 404],
	["GET", "app://quorate/__proto__", 404],
	["GET", "app://other/", 404],
])("the page's scheme answers %s %s with %d", async (method, url, expected) => {
	const status = await app.evaluate(
		async ({ net }, request) => (await net.fetch(request.url, { method: request.method })).status,
		{ method, url },
	);
	expect(status).toBe(expected);
});

test("the CSP blocks foreign scripts, images, connections and eval", async () => {
	const violations = await app.page.evaluateHandle((url) => {
		const directives: string[] = [];
		document.addEventListener("securitypolicyviolation", (event) => directives.push(event.effectiveDirective));
		for (const tag of ["script", "img"]) document.head.append(Object.assign(document.createElement(tag), { src: url }));
		void Promise.allSettled([fetch(url)]);
		// The debugger's own call is exempt from the ban on eval, but a later task is not.
		requestAnimationFrame(() => new Function("return 1"));
		return directives;
	}, websiteUrl);
	await expect
		.poll(async () => new Set(await violations.jsonValue()))
		.toEqual(new Set(["connect-src", "img-src", "script-src", "script-src-elem"]));
});

test("the page cannot navigate away, keeps its connection when it tries, and can reload itself", async () => {
	for (const url of [websiteUrl, `${pageUrl}assets/`]) {
		const isPrevented = await app.evaluate(({ webContents }, target) => {
			const [contents] = webContents.getAllWebContents();
			void contents?.executeJavaScript(`location.href = ${JSON.stringify(target)}`);
			return new Promise((resolve) => contents?.once("will-navigate", (event) => resolve(event.defaultPrevented)));
		}, url);
		expect(isPrevented, url).toBe(true);
	}
	// Playwright would wait for the end of the prevented navigation.
	app.driver.attach(await app.windowPage(0));
	await app.driver.start("ping", "Start paused");
	await app.driver.home();
	await Promise.all([app.page.waitForEvent("load"), app.page.evaluate(() => location.reload())]);
	await app.page.locator(".card").first().waitFor();
});

test.each(["will-redirect", "will-attach-webview"])("%s is prevented", async (name) => {
	const isPrevented = await app.evaluate(({ webContents }, type) => {
		const event = new Event(type, { cancelable: true });
		webContents.getAllWebContents()[0]?.emit(type, event);
		return event.defaultPrevented;
	}, name);
	expect(isPrevented).toBe(true);
});

test("the page cannot open windows", async () => {
	expect(await app.page.evaluate((url) => window.open(url), websiteUrl)).toBeNull();
	expect(await app.evaluate(({ webContents }) => webContents.getAllWebContents().length)).toBe(1);
	expect(app.openedUrls).toEqual([]);
});

describe("permissions", () => {
	test.each([
		["camera", "denied"],
		["microphone", "denied"],
		["geolocation", "denied"],
		["notifications", "denied"],
		["clipboard-read", "denied"],
		["clipboard-write", "granted"],
	])("%s is %s", async (permission, expected) => {
		const query = async (name: PermissionName): Promise<string> => (await navigator.permissions.query({ name })).state;
		expect(await app.page.evaluate(query, permission as PermissionName)).toBe(expected);
	});

	test("a request is denied too", async () => {
		expect(await app.page.evaluate(() => Notification.requestPermission())).toBe("denied");
	});

	test("another origin may not write to the clipboard", async () => {
		const state = await app.evaluate(async ({ BrowserWindow }) => {
			const window = new BrowserWindow({ show: false });
			await window.loadURL("app://other/");
			const query = 'navigator.permissions.query({ name: "clipboard-write" }).then(({ state }) => state)';
			return window.webContents.executeJavaScript(query).finally(() => window.destroy());
		});
		expect(state).toBe("denied");
	});

	interface Handle {
		queryPermission(options: { readonly mode: string }): Promise<PermissionState>;
	}

	/** Drops a file or a folder on the page. @returns the permissions of its handle */
	async function drop(path: string): Promise<readonly PermissionState[]> {
		const dropped = await app.page.evaluateHandle(() => {
			const { promise, resolve } = Promise.withResolvers<Handle>();
			const takeHandle = (event: DragEvent): void => {
				event.preventDefault();
				event.stopImmediatePropagation();
				const item = event.dataTransfer?.items[0] as unknown as { getAsFileSystemHandle(): Promise<Handle> };
				resolve(item.getAsFileSystemHandle());
			};
			addEventListener("drop", takeHandle, { capture: true, once: true });
			return { promise };
		});
		const session = await app.page.context().newCDPSession(app.page);
		const data = { items: [], files: [path], dragOperationsMask: 1 };
		for (const type of ["dragEnter", "dragOver", "drop"] as const) {
			await session.send("Input.dispatchDragEvent", { type, x: 300, y: 300, data });
		}
		return dropped.evaluate(async ({ promise }) => {
			const handle = await promise;
			return Promise.all(["read", "readwrite"].map((mode) => handle.queryPermission({ mode })));
		});
	}

	test("the handle of a dropped file or folder allows neither reading nor writing", async () => {
		writeFileSync(computer.file("lab.yaml"), "");
		expect(await drop(computer.file("lab.yaml"))).toEqual(["denied", "denied"]);
		expect(await drop(computer.tempFolder)).toEqual(["denied", "denied"]);
		// The page has seen the drags begin, but not end.
		await app.page.reload();
	});
});

describe("the main process", () => {
	interface ForgedMessage {
		readonly frame: "main" | "sub" | "destroyed";
		readonly url: string;
		readonly bytes: readonly number[];
		readonly isByteArray: boolean;
	}

	/** No real page can get into these states, so the event is made up. A hello is answered synchronously. */
	function countReplies({ ipcMain, BrowserWindow }: ElectronApi, message: ForgedMessage): number {
		const contents = BrowserWindow.getAllWindows()[0]?.webContents;
		if (contents === undefined) throw new Error("there is no window");
		const { frame, url, bytes, isByteArray } = message;
		const frames = { main: { url }, sub: { url }, destroyed: null };
		const event = { sender: { id: contents.id, mainFrame: frames.main }, senderFrame: frames[frame] };
		const { send } = contents;
		let count = 0;
		contents.send = () => void count++;
		ipcMain.emit("quorate:frame", event, isByteArray ? Uint8Array.from(bytes) : bytes);
		contents.send = send;
		return count;
	}

	const bytes = [...writeFrame({ kind: "hello", contractVersion })];
	const valid: ForgedMessage = { frame: "main", url: pageUrl, bytes, isByteArray: true };

	test("answers a valid frame", async () => {
		expect(await app.evaluate(countReplies, valid)).toBeGreaterThan(0);
	});

	test.each<[string, Partial<ForgedMessage>]>([
		["a subframe", { frame: "sub" }],
		["a destroyed frame", { frame: "destroyed" }],
		["a page of another origin", { url: "https://other.invalid/app://quorate/" }],
		["a page of another host of the scheme", { url: "app://quorate.other/" }],
		["a message that is no byte array", { isByteArray: false }],
	])("ignores %s", async (_, change) => {
		expect(await app.evaluate(countReplies, { ...valid, ...change })).toBe(0);
	});
});
