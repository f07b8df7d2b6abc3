/** Finds controls that cover each other, and text that is too small to read. */
import type { Page } from "playwright-core";

/** Page scripts are strings, because the tests are compiled without the DOM's types. */
const overlapScript = `(() => {
	const tolerancePx = 2;
	const visibleBox = (element) => {
		let { left, top, right, bottom } = element.getBoundingClientRect();
		for (let ancestor = element.parentElement; ancestor !== null; ancestor = ancestor.parentElement) {
			if (getComputedStyle(ancestor).overflow === "visible") continue;
			const clip = ancestor.getBoundingClientRect();
			[left, top] = [Math.max(left, clip.left), Math.max(top, clip.top)];
			[right, bottom] = [Math.min(right, clip.right), Math.min(bottom, clip.bottom)];
		}
		return { left, top, right, bottom };
	};
	const nameOf = (element) => JSON.stringify((element.ariaLabel ?? element.textContent).trim().slice(0, 30));
	// Pins lie on the time bar's slider by design.
	const controls = [...document.querySelectorAll("button, a, input:not(.scrubber *), select, textarea, summary")]
		.filter((element) => element.checkVisibility({ visibilityProperty: true, opacityProperty: true }))
		.filter((element) => element.closest(".hidden-visually") === null)
		.map((element) => ({ element, ...visibleBox(element) }));
	return controls.flatMap((a, index) =>
		controls
			.slice(index + 1)
			.filter((b) => !a.element.contains(b.element))
			.filter((b) => Math.min(a.right, b.right) - Math.max(a.left, b.left) > tolerancePx)
			.filter((b) => Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top) > tolerancePx)
			.map((b) => nameOf(a.element) + " overlaps " + nameOf(b.element)),
	);
})()`;

const textSizeScript = `(() => {
	const texts = [...document.querySelectorAll("canvas")]
		.filter((canvas) => canvas.checkVisibility())
		.flatMap((canvas) => paintedOn(canvas).words);
	const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
	while (walker.nextNode()) {
		const { parentElement: element, data: text } = walker.currentNode;
		if (!element.checkVisibility({ visibilityProperty: true }) || element.closest(".hidden-visually, title")) continue;
		const matrix = element.getScreenCTM?.() ?? { a: 1, b: 0 };
		texts.push({ text, sizePx: parseFloat(getComputedStyle(element).fontSize) * Math.hypot(matrix.a, matrix.b) });
	}
	return texts;
})()`;

export function findOverlappingControls(page: Page): Promise<readonly string[]> {
	return page.evaluate<readonly string[]>(overlapScript);
}

/** Looks at HTML, SVG and canvases, and so needs `installCanvasRecorder`. @returns one example for each size */
export async function findSmallText(page: Page, sizePxMin: number): Promise<readonly string[]> {
	const texts = await page.evaluate<readonly { readonly text: string; readonly sizePx: number }[]>(textSizeScript);
	const examples = new Map(
		texts
			.map(({ text, sizePx }) => [Number(sizePx.toFixed(1)), text.trim()] as const)
			// A size of 0 leaves a button's label to screen readers.
			.filter(([sizePx, text]) => text !== "" && sizePx > 0 && sizePx < sizePxMin),
	);
	return [...examples].map(([sizePx, text]) => `"${text.slice(0, 30)}" has ${sizePx} px`);
}
