/** React context that provides the lesson controller. */
import { createContext, useContext } from "react";
import { useStore } from "../../state/store.ts";
import type { LessonController } from "./state/lesson-controller.ts";
import type { LessonState } from "./state/lesson-state.ts";

export const LessonContext = createContext<LessonController | null>(null);

export function useLesson(): LessonController {
	const lesson = useContext(LessonContext);
	if (lesson === null) throw new Error("useLesson must be called inside a LessonContext");
	return lesson;
}

export function useLessonState<Part>(select: (state: LessonState) => Part): Part {
	return useStore(useLesson().store, select);
}
