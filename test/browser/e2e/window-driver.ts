/**
 * Page object for the window, on any target. Uses only mouse, keyboard and visible text, and waits for page states,
 * never for a fixed time.
 */
import { existsSync, readFileSync } from "node:fs";
import type { ConsoleMessage, Locator, Page } from "playwright-core";
import { type AxeFinding, runAxe } from "../../support/browser/axe.ts";

/** Timeout for every wait. Long enough for a busy computer; a shorter one makes a broken test fail sooner. */
const waitMsMax = Number(process.env.QUORATE_WAIT_MS ?? 90_000);

const pageTextLengthMax = 3_000;

/** Options for `expect.poll(getter, eventually)`. */
export const eventually = { timeout: waitMsMax };

/** Limit on Tab presses. A page with more tab stops is unusable by keyboard. */
const tabsMax = 200;

const eventLists = ["Turning points", "Requests", "Steps", "Checks", "All events"];
const sideKeys: { readonly [panel: string]: string } = { Inspect: "i", "What if?": "w", Notes: "o", Guide: "g" };

function isAnyFocused(elements: readonly unknown[]): boolean {
	return elements.includes(
		(globalThis as unknown as { readonly document: { readonly activeElement: unknown } }).document.activeElement,
	);
}

interface Point {
	readonly x: number;
	readonly y: number;
}

/**
 * Formats a time as the prefix of the clock's text.
 * @param time whole days, or a time in the first hour: `3d`, `2s`, `300ms`
 */
function formatClockPrefix(time: string): string {
	const [, number, unit] = /^(\d+)(ms|s|d)$/.exec(time) ?? [];
	if (unit === "d") return `${number} d 00:00:00`;
	const ms = unit === "s" ? Number(number) * 1_000 : Number(number);
	if (!(ms < 3_600_000)) throw new Error(`${time} is not a time in the first hour`);
	const minutes = String(Math.floor(ms / 60_000)).padStart(2, "0");
	return `${minutes}:${((ms % 60_000) / 1_000).toFixed(3).padStart(6, "0")}`;
}

/** Reads the title of a bundled lab, so that tests can refer to it by id. Returns any other string unchanged. */
function resolveLabTitle(lab: string): string {
	const path = new URL(`../../../resources/labs/${lab}/lab.yaml`, import.meta.url);
	return existsSync(path) ? (/^title: "?(.+?)"?$/m.exec(readFileSync(path, "utf8"))?.[1] ?? lab) : lab;
}

