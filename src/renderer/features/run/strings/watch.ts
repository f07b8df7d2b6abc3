/** UI strings for watching a session. */
import { pluralise } from "../../../../shared/plural.ts";

interface NamedStop {
	readonly kind: "note" | "turningPoint";
	readonly number: number;
}

const nameOf = ({ kind, number }: NamedStop): string => `${kind === "note" ? "note" : "point"} ${number}`;

export const watchStrings = {
	watch: {
		start: "Watch from the start",
		stop: "Stop watching",
		playTo: (stop: NamedStop | null) => `Play to ${stop === null ? "the end" : nameOf(stop)}`,
		pausedAt: (stop: NamedStop) => `Paused at ${nameOf(stop)}`,
		nextNote: "Next note",
		previousNote: "Previous note",
		skipping: "Fast-forwarding",
		heading: ({ kind, number }: NamedStop, count: number) =>
			`${kind === "note" ? "Note" : "Turning point"} ${number} of ${count}`,
		turningPoints: "Turning points",
		hint: "Page Down plays to the next one.",
		noStops: "This run has none. Page Down plays it to the end.",
		otherNotes: (count: number, hasPinned: boolean) => `Show ${pluralise(count, hasPinned ? "other note" : "note")}`,
		tryIt: "Try it yourself from here",
		tryHint: "Starts a new branch at this time, with all tools (f)",
	},
} as const;
