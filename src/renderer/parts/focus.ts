/**
 * Focus management: restores the focus after menus and dialogs, and moves it to the side panel or the stage. Uses only
 * the DOM.
 */

let lastFocused: HTMLElement | null = null;

/** Tracks the last focused element outside menus and dialogs. @returns a function that stops tracking */
export function watchFocus(): () => void {
	const onFocus = ({ target }: FocusEvent): void => {
		if (target instanceof HTMLElement && target.closest("[role=menu], [role=dialog]") === null) lastFocused = target;
	};
	window.addEventListener("focusin", onFocus);
	return () => window.removeEventListener("focusin", onFocus);
}

/**
 * A menu closes when it loses the focus, so a delayed move of the focus must yield to one that has opened meanwhile.
 */
const isMenuOpen = (): boolean => document.querySelector("[role=menu]") !== null;

/** Focuses the last tracked element or, if it is gone, the side panel. */
export function returnFocus(): void {
	if (isMenuOpen() || isInHelp(document.activeElement)) return;
	if (lastFocused?.isConnected) lastFocused.focus();
	else focusPanel();
}

/** The element from which the user opens something. A menu's entry counts as the element before the menu. */
export const currentOpener = (): HTMLElement | null => lastFocused;

export const isInHelp = (target: EventTarget | null): boolean =>
	target instanceof Element && target.closest(".help") !== null;

let focusedBeforeHelp: Element | null = null;

export function enterHelp(element: HTMLElement): void {
	const focused = document.activeElement;
	// CodeMirror is in a shadow root.
	if (!isInHelp(focused)) focusedBeforeHelp = focused?.shadowRoot?.activeElement ?? focused;
	element.focus();
}

/** Returns the focus to where it was before Help, or else to the open dialog or the stage. */
export function leaveHelp(): void {
	(focusedBeforeHelp as HTMLElement | null)?.focus();
	for (const selector of ["[role=dialog]", "main[tabindex]", "#root button"])
		if (isFocusLost() || isInHelp(document.activeElement)) document.querySelector<HTMLElement>(selector)?.focus();
}

const selectedRowSelector = "[aria-selected=true] .row-name";
const focusSelectors = [selectedRowSelector, ".row-name", "[role=listbox]", ".scroll[tabindex]", "input, textarea"];

/**
 * Focuses the selected or first item of a region, without selecting it.
 * @param isRetry a virtualised table renders its rows a frame late; until then, the first match is in a later table,
 * off screen
 */
export function focusPanel(region = ".side .panel", isRetry = false): void {
	if (isMenuOpen()) return;
	const panel = document.querySelector(region);
	for (const selector of focusSelectors) {
		const element = panel?.querySelector<HTMLElement>(selector);
		if (!panel || !element) continue;
		const isOffScreen =
			selector !== selectedRowSelector && element.getBoundingClientRect().top > panel.getBoundingClientRect().bottom;
		if (isOffScreen && !isRetry) requestAnimationFrame(() => focusPanel(region, true));
		else element.focus({ preventScroll: isOffScreen });
		return;
	}
}

export function isFocusLost(): boolean {
	return document.activeElement === null || document.activeElement === document.body;
}

/** Focuses the main area, so that Space toggles playback instead of pressing a button. */
export function focusStage(): void {
	document.querySelector<HTMLElement>("main[tabindex]")?.focus({ preventScroll: true });
}

/** Focuses the terminal's prompt if the user works in it. @returns whether the prompt has the focus */
export function focusActivePrompt(): boolean {
	const prompt = document.querySelector<HTMLElement>("[data-keeps-focus] textarea");
	if (prompt === null || isTouchScreen()) return false;
	prompt.focus({ preventScroll: true });
	return document.activeElement === prompt;
}

/** For a control that gives up the focus: focuses the terminal while the user works in it, and otherwise the main area. */
export function focusWorkplace(): void {
	if (!focusActivePrompt()) focusStage();
}

/** There, a field that takes the focus unasked would cover the page with a keyboard. */
export const isTouchScreen = (): boolean => matchMedia("(pointer: coarse)").matches;

/** Regions whose buttons do not keep the focus after a click, unlike those in lists and dialogs. */
const transientFocusRegions =
	".lab-head, .stage, .status-line, .free-play, .side-bar, .side-terminal, .lab-notices, .transport, .terminal";

/**
 * After a mouse click on a button, moves the focus to the stage or the terminal, where keys are useful. Does nothing
 * for keyboard activation or if the button opens a menu or moved the focus itself.
 */
export function refocusStageAfterClick({
	target,
	detail,
}: {
	readonly target: EventTarget;
	readonly detail: number;
}): void {
	const button = target instanceof Element ? target.closest("button") : null;
	// `detail` is 0 for keyboard activation.
	if (button === null || detail === 0 || document.activeElement !== button) return;
	if (button.closest(transientFocusRegions) === null || button.hasAttribute("aria-haspopup")) return;
	focusWorkplace();
}
