/** Scrolls a step's text, so that the open question and new feedback are on the screen. */
import { type RefObject, useLayoutEffect, useRef } from "react";
import type { StepProgress } from "../../../application/lesson/progress.ts";
import { assert } from "../../../shared/errors.ts";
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

/**
 * A step opens at its top, unless that hides its question. After an answer, the next question comes into view, or else
 * the answer's feedback and the text after it. Feedback and hints for the open question come into view as they appear.
 * @returns the ref for the element that has one `.lesson-block` per displayed block
 */
export function useFollowedText(step: StepProgress): RefObject<HTMLDivElement | null> {
	const textRef = useRef<HTMLDivElement>(null);
	const previous = useRef<{ readonly stepIndex: number; readonly openIndex: number }>(null);
	const stepIndex = step.index;
	const openIndex = openBlockIndex(step);
	useLayoutEffect(() => {
		const text = textRef.current;
		if (text === null) return;
		const scroller = scrollerOf(text);
		const answeredIndex = previous.current?.stepIndex === stepIndex ? previous.current.openIndex : null;
		previous.current = { stepIndex, openIndex };
		if (answeredIndex === null) scroller.scrollTop = 0;
		const question = text.querySelector(".lesson-block.is-asking");
		if (question !== null) return followQuestion(question, scroller);
		const answered = answeredIndex === null ? undefined : text.querySelectorAll(".lesson-block")[answeredIndex];
		if (answered === undefined || answeredIndex === openIndex) return;
		showFrom(answered);
		answered.querySelector("[role=status]")?.scrollIntoView({ block: "nearest" });
	}, [stepIndex, openIndex]);
	return textRef;
}

/** The open question is the last displayed block, and grows at its end. @returns a function that stops following */
function followQuestion(question: Element, scroller: Element): () => void {
	showFrom(question);
	let heightPx = question.clientHeight;
	const observer = new ResizeObserver(() => {
		// The class view hides the text while it shows the drawing.
		if (heightPx === 0) showFrom(question);
		else if (question.clientHeight > heightPx) scroller.scrollTop = scroller.scrollHeight;
		heightPx = question.clientHeight;
	});
	observer.observe(question);
	return () => observer.disconnect();
}
