/** One Electron process, packaged or not, as seen from outside: its output, its exit and its pages. */

import { type ChildProcess, type SpawnOptions, spawn } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { type Browser, chromium, type Page } from "playwright-core";
import { required } from "../../../src/shared/errors.ts";
import { eventually } from "../../browser/e2e/window-driver.ts";
import { waitUntil } from "./wait-until.ts";

export interface ProcessOptions extends SpawnOptions {
	readonly executable: string;
	readonly args: readonly string[];
	/** An empty folder for the logs of this process. */
	readonly logFolder: string;
}

/** Nothing leaves the computer, even if the application tries. */
const offlineSwitches = ["--no-proxy-server", "--host-resolver-rules=MAP * ~NOTFOUND"];

export class ElectronProcess {
	readonly child: ChildProcess;
	/** Resolves with the exit code, or null after a fatal signal, once all output is read. */
	readonly ended: Promise<number | null>;
	stdout = "";
	stderr = "";
	readonly #shownFile: string;
	readonly #netLogFile: string;
	readonly #connections: Browser[] = [];

	constructor({ executable, args, logFolder, ...options }: ProcessOptions) {
		this.#shownFile = join(logFolder, "shown");
		this.#netLogFile = join(logFolder, "net-log.json");
		const switches = ["--disable-gpu", "--remote-debugging-port=0", `--log-net-log=${this.#netLogFile}`];
		// Chromium refuses to run its sandbox for root.
		if ((options.uid ?? process.getuid?.()) === 0) switches.push("--no-sandbox");
		this.child = spawn(executable, [...args, ...switches, ...offlineSwitches], {
			...options,
			env: { ...options.env, QUORATE_SHOWN_FILE: this.#shownFile },
		});
		this.child.stdout?.setEncoding("utf8").on("data", (text: string) => {
			this.stdout += text;
		});
		this.child.stderr?.setEncoding("utf8").on("data", (text: string) => {
			this.stderr += text;
		});
		this.child.on("error", (error) => {
			this.stderr += String(error);
		});
		this.ended = new Promise((resolve) => this.child.once("close", resolve));
	}

	get hasExited(): boolean {
		return this.child.exitCode !== null || this.child.signalCode !== null;
	}

	/** Whether the application has told `npm start` that its window is visible and its page has connected. */
	get hasReportedWindow(): boolean {
		return existsSync(this.#shownFile);
	}

	/** The web addresses in Chromium's network log. The log is complete only after a regular exit. */
	get requestedUrls(): readonly string[] {
		const urls = readFileSync(this.#netLogFile, "utf8").match(/(?<="url":")(http|ws)s?:[^"]*/g);
		return [...new Set(urls)];
	}

	async waitForWindow(): Promise<void> {
		await waitUntil(() => this.hasReportedWindow || this.hasExited);
		if (!this.hasReportedWindow) throw new Error(`Electron exited without a window:\n${this.stderr}`);
	}

	/**
	 * Reconnects Playwright, without emulating a theme or the focus. Call it once the pages have loaded: Playwright's
	 * own launcher attaches while Electron creates the window, and occasionally hangs.
	 */
	async connect(): Promise<readonly Page[]> {
		const address = required(/DevTools listening on (\S+)/.exec(this.stderr)?.[1], "the DevTools address");
		const browser = await chromium.connectOverCDP(address, { ...eventually, noDefaults: true });
		this.#connections.push(browser);
		const context = required(browser.contexts()[0], "Electron's default session");
		// Electron answers `beforeunload` itself. Without a listener, Playwright would answer too.
		context.on("dialog", () => {});
		return context.pages();
	}

	/** Kills the process if it is still running. */
	async dispose(): Promise<void> {
		this.child.kill("SIGKILL");
		await this.ended;
		for (const browser of this.#connections) await browser.close();
	}
}
