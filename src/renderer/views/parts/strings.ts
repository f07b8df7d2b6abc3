/** UI strings shared by several views. */
import { drawingLabels } from "../../../drawing/labels.ts";
import { pluralise } from "../../../shared/plural.ts";

export const viewStrings = {
	noData: "No data yet",
	noDataHint: "Programs publish data as the run advances.",
	loading: "Reading the run…",
	noDataUntil: (time: string) => `No data up to ${time}.`,
	malformed: (count: number) => `This view may be wrong: ${pluralise(count, "value")} in the session cannot be read`,
	truncated: (count: number) => `The counts above cover only the latest ${pluralise(count, "fact")}.`,
	ring: "The ring, clockwise",
	status: drawingLabels.nodeStates,
	/** Summarises which facts in the view are in the selected event's causal past or future (its cone). */
	cone: {
		self: "selected event",
		past: (count: number) => pluralise(count, "cause"),
		future: (count: number) => pluralise(count, "effect"),
		none: "This view shows no cause or effect of the selected event.",
		noneTruncated: "This view shows no near cause or effect of the selected event.",
		unmarked: "no sign: concurrent",
		/** The selected event has more causes or effects than were loaded. */
		unmarkedTruncated: "no sign: concurrent or far away",
		/** For a fault or a repair, whose node's earlier events are neither causes nor concurrent. */
		unrelated: "no sign: unrelated",
		unrelatedTruncated: "no sign: unrelated or far away",
	},
} as const;

/** UI strings for `FormulaComparison`. */
export const comparisonStrings = {
	measured: "measured",
	expected: "expected:",
	none: "none yet",
	noPrediction: "no fixed number",
	range: (min: string, max: string) => `${min} to ${max}`,
	within: "as expected",
	above: "more than expected",
	below: "fewer than expected",
	worstCase: (count: string) => `The line shows the maximum, ${count}.`,
} as const;
