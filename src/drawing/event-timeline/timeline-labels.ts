/** The texts of the timeline's legend, of its messages and of its footnotes. */

import { pluraliseUngrouped } from "../../shared/plural.ts";
import { drawingLabels } from "../labels.ts";
import type { TimelineSymbol } from "./timeline-symbols.ts";

const nodeSymbols = (noun: string) => ({ densityLoss: `lost messages for this ${noun}`, start: `${noun} starts` });

export const timelineLabels = {
	/** In the order of the legend. */
	symbols: {
		sent: "sent",
		message: "message",
		delivered: "delivered",
		duplicate: drawingLabels.copy,
		inTransit: "in transit",
		lostOnTheWay: "lost on the way",
		lostAtReceiver: "lost at the receiver",
		lostToHidden: "lost, receiver hidden",
		indirect: "through hidden lanes",
		local: "local event",
		localGroup: "several local events",
		density: "number of events",
		...nodeSymbols("node"),
		fault: "fault",
		repair: "repair",
		outage: "down or cut off",
		waiting: "paused or held",
		degraded: "slow or changed",
		partition: "in a partition",
		differs: "different in the other run",
		past: "causes",
		future: "effects",
		note: "note",
		selectedTime: "selected time",
	} satisfies { readonly [name in TimelineSymbol]: string },
	nodeSymbols,
	selectedTime: {
		true: "selected time",
		local: "selected time on each clock",
		causal: "selected time: a consistent cut",
		vector: "selected time: a consistent cut",
	},
	unlabelledPoints: (count: number) => `No room for ${pluraliseUngrouped(count, "more turning point")}.`,
	pointsNeedSimulationTime: "Turning points are labelled only in simulation time.",
	quietEnd: (from: string, to: string) => `No events from ${from} to the end at ${to}.`,
	omittedBands: (count: number) => `Not drawn: ${pluraliseUngrouped(count, "short fault")}.`,
	partitionGroup: (letter: string) => `group ${letter}`,
	reply: (name: string) => `${name} reply`,
	message: (name: string, from: string, to: string) => `${name} from ${from} to ${to}`,
	messageEnd: (name: string, to: string, reason: string) => `${name} to ${to}${reason === "" ? "" : `: ${reason}`}`,
	lost: (reason: string) => (reason === "" ? "lost" : `lost, ${reason}`),
} as const;
