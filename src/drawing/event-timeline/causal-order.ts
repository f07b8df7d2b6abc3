/** A logical time axis: Lamport timestamps spaced evenly by rank. Pure. */
import { countLeading } from "../../shared/count-leading.ts";

export interface TimestampedEvent {
	readonly lamport: number;
	readonly index: number;
}

export interface CausalOrder {
	/** The distinct timestamps, ascending. */
	readonly stamps: readonly number[];
	/** Position on the axis, 0..1. An unknown timestamp gets the position of the next larger one. */
	ratioOf(lamport: number): number;
}

export function buildCausalOrder(events: readonly TimestampedEvent[]): CausalOrder {
	const stamps = [...new Set(events.map(({ lamport }) => lamport))].sort((a, b) => a - b);
	const lastRank = Math.max(1, stamps.length - 1);
	return {
		stamps,
		ratioOf: (lamport) => Math.min(1, countLeading(stamps, (stamp) => stamp < lamport) / lastRank),
	};
}
