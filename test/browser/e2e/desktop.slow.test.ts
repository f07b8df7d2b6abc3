/** The built desktop application under the Electron stand-in: renderer security, opening files, and shutdown. */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Browser, Locator, Page } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { contractVersion } from "../../../src/application/contract/calls.ts";
import { writeFrame } from "../../../src/application/contract/frames.ts";
import { windowFrameBytesMax } from "../../../src/application/contract/limits.ts";
import { rootDirectory } from "../../architecture/files.ts";
import { openBrowser } from "../../support/browser.ts";
import { record, runCli } from "../../support/command-line.ts";
import { type DesktopOptions, DesktopStandIn } from "../../support/electron-double/desktop.ts";
import { packagedFiles, readBuilderConfig } from "../../support/packaging.ts";
import { eventually, WindowDriver } from "./window-driver.ts";

const frameChannel = "quorate:frame";
const pageUrl = "app://quorate/";
/**
 * With this flag, a second instance makes the first one quit. Copied from src/main/window/quit-handlers.ts, which only
 * Electron can load.
 */
const quitFlag = "--end-quorate";
const helloFrame = writeFrame({ kind: "hello", contractVersion });

let browser: Browser;
let folder: string;
let homeworkPath: string;
let desktop: DesktopStandIn;

beforeAll(async () => {
	browser = await openBrowser();
	folder = mkdtempSync(join(tmpdir(), "quorate-desktop-"));
	homeworkPath = join(folder, "homework.quorate");
	await record(homeworkPath, ["ping"]);
});
afterAll(async () => {
	await browser.close();
	rmSync(folder, { recursive: true, force: true });
});

let launchCount = 0;
async function launchApp(
	args: readonly string[] = [],
	options: Pick<DesktopOptions, "root" | "launchFile"> = {},
): Promise<Page> {
	const testFolder = join(folder, String(++launchCount));
	mkdirSync(testFolder);
	desktop = await DesktopStandIn.open({
		browser,
		folder: join(testFolder, "electron"),
		libraryFolder: join(testFolder, "library"),
		args,
		...options,
	});
	return new WindowDriver(await desktop.focusedPage(0)).page;
}

/** Waits until a session is open on the run screen. */
const waitForSession = (page: Page): Promise<void> => page.locator(".lab").waitFor();

