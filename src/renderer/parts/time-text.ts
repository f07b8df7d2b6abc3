/** Formats simulation times for display: `5 s`, `5.9 s`, `3 min`, `1 day`, `2.5 days`. Pure. */

import { formatDurationText } from "../../shared/units.ts";

/** A unit is used for values below its `limit`. */
const units = [
	{ us: 1_000_000, limit: 180, name: "s" },
	{ us: 60_000_000, limit: 180, name: "min" },
	{ us: 3_600_000_000, limit: 24, name: "h" },
	{ us: 86_400_000_000, limit: Number.POSITIVE_INFINITY, name: "days" },
] as const;

/** @param digits maximum number of decimals */
export function timeText(us: number, digits: 0 | 1 | 2 = 1): string {
	const unit = units.find((candidate) => us / candidate.us < candidate.limit) ?? units[3];
	const value = Number((us / unit.us).toFixed(digits));
	return `${value} ${unit.name === "days" && value === 1 ? "day" : unit.name}`;
}

/** Always one decimal (`5.0 s`), so that a running clock does not change width. */
export function clockText(us: number): string {
	const unit = units.find((candidate) => us / candidate.us < candidate.limit) ?? units[3];
	// `toFixed` alone rounds 0.15 down, unlike the headings beside the clock.
	const tenths = Math.round((us * 10) / unit.us);
	return `${(tenths / 10).toFixed(1)} ${unit.name}`;
}

const microsecondsShownBelowUs = 10_000;

/** The time of a single event: `7.214 s`. Truncated, as the clocks of nodes are. */
export function eventTimeText(us: number): string {
	if (us < microsecondsShownBelowUs) return formatDurationText(us);
	return us < units[0].limit * units[0].us ? `${(Math.floor(us / 1_000) / 1_000).toFixed(3)} s` : timeText(us, 2);
}
