/** Opens the one-file page from `file://`. Each test has empty storage. Any page error or request fails the test. */
import { writeFileSync } from "node:fs";
import { pathToFileURL } from "node:url";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterEach, beforeAll, beforeEach, expect } from "vitest";
import { ensureBuilt } from "../../../scripts/ensure-built.mjs";
import { readBarePage } from "../../../src/main/files/page-file.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { browserFiles, type LabWindow, viewport } from "../e2e/targets.ts";
import { WindowDriver } from "../e2e/window-driver.ts";
import { setUpWorkerResources } from "../e2e/worker-resources.ts";

export interface PageFixture {
	readonly driver: WindowDriver;
	readonly folder: TempFolder;
	/** Writes `html` to the test's `quorate.html`, and shows it in a new tab, which the driver then controls. */
	open(html?: string): Promise<LabWindow>;
	/** For a server of the test's own. */
	allowRequestsTo(origin: string): void;
}

const buildTimeoutMs = 600_000;

/** The build before the tests leaves the page out. */
export function buildPageFirst(): void {
	beforeAll(() => void expect(ensureBuilt()).toBe(true), buildTimeoutMs);
}

export function setUpPage(): PageFixture {
	const driver = new WindowDriver();
	const strayRequests: string[] = [];
	const allowedOrigins = new Set<string>();
	let browser: Browser;
	let context: BrowserContext;
	let folder: TempFolder;

	buildPageFirst();
	setUpWorkerResources((resources) => {
		browser = resources.browser;
	});
	beforeEach(async () => {
		folder = new TempFolder();
		context = await browser.newContext({ viewport, reducedMotion: "reduce", acceptDownloads: true });
		allowedOrigins.clear();
		context.on("request", (request) => {
			if (allowedOrigins.has(new URL(request.url()).origin)) return;
			if (!request.isNavigationRequest() && !/^(blob|data):/.test(request.url())) strayRequests.push(request.url());
		});
	});
	afterEach(async ({ task }) => {
		const [error] = task.result?.errors ?? [];
		if (error !== undefined && context.pages().length > 0) error.message += `\nThe page: ${await driver.pageText()}`;
		await context.close();
		folder.remove();
		expect([...driver.pageErrors.splice(0), ...strayRequests.splice(0)]).toEqual([]);
	});

	async function show(page: Page): Promise<Page> {
		await page.goto(pathToFileURL(folder.file("quorate.html")).href);
		return page;
	}

	return {
		driver,
		get folder() {
			return folder;
		},
		allowRequestsTo: (origin) => void allowedOrigins.add(origin),
		async open(html = readBarePage()) {
			writeFileSync(folder.file("quorate.html"), html);
			const page = await context.newPage();
			driver.attach(page);
			return {
				page: await show(page),
				strayRequests,
				...browserFiles(page, folder.path),
				reload: async () => void (await page.reload()),
				openAnother: async () => show(await context.newPage()),
				close: () => page.close(),
			};
		},
	};
}