describe("the renderer", () => {
	let page: Page;
	beforeAll(async () => {
		page = await launchApp();
		await page.locator(".card").first().waitFor();
	});
	afterAll(() => desktop.close());

	test("is isolated and sandboxed, and sees only the three members of the preload bridge", async () => {
		expect(desktop.preferences()).toMatchObject({
			contextIsolation: true,
			sandbox: true,
			nodeIntegration: false,
			webviewTag: false,
		});
		expect((await desktop.state()).isSandboxed).toBe(true);
		const exposed = await page.evaluate(() => {
			const globals = globalThis as unknown as { readonly [name: string]: object | undefined };
			return {
				bridgeKeys: Object.keys(globals.quorate ?? {}).sort(),
				others: ["require", "process", "module", "Buffer", "electron", "ipcRenderer"].filter(
					(name) => globals[name] !== undefined,
				),
			};
		});
		expect(exposed).toEqual({ bridgeKeys: ["host", "onFrame", "send"], others: [] });
	});

	test("cannot send messages that are not byte arrays or that exceed the frame size limit", async () => {
		const messagesToPageBefore = await desktop.sentSoFar();
		await page.evaluate((byteCount) => {
			interface BridgeGlobals {
				readonly quorate: { send(frame: unknown): void };
			}
			const { quorate: bridge } = globalThis as unknown as BridgeGlobals;
			for (const frame of ["hello", 5, null, {}, [1, 2, 3], new Uint8Array(byteCount)]) bridge.send(frame);
		}, windowFrameBytesMax + 1);
		expect(await desktop.sentSoFar()).toBe(messagesToPageBefore);
	});

	test("is served by a custom scheme that exposes only the page's files", async () => {
		expect((await desktop.state()).schemes).toMatchObject([
			{ scheme: "app", privileges: { standard: true, secure: true } },
		]);
		expect((await desktop.request(pageUrl)).status).toBe(200);
		for (const url of [
			"app://quorate/../main/electron.js",
			"app://quorate/%2e%2e/main/electron.js",
			"app://quorate/assets/../../main/electron.js",
			"app://quorate/..%5cmain",
			"app://quorate//etc/passwd",
			"app://quorate/%00",
			"app://quorate/__proto__",
			"app://other/",
			"app://quorate.example/",
			"nonsense",
		])
			expect((await desktop.request(url)).status, url).not.toBe(200);
		expect((await desktop.request(pageUrl, "POST")).status).toBe(404);
	});

	test.each([
		"/../main/electron.js",
		"/%2e%2e/main/electron.js",
		"/..%2fmain/electron.js",
		"//other/",
		"/package.json",
	])("cannot fetch %s", async (path) => {
		const status = await page.evaluate(async (url) => {
			const { fetch } = globalThis as unknown as { fetch(url: string): Promise<{ readonly status: number }> };
			return fetch(url).then(
				(response) => response.status,
				() => 0,
			);
		}, path);
		expect([0, 404]).toContain(status);
	});

	test("has a CSP that blocks foreign scripts, images, connections and eval", async () => {
		const blocked = await page.evaluate(async () => {
			interface LoadableElement {
				onload: () => void;
				onerror: () => void;
				src: string;
			}
			interface Browser {
				readonly document: {
					createElement(name: string): LoadableElement;
					readonly head: { append(element: LoadableElement): void };
				};
				fetch(url: string): Promise<unknown>;
				eval(text: string): unknown;
			}
			const { document, fetch, eval: run } = globalThis as unknown as Browser;
			const isLoadBlocked = (tagName: string, src: string): Promise<boolean> =>
				new Promise((resolve) => {
					const element = document.createElement(tagName);
					element.onload = () => resolve(false);
					element.onerror = () => resolve(true);
					element.src = src;
					document.head.append(element);
				});
			const throws = (action: () => unknown): boolean => {
				try {
					action();
					return false;
				} catch {
					return true;
				}
			};
			return {
				script: await isLoadBlocked("script", "https://evil.example/x.js"),
				image: await isLoadBlocked("img", "https://evil.example/x.png"),
				connection: await fetch("https://evil.example/").then(
					() => false,
					() => true,
				),
				text: throws(() => run("1 + 1")),
			};
		});
		expect(blocked).toEqual({ script: true, image: true, connection: true, text: true });
		expect(desktop.strayRequests).toEqual([]);
	});

	test("cannot navigate away", async () => {
		await page.evaluate(() => {
			const { location } = globalThis as unknown as { readonly location: { href: string } };
			location.href = "https://evil.example/";
		});
		for (const event of ["will-navigate", "will-redirect", "will-attach-webview"])
			expect(await desktop.isPrevented(event, "https://evil.example/"), event).toBe(true);
		expect(await page.locator(".card").count()).toBeGreaterThan(0);
		expect(page.url()).not.toContain("evil");
	});

	test("keeps its connection after a blocked navigation", async () => {
		await Promise.all([page.waitForEvent("requestfailed"), page.evaluate(`location.href = "/assets/"`)]);
		const driver = new WindowDriver(page);
		await driver.start("ping", "Start paused");
		await driver.page.locator(".home").click();
		await page.locator(".card").first().waitFor();
	});

	test("can reload itself, which it needs to do after losing the connection", async () => {
		const pageLoad = page.waitForEvent("load");
		await page.evaluate(() => {
			const { location } = globalThis as unknown as { readonly location: { reload(): void } };
			location.reload();
		});
		await pageLoad;
		await page.locator(".card").first().waitFor();
		expect(await desktop.isPrevented("will-navigate", `${pageUrl}assets/`)).toBe(true);
	});

	test("cannot open windows", async () => {
		const [popup] = await Promise.all([
			page.context().waitForEvent("page"),
			page.evaluate(() => {
				const { open } = globalThis as unknown as { open(url: string): unknown };
				open("https://evil.example/");
			}),
		]);
		if (!popup.isClosed()) await popup.waitForEvent("close");
		expect(desktop.pages).toHaveLength(1);
	});

	test("has no permission except writing to the clipboard", async () => {
		for (const name of [
			"media",
			"geolocation",
			"notifications",
			"clipboard-read",
			"usb",
			"serial",
			"fullscreen",
			"openExternal",
		])
			expect(await desktop.permission(name), name).toEqual({ requested: false, checked: false, device: false });
		expect(await desktop.permission("clipboard-sanitized-write")).toEqual({
			requested: true,
			checked: true,
			device: false,
		});
		expect(await desktop.permission("clipboard-sanitized-write", "https://evil.example/")).toEqual({
			requested: false,
			checked: false,
			device: false,
		});
	});

	test.each([
		["a subframe", { url: pageUrl, isMain: false }],
		["a destroyed frame", null],
		["a page of another origin", { url: "https://evil.example/app://quorate/", isMain: true }],
		["a page of another host of the scheme", { url: "app://quorate.evil/", isMain: true }],
	])("cannot be impersonated by %s", async (_, frame) => {
		const messagesToPageBefore = await desktop.sentSoFar();
		desktop.forge(frameChannel, [helloFrame], frame);
		expect(await desktop.sentSoFar()).toBe(messagesToPageBefore);
	});

	test("gets a reply to a valid frame, and no reply to malformed messages", async () => {
		const messagesToPageBefore = await desktop.sentSoFar();
		for (const content of ["hello", 5, null, { kind: "hello" }, [helloFrame]])
			desktop.forge(frameChannel, [content], { url: pageUrl, isMain: true });
		expect(await desktop.sentSoFar()).toBe(messagesToPageBefore);
		desktop.forge(frameChannel, [helloFrame], { url: pageUrl, isMain: true });
		expect(await desktop.sentSoFar()).toBe(messagesToPageBefore + 1);
	});
});

