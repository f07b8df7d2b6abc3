/** Finds layout overflow: a page that scrolls horizontally, and text or controls that are clipped. */
import type { Frame, Page } from "playwright-core";

/** @returns one description per problem, such as `button "Run until…" is cut off at the right by 12 px` */
export function findClipped(page: Page | Frame): Promise<readonly string[]> {
	return page.evaluate(() => {
		interface Box {
			readonly left: number;
			readonly right: number;
			readonly top: number;
			readonly bottom: number;
			readonly width: number;
			readonly height: number;
		}
		interface Element {
			readonly tagName: string;
			readonly parentElement: Element | null;
			readonly textContent: string;
			readonly clientWidth: number;
			readonly scrollWidth: number;
			getBoundingClientRect(): Box;
			getAttribute(name: string): string | null;
			closest(selector: string): Element | null;
		}
		interface Style {
			readonly overflowX: string;
			readonly overflowY: string;
			readonly position: string;
			readonly visibility: string;
			readonly clipPath: string;
		}
		const { document, getComputedStyle, innerWidth } = globalThis as unknown as {
			readonly document: { readonly documentElement: Element; querySelectorAll(selector: string): Iterable<Element> };
			getComputedStyle(element: Element): Style;
			readonly innerWidth: number;
		};
		const tolerancePx = 1.5;
		const contentSelector =
			"button, a, input:not([type=file]), select, textarea, h1, h2, h3, h4, p, label, legend, summary, td, th, dt, dd, small, kbd";
		const problems: string[] = [];
		const { scrollWidth, clientWidth } = document.documentElement;
		if (scrollWidth > clientWidth)
			problems.push(`the page scrolls sideways: it is ${scrollWidth} px wide, the window ${clientWidth} px`);
		for (const element of document.querySelectorAll(contentSelector)) {
			const box = element.getBoundingClientRect();
			if (
				box.width <= 1 ||
				box.height <= 1 ||
				element.closest("[aria-hidden=true], .hidden-visually, .timeline-legend") !== null
			)
				continue;
			if (getComputedStyle(element).visibility === "hidden" || getComputedStyle(element).clipPath !== "none") continue;
			const name = `${element.tagName.toLowerCase()} "${(element.getAttribute("aria-label") ?? element.textContent).trim().slice(0, 40)}"`;
			const checkHorizontalClip = (left: number, right: number): void => {
				const overflowPx = Math.round(Math.max(left - box.left, box.right - right));
				if (overflowPx > tolerancePx)
					problems.push(`${name} is cut off at the ${box.right > right ? "right" : "left"} by ${overflowPx} px`);
			};
			let isScrolledAway = false;
			/** The visible bottom edge, which is above `box.bottom` if the element is partly scrolled out of view. */
			let bottom = box.bottom;
			for (
				let ancestor = element.parentElement;
				ancestor !== null && !isScrolledAway;
				ancestor = ancestor.parentElement
			) {
				const { overflowX, overflowY, position } = getComputedStyle(ancestor);
				if (overflowX === "visible" && overflowY === "visible") continue;
				const clip = ancestor.getBoundingClientRect();
				// An element that is scrolled out of view is still reachable, so it does not count as clipped.
				if (bottom <= clip.top || box.top >= clip.bottom) isScrolledAway = true;
				else if (overflowY !== "hidden") bottom = Math.min(bottom, clip.bottom);
				else if (bottom - clip.bottom > tolerancePx)
					problems.push(`${name} is cut off at the bottom by ${Math.round(bottom - clip.bottom)} px`);
				if (!isScrolledAway) checkHorizontalClip(clip.left, clip.right);
				if (position === "fixed") break;
			}
			if (!isScrolledAway) checkHorizontalClip(0, innerWidth);
		}
		return [...new Set(problems)];
	});
}
