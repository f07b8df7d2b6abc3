/** The topology keeps the user's pan and zoom until the user resets them. */
import { beforeEach, expect, test } from "vitest";
import { eventually } from "../e2e/window-driver.ts";
import { setUpWindow } from "../e2e/window-fixture.ts";

const { driver, openRun } = setUpWindow();
const largeWindow = { width: 1_280, height: 720 };
const smallWindow = { width: 1_000, height: 560 };

interface Viewport {
	readonly size: string;
	readonly zoom: number;
	/** The part of the drawing at the stage's centre, in percent. */
	readonly middle: { readonly x: number; readonly y: number };
	/** Whether every node is visible. */
	readonly isWhole: boolean;
}

/** Reads the current viewport. The zoom is in thousandths. */
function readViewport(): Promise<Viewport> {
	return driver.page.locator(".topology-graph").evaluate((element) => {
		interface Point {
			readonly x: number;
			readonly y: number;
		}
		// Cytoscape stores its instance on the container element.
		interface GraphContainer {
			readonly clientWidth: number;
			readonly clientHeight: number;
			readonly _cyreg: {
				readonly cy: {
					zoom(): number;
					pan(): Point;
					nodes(): { toArray(): readonly { id(): string; renderedPosition(): Point }[] };
				};
			};
		}
		const { clientWidth: width, clientHeight: height, _cyreg } = element as unknown as GraphContainer;
		const { cy } = _cyreg;
		const zoom = cy.zoom();
		const pan = cy.pan();
		const isWhole = cy
			.nodes()
			.toArray()
			.filter((node) => /^n\d+$/.test(node.id()))
			.every((node) => {
				const { x, y } = node.renderedPosition();
				return x > 0 && y > 0 && x < width && y < height;
			});
		const middle = {
			x: Math.round((100 * (width / 2 - pan.x)) / zoom / width),
			y: Math.round((100 * (height / 2 - pan.y)) / zoom / height),
		};
		return { size: `${width} x ${height}`, zoom: Math.round(zoom * 1_000), middle, isWhole };
	});
}

/**
 * Runs an action that resizes the stage. Returns a getter for the viewport, which gives null until the size has
 * changed.
 */
async function resizeAndWatch(action: () => Promise<void>): Promise<() => Promise<Viewport | null>> {
	const { size } = await readViewport();
	await action();
	return async () => {
		const current = await readViewport();
		return current.size === size ? null : current;
	};
}

/** Zooms in and pans off centre. @returns the viewport to expect from now on */
async function zoomAndPan(): Promise<Viewport> {
	const fitted = await readViewport();
	for (let times = 0; times < 2; times++) await driver.chooseMenuItem("View", "Zoom in");
	const { x, y } = (await driver.page.locator(".topology-graph").boundingBox()) ?? { x: 0, y: 0 };
	await driver.page.mouse.move(x + 30, y + 30);
	await driver.page.mouse.down();
	await driver.page.mouse.move(x + 140, y + 90, { steps: 6 });
	await driver.page.mouse.up();
	await expect.poll(async () => (await readViewport()).middle, eventually).not.toEqual(fitted.middle);
	const zoomed = await readViewport();
	expect(zoomed.zoom).toBeGreaterThan(fitted.zoom * 1.5);
	expect(zoomed.isWhole).toBe(false);
	// The key's line keeps its height when the stage is resized, which can move the rounded centre by 1%.
	const near = (percent: number): number => expect.toBeOneOf([percent - 1, percent, percent + 1]);
	return { ...zoomed, middle: { x: zoomed.middle.x, y: near(zoomed.middle.y) } };
}

beforeEach(async () => {
	await openRun({ lab: "front-door" });
	await driver.page.locator(".topology-graph canvas").first().waitFor({ state: "attached" });
});

test("the topology keeps its zoom and centre when the window is resized", async () => {
	const { zoom, middle } = await zoomAndPan();
	const readSmallerViewport = await resizeAndWatch(() => driver.page.setViewportSize(smallWindow));
	await expect.poll(readSmallerViewport, eventually).toMatchObject({ zoom, middle });
	const readLargerViewport = await resizeAndWatch(() => driver.page.setViewportSize(largeWindow));
	await expect.poll(readLargerViewport, eventually).toMatchObject({ zoom, middle });
});

test("the topology keeps its zoom and centre when the user visits another tab, or resizes the window", async () => {
	const { zoom, middle } = await zoomAndPan();
	await driver.keyboard.press("2");
	await driver.page.locator(".topology-graph").waitFor({ state: "detached" });
	await driver.keyboard.press("1");
	await expect.poll(readViewport, eventually).toMatchObject({ zoom, middle });
	const readResizedViewport = await resizeAndWatch(() => driver.page.setViewportSize({ width: 1100, height: 640 }));
	await expect.poll(readResizedViewport, eventually).toMatchObject({ zoom, middle });
});

test("the topology keeps its zoom and centre when undo creates a branch", async () => {
	await driver.runUntil("300ms");
	const { zoom, middle } = await zoomAndPan();
	await driver.command("crash web-1");
	await driver.waitForRowState("web-1", "down");
	await driver.keyboard.press("u");
	await driver.waitForRowState("web-1", "up");
	await driver.showDrawing();
	await expect.poll(readViewport, eventually).toMatchObject({ zoom, middle });
});

test("the topology fits itself to the stage until the user pans or zooms, and again after Show all", async () => {
	const initial = await readViewport();
	expect(initial.isWhole).toBe(true);
	const readSmallerViewport = await resizeAndWatch(() => driver.page.setViewportSize(smallWindow));
	await expect.poll(readSmallerViewport, eventually).toMatchObject({ middle: { x: 50, y: 50 }, isWhole: true });
	await zoomAndPan();
	await driver.chooseMenuItem("View", "Show all");
	await expect.poll(async () => (await readViewport()).isWhole, eventually).toBe(true);
	const readLargerViewport = await resizeAndWatch(() => driver.page.setViewportSize(largeWindow));
	await expect
		.poll(readLargerViewport, eventually)
		.toMatchObject({ zoom: initial.zoom, middle: initial.middle, isWhole: true });
});