describe("opening files", () => {
	afterEach(() => desktop.close());

	test("a second instance restores the minimised window, and opens a file in its own working directory", async () => {
		const page = await launchApp();
		await page.locator(".card").first().waitFor();
		desktop.minimize();
		expect(await desktop.startSecondInstance([], folder)).toBe(0);
		expect(await desktop.focusedPage(0)).toBe(page);
		expect(await desktop.startSecondInstance(["homework.quorate"], folder)).toBe(0);
		await waitForSession(page);
		expect(desktop.pages).toHaveLength(1);
	});

	test("a file URL, as passed by Linux desktops, is opened", async () => {
		const specialCharactersPath = join(folder, "Ada's 1st run.quorate");
		cpSync(homeworkPath, specialCharactersPath);
		await waitForSession(await launchApp([pathToFileURL(specialCharactersPath).href]));
		expect((await desktop.state()).recent).toEqual([specialCharactersPath]);
	});

	test("a file that the OS sends before the app is ready is opened", async () => {
		await waitForSession(await launchApp([], { launchFile: homeworkPath }));
		expect(desktop.pages).toHaveLength(1);
	});

	test("a file sent by the OS opens only in the focused window", async () => {
		await launchApp();
		await desktop.clickMenu("File", "New Window");
		const pages = [await desktop.page(0), await desktop.focusedPage(1)] as const;
		for (const page of pages) await page.locator(".card").first().waitFor();
		desktop.openFile(homeworkPath);
		await waitForSession(pages[1]);
		expect(await pages[0].locator(".lab").count()).toBe(0);
	});

	test("a file given on the command line is opened, and Open Recent reopens it until the list is cleared", async () => {
		const page = await launchApp(["--some-switch", homeworkPath]);
		await waitForSession(page);
		expect((await desktop.state()).recent).toEqual([homeworkPath]);
		await page.getByRole("button", { name: "All labs and sessions" }).click();
		await page.locator(".card").first().waitFor();
		await desktop.clickMenu("File", "Open Recent", "homework.quorate");
		await waitForSession(page);
		await desktop.clickMenu("File", "Open Recent", "Clear List");
		const { menu, recent } = await desktop.state();
		expect(menu.filter((line) => line.includes("homework"))).toEqual([]);
		expect(recent).toEqual([]);
	});

	test("a file that is not a session shows an error and is not added to the recent files", async () => {
		const nonSessionPath = join(folder, "essay.quorate");
		writeFileSync(nonSessionPath, "My holidays");
		const page = await launchApp([nonSessionPath]);
		await page.locator(".notice", { hasText: "essay.quorate could not be opened." }).waitFor();
		expect((await desktop.state()).menu.filter((line) => line.includes("essay"))).toEqual([]);
	});

	test("menu items open their dialogs in the focused window", async () => {
		const page = await launchApp([homeworkPath]);
		await waitForSession(page);
		await desktop.clickMenu("File", "Export…");
		await page.getByRole("dialog", { name: "Export" }).waitFor();
		await page.keyboard.press("Escape");
		await desktop.clickMenu("Help", "Keyboard Shortcuts");
		await page.getByRole("dialog", { name: "Keyboard shortcuts" }).waitFor();
	});
});

