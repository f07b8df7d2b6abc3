/** Page Down and Page Up in a lesson: they scroll the text to its end, and then step. */
import { useEffect } from "react";
import { canScroll, pageStepOf } from "../../parts/page-keys.ts";
import { awaitsAnswer, stepBackwards, stepForwards } from "./clicker.ts";
import { revealInput } from "./input-focus.ts";
import type { LessonController } from "./state/lesson-controller.ts";
import { visibleProgram } from "./state/step-view.ts";
import { scrollByPage } from "./text-scroll.ts";

const textSelector = ".scroll:has(.lesson-blocks), .summary-body";

function onKey(lesson: LessonController, event: KeyboardEvent): void {
	const direction = pageStepOf(event, textSelector);
	const text = document.querySelector(textSelector);
	// A folded panel hides the text.
	if (direction === null || text === null || text.clientHeight === 0) return;
	event.preventDefault();
	const { state } = lesson;
	// Above a walkthrough's sentence are the earlier ones, to which a step back leads anyway.
	if (canScroll(text, direction) && (direction > 0 || state.walk === null)) {
		scrollByPage(text, direction);
		return;
	}
	if (event.repeat) return;
	if (direction < 0) void stepBackwards(lesson);
	else if (!awaitsAnswer(state)) void stepForwards(lesson);
	// The code editor would keep the keys.
	else if (visibleProgram(state.step) === undefined) revealInput(lesson);
}

export function useClicker(lesson: LessonController): void {
	useEffect(() => {
		const listener = (event: KeyboardEvent): void => onKey(lesson, event);
		document.addEventListener("keydown", listener);
		return () => document.removeEventListener("keydown", listener);
	}, [lesson]);
}
