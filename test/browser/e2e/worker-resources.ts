/** The browser and the window that all test files of one Vitest worker share. They close when the worker exits. */
import type { Browser } from "playwright-core";
import { test } from "vitest";
import { openBrowser } from "../../support/browser/browser.ts";
import { SharedWindow } from "./shared-window.ts";

export interface WorkerResources {
	readonly browser: Browser;
	readonly sharedWindow: SharedWindow;
}

const testWithResources = test
	// biome-ignore lint/correctness/noEmptyPattern: Vitest reads a fixture's dependencies from this pattern
	.extend("browser", { scope: "worker" }, async ({}, { onCleanup }) => {
		const browser = await openBrowser();
		onCleanup(() => browser.close());
		return browser;
	})
	.extend("sharedWindow", { scope: "worker" }, ({ browser }, { onCleanup }) => {
		const sharedWindow = new SharedWindow(browser);
		onCleanup(() => sharedWindow.close());
		return sharedWindow;
	});

/** Registers a hook that passes the resources to `receive` before the first test of the suite. */
export function setUpWorkerResources(receive: (resources: WorkerResources) => void): void {
	testWithResources.beforeAll(({ browser, sharedWindow }) => receive({ browser, sharedWindow }));
}
