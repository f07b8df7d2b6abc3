/** Places a row's bar on the time track, and turns drags and keys into actions. Pure. */
import type { Track, TrackRow } from "../../../../lab-editor/scenario/track.ts";
import { snapStepUs, type TrackAction } from "../../../../lab-editor/scenario/track-edits.ts";

/** The share of the lane that shows the run. The rest stands for all times after its end. */
export const runShare = 0.92;
/** Later times are drawn here. */
const lateShare = 0.965;

export type Grip = "body" | "end";

/** From 0 to 1 across the lane. */
export const shareOf = (atUs: number, { untilUs }: Track): number => Math.min(lateShare, (atUs / untilUs) * runShare);

/** The times of the bar that the user can take hold of: the first, or the time in which a hidden fault can begin. */
export function gripTimes(row: TrackRow): { readonly fromUs: number; readonly toUs: number } | undefined {
	const { timing, startUs, durationUs, spans } = row;
	if (startUs === null || timing === null || timing.kind === "trigger") return undefined;
	if (timing.kind === "hidden") return { fromUs: startUs, toUs: startUs + timing.windowUs };
	return { fromUs: startUs, toUs: durationUs === null ? (spans.at(-1)?.toUs ?? startUs) : startUs + durationUs };
}

export const hasGrip = ({ canMove, canChangeDuration, timing }: TrackRow, grip: Grip): boolean =>
	grip === "body" ? canMove : canChangeDuration && timing?.kind !== "hidden";

/**
 * The action that moves a grip by some time, snapped to a round value; undefined if the grip is fixed.
 * @param isAsDrawn count from the grip's place, which is earlier than its time if that is long after the run
 */
export function shiftGrip(
	row: TrackRow,
	track: Track,
	{ grip, byUs, isAsDrawn }: { readonly grip: Grip; readonly byUs: number; readonly isAsDrawn: boolean },
): Extract<TrackAction, { readonly kind: "move" | "setDuration" }> | undefined {
	const times = gripTimes(row);
	if (times === undefined || !hasGrip(row, grip)) return undefined;
	const stepUs = snapStepUs(track.untilUs);
	const drawnUsMax = isAsDrawn ? (track.untilUs * lateShare) / runShare : Number.POSITIVE_INFINITY;
	const oldUs = Math.min(drawnUsMax, grip === "body" ? times.fromUs : times.toUs);
	const newUs = Math.round(Math.min(drawnUsMax, oldUs + byUs) / stepUs) * stepUs;
	// A repair after the end of the run would no longer belong to its fault.
	const endUsMax = row.ending === null ? Number.POSITIVE_INFINITY : Math.max(times.toUs, track.untilUs - stepUs);
	if (grip === "body")
		return { kind: "move", row, atUs: Math.max(0, Math.min(newUs, endUsMax - (times.toUs - times.fromUs))) };
	const durationUs = Math.min(newUs, endUsMax) - times.fromUs;
	return {
		kind: "setDuration",
		row,
		durationUs: durationUs > 0 ? durationUs : Math.min(stepUs, row.durationUs ?? stepUs),
	};
}
