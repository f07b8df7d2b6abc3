/**
 * Test fixture that opens a window, shared by a suite or fresh for each test. Each test begins on the start page. Any
 * page error or request to another host fails the suite or test.
 */
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect } from "vitest";
import { startRoute } from "../../../src/renderer/shell/route.ts";
import { openBrowser } from "../../support/browser.ts";
import { installCanvasRecorder } from "../../support/canvas-recorder.ts";
import { type LabWindow, type OpenOptions, type Target, viewport, webHost } from "./targets.ts";
import { WindowDriver } from "./window-driver.ts";

export interface WindowFolder {
	/** Scratch folder. Contains the library and, on the web host, `tmp`. */
	readonly folder: string;
	/** Folder of the session files. */
	readonly library: string;
}

export interface WindowFixtureOptions {
	/** Default: a browser on the web host. */
	readonly target?: Target;
	/** Web host only. `inline` (default) is twice as fast; `automatic` is what users get. */
	readonly executor?: "inline" | "automatic";
	readonly colours?: OpenOptions["colours"];
	/**
	 * "folder" gives each test its own folder and window. By default all tests share one host and its library, because
	 * starting it takes longer than most tests.
	 */
	readonly perTest?: "folder";
	/**
	 * For suites whose tests leave nothing in the page that matters to the others, and end on the start page or the list
	 * of labs. The page is then reloaded only after a failure: a reload discards all code that the browser has optimised.
	 */
	readonly keepsPage?: boolean;
	/** Records canvas drawing calls, for `lastCanvasFrame`. */
	readonly recordsCanvas?: boolean;
	/** Fills each folder before its window opens. */
	prepare?(folders: WindowFolder): Promise<void> | void;
}

/** Available in tests and in hooks registered after `setUpWindow`. */
export interface WindowFixture extends WindowFolder {
	readonly browser: Browser;
	readonly lab: LabWindow;
	/** Shared by all tests; attached to the page of the current window. */
	readonly driver: WindowDriver;
}

/** Reloads a window on its start page, without anything that an earlier test left in the page or the browser. */
export async function resetWindow(
	lab: Pick<LabWindow, "page" | "reload">,
	colours: OpenOptions["colours"],
): Promise<void> {
	await lab.page.setViewportSize(viewport);
	await lab.page.emulateMedia({ media: "screen", colorScheme: colours, reducedMotion: "reduce" });
	await lab.page.evaluate(`
		localStorage.clear();
		sessionStorage.clear();
		history.replaceState(${JSON.stringify(startRoute)}, "");
		// The page would record its route again at its next update.
		void (history.pushState = history.replaceState = () => {});
	`);
	await lab.reload();
}

/** Registers the hooks; call it at module level or in `describe`. Opens nothing if the target is skipped. */
export function setUpWindow({
	target = webHost,
	executor = "inline",
	colours = "light",
	perTest,
	keepsPage = false,
	recordsCanvas = false,
	prepare,
}: WindowFixtureOptions = {}): WindowFixture {
	const driver = new WindowDriver();
	let browser: Browser | undefined;
	let folder: string | undefined;
	let lab: LabWindow | undefined;
	let needsReset = false;
	const requireOpen = <Value>(value: Value | undefined): Value => {
		if (value === undefined) throw new Error("no window is open");
		return value;
	};
	const fixture: WindowFixture = {
		driver,
		get browser() {
			return requireOpen(browser);
		},
		get folder() {
			return requireOpen(folder);
		},
		get library() {
			return join(requireOpen(folder), "library");
		},
		get lab() {
			return requireOpen(lab);
		},
	};
	if (target.skipReason !== null) return fixture;

	const [beforeHook, afterHook] = perTest === "folder" ? [beforeEach, afterEach] : [beforeAll, afterAll];
	// After-hooks run in reverse order, so resources close in reverse order, even if one hook fails.
	let problems: readonly string[] = [];
	afterHook(() => expect(problems).toEqual([]));
	beforeAll(async () => {
		browser = await openBrowser();
	});
	afterAll(() => browser?.close());
	beforeHook(async () => {
		folder = mkdtempSync(join(tmpdir(), "quorate-window-"));
		mkdirSync(fixture.library);
		await prepare?.(fixture);
	});
	afterHook(() => {
		if (folder !== undefined) rmSync(folder, { recursive: true, force: true });
	});
	beforeHook(async () => {
		lab = await target.open(fixture.browser, { folder: fixture.folder, colours, isOneThread: executor === "inline" });
		if (recordsCanvas) {
			await installCanvasRecorder(lab.page);
			await lab.reload();
		}
		driver.attach(lab.page);
		needsReset = false;
	});
	beforeEach(async () => {
		if (needsReset) await resetWindow(fixture.lab, colours);
	});
	afterEach(({ task }) => {
		needsReset = !keepsPage || task.result?.state === "fail";
	});
	afterHook(async () => {
		problems = [...driver.pageErrors, ...(lab?.strayRequests ?? [])];
		await lab?.close();
		lab = undefined;
	});
	// Runs before the window closes: appends the page's text to a failed test's error.
	afterEach(async ({ task }) => {
		const [error] = task.result?.errors ?? [];
		if (error !== undefined && lab !== undefined) error.message += `\nThe page: ${await driver.pageText()}`;
	});
	return fixture;
}
