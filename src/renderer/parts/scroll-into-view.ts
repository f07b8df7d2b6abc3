/** Scrolls an element into view without moving the page around a frame. */
import { isFramed } from "../state/frame.ts";

/**
 * The native method also scrolls the embedding page, which would move the buttons away under the pointer.
 * In a frame, `center` is treated as `start`, because the frame's lower part may be below the screen.
 */
export function scrollIntoView(element: Element | null | undefined, block: ScrollLogicalPosition = "nearest"): void {
	if (element == null) return;
	if (!isFramed()) {
		element.scrollIntoView({ block });
		return;
	}
	const { scrollMarginTop, scrollMarginBottom } = getComputedStyle(element);
	for (let scroller = element.parentElement; scroller !== null; scroller = scroller.parentElement) {
		if (!["auto", "scroll"].includes(getComputedStyle(scroller).overflowY)) continue;
		const box = element.getBoundingClientRect();
		const view = scroller.getBoundingClientRect();
		const toStartPx = box.top - Number.parseFloat(scrollMarginTop) - view.top;
		const toEndPx = box.bottom + Number.parseFloat(scrollMarginBottom) - view.bottom;
		scroller.scrollTop += block === "nearest" ? Math.min(toStartPx, Math.max(0, toEndPx)) : toStartPx;
	}
}