test("the packaged files alone are enough to open a session and run a lab", async () => {
	const root = join(folder, "packed");
	const files = packagedFiles(
		readBuilderConfig(),
		process.platform === "darwin" ? "mac" : process.platform === "win32" ? "win" : "linux",
		process.arch,
	);
	for (const path of files) cpSync(join(rootDirectory, path), join(root, path));
	const page = await launchApp([homeworkPath], { root });
	await waitForSession(page);
	await page.getByRole("button", { name: "All labs and sessions" }).click();
	const driver = new WindowDriver(page);
	await driver.start("front-door", "Start");
	await driver.waitForRowRate("web-1", /^[1-9]/);
	expect(driver.pageErrors).toEqual([]);
	expect(await desktop.quit()).toBe(0);
	expect(desktop.errors).toBe("");
});

test("a quit before the page has loaded, with nothing to close, exits at the first request", async () => {
	const testFolder = join(folder, "early-quit");
	const early = await DesktopStandIn.open({
		browser,
		folder: join(testFolder, "electron"),
		libraryFolder: join(testFolder, "library"),
	});
	expect(await early.quit()).toBe(0);
});

describe("unsaved work", () => {
	const question = "Discard your unsaved work?";
	let driver: WindowDriver;
	const noteField = (): Locator => driver.page.getByRole("textbox", { name: "Add note" });
	const questions = async (): Promise<readonly string[]> => (await desktop.state()).questions;
	beforeEach(async () => {
		driver = new WindowDriver(await launchApp());
		await driver.start("ping", "Start paused");
		await driver.keyboard.press("o");
		await noteField().fill("Half a thought");
	});
	afterEach(() => desktop.close());

	test("Cancel keeps the work and the application through a close, a reload and a quit", async () => {
		desktop.answerMessageBoxes("Cancel");
		await desktop.closeWindow();
		await desktop.reload();
		await desktop.cancelQuit();
		await desktop.cancelQuit();
		expect(await questions()).toEqual(Array(4).fill(question));

		await driver.button(/^Add note/).click();
		await driver.page.locator(".pinned-note", { hasText: "Half a thought" }).waitFor();
		await expect.poll(() => noteField().inputValue(), eventually).toBe("");
		// With the note saved, nothing asks.
		await desktop.closeWindow();
		expect(await desktop.ended).toBe(0);
	});

	test("Discard lets a reload and a quit go ahead", async () => {
		await desktop.reload();
		expect(await questions()).toEqual([question]);
		await driver.page.locator(".lab").waitFor();
		await driver.keyboard.press("o");
		expect(await noteField().inputValue()).toBe("");
		await noteField().fill("Another thought");
		expect(await desktop.quit()).toBe(0);
	});

	test("an uncaught error in the main process ends the application without asking", async () => {
		desktop.answerMessageBoxes("Cancel");
		await desktop.state();
		desktop.kill("SIGUSR2");
		expect(await desktop.ended).toBe(70);
		expect(desktop.errors).toContain("Quorate has closed.");
	});
});

