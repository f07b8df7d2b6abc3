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
