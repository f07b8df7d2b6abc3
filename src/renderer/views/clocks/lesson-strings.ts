/** UI strings for the clocks lesson drawings. */
export const lessonClocksStrings = {
	clocks: "Clocks of the nodes",
	clock: (name: string) => `Clock of ${name}`,
	exact: "right",
	ahead: (time: string) => `${time} fast`,
	behind: (time: string) => `${time} slow`,
	writesTitle: "Texts, in the order in which they were written",
	noWrites: "No text yet",
	writtenBy: (name: string, time: string) => `written by ${name} at ${time}`,
	afterReading: (texts: readonly string[], number: number | null) =>
		`after ${number === null ? "" : `counting ${number} for `}reading “${texts.join("”, “")}”`,
	wallTimestamp: "timestamp",
	lamportTimestamp: "Lamport clock",
	outcome: {
		kept: () => "kept",
		keptByWriter: (writer: string) => `kept by ${writer}`,
		replaced: () => "replaced",
		lost: () => "lost",
	},
} as const;

/** Keeps tenths of a millisecond, so that drift is visible within seconds. */
const milliseconds = (us: number): string => `${Number((Math.abs(us) / 1_000).toFixed(1))} ms`;
/** Smaller amounts round to 0 ms. */
export const shownUsMin = 50;

export const clockSyncStrings = {
	title: "When each clock was last set",
	columns: ["Node", "Last set", "Round trip", "Error then", "Drift since"],
	notSet: "not set yet",
	ago: (time: string) => `${time} ago`,
	duration: milliseconds,
	error: (us: number) => (Math.abs(us) < shownUsMin ? "exact" : `${milliseconds(us)} ${us > 0 ? "ahead" : "behind"}`),
	drift: (us: number) => (Math.abs(us) < shownUsMin ? milliseconds(0) : `${us > 0 ? "+" : "−"}${milliseconds(us)}`),
} as const;
