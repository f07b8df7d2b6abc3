/** Measures availability and latencies in the history of a workload. Pure. */
import type { HistoryMeter, HistoryStatistics, Latencies } from "../../shared/service/history-meter.ts";
import { historyFacts } from "./fact-names.ts";
import { History, isAnswer, type Operation } from "./history.ts";
import { countedOperations } from "./progress.ts";
import { elementOf, elementsRead } from "./set-checker.ts";

function summarise(durationsUs: readonly number[]): Latencies | null {
	if (durationsUs.length === 0) return null;
	const sorted = durationsUs.toSorted((a, b) => a - b);
	const quantile = (ratio: number): number =>
		sorted[Math.min(sorted.length - 1, Math.floor(sorted.length * ratio))] as number;
	return { medianUs: quantile(0.5), p95Us: quantile(0.95), p99Us: quantile(0.99), maxUs: quantile(1) };
}

/**
 * An element is known from its acknowledgement or its first read, whichever is earlier. It is stable if a read that
 * contains it began after the last one that did not.
 *
 * @source Jepsen, the checker `set-full`
 */
function stableLatenciesUs(operations: readonly Operation[]): readonly number[] {
	const elements: { readonly value: number; knownUs: number; lastAbsentUs: number; isStable: boolean }[] = [];
	for (const { request, outcome, completedUs } of operations) {
		const value = elementOf(request);
		if (value !== undefined)
			elements.push({
				value,
				knownUs: outcome?.kind === "ok" ? completedUs : Number.POSITIVE_INFINITY,
				lastAbsentUs: 0,
				isStable: false,
			});
	}
	for (const read of operations) {
		const values = elementsRead(read);
		if (values === null) continue;
		const present = new Set(values);
		for (const element of elements) {
			element.isStable = present.has(element.value);
			if (element.isStable) element.knownUs = Math.min(element.knownUs, read.completedUs);
			else element.lastAbsentUs = read.calledUs;
		}
	}
	return elements
		.filter(({ isStable }) => isStable)
		.map(({ knownUs, lastAbsentUs }) => Math.max(0, lastAbsentUs - knownUs));
}

/** @param all in the order of their calls */
export function measureHistory(all: readonly Operation[]): HistoryStatistics {
	const counted = countedOperations(all);
	const answered = counted.filter(isAnswer);
	return {
		operations: all.filter(({ phase }) => phase !== "setup").length,
		succeeded: answered.length,
		availability: counted.length === 0 ? null : answered.length / counted.length,
		latency: summarise(answered.map(({ calledUs, completedUs }) => completedUs - calledUs)),
		stableLatency: summarise(stableLatenciesUs(all)),
	};
}

export const historyMeter: HistoryMeter = {
	facts: historyFacts,
	start() {
		const history = new History();
		return { add: (fact) => void history.add(fact), statistics: () => measureHistory(history.operations) };
	},
};
