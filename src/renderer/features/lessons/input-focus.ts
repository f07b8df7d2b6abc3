/** Moves the keyboard focus within the lesson page: to the input that the step waits for, and back to a node. */
import { type RefObject, useEffect, useRef } from "react";
import { findOpenBlock } from "../../../teaching/lesson/progress/progress.ts";
import { isFocusLost } from "../../parts/focus.ts";
import type { LessonController } from "./state/lesson-controller.ts";
import { showFrom } from "./text-scroll.ts";

const focusable = "button, input, textarea, [tabindex]";
const selectedInDrawing = ".stage-view [aria-pressed=true]";
const drawingInputs = [
	selectedInDrawing,
	".stage-view :is(input, .terminal textarea)",
	".stage-view [aria-pressed]",
	".stage-view button",
];
const questionInputs = [
	".history-operation[aria-readonly=false]:not(:has(.history-moment))",
	".is-asking input:checked",
	".is-asking :is(input, textarea, .order-buttons button)",
];
const flashMs = 900;

/** Focuses the first match of the first selector that has one. */
function focusFirst(selectors: readonly string[]): void {
	const matches = selectors.map((selector) => document.querySelector<HTMLElement>(selector));
	matches.find((match) => match !== null)?.focus();
}

/** Shows the open question or task, and focuses the place to answer it: its field, the drawing or the code editor. */
export function revealInput(lesson: LessonController): void {
	const kind = findOpenBlock(lesson.state.step)?.block.kind;
	if (kind === "program") {
		focusFirst([".cm-content", ".design-parts button"]);
		return;
	}
	const isInDrawing = kind === "select" || kind === "task" || kind === "wait";
	const question = document.querySelector(".is-asking");
	if (question === null) return;
	showFrom(question);
	// After a mouse click, browsers draw no focus ring on options and nodes.
	question.animate({ boxShadow: ["0 0 0 0.4rem var(--select)", "0 0 0 0.4rem transparent"] }, flashMs);
	focusFirst(isInDrawing ? [...drawingInputs, ".lesson-wait"] : questionInputs);
}

export function focusMainButton(): void {
	// The footer is always in view, but the browser would scroll the page around a frame.
	document.querySelector<HTMLElement>(".lesson-foot .go")?.focus({ preventScroll: true });
}

/** Focuses the selected node or link of the drawing. */
export function focusSelected(): void {
	focusFirst([selectedInDrawing]);
}

/**
 * Drawings replace their controls when a node changes or a task ends, which would send the focus to the top of the
 * page. It goes to the selected node instead, or to the drawing while the task is open, or else to the main button.
 * @returns the ref for the element that contains the step and the drawing
 */
export function useKeptFocus(): RefObject<HTMLElement | null> {
	const pageRef = useRef<HTMLElement>(null);
	useEffect(() => {
		const page = pageRef.current;
		if (page === null) return;
		let focused: { readonly element: Element; readonly drawing: HTMLElement | null } | null = null;
		const onFocus = ({ target }: Event): void => {
			const isByKeyboard = target instanceof Element && target.matches(":focus-visible");
			focused = isByKeyboard ? { element: target, drawing: target.closest<HTMLElement>(".stage-view") } : null;
		};
		const observer = new MutationObserver(() => {
			if (focused === null) return;
			const { element, drawing } = focused;
			const isTaskOver = element === drawing && page.querySelector(".lesson-acts") === null;
			if (element.isConnected && element.matches(focusable) && !isTaskOver) return;
			focused = null;
			if (!isFocusLost() && document.activeElement !== element) return;
			if (drawing?.isConnected !== true || page.querySelector(".lesson-acts") === null) focusMainButton();
			else if (element.hasAttribute("aria-pressed") && page.querySelector(selectedInDrawing) !== null) focusSelected();
			else {
				drawing.tabIndex = -1;
				drawing.focus();
			}
		});
		page.addEventListener("focusin", onFocus);
		observer.observe(page, { subtree: true, childList: true, attributeFilter: ["tabindex"] });
		return () => {
			page.removeEventListener("focusin", onFocus);
			observer.disconnect();
		};
	}, []);
	return pageRef;
}
