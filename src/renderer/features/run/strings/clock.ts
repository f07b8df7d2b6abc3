/** UI strings for the panel of the Clock tool. */
import { driftAmountText } from "../../../../shared/command/wording.ts";
import { pluralise } from "../../../../shared/plural.ts";
import { formatShortDuration, skewText } from "../../../../shared/time-text.ts";

export const clockStrings = {
	titleStart: "Clock of",
	inBothRuns: "in both runs",
	inLeftRun: "in the left run",
	close: "Close clock",
	reset: "Reset",
	offset: "Offset",
	offsetHelp: "Moves only the time of day.",
	offsetValue: (offsetUs: number) =>
		skewText(offsetUs) === ""
			? "none"
			: `${formatShortDuration(Math.abs(offsetUs))} ${offsetUs > 0 ? "ahead" : "behind"}`,
	rate: "Rate",
	rateHelp: "Also changes its stopwatch.",
	rateValue: (driftPpm: number) =>
		driftPpm === 0 ? "normal" : `${driftAmountText(driftPpm)} ${driftPpm > 0 ? "fast" : "slow"}`,
	varyingRate: "varies",
	startsBranch: "A change here starts a new branch.",
	neverRead: (name: string) =>
		`${name} never reads its time of day, so a jump changes nothing. Its timers use a stopwatch.`,
	notReadYet: (name: string) => `Since it started, ${name} has not read its time of day yet. A jump can matter later.`,
	read: (name: string, count: number) => ({
		before: `Since it started, ${name} has read its time of day`,
		count: count === 1 ? "once" : pluralise(count, "time"),
		after: ", so a jump can matter.",
	}),
	notRunning: (name: string) => `${name} is not running, but its clock is. A jump can matter when it starts.`,
} as const;
