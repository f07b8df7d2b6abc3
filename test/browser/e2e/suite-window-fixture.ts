/**
 * The fixture of suites that cannot use the worker's shared window: it opens a window of their own. The tests share its
 * library. Any page error or request to another host fails the test.
 */

import { mkdirSync } from "node:fs";
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect } from "vitest";
import { startRoute } from "../../../src/renderer/shell/route.ts";
import { required } from "../../../src/shared/errors.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { reloadAt } from "./reload-at.ts";
import { type LabWindow, openWeb, viewport } from "./targets.ts";
import { WindowDriver } from "./window-driver.ts";
import type { WindowFolder } from "./window-fixture.ts";
import { setUpWorkerResources } from "./worker-resources.ts";

export interface SuiteWindowOptions {
	/** `inline` (default) is twice as fast; `automatic` is what users get. */
	readonly executor?: "inline" | "automatic";
	/**
	 * For suites whose tests leave nothing in the page that matters to the others. The page is then reloaded only after
	 * a failure.
	 */
	readonly keepsPage?: boolean;
	/** Fills the folder before the window opens. */
	prepare?(folders: WindowFolder): Promise<void> | void;
}

/** Available in tests, and in hooks that are registered after `setUpSuiteWindow`. */
export interface SuiteWindow {
	readonly library: string;
	readonly lab: LabWindow;
	readonly driver: WindowDriver;
}

/** Reloads a window on its start page, without anything that an earlier test left in the page or the browser. */
export async function resetWindow(lab: Pick<LabWindow, "page" | "reload">): Promise<void> {
	await lab.page.setViewportSize(viewport);
	await lab.page.emulateMedia({ media: "screen", colorScheme: "light", reducedMotion: "reduce" });
	await lab.page.evaluate(`
		localStorage.clear();
		sessionStorage.clear();
	`);
	await reloadAt(lab, startRoute);
}

/** Registers the hooks; call it at module level or in `describe`. */
export function setUpSuiteWindow({
	executor = "inline",
	keepsPage = false,
	prepare,
}: SuiteWindowOptions = {}): SuiteWindow {
	const driver = new WindowDriver();
	let browser: Browser | undefined;
	let folder: TempFolder | undefined;
	let lab: LabWindow | undefined;
	let needsReset = false;
	let earlierRequestCount = 0;
	const fixture: SuiteWindow = {
		driver,
		get library() {
			return required(folder, "the suite's folder").file("library");
		},
		get lab() {
			return required(lab, "the suite's window");
		},
	};

	setUpWorkerResources((resources) => {
		browser = resources.browser;
	});
	beforeAll(async () => {
		folder = new TempFolder();
		mkdirSync(fixture.library);
		await prepare?.({ folder: folder.path, library: fixture.library });
		const options = { folder: folder.path, colours: "light", isOneThread: executor === "inline" } as const;
		lab = await openWeb(required(browser, "the worker's browser"), options);
		driver.attach(lab.page);
	});
	// After-hooks run in reverse order.
	afterAll(() => folder?.remove());
	afterAll(() => lab?.close());

	beforeEach(async () => {
		if (needsReset) await resetWindow(fixture.lab);
	});
	afterEach(async ({ task }) => {
		const [error] = task.result?.errors ?? [];
		needsReset = !keepsPage || error !== undefined;
		if (error !== undefined) error.message += `\nThe page: ${await driver.pageText()}`;
		const strayRequests = fixture.lab.strayRequests.slice(earlierRequestCount);
		earlierRequestCount += strayRequests.length;
		expect([...driver.pageErrors.splice(0), ...strayRequests]).toEqual([]);
	});
	return fixture;
}
