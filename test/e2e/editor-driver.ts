/** Page object for the lab editor. */
import type { Locator } from "playwright-core";
import type { WindowDriver } from "./window-driver.ts";

const tabsMax = 200;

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
		return this.#driver.page.getByRole("option", { name, exact: true });
	}

	field(label: string): Locator {
		return this.#driver.page.getByLabel(label, { exact: true });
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

	async centreOf(name: string): Promise<{ readonly x: number; readonly y: number }> {
		await this.#driver.waitForFrames(2);
		const { x = 0, y = 0, width = 0, height = 0 } = (await this.part(name).boundingBox()) ?? {};
		return { x: x + width / 2, y: y + height / 2 };
	}

	async click(name: string): Promise<void> {
		const { x, y } = await this.centreOf(name);
		await this.#driver.page.mouse.click(x, y);
	}

	async drag(name: string, to: { readonly x: number; readonly y: number }): Promise<void> {
		const { mouse } = this.#driver.page;
		const from = await this.centreOf(name);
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
