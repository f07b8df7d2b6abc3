/** Scrolls a step's text, so that what the student should read next is on the screen. */

import { type RefObject, useLayoutEffect, useRef } from "react";
import { assert } from "../../../shared/errors.ts";
import type { StepProgress } from "../../../teaching/lesson/progress/progress.ts";
import { scrollIntoView } from "../../parts/scroll-into-view.ts";
import { openBlockIndex } from "./state/step-view.ts";

export function scrollerOf(element: Element): Element {
	const scroller = element.closest(".scroll");
	assert(scroller !== null, "a step's text is inside a scroll container");
	return scroller;
}

/** Scrolls to the end of the text, or only to the start of `block` if the rest is taller than the visible area. */
export function showFrom(block: Element): void {
	// `scrollIntoView` would scroll the page for the rest of the distance.
	const scroller = scrollerOf(block);
	const marginPx = Number.parseFloat(getComputedStyle(block).scrollMarginTop);
	scroller.scrollTop += block.getBoundingClientRect().top - scroller.getBoundingClientRect().top - marginPx;
}

/** Less than a full page, so that the lines under "More above" and "More below" are not skipped. */
const pageRatio = 0.75;

export function scrollByPage(scroller: Element, direction: 1 | -1): void {
	scroller.scrollBy({ top: scroller.clientHeight * pageRatio * direction });
}

/** The position last shown in each scroll container. It outlasts the text, which a walkthrough replaces for a while. */
const shownPositions = new WeakMap<Element, { readonly stepIndex: number; readonly openIndex: number }>();

/**
 * Never scrolls past unread text: a step opens at its top, and after an answer or a walkthrough the text continues from
 * that block. Feedback and hints for the open question come into view as they appear.
 * @returns the ref for the element that has one `.lesson-block` per displayed block
 */
export function useFollowedText(step: StepProgress): RefObject<HTMLDivElement | null> {
	const textRef = useRef<HTMLDivElement>(null);
	const stepIndex = step.index;
	const openIndex = openBlockIndex(step);
	useLayoutEffect(() => {
		const text = textRef.current;
		if (text === null) return;
		const scroller = scrollerOf(text);
		const previous = shownPositions.get(scroller);
		shownPositions.set(scroller, { stepIndex, openIndex });
		const isSameStep = previous?.stepIndex === stepIndex;
		// Restarting a step reopens an earlier block.
		const block = isSameStep ? text.querySelectorAll(".lesson-block")[Math.min(previous.openIndex, openIndex)] : null;
		if (block == null) scroller.scrollTop = 0;
		else {
			showFrom(block);
			scrollIntoView(block.querySelector("[role=status]"));
		}
		const question = text.querySelector(".lesson-block.is-asking");
		return question === null ? undefined : followQuestion(question, scroller);
	}, [stepIndex, openIndex]);
	return textRef;
}

/** The open question is the last displayed block, and grows at its end. @returns a function that stops following */
function followQuestion(question: Element, scroller: Element): () => void {
	let heightPx = question.clientHeight;
	let widthPx = scroller.getBoundingClientRect().width;
	const observer = new ResizeObserver(() => {
		// A new layout, such as the class view, also changes the height, but adds nothing to read.
		const { width } = scroller.getBoundingClientRect();
		if (width === widthPx && question.clientHeight > heightPx) scroller.scrollTop = scroller.scrollHeight;
		widthPx = width;
		heightPx = question.clientHeight;
	});
	observer.observe(question);
	return () => observer.disconnect();
}
