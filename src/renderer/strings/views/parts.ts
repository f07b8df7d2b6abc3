/** Texts that several views share. */
import { drawingLabels } from "../../../shared/drawing/labels.ts";
import { plural } from "../words.ts";

export const viewStrings = {
	waiting: "No data yet",
	waitingHint: "Play or step the run. Programs publish data while they run.",
	status: drawingLabels.nodeStates,
	node: "Node",
	/** How the data in this view relates to the selected event. */
	cone: {
		self: "selected event",
		past: (count: number) => plural(count, "cause"),
		future: (count: number) => plural(count, "effect"),
		none: "This view shows no cause or effect of the selected event.",
		noneTruncated: "This view shows no near cause or effect of the selected event.",
		rest: "no sign: concurrent",
		/** The selected event has more causes or effects than were loaded. */
		restTruncated: "no sign: concurrent or far away",
	},
} as const;

/** Texts that compare a measured number with the expected one. */
export const comparisonStrings = {
	measured: "measured",
	expected: "expected:",
	none: "none yet",
	noNumber: "no fixed number",
	range: (least: string, most: string) => `${least} to ${most}`,
	within: "as expected",
	beyond: "more than expected",
	below: "fewer than expected",
	worstCase: (count: string) => `The line shows the maximum, ${count}.`,
} as const;
