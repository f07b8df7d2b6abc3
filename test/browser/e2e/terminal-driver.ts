/** Uses the terminal of the one computer as its user does. */
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";
import { dropFromDisk } from "./drop-from-disk.ts";
import { eventually } from "./window-driver.ts";

export class TerminalDriver {
	readonly #window: { readonly page: Page };

	constructor(window: { readonly page: Page }) {
		this.#window = window;
	}

	get root(): Locator {
		return this.#window.page.locator(".terminal");
	}

	get prompt(): Locator {
		return this.root.getByRole("textbox");
	}

	answer(text: string | RegExp): Locator {
		return this.root.locator(".terminal-answer", { hasText: text });
	}

	/** What the terminal itself says above the prompt. */
	message(text: string | RegExp): Locator {
		return this.root.getByRole("status").filter({ hasText: text });
	}

	async enter(line: string): Promise<void> {
		await this.prompt.fill(line);
		await this.prompt.press("Enter");
	}

	/** Through the clipboard. With `fill`, Chromium inserts a text line by line, which takes quadratic time. */
	async paste(text: string): Promise<void> {
		const { page } = this.#window;
		await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
		await page.evaluate((copied) => navigator.clipboard.writeText(copied), text);
		await this.prompt.press("ControlOrMeta+v");
	}

	drop(...paths: readonly string[]): Promise<void> {
		return dropFromDisk(this.#window.page, paths, this.root);
	}

	/** Waits until it shows exactly these lines, and none of them is still running. */
	async waitForLines(...lines: readonly string[]): Promise<void> {
		await expect.poll(() => this.root.locator(".terminal-typed").allTextContents(), eventually).toEqual(lines);
		await this.root.locator(".terminal-foot .terminal-sign").waitFor();
	}
}
