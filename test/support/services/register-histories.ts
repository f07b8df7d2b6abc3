/** Generates seeded histories of one key by running clients against a real single copy. */
import { type Call, isAnswered, type RegisterOperation } from "../../../src/os/store/linearizability-model.ts";

export interface HistoryOptions {
	readonly seed: number;
	readonly calls: number;
	readonly clients: number;
	/** Number of changes without an answer. About half take effect, some of them much later. */
	readonly unanswered: number;
	/** Number of different values; 0 makes every written value unique. */
	readonly values: number;
	readonly swapRatio: number;
	/** Whether changes report the value that they found. */
	readonly reportsFound?: boolean;
	/** Number of reads that return an earlier value. With repeated values, the history may still be linearizable. */
	readonly staleReads?: number;
}

function seededRatios(seed: number): () => number {
	let state = (seed * 7_919 + 12_345) % 2_147_483_647;
	return () => {
		state = (state * 48_271) % 2_147_483_647;
		return state / 2_147_483_647;
	};
}

export function generateHistory({
	seed,
	calls,
	clients,
	unanswered,
	values,
	swapRatio,
	reportsFound = false,
	staleReads = 0,
}: HistoryOptions): Call[] {
	const ratio = seededRatios(seed);
	const below = (limit: number): number => Math.floor(ratio() * limit);
	const sample = (count: number, isAllowed: (index: number) => boolean): Set<number> => {
		const indices = new Set<number>();
		while (indices.size < count) {
			const index = below(calls);
			if (isAllowed(index)) indices.add(index);
		}
		return indices;
	};
	const lost = sample(unanswered, () => true);
	const stale = sample(staleReads, (index) => index > calls / 4 && !lost.has(index));
	const freeUs = Array.from({ length: clients }, () => 0);
	const slots = Array.from({ length: calls }, (_, index) => {
		const calledUs = (freeUs[index % clients] as number) + 1 + below(30);
		const durationUs = 1 + below(100);
		freeUs[index % clients] = calledUs + durationUs;
		if (!lost.has(index))
			return { index, calledUs, answeredUs: calledUs + durationUs, effectUs: calledUs + ratio() * durationUs };
		const effectUs = ratio() < 0.5 ? Number.MAX_SAFE_INTEGER : calledUs + ratio() * (ratio() < 0.5 ? 100 : 5_000);
		return { index, calledUs, answeredUs: Number.POSITIVE_INFINITY, effectUs };
	});
	const versions: (string | null)[] = [null];
	const recent = (age: number): string | null => versions[Math.max(0, versions.length - 1 - age)] as string | null;
	const operate = (slot: (typeof slots)[number]): RegisterOperation => {
		if (stale.has(slot.index)) return { kind: "read", value: recent(4 * clients + below(20)) };
		if (isAnswered(slot) && ratio() < 0.4) return { kind: "read", value: recent(0) };
		const value = String(values === 0 ? slot.index : below(values));
		const found = reportsFound && isAnswered(slot) ? recent(0) : undefined;
		if (ratio() >= swapRatio) {
			versions.push(value);
			return { kind: "write", value, found };
		}
		const expected = values === 0 ? recent(below(3)) : String(below(values));
		const succeeded = expected === recent(0);
		if (succeeded) versions.push(value);
		return { kind: "swap", expected, value, succeeded: isAnswered(slot) ? succeeded : undefined, found };
	};
	return slots
		.sort((a, b) => a.effectUs - b.effectUs)
		.map((slot) => ({ operation: operate(slot), calledUs: slot.calledUs, answeredUs: slot.answeredUs }))
		.sort((a, b) => a.calledUs - b.calledUs);
}
