/** UI strings for the clocks lesson drawings. */
import { formatCoarseTime, formatPreciseDuration } from "../../../shared/time-text.ts";

export const lessonClocksStrings = {
	writesTitle: "Texts, in the order in which they were written",
	columns: (isLamport: boolean) => ["Text", "Written", isLamport ? "Lamport number" : "Timestamp", "Result"],
	noWrites: "No text yet",
	writtenBy: (name: string, time: string) => `by ${name} at ${time}`,
	afterReading: (texts: readonly string[]) => `after reading “${texts.join("”, “")}”`,
	outcome: {
		kept: () => "kept",
		keptByWriter: (writer: string) => `kept by ${writer}`,
		replaced: () => "replaced",
		lost: () => "lost",
	},
} as const;

export const vectorsStrings = {
	lamport: (time: number) => `Lamport ${time}`,
	vector: (vector: readonly number[]) => `[${vector.join(", ")}]`,
	writer: (name: string) => `on ${name}:`,
	key: (names: readonly string[]) =>
		`A dotted one is still in transit. A large circle is a write, and its vector has the entries [${names.join(", ")}].`,
} as const;

/** Smaller amounts round to 0 ms. */
export const shownUsMin = 50;

export function clockErrorText(errorUs: number): string {
	const sizeUs = Math.abs(errorUs);
	if (sizeUs < shownUsMin) return "exact";
	return `${sizeUs < 1_000_000 ? formatPreciseDuration(sizeUs) : formatCoarseTime(sizeUs, 2)} ${errorUs > 0 ? "ahead" : "behind"}`;
}

export const clockSyncStrings = {
	title: "When each clock was last set",
	columns: ["Node", "Last set"],
	roundTrip: "Round trip",
	driftColumns: ["Error then", "Drift since"],
	reading: (time: string, error: string) => `${time}, ${error}`,
	notSet: "not set yet",
	ago: (time: string) => `${time} ago`,
	duration: formatPreciseDuration,
	drift: (us: number) =>
		Math.abs(us) < shownUsMin
			? formatPreciseDuration(0)
			: `${us > 0 ? "+" : "−"}${formatPreciseDuration(Math.abs(us))}`,
} as const;
