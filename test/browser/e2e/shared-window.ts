/**
 * A web host and a page that serve one test after another. Each test gets a newly loaded page and its own library. If
 * a test leaves anything that cannot be undone, the next one gets a new host and page.
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Browser, Page } from "playwright-core";
import { type MockInstance, vi } from "vitest";
import type { LabClient } from "../../../src/contract/client.ts";
import { installCanvasRecorder } from "../../support/browser/canvas-recorder.ts";
import { SharedHost } from "./shared-host.ts";
import { type LabWindow, type OpenOptions, openWeb, viewport } from "./targets.ts";

/** A document of the host without a script. The page keeps its process there, and with it the compiled code. */
const parkingPath = "/docs/README.md";
/** Entries of the window's folder that the host uses. */
const hostEntries = ["library", "tmp"];

export interface TestSetup {
	/** The test's library starts as a copy of this folder. */
	readonly libraryTemplate: string;
	readonly colours: OpenOptions["colours"];
	readonly recordsCanvas: boolean;
}

export interface OpenWindow {
	readonly folder: string;
	readonly lab: LabWindow;
	/** A second connection to the window's host. */
	readonly client: LabClient;
}

/** Watches the methods whose effect outlives a reload. */
function spyOnLastingChanges(page: Page): readonly MockInstance[] {
	const methods = ["addInitScript", "exposeBinding", "exposeFunction", "route", "routeWebSocket"] as const;
	return [
		...methods.flatMap((method) => [vi.spyOn(page, method), vi.spyOn(page.context(), method)]),
		vi.spyOn(page.clock, "install"),
	];
}

export class SharedWindow {
	readonly #browser: Browser;
	#open: (OpenWindow & { readonly host: SharedHost }) | undefined;
	#spies: readonly MockInstance[] = [];
	#canvasRecorder: AsyncDisposable | undefined;

	constructor(browser: Browser) {
		this.#browser = browser;
	}

	/** Prepares the library and the page for a test. The page does not show Quorate yet. */
	async begin({ libraryTemplate, colours, recordsCanvas }: TestSetup): Promise<OpenWindow> {
		if ((await this.#open?.host.isConnected()) === false) await this.close();
		this.#open ??= await this.#start();
		const { folder, lab } = this.#open;
		cpSync(libraryTemplate, join(folder, "library"), { recursive: true, preserveTimestamps: true });
		await lab.page.setViewportSize(viewport);
		await lab.page.emulateMedia({ media: "screen", colorScheme: colours, reducedMotion: "reduce" });
		this.#canvasRecorder = recordsCanvas ? await installCanvasRecorder(lab.page) : undefined;
		this.#spies = spyOnLastingChanges(lab.page);
		return this.#open;
	}

	/** Leaves Quorate's page, and removes all that the test has left in the browser, the host and the folder. */
	async end(): Promise<void> {
		let isReusable = false;
		try {
			isReusable = await this.#reset();
		} finally {
			if (!isReusable) await this.close();
		}
	}

	async close(): Promise<void> {
		const open = this.#open;
		this.#open = undefined;
		if (open === undefined) return;
		open.client.close();
		await open.lab.close();
		rmSync(open.folder, { recursive: true, force: true });
	}

	async #start(): Promise<OpenWindow & { readonly host: SharedHost }> {
		const folder = mkdtempSync(join(tmpdir(), "quorate-window-"));
		const library = join(folder, "library");
		mkdirSync(library);
		const lab = await openWeb(this.#browser, { folder, colours: "light", isOneThread: true, firstPath: parkingPath });
		const host = await SharedHost.connect(lab.page, library);
		return { folder, lab, host, client: host.client };
	}

	/** @returns whether nothing is left of the test */
	async #reset(): Promise<boolean> {
		const hasLastingChange = this.#spies.some(({ mock }) => mock.calls.length > 0);
		for (const spy of this.#spies) spy.mockRestore();
		if (this.#open === undefined || hasLastingChange) return false;
		const { folder, lab, host } = this.#open;
		await this.#resetPage(lab.page);
		for (const name of readdirSync(folder))
			if (!hostEntries.includes(name)) rmSync(join(folder, name), { recursive: true, force: true });
		return host.reset();
	}

	async #resetPage(page: Page): Promise<void> {
		const context = page.context();
		for (const other of context.pages()) if (other !== page) await other.close();
		await this.#canvasRecorder?.[Symbol.asyncDispose]();
		await page.goto(new URL(parkingPath, page.url()).href);
		await page.evaluate("localStorage.clear(); sessionStorage.clear();");
		await page.mouse.move(0, 0);
		await context.clearPermissions();
	}
}
