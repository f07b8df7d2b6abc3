/** Moves the displayed time from a row of the Overview. */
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

/** Shows the time of a link in a chain, and marks its nodes. The chain stays visible. */
export function goToStep(
	run: RunController,
	step: { readonly atUs: number; readonly text: string; readonly nodes: readonly number[] },
): void {
	run.causes.holdDuring(() => goTo(run, { atUs: step.atUs, index: null }));
	void run.selection.select({ kind: "step", ...step });
}
