/** The range of a clip, as the user types it. Pure. */
import { formatLabDurationText, tryParseRunTimeUs } from "../../../../../shared/time-text.ts";
import { exportStrings } from "../../strings/export.ts";
import type { ClipRange } from "./clip-frames.ts";

const labels = exportStrings.export.clip;

export interface TypedRange {
	readonly from: string;
	readonly to: string;
}

export function typedRangeOf({ fromUs, toUs }: ClipRange): TypedRange {
	return { from: formatLabDurationText(fromUs), to: formatLabDurationText(toUs) };
}

/** A range that goes beyond the run ends with it. */
export function readRange({ from, to }: TypedRange, endUs: number): ClipRange | { readonly problem: string } {
	if (endUs === 0) return { problem: labels.notStarted };
	const [fromUs, toUs] = [tryParseRunTimeUs(from), tryParseRunTimeUs(to)];
	if (fromUs === undefined || toUs === undefined) return { problem: labels.notATime };
	if (fromUs >= endUs) return { problem: labels.afterEnd(formatLabDurationText(endUs)) };
	return fromUs < toUs ? { fromUs, toUs: Math.min(toUs, endUs) } : { problem: labels.emptyRange };
}
