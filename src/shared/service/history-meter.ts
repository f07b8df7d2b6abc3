/** Measures the requests that a workload's clients publish as facts, for the report of a test. Pure. */
import type { PlainValue } from "../codec.ts";

export interface Latencies {
	readonly medianUs: number;
	readonly p95Us: number;
	readonly p99Us: number;
	readonly maxUs: number;
}

export interface HistoryStatistics {
	/** Requests of the load and final requests. */
	readonly operations: number;
	readonly succeeded: number;
	/** The share of completed operations that succeeded; null without any. */
	readonly availability: number | null;
	/** From a successful request to its reply. */
	readonly latency: Latencies | null;
	/** Only for sets: from the acknowledgement of a value until the last read that lacked it. */
	readonly stableLatency: Latencies | null;
}

/** Reads the history of one run. */
export interface HistoryReading {
	add(fact: { readonly node: string; readonly name: string; readonly value: PlainValue; readonly atUs: number }): void;
	statistics(): HistoryStatistics;
}

export interface HistoryMeter {
	/** The names of the facts that a reading needs. */
	readonly facts: readonly string[];
	start(): HistoryReading;
}
