/** UI strings for the clock view. */

import { pluralise } from "../../../shared/plural.ts";
import { formatShortDuration, formatTimestamp } from "../../../shared/time-text.ts";
import type { ClockGap, NoteWrite } from "./model.ts";

export const clockStrings = {
	title: "Clocks",
	description: "The dials show errors against simulation time, which nodes cannot read.",
	facesTitle: "Clocks, with their present error",
	dialPeriod: (duration: string) => `one turn: ${duration}`,
	legend: {
		true: "simulation time",
		wall: "node clock",
		set: "corrected time",
		hybrid: "hybrid time of its last write",
		lamport: "Lamport time of its last write",
	},
	noData: "no data yet",
	writeTitle: (name: string, text: string) => `${name}: ${text}`,
	ahead: (duration: string) => `${duration} ahead`,
	behind: (duration: string) => `${duration} behind`,
	exact: "exact",
	server: "time server",
	boundsTitle: "Errors against the time server when last set",
	boundFormula: "limit: round trip/2 − minimum",
	columns: { error: "error", bound: "limit", calculation: "calculation", result: "result" },
	withinBound: "within limit",
	outOfBound: "above limit",
	unknown: "unknown",
	allWithinBound: "Every clock was within its limit when it was last set",
	someWithinBound: (bounded: number, total: number) =>
		`${bounded} of ${total} clocks have a limit, and were within it when they were last set`,
	noBounds: (set: number, total: number) => `${set} of ${pluralise(total, "clock")} set, with no known limit`,
	outOfBoundNodes: (names: readonly string[]) => `Clock error above its limit: ${names.join(", ")}`,
	tooFarApart: ({ ahead, behind, gapUs, limitUs }: ClockGap) =>
		`The clocks of ${ahead} and ${behind} are ${formatShortDuration(gapUs)} apart, but only ${formatShortDuration(limitUs)} is allowed`,
	notSynchronised: "No clock has been set yet",
	calculation: (roundTrip: string, minDelay: string) => `${roundTrip}/2 − ${minDelay}`,
	writes: "Writes by simulation time, latest first",
	write: "Write",
	writeColumns: {
		true: "time",
		wall: "node clock",
		lamport: "Lamport",
		hybrid: "hybrid",
		vector: "vector",
		result: "result",
	},
	lost: (texts: readonly string[]) => `lost to older “${texts.join("”, “")}”`,
	ok: "OK",
	lostCount: (count: number) =>
		`${pluralise(count, "update")} lost to ${count === 1 ? "an older write" : "older writes"}`,
	nothingLost: "No updates lost",
	earlier: (count: number) => `${count} earlier`,
	hybridTime: (time: string, count: number) => `${time} + ${count}`,
} as const;

/** The labels of nodes on the run screen, and the conclusion for the status sentence. */
export const clocksCaptionStrings = {
	isSet: "corrects its clock",
	keeps: (text: string) => `keeps “${text}”`,
	keepsNote: "keeps the shared note",
	server: "time server",
	notSet: "not set yet",
	corrects: (amount: string) => (amount === "" ? "needs no correction" : `corrected by ${amount}`),
	wrote: (text: string) => `wrote “${text}”`,
	lostWrite: "its write was lost",
} as const;

export const logicalClocksOutlineStrings = {
	legend: "difference from the server’s clock, and the limit",
	difference(us: number): readonly string[] {
		const amount = formatShortDuration(Math.abs(us));
		return [`${amount} ${us < 0 ? "behind" : "ahead"}`, amount];
	},
} as const;

/** A slow clock reads less than zero at first. */
const seconds = (us: number): string => `${us < 0 ? "-" : ""}${formatTimestamp(Math.abs(us), 2).replace(/s$/, " s")}`;

export const noteShelfStrings = {
	notes: { sample: "keeps B’s “question”", noun: ["note", "notes"] },
	writes: {
		title: "Latest writes of the shared note",
		rowNames: ["writer", "text", "written at", "timestamp"],
		sample: "99.99 s + 1",
		noun: ["entry", "entries"],
	},
	time: seconds,
	hybridTime: ({ hybridUs, hybridCount }: NoteWrite) =>
		hybridCount === 0 ? seconds(hybridUs) : clockStrings.hybridTime(seconds(hybridUs), hybridCount),
	kept: ({ text, writer, atUs }: NoteWrite, stamp: string) => ({
		text: `keeps ${writer}’s “${text}”`,
		legend: "text with the highest timestamp",
		description: `“${text}”, written by ${writer} at ${seconds(atUs)} with the timestamp ${stamp}`,
	}),
	column: ({ text, writer, atUs, lostTo }: NoteWrite, stamp: string) => [
		{ text: writer, description: `a write by ${writer}` },
		{
			text: `“${text}”`,
			description: `${writer} wrote “${text}”${lostTo.length === 0 ? "" : `, which ${clockStrings.lost(lostTo)}`}`,
		},
		{ text: seconds(atUs), description: `“${text}” was written at ${seconds(atUs)}` },
		{ text: stamp, description: `“${text}” has the timestamp ${stamp}` },
	],
	writeLegend: "write",
	lostLegend: "lost to an older write",
	lostCount: (count: number) => [clockStrings.lostCount(count), `${count} lost`],
} as const;

export const noteLessonStrings = {
	member: { sample: "12:00:00.000", noun: ["value", "values"] },
	rows: { clock: "clock", count: "count", text: "text" },
	clock: (time: string) => ({ text: time, legend: "time on the node’s clock", description: `its clock shows ${time}` }),
	count: (count: number) => ({
		text: String(count),
		legend: "Lamport clock",
		description: `its Lamport clock is ${count}`,
	}),
	kept: (text: string) => ({ text, legend: "text that the node keeps", description: `it keeps “${text}”` }),
} as const;
