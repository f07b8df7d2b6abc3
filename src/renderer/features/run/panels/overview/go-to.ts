/** Moves the displayed time from a turning point, a fault or a step to its failure. */
import type { RunController } from "../../state/run-controller.ts";

/** Shows the time, and selects its event if that is known. The panel stays open. */
export function goTo(
	run: RunController,
	{ atUs, index }: { readonly atUs: number; readonly index: number | null },
): void {
	if (run.state.isReplaying) void run.pause();
	run.seek(atUs);
	if (index !== null) void run.selection.select({ kind: "event", index });
}

interface Step {
	readonly atUs: number;
	readonly text: string;
	readonly nodes: readonly number[];
}

/** Shows its time, and rings its nodes. */
export function goToTurningPoint(run: RunController, { atUs, text, nodes }: Step): void {
	goTo(run, { atUs, index: null });
	void run.selection.select({ kind: "step", atUs, text, nodes });
}

/** Like `goToTurningPoint`, for a step to a failure. The steps stay visible. */
export function goToStep(run: RunController, step: Step): void {
	run.causes.holdDuring(() => goToTurningPoint(run, step));
}
