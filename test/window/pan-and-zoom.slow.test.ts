/** The topology keeps the user's pan and zoom until the user resets them. */
import { beforeEach, expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver } = setUpWindow();
const large = { width: 1_280, height: 720 };
const small = { width: 1_000, height: 560 };

interface Viewport {
	readonly size: string;
	readonly zoom: number;
	/** Model coordinates of the stage's centre. */
	readonly middle: { readonly x: number; readonly y: number };
	/** Whether every node is visible. */
	readonly isWhole: boolean;
}

/** The current viewport, rounded to thousandths of the zoom and whole pixels. */
function viewport(): Promise<Viewport> {
	return driver.page.locator(".topology-graph").evaluate((element) => {
		interface Point {
			readonly x: number;
			readonly y: number;
		}
		// Cytoscape stores its instance on the container element.
		interface GraphContainer {
			readonly clientWidth: number;
			readonly clientHeight: number;
			readonly _cyreg: { readonly cy: { zoom(): number; pan(): Point; nodes(): { toArray(): readonly { renderedPosition(): Point }[] } } };
		}
		const { clientWidth: width, clientHeight: height, _cyreg } = element as unknown as GraphContainer;
		const { cy } = _cyreg;
		const [zoom, pan] = [cy.zoom(), cy.pan()];
		const isWhole = cy
			.nodes()
			.toArray()
			.every((node) => {
				const { x, y } = node.renderedPosition();
				return x > 0 && y > 0 && x < width && y < height;
			});
		const middle = { x: Math.round((width / 2 - pan.x) / zoom), y: Math.round((height / 2 - pan.y) / zoom) };
		return { size: `${width} x ${height}`, zoom: Math.round(zoom * 1_000), middle, isWhole };
	});
}

/** Runs an action that resizes the stage. Returns a getter for the viewport, which gives null until the size has changed. */
async function viewportAfterResize(action: () => Promise<void>): Promise<() => Promise<Viewport | null>> {
	const { size } = await viewport();
	await action();
	return async () => {
		const current = await viewport();
		return current.size === size ? null : current;
	};
}

/** Zooms in and pans off centre. */
async function zoomAndPan(): Promise<Viewport> {
	const fitted = await viewport();
	for (let times = 0; times < 2; times++) await driver.button("Zoom in").click();
	const { x, y } = (await driver.page.locator(".topology-graph").boundingBox()) ?? { x: 0, y: 0 };
	await driver.page.mouse.move(x + 30, y + 90);
	await driver.page.mouse.down();
	await driver.page.mouse.move(x + 140, y + 150, { steps: 6 });
	await driver.page.mouse.up();
	await expect.poll(async () => (await viewport()).middle, eventually).not.toEqual(fitted.middle);
	const zoomed = await viewport();
	expect(zoomed.zoom).toBeGreaterThan(fitted.zoom * 1.5);
	expect(zoomed.isWhole).toBe(false);
	return zoomed;
}

beforeEach(async () => {
	await driver.start("front-door", "Start paused");
	await driver.button("Topology").click();
	// The stage has its final size once the timeline is gone.
	await driver.page.locator(".timeline-canvas").waitFor({ state: "detached" });
});

test("zoom and centre survive resizing the window", async () => {
	const { zoom, middle } = await zoomAndPan();
	const smaller = await viewportAfterResize(() => driver.page.setViewportSize(small));
	await expect.poll(smaller, eventually).toMatchObject({ zoom, middle });
	const larger = await viewportAfterResize(() => driver.page.setViewportSize(large));
	await expect.poll(larger, eventually).toMatchObject({ zoom, middle });
});

test("zoom and centre survive switching views and opening the split view", async () => {
	const { zoom, middle } = await zoomAndPan();
	await driver.keyboard.press("3");
	await driver.page.locator(".topology-graph").waitFor({ state: "detached" });
	await driver.keyboard.press("2");
	await expect.poll(viewport, eventually).toMatchObject({ zoom, middle });
	const split = await viewportAfterResize(() => driver.keyboard.press("1"));
	await expect.poll(split, eventually).toMatchObject({ zoom, middle });
});

test("zoom and centre survive branching", async () => {
	await driver.runUntil("300ms");
	const { zoom, middle } = await zoomAndPan();
	await driver.command("crash web-1");
	await driver.waitForRowState("web-1", "down");
	await driver.keyboard.press("u");
	await driver.waitForRowState("web-1", "up");
	await expect.poll(viewport, eventually).toMatchObject({ zoom, middle });
});

test("an untouched topology fits any stage size, and Fit restores that behaviour", async () => {
	const first = await viewport();
	expect(first.isWhole).toBe(true);
	const smaller = await viewportAfterResize(() => driver.page.setViewportSize(small));
	await expect.poll(async () => (await smaller())?.zoom ?? first.zoom, eventually).toBeLessThan(first.zoom);
	await expect.poll(async () => (await viewport()).isWhole, eventually).toBe(true);
	await zoomAndPan();
	await driver.button("Fit").click();
	await expect.poll(async () => (await viewport()).isWhole, eventually).toBe(true);
	const larger = await viewportAfterResize(() => driver.page.setViewportSize(large));
	await expect.poll(larger, eventually).toMatchObject({ zoom: first.zoom, middle: first.middle, isWhole: true });
});
