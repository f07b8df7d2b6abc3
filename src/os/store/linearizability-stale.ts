/**
 * Finds answers that are wrong in every order of the calls, without a search, in O(n log n). It misses subtler
 * violations, but never reports a linearizable history. Pure.
 */
import { type Effect, isAnswered } from "./linearizability-model.ts";

/** The numbers are positions in the history. `observer` is the call that saw the wrong value. */
export type PlainConflict =
	/** No call that began before the observer's answer writes the value. */
	| { readonly kind: "unwritten"; readonly observer: number }
	/**
	 * Every possible write of the value (`source` is the last; null for the initial absence) ended before `overwriter`
	 * began, which ended before the observer began.
	 */
	| { readonly kind: "stale"; readonly source: number | null; readonly overwriter: number; readonly observer: number };

/**
 * @param changes sorted by call time
 * @returns a lookup of the change that is answered first among those called after a time
 */
function indexFirstAnswered(changes: readonly Effect[]): (afterUs: number) => Effect | undefined {
	const firstFrom = [...changes];
	for (let i = changes.length - 2; i >= 0; i--) {
		const later = firstFrom[i + 1] as Effect;
		if (later.answeredUs < (firstFrom[i] as Effect).answeredUs) firstFrom[i] = later;
	}
	return (afterUs) => {
		let low = 0;
		let high = changes.length;
		while (low < high) {
			const middle = (low + high) >>> 1;
			if ((changes[middle] as Effect).calledUs > afterUs) high = middle;
			else low = middle + 1;
		}
		return firstFrom[low];
	};
}

/** @returns the conflict whose observer is answered first, or null */
export function findPlainConflict(effects: readonly Effect[]): PlainConflict | null {
	const changes = effects.filter(({ writes }) => writes !== undefined).sort((a, b) => a.calledUs - b.calledUs);
	const observers = effects
		.filter((effect) => isAnswered(effect) && effect.requires !== undefined)
		.sort((a, b) => a.answeredUs - b.answeredUs);
	const firstAnsweredAfter = indexFirstAnswered(changes);
	/** For each value, the write that ends last among those called so far. */
	const sources = new Map<Effect["writes"], Effect>();
	let calledCount = 0;
	for (const observer of observers) {
		for (
			let change = changes[calledCount];
			change !== undefined && change.calledUs <= observer.answeredUs;
			change = changes[++calledCount]
		) {
			if (change.answeredUs > (sources.get(change.writes)?.answeredUs ?? Number.NEGATIVE_INFINITY))
				sources.set(change.writes, change);
		}
		const source = sources.get(observer.requires);
		if (source === undefined && observer.requires !== null) return { kind: "unwritten", observer: observer.index };
		const overwriter = firstAnsweredAfter(source?.answeredUs ?? Number.NEGATIVE_INFINITY);
		if (overwriter !== undefined && overwriter.answeredUs < observer.calledUs) {
			// Any earlier change contradicts an absent key. The latest one keeps the conflict short.
			const nearest =
				source === undefined ? changes.findLast(({ answeredUs }) => answeredUs < observer.calledUs) : undefined;
			return {
				kind: "stale",
				source: source?.index ?? null,
				overwriter: (nearest ?? overwriter).index,
				observer: observer.index,
			};
		}
	}
	return null;
}