describe("shutdown", () => {
	let page: Page;
	let driver: WindowDriver;
	beforeEach(async () => {
		page = await launchApp();
		driver = new WindowDriver(page);
	});
	afterEach(() => desktop.close());

	/** A paused run keeps its recording open too, and needs no animation. */
	const startRecording = async (): Promise<void> => {
		await driver.start("ping", "Start paused");
		await driver.keyboard.press("m");
		await driver.clock.filter({ hasNotText: "00:00.000000" }).waitFor();
	};

	/** Expects an intact session file with no journal or lock files. */
	const expectSessionClosedCleanly = async (): Promise<void> => {
		const library = join(folder, String(launchCount), "library");
		const files = readdirSync(library);
		expect(files.filter((name) => /\.quorate-/.test(name))).toEqual([]);
		const { code, out } = await runCli([
			"info",
			join(library, files.find((name) => name.endsWith(".quorate")) ?? ""),
			"--json",
		]);
		expect([code, JSON.parse(out).damage ?? []]).toEqual([0, []]);
	};

	test("closing the last window closes recordings and exits", async () => {
		await driver.startSlowly("ping");
		await desktop.closeWindow();
		expect(await desktop.ended).toBe(0);
		await expectSessionClosedCleanly();
	});

	test("SIGTERM closes recordings and exits", async () => {
		await startRecording();
		desktop.kill("SIGTERM");
		expect(await desktop.ended).toBe(0);
		await expectSessionClosedCleanly();
	});

	test("repeated quit requests exit once, after recordings are closed", async () => {
		await startRecording();
		for (let i = 0; i < 3; i++) desktop.kill("SIGINT");
		desktop.kill("SIGTERM");
		expect(await desktop.ended).toBe(0);
		await expectSessionClosedCleanly();
	});

	test("a quit request from a second instance, as sent by the Windows launcher, closes recordings and exits", async () => {
		await startRecording();
		expect(await desktop.startSecondInstance([quitFlag], folder)).toBe(0);
		expect(await desktop.ended).toBe(0);
		await expectSessionClosedCleanly();
	});

	test("an OS shutdown is delayed until recordings are closed", async () => {
		await startRecording();
		expect(await desktop.shutDown()).toBe(true);
		expect(await desktop.ended).toBe(0);
		await expectSessionClosedCleanly();
	});

	test("an uncaught error closes recordings and prints the path of a log that contains the stack trace", async () => {
		await startRecording();
		desktop.kill("SIGUSR2");
		expect(await desktop.ended).toBe(70);
		const logPath = /Please report this error\. Details: (.+)/.exec(desktop.errors)?.[1] ?? "";
		expect(readFileSync(logPath, "utf8")).toMatch(/Error: a fault that nobody caught\n {4}at /);
		await expectSessionClosedCleanly();
	});

	test.skipIf(process.platform === "win32")(
		"a page's request fails if the application exits before it answers",
		async () => {
			await page.locator(".card").first().waitFor();
			desktop.kill("SIGSTOP");
			const routed = Promise.withResolvers<void>();
			await page.route("**/late.png", (route) => route.fallback().then(routed.resolve));
			const outcome = page.evaluate(
				`Object.assign(new Image(), { src: "/late.png" }).decode().then(() => "loaded", () => "failed")`,
			);
			await routed.promise;
			desktop.kill("SIGKILL");
			expect(await outcome).toBe("failed");
		},
	);

	test("a crashed renderer reloads and shows the live run, up to a retry limit", async () => {
		// Only a loaded page crashes here, so that no navigation is pending when the window closes.
		const crashAndReload = async (): Promise<void> => {
			const pageLoad = page.waitForEvent("load");
			desktop.crash();
			await pageLoad;
		};
		await driver.startSlowly("ping");
		await crashAndReload();
		await page.getByRole("button", { name: "Pause", exact: true }).waitFor();
		await driver.waitForRowState("server-1", "up");
		for (let reloads = 1; reloads < 5; reloads++) await crashAndReload();
		desktop.crash();
		await desktop.state();
		expect(desktop.reloads).toBe(5);
	});
});
