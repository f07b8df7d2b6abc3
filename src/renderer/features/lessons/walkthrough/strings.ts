/** UI strings of a walkthrough. */
import { shortDuration } from "../../../../application/drawing/time-scale.ts";
import { formatDurationText } from "../../../../shared/units.ts";
import { timeText } from "../../../parts/time-text.ts";

const microsecondsShownBelowUs = 10_000;
const millisecondsShownBelowUs = 180_000_000;
const arrowStates = { inTransit: " (in transit)", lost: " (lost)", delivered: "" } as const;

/** Truncated, as the clocks of nodes are. */
function formatMomentTime(atUs: number): string {
	if (atUs < microsecondsShownBelowUs) return formatDurationText(atUs);
	return atUs < millisecondsShownBelowUs ? `${(Math.floor(atUs / 1_000) / 1_000).toFixed(3)} s` : timeText(atUs, 2);
}

export const walkthroughStrings = {
	label: "Walkthrough",
	next: "Next",
	previous: "Previous",
	done: "Back to the step",
	leave: "Leave",
	again: (title: string) => `${title} again`,
	position: (number: number, count: number) => `${number} of ${count}`,
	time: formatMomentTime,
	timerLeft: (label: string, leftUs: number) => `${label} in ${shortDuration(leftUs)}`.trim(),
	arrow: (from: string, to: string, label: string, state: keyof typeof arrowStates) =>
		`${from} to ${to}${label === "" ? "" : `: ${label}`}${arrowStates[state]}`,
	notInThisRun: "Your run went differently, so it does not have the events of this walkthrough.",
} as const;