export class WindowDriver {
	/** Uncaught errors and console errors, including CSP violations. */
	readonly pageErrors: string[] = [];
	#page: Page | undefined;
	readonly #onPageError = (error: Error): void => {
		this.pageErrors.push(String(error));
	};
	readonly #onConsoleMessage = (message: ConsoleMessage): void => {
		// Ignore Chromium's warnings about unknown policy features.
		if (message.type() === "error" && !message.text().includes("Permissions-Policy"))
			this.pageErrors.push(message.text());
	};

	/** @param page omit it to `attach` a page later */
	constructor(page?: Page) {
		if (page !== undefined) this.attach(page);
	}

	/** Switches to another page and discards the errors of the previous one. */
	attach(page: Page): void {
		this.detach();
		this.#page = page;
		this.pageErrors.length = 0;
		page.setDefaultTimeout(waitMsMax);
		page.on("pageerror", this.#onPageError).on("console", this.#onConsoleMessage);
	}

	/** Stops collecting the errors of the page, which may outlive this driver. */
	detach(): void {
		this.#page?.off("pageerror", this.#onPageError).off("console", this.#onConsoleMessage);
		this.#page = undefined;
	}

	get page(): Page {
		if (this.#page === undefined) throw new Error("no page is attached");
		return this.#page;
	}

	get keyboard(): Page["keyboard"] {
		return this.page.keyboard;
	}

	/** The button with exactly this accessible name. */
	button(name: string | RegExp): Locator {
		return this.page.getByRole("button", { name, exact: true });
	}

	/**
	 * Chooses an item of a dropdown menu, and waits until the menu has closed.
	 * @param menu the button's name: `Menu`, `Go to`, `View`; or `Speed`, whose name varies
	 * @param path the submenus, and last the item
	 */
	async chooseMenuItem(menu: string | Locator, ...path: readonly (string | RegExp)[]): Promise<void> {
		await (menu === "Speed" ? this.speed : typeof menu === "string" ? this.button(menu).first() : menu).click();
		for (const item of path) await this.menuItem(item).click();
		await this.page.getByRole("menu").first().waitFor({ state: "detached" });
		// The menu moves the focus after it has closed.
		await this.waitForFrames(2);
	}

	/** An item of the open menu, with or without a check mark. */
	menuItem(name: string | RegExp): Locator {
		const find = (role: "menuitem" | "menuitemradio" | "menuitemcheckbox"): Locator =>
			this.page.getByRole(role, { name, exact: true });
		return find("menuitem").or(find("menuitemradio")).or(find("menuitemcheckbox"));
	}

	/** The run's seed, as the main menu gives it. */
	async seed(): Promise<string> {
		await this.button("Menu").click();
		await this.menuItem("This run").click();
		const label = await this.menuItem(/^Copy seed/).innerText();
		await this.keyboard.press("Escape");
		await this.page.getByRole("menu").first().waitFor({ state: "detached" });
		return label.replaceAll(/\D/g, "");
	}

	/** A tab of the run screen: `Cluster`, `Timeline`, `Charts`, `Events`, `Services`, `Terminal`, `Differences`. */
	tab(name: string): Locator {
		return this.page.locator(".tab-row").getByRole("tab", { name, exact: true });
	}

	/** Shows a tab, or one of the lists in Events: `Turning points`, `Requests`, `Steps`, `Checks`, `All events`. */
	async showView(name: string): Promise<void> {
		if (eventLists.includes(name)) return this.#switchTo("Events", name);
		if (name === "Branches") return this.pressKey("6");
		await this.tab(name).click();
	}

	async #switchTo(tab: string, name: string): Promise<void> {
		await this.tab(tab).click();
		const view = this.page.locator(".tab-view");
		const button = view.getByRole("button", { name, exact: true }).and(view.locator("[aria-pressed]"));
		// A lab with one service view has no switch.
		const region = view.getByLabel(name, { exact: true });
		await button.or(region).first().waitFor();
		if ((await button.count()) > 0) await button.first().click();
	}

	/** Shows `Inspect`, `What if?`, `Notes` or `Guide` in the side column, a list in Events, or a service's view. */
	async showPanel(name: string): Promise<void> {
		await this.page.locator(".lab").waitFor();
		const key = sideKeys[name];
		if (key !== undefined) await this.pressKey(key);
		else if (name === "Nodes") await this.showNodes();
		else await this.#switchTo(eventLists.includes(name) ? "Events" : "Services", name);
	}

	/** Opens a folded section of the selection's card. */
	async unfold(name: string): Promise<void> {
		const toggle = this.page.locator(".is-foldable").getByRole("button", { name, exact: true });
		if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
	}

	/** Presses one of the window's keys, wherever the focus is. */
	async pressKey(key: string): Promise<void> {
		await this.leaveTerminal();
		await this.page.locator("main.stage").focus();
		await this.keyboard.press(key);
	}

	/** The button of the speed menu, whose text is the speed. */
	get speed(): Locator {
		return this.page.locator(".speed button");
	}

	get clock(): Locator {
		return this.page.locator(".clock");
	}

	/** The clock, while its tooltip has this time or a part of it. The whole is `00:06.012345`. */
	clockAt(time: string | RegExp): Locator {
		return this.clock.and(this.page.getByTitle(time));
	}

	/** Waits until the clock has another time than this; see `clockAt`. */
	async waitForOtherTime(time: string | RegExp): Promise<void> {
		await this.clock.waitFor();
		await this.clockAt(time).waitFor({ state: "detached" });
	}

	/** The displayed time to the microsecond: `00:06.012345`. */
	async exactTime(): Promise<string> {
		return (await this.clock.getAttribute("title")) ?? "";
	}

	/** Leaves a run for the list of labs and sessions. */
	async home(): Promise<void> {
		await this.page.locator(".home").click();
		await this.toLabs();
	}

	/** Navigates to the list of labs and sessions from any screen. */
	async toLabs(): Promise<void> {
		await this.page.locator(".to-labs, .labs-page, .lab").first().waitFor();
		if ((await this.page.locator(".lab").count()) > 0) await this.page.locator(".home").click();
		await this.page.locator(".to-labs, .labs-page").first().waitFor();
		if ((await this.page.locator(".labs-page").count()) === 0) await this.page.locator(".to-labs").click();
	}

	/** Opens a lesson from the start page, anonymously unless a learner is already selected. */
	async openLesson(title: string): Promise<void> {
		await this.page.locator(".stop", { has: this.page.getByText(title, { exact: true }) }).click();
		const anonymousButton = this.button("Work without a name");
		await this.page.locator("[role=dialog], .lesson").first().waitFor();
		if ((await anonymousButton.count()) > 0) await anonymousButton.click();
	}

	/** Opens a bundled lab in free play, by its card. @param lab its id, or its title */
	async playFreely(lab: string): Promise<void> {
		await this.toLabs();
		await this.button(`Free play: ${resolveLabTitle(lab)}`).click();
		await this.page.locator(".free-play").waitFor();
	}

	/** Opens the new-run dialog for the scenario of a bundled or own lab. @param lab its id, or its title */
	async selectLab(lab: string): Promise<void> {
		await this.toLabs();
		await this.button(`Options of ${resolveLabTitle(lab)}`).click();
		await this.page.getByRole("radio", { name: /^Scenario/ }).check();
	}

	/**
	 * Starts a lab's scenario with its default settings. With "Start", the run may end at any step of the test; see `startSlowly`.
	 * @param lab its id, or its title
	 */
	async start(lab: string, buttonName: "Start" | "Start paused"): Promise<void> {
		await this.selectLab(lab);
		await this.button(buttonName).click();
		await this.page.locator(".lab").waitFor();
	}

	/** Runs a lab to its first second, and continues with `playSlowly`. */
	async startSlowly(lab: string): Promise<void> {
		await this.start(lab, "Start paused");
		await this.runUntil("1s");
		await this.playSlowly();
	}

	/** Plays a paused run at a tenth of real time, so that it outlasts the test on a slow computer. */
	async playSlowly(): Promise<void> {
		for (const speed of ["0.5×", "0.2×", "0.1×"]) {
			await this.leaveTerminal();
			await this.keyboard.press("<");
			await this.speed.getByText(speed, { exact: true }).waitFor();
		}
		await this.button("Play").click();
		await this.button("Pause").waitFor();
	}

	/** Opens a session from the library. @param name default: the latest */
	async openSession(name?: string): Promise<void> {
		await this.toLabs();
		const sessions = this.page.locator(".session-open");
		await (name === undefined
			? sessions.first()
			: sessions.filter({ has: this.page.getByText(name, { exact: true }) })
		).click();
		await this.page.locator(".lab").waitFor();
	}

	/** Switches the open timeline from the nodes' states to a close-up of every event. */
	async showEveryEvent(): Promise<void> {
		await this.chooseMenuItem("View", "Every event");
		await this.page.locator(".timeline-note", { hasText: /\d events?/ }).waitFor();
	}

	/** Selects the timeline's time base, e.g. `Lamport time`. */
	async orderBy(timeBase: string): Promise<void> {
		await this.chooseMenuItem("View", timeBase);
	}

	/** Runs a paused run until a time. @param time as typed: `2s`, `300ms` */
	async runUntil(time: string): Promise<void> {
		await this.chooseMenuItem("Go to", "Run until", "a time");
		const dialog = this.page.getByRole("dialog");
		await dialog.getByLabel("Run until").fill(time);
		await this.keyboard.press("Enter");
		await dialog.waitFor({ state: "detached" });
		await this.clockAt(formatClockPrefix(time)).waitFor();
		await this.button("Play").waitFor();
	}

	/** Waits for the run screen, and runs to the end at full speed. Playing would take as long as the run lasts. */
	async skipToEnd(): Promise<void> {
		await this.clock.waitFor();
		await this.leaveTerminal();
		await this.keyboard.press("End");
		await this.page.getByText("Run finished.").first().waitFor();
	}

	/** Ends the run with its keyboard shortcut. */
	async endRun(): Promise<void> {
		await this.leaveTerminal();
		await this.keyboard.press("Q");
		await this.page
			.locator(".run-mode")
			.getByText(/^(Ended early|Stopped)$/)
			.waitFor();
	}

	/** The latest live session in the session list. */
	liveSession(): Locator {
		return this.page
			.locator(".session")
			.filter({ has: this.page.locator(".chip", { hasText: /^ ?(running|paused)$/ }) })
			.first();
	}

	/** Shows Cluster as a table. */
	async showNodes(): Promise<void> {
		await this.#showCluster(".workspace");
	}

	/** Shows Cluster as a drawing. */
	async showDrawing(): Promise<void> {
		await this.#showCluster(".topology");
	}

	async #showCluster(selector: string): Promise<void> {
		const wanted = this.page.locator(selector).first();
		await this.page.locator(".tab-view, .topology").first().waitFor();
		if ((await wanted.count()) > 0) return;
		await this.tab("Cluster").click();
		await this.page.locator(".workspace, .topology").first().waitFor();
		if ((await wanted.count()) === 0) await this.chooseMenuItem("View", "Show as table");
		await wanted.waitFor();
	}

	/** The row of a node or a link in Cluster's table; see `showNodes`. */
	row(name: string): Locator {
		return this.page.locator("tr", { has: this.button(name) });
	}

	/** Waits until the row shows this state. */
	async waitForRowState(name: string, state: string): Promise<void> {
		await this.showNodes();
		await this.row(name).getByText(state, { exact: true }).waitFor();
	}

	/** Waits until the row's incoming message rate matches the pattern. */
	async waitForRowRate(name: string, ratePattern: RegExp): Promise<void> {
		await this.showNodes();
		await this.row(name).locator("td.number").filter({ hasText: ratePattern }).waitFor();
	}

	/** In the terminal, the window's keys would be typed as text. */
	async leaveTerminal(): Promise<void> {
		// The first Esc only unfolds it. Any key that is no character ends its claim to the next letter.
		if ((await this.page.locator(".side-terminal[hidden][data-keeps-focus]").count()) > 0)
			await this.keyboard.press("Insert");
		if ((await this.page.locator(".terminal :focus").count()) > 0) await this.keyboard.press("Escape");
	}

	/** Page coordinates of a node, after pending layout and drawing. */
	async positionOf(node: string): Promise<Point> {
		const names = await this.nodeNames();
		if (!names.includes(node)) throw new Error(`no node is called ${node}: ${names.join(" ")}`);
		// Spares that are off have no rows of their own.
		const index = Number(
			await this.page.locator("tr[data-node]", { has: this.button(node) }).getAttribute("data-node"),
		);
		await this.showDrawing();
		return this.positionOfIndex(index);
	}

	/** Like `positionOf`, but it needs no table for the names. */
	async positionOfIndex(index: number): Promise<Point> {
		// The graph is fitted to its container in the frame after a resize.
		await this.waitForFrames(2);
		return this.page.locator(".topology-graph").evaluate((element, id) => {
			// Cytoscape stores its instance on the container element.
			interface GraphContainer {
				readonly _cyreg: { readonly cy: { getElementById(id: string): { renderedPosition(): Point } } };
				getBoundingClientRect(): Point;
			}
			const container = element as unknown as GraphContainer;
			const box = container.getBoundingClientRect();
			const { x, y } = container._cyreg.cy.getElementById(id).renderedPosition();
			return { x: box.x + x, y: box.y + y };
		}, `n${index}`);
	}

	/** The page's visible text, for failure messages. Never throws. */
	async pageText(): Promise<string> {
		const text = await this.page
			.locator("body")
			.innerText({ timeout: 5_000 })
			.catch(() => "cannot be read");
		return text.replaceAll(/\s*\n\s*/g, " · ").slice(0, pageTextLengthMax);
	}

	/** Waits for animation frames, so that pending drawing has finished. */
	async waitForFrames(count: number): Promise<void> {
		await this.page.evaluate(async (count) => {
			const { requestAnimationFrame } = globalThis as unknown as { requestAnimationFrame(callback: () => void): void };
			for (let frames = 0; frames < count; frames++)
				await new Promise<void>((resolve) => requestAnimationFrame(() => resolve()));
		}, count);
	}

	/** Node names in table order. */
	async nodeNames(): Promise<readonly string[]> {
		await this.showNodes();
		const rows = this.page
			.locator("table", { has: this.page.getByText("Nodes", { exact: true }) })
			.locator(".row-name");
		await rows.first().waitFor();
		return rows.allTextContents();
	}

	/** Clicks an item of a node's context menu. */
	async clickNodeMenu(node: string, item: string): Promise<void> {
		const { x, y } = await this.positionOf(node);
		await this.page.mouse.click(x, y, { button: "right" });
		await this.page.getByRole("menu", { name: node, exact: true }).getByRole("menuitem", { name: item }).click();
	}

	/** Selects the nodes with the lasso tool. */
	async lasso(...nodes: readonly string[]): Promise<void> {
		const positions: Point[] = [];
		for (const node of nodes) positions.push(await this.positionOf(node));
		const marginPx = 34;
		const left = Math.min(...positions.map(({ x }) => x)) - marginPx;
		const right = Math.max(...positions.map(({ x }) => x)) + marginPx;
		const top = Math.min(...positions.map(({ y }) => y)) - marginPx;
		const bottom = Math.max(...positions.map(({ y }) => y)) + marginPx;
		await this.page.getByRole("button", { name: "Partition", exact: true }).click();
		const { mouse } = this.page;
		await mouse.move(left, top);
		await mouse.down();
		await mouse.move(right, top, { steps: 4 });
		await mouse.move(right, bottom, { steps: 4 });
		await mouse.move(left, bottom, { steps: 4 });
		await mouse.move(left, top + 4, { steps: 4 });
		await mouse.up();
	}

	/** Presses Tab until the button has the focus. */
	async tabTo(name: string): Promise<void> {
		const target = this.button(name);
		for (let tabCount = 0; tabCount < tabsMax; tabCount++) {
			if ((await target.evaluateAll(isAnyFocused)) === true) return;
			await this.keyboard.press("Tab");
		}
		throw new Error(`${tabsMax} Tab presses did not reach ${name}`);
	}

	/** Class names of the elements that have a CSS animation or transition. */
	animatedClasses(): Promise<readonly string[]> {
		return this.page.evaluate(() => {
			interface Element {
				readonly className: unknown;
			}
			interface BrowserGlobals {
				readonly document: { querySelectorAll(selector: string): Iterable<Element> };
				getComputedStyle(element: Element): { readonly transitionDuration: string; readonly animationName: string };
			}
			const { document, getComputedStyle } = globalThis as unknown as BrowserGlobals;
			return [...document.querySelectorAll("*")]
				.filter((element) => {
					const { transitionDuration, animationName } = getComputedStyle(element);
					return /[1-9]/.test(transitionDuration) || animationName !== "none";
				})
				.map(({ className }) => String(className));
		});
	}

	/** Enters a command using only the keyboard. */
	async command(commandLine: string): Promise<void> {
		await this.leaveTerminal();
		await this.keyboard.press("/");
		const field = this.page.getByRole("combobox", { name: "Command" });
		await field.waitFor();
		// Typing would render the suggestions for every prefix.
		await this.keyboard.insertText(commandLine);
		await this.keyboard.press("Enter");
		await field.waitFor({ state: "detached" });
	}

	/** Drops a file on the element that matches the selector. */
	async drop(file: { readonly name: string; readonly bytes: Uint8Array }, selector: string): Promise<void> {
		const transfer = await this.page.evaluateHandle(
			({ name, base64 }) => {
				interface Transfer {
					readonly items: { add(file: unknown): void };
				}
				interface BrowserGlobals {
					readonly DataTransfer: new () => Transfer;
					readonly File: new (parts: readonly unknown[], name: string) => unknown;
					atob(text: string): string;
				}
				const { DataTransfer, File, atob } = globalThis as unknown as BrowserGlobals;
				const dataTransfer = new DataTransfer();
				dataTransfer.items.add(new File([Uint8Array.from(atob(base64), (character) => character.charCodeAt(0))], name));
				return dataTransfer;
			},
			{ name: file.name, base64: Buffer.from(file.bytes).toString("base64") },
		);
		await this.page.dispatchEvent(selector, "drop", { dataTransfer: transfer });
	}

	/** Runs axe and returns the serious and critical violations. @param ruleIds default: all rules */
	axe(ruleIds?: readonly string[], { within = "html" } = {}): Promise<readonly AxeFinding[]> {
		return runAxe(this.page, { ruleIds, within });
	}
}
