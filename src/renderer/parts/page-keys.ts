/** Decides whether Page Down and Page Up, which a presenter's clicker sends, step or scroll. Uses only the DOM. */
import { isInHelp } from "./focus.ts";

export const pageDirections: { readonly [key: string]: 1 | -1 } = { PageDown: 1, PageUp: -1 };

/** Scroll positions are rounded. */
const tolerancePx = 2;

/** Whether the element scrolls, and hides more than its padding in this direction. */
export function canScroll(element: Element, direction: 1 | -1): boolean {
	const { overflowY, paddingTop, paddingBottom } = getComputedStyle(element);
	if (overflowY !== "auto" && overflowY !== "scroll") return false;
	const { scrollTop, scrollHeight, clientHeight } = element;
	const hiddenPx = direction > 0 ? scrollHeight - clientHeight - scrollTop : scrollTop;
	return hiddenPx > Number.parseFloat(direction > 0 ? paddingBottom : paddingTop) + tolerancePx;
}

/**
 * The direction of the step that the key asks for. Null for other keys, and if the key belongs to a menu, a dialog,
 * Help, a control that has handled it, or a focused region that can still scroll.
 * @param steppedSelector matches the scroll containers that the steps move themselves
 */
export function pageStepOf(event: KeyboardEvent, steppedSelector: string): 1 | -1 | null {
	const direction = pageDirections[event.key];
	if (direction === undefined || event.altKey || event.ctrlKey || event.metaKey || event.shiftKey) return null;
	if (document.querySelector("[role=menu], [role=dialog]") !== null) return null;
	const path = event.composedPath().filter((target) => target instanceof Element);
	// A code editor leaves the keys unhandled at the ends of its text.
	if (path[0]?.matches("[contenteditable]")) return null;
	// Tabs take these keys only as synonyms of Home and End.
	if (path.some(isInHelp) || (event.defaultPrevented && path[0]?.getAttribute("role") !== "tab")) return null;
	return path.some((element) => !element.matches(steppedSelector) && canScroll(element, direction)) ? null : direction;
}
