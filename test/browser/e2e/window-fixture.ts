/**
 * The fixture of most browser tests: the worker's shared window on the web host. Each test begins on the start page,
 * with its own library. Any page error or request to another host fails the test.
 */
import { mkdirSync } from "node:fs";
import { join } from "node:path";
import type { Browser } from "playwright-core";
import { afterAll, afterEach, beforeAll, beforeEach, expect } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { required } from "../../../src/shared/errors.ts";
import { TempFolder } from "../../support/temp-folder.ts";
import { type DeclaredRun, showSession, startDeclaredRun } from "./declared-run.ts";
import type { OpenWindow } from "./shared-window.ts";
import type { LabWindow, OpenOptions } from "./targets.ts";
import { WindowDriver } from "./window-driver.ts";
import { setUpWorkerResources, type WorkerResources } from "./worker-resources.ts";

export interface WindowFolder {
	/** Scratch folder. Contains the library and, on the web host, `tmp`. */
	readonly folder: string;
	/** Folder of the session files. */
	readonly library: string;
}

export interface WindowFixtureOptions {
	readonly colours?: OpenOptions["colours"];
	/** Records canvas drawing calls, for `lastCanvasFrame`. */
	readonly recordsCanvas?: boolean;
	/** Gives each test a host that has not read a library yet. */
	readonly needsNewHost?: boolean;
	/** Fills a library, once. Each test gets a copy of it. */
	prepare?(folders: WindowFolder): Promise<void> | void;
}

/** Available in tests, and in `beforeEach` hooks that are registered after `setUpWindow`. */
export interface WindowFixture extends WindowFolder {
	readonly browser: Browser;
	readonly lab: LabWindow;
	readonly driver: WindowDriver;
	/** Calls the lab service beside the page. */
	readonly client: LabClient;
	/** Shows a live run that is paused in the declared state. */
	openRun(run: DeclaredRun): Promise<void>;
	/** Shows a session of the library. */
	openSession(name: string): Promise<void>;
}

/** Registers the hooks; call it at module level or in `describe`. */
export function setUpWindow({
	colours = "light",
	recordsCanvas = false,
	needsNewHost = false,
	prepare,
}: WindowFixtureOptions = {}): WindowFixture {
	const driver = new WindowDriver();
	let resources: WorkerResources | undefined;
	let template: TempFolder | undefined;
	let window: OpenWindow | undefined;
	let earlierRequestCount = 0;
	const getResources = (): WorkerResources => required(resources, "the worker's browser");
	const getWindow = (): OpenWindow => required(window, "the test's window");
	const getLibraryTemplate = (): string => required(template, "the suite's library").file("library");

	setUpWorkerResources((received) => {
		resources = received;
	});
	beforeAll(async () => {
		template = new TempFolder();
		mkdirSync(getLibraryTemplate());
		await prepare?.({ folder: template.path, library: getLibraryTemplate() });
	});
	afterAll(() => template?.remove());

	beforeEach(async () => {
		const { sharedWindow } = getResources();
		if (needsNewHost) await sharedWindow.close();
		window = await sharedWindow.begin({ libraryTemplate: getLibraryTemplate(), colours, recordsCanvas });
		const { page, strayRequests } = window.lab;
		earlierRequestCount = strayRequests.length;
		driver.attach(page);
		await page.goto(new URL("/", page.url()).href);
	});
	afterEach(async ({ task }) => {
		const { browser, sharedWindow } = getResources();
		const lab = window?.lab;
		window = undefined;
		const [error] = task.result?.errors ?? [];
		if (error !== undefined && lab !== undefined) error.message += `\nThe page: ${await driver.pageText()}`;
		try {
			for (const context of browser.contexts()) if (context !== lab?.page.context()) await context.close();
			// A failed test may have left anything, such as a pressed key or a hung run.
			await (error === undefined ? sharedWindow.end() : sharedWindow.close());
		} finally {
			driver.detach();
		}
		expect([...driver.pageErrors, ...(lab?.strayRequests.slice(earlierRequestCount) ?? [])]).toEqual([]);
	});

	return {
		driver,
		get browser() {
			return getResources().browser;
		},
		get folder() {
			return getWindow().folder;
		},
		get library() {
			return join(getWindow().folder, "library");
		},
		get lab() {
			return getWindow().lab;
		},
		get client() {
			return getWindow().client;
		},
		openRun: async (run) => showSession(driver.page, await startDeclaredRun(getWindow().client, run)),
		openSession: (name) => showSession(driver.page, name),
	};
}
