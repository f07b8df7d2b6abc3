/** Decides when the timeline draws every event although the user has not asked for that. Pure. */
import type { RunState } from "../state/run-state.ts";

export type EveryEventReason = "lesson" | "comparison" | "order" | "search" | "causes";

/** Null if the user can choose the picture. */
export function everyEventReason(
	{ timeBase, search, selection, side }: Pick<RunState, "timeBase" | "search" | "selection" | "side">,
	{ isInLesson, isCompared }: { readonly isInLesson: boolean; readonly isCompared: boolean },
): EveryEventReason | null {
	if (isInLesson) return "lesson";
	if (isCompared) return "comparison";
	if (timeBase !== "true") return "order";
	if (search.trim() !== "") return "search";
	// Turning points, steps and arrows select events too, and must not replace the picture.
	return selection?.kind === "event" && side === "selection" ? "causes" : null;
}
