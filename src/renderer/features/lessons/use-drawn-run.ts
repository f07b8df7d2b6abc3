/** The run controller for the lesson page to draw, with a hidden fault masked. */
import type { RunController } from "../run/state/run-controller.ts";
import { useLessonState } from "./context.ts";
import { isFaultHidden, withoutHiddenFault } from "./hidden-fault.ts";

export function useDrawnRun(): RunController | null {
	const run = useLessonState((state) => state.run);
	const isHidden = useLessonState(isFaultHidden);
	if (run === null) return null;
	return isHidden ? withoutHiddenFault(run.controller) : run.controller;
}
