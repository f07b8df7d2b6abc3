/** Page object for the lab editor. */
import type { Locator } from "playwright-core";
import { evaluateGraph } from "../../support/browser/cytoscape-graph.ts";
import type { WindowDriver } from "./window-driver.ts";

const tabsMax = 200;

interface Place {
	readonly x: number;
	readonly y: number;
}

export class EditorDriver {
	readonly #driver: WindowDriver;

	constructor(driver: WindowDriver) {
		this.#driver = driver;
	}

	get canvas(): Locator {
		return this.#driver.page.locator(".editor-canvas");
	}

	/** The visible lines of the lab file. */
	get text(): Locator {
		return this.#driver.page.getByRole("textbox", { name: "Lab file" });
	}

	/** A node or link of the plan. */
	part(name: string): Locator {
		return this.canvas.getByRole("option", { name, exact: true });
	}

	/** The names, notes and badges that Cytoscape shows in the plan. An error's badge is "!". */
	drawnWords(): Promise<readonly string[]> {
		return evaluateGraph(this.canvas.locator(".editor-graph"), (cy) => cy.nodes().map((node) => node.style("label")));
	}

	field(label: string): Locator {
		return this.#driver.page.getByLabel(label, { exact: true });
	}

	/** Unfolds the text pane if it is folded away. */
	async showText(): Promise<void> {
		const toggle = this.#driver.page.getByRole("button", { name: "lab.yaml", exact: true });
		if ((await toggle.getAttribute("aria-expanded")) === "false") await toggle.click();
		await this.text.waitFor();
	}

	/** From the start page. */
	async openTemplate(title: string): Promise<void> {
		await this.#driver.button(/^Build a lab/).click();
		await this.#driver.page.getByRole("heading", { name: title, exact: true }).click();
		await this.canvas.waitFor();
	}

	/** Drags a palette item to a place given as fractions of the plan's size. */
	async drop(item: string, [x, y]: readonly [number, number]): Promise<void> {
		const { width = 0, height = 0 } = (await this.canvas.boundingBox()) ?? {};
		await this.#driver.button(item).dragTo(this.canvas, { targetPosition: { x: x * width, y: y * height } });
	}

	async centreOf(name: string): Promise<Place> {
		await this.#driver.waitForFrames(2);
		const { x = 0, y = 0, width = 0, height = 0 } = (await this.part(name).boundingBox()) ?? {};
		return { x: x + width / 2, y: y + height / 2 };
	}

	async click(name: string): Promise<void> {
		const { x, y } = await this.centreOf(name);
		await this.#driver.page.mouse.click(x, y);
	}

	async drag(name: string, to: Place): Promise<void> {
		await this.dragBetween(await this.centreOf(name), to);
	}

	async dragBetween(from: Place, to: Place): Promise<void> {
		const { mouse } = this.#driver.page;
		await mouse.move(from.x, from.y);
		await mouse.down();
		await mouse.move(to.x, to.y, { steps: 3 });
		await mouse.up();
	}

	/** Presses a key until `target` has the focus. */
	async pressUntilFocused(key: string, target: Locator): Promise<void> {
		await target.first().waitFor();
		for (let presses = 0; presses < tabsMax; presses++) {
			if ((await target.and(this.#driver.page.locator(":focus")).count()) > 0) return;
			await this.#driver.keyboard.press(key);
		}
		throw new Error(`${tabsMax} presses of ${key} did not reach ${target}`);
	}

	/** Waits until the check has accepted the lab. */
	waitForNoErrors(): Promise<void> {
		return this.#driver.page.locator(".button.primary", { hasText: "Run the lab" }).waitFor();
	}
}

/** Drives the editor as a new user would, and counts the actions: a click, a drag, a choice or a typed value. */
export class CountingUser {
	/** One description for each action so far. */
	readonly actions: string[] = [];
	readonly editor: EditorDriver;
	readonly #driver: WindowDriver;

	constructor(driver: WindowDriver) {
		this.#driver = driver;
		this.editor = new EditorDriver(driver);
	}

	/** Counts one action that has no method of its own. */
	async act(description: string, action: () => Promise<unknown>): Promise<void> {
		this.actions.push(description);
		await action();
	}

	/** From the start page; two clicks. */
	async openTemplate(title: string): Promise<void> {
		this.actions.push("click Build a lab");
		await this.act(`click ${title}`, () => this.editor.openTemplate(title));
	}

	/** @param target a locator, or the name of a button */
	click(target: Locator | string | RegExp): Promise<void> {
		const locator = typeof target === "string" || target instanceof RegExp ? this.#driver.button(target) : target;
		return this.act(`click ${target}`, () => locator.click());
	}

	/** Clicks a node, link or region of the plan. */
	clickPart(name: string): Promise<void> {
		return this.act(`click ${name}`, () => this.editor.click(name));
	}

	/** Drags a palette item to a place given as fractions of the plan's size. */
	drop(item: string, place: readonly [number, number]): Promise<void> {
		return this.act(`drop ${item}`, () => this.editor.drop(item, place));
	}

	/** Drags a part of the plan onto another part, or to a place in the window. */
	dragPart(name: string, to: string | Place): Promise<void> {
		return this.act(`drag ${name}`, async () =>
			this.editor.drag(name, typeof to === "string" ? await this.editor.centreOf(to) : to),
		);
	}

	/** Drags between two places in the window. */
	drag(from: Place, to: Place): Promise<void> {
		return this.act("drag", () => this.editor.dragBetween(from, to));
	}

	choose(select: Locator, label: string): Promise<void> {
		return this.act(`choose ${label}`, () => select.selectOption({ label }));
	}

	type(field: Locator, value: string): Promise<void> {
		return this.act(`type ${value}`, () => field.fill(value));
	}
}
