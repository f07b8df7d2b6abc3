/**
 * Finds the calls to which a node's timeouts belong. A timeout's event has only the number of its timer, but every call
 * sets one timer, and timers are numbered in the order in which they were set. Pure.
 */

/** Times are indexes of events. */
export interface SentCall {
	readonly sentIndex: number;
	readonly answeredIndex: number | null;
}

export interface FiredTimer {
	readonly index: number;
	readonly sequence: number;
	readonly isTimeout: boolean;
}

/** Bounds the work. From a timeout with more possible calls on, none is matched. */
const candidatesMax = 500;

interface Timeout<Timer> {
	readonly timer: Timer;
	/** Its call is at most this many calls after that of the previous timeout. */
	readonly stepMax: number;
	/** By then, its timer or a later one had fired, so its call was sent. */
	readonly sentBeforeIndex: number;
}

/** In the order of their timers. */
function listTimeouts<Timer extends FiredTimer>(fired: readonly Timer[]): readonly Timeout<Timer>[] {
	// A periodic timer fires many times, and its first time counts.
	const firsts = new Map(fired.toReversed().map((timer) => [timer.sequence, timer]));
	const timers = [...firsts.values()].sort((a, b) => a.sequence - b.sequence);
	const sentBefore = timers.map(({ index }) => index);
	for (let position = timers.length - 2; position >= 0; position--)
		sentBefore[position] = Math.min(sentBefore[position] as number, sentBefore[position + 1] as number);
	let previous = { sequence: 0, position: -1 };
	return timers.flatMap((timer, position) => {
		if (!timer.isTimeout) return [];
		const otherTimerCount = position - previous.position - 1;
		const stepMax = timer.sequence - previous.sequence - otherTimerCount;
		previous = { sequence: timer.sequence, position };
		return { timer, stepMax, sentBeforeIndex: sentBefore[position] as number };
	});
}

/** The positions of the calls that can follow one of `previous`, which is in ascending order. */
function findCandidates(
	calls: readonly SentCall[],
	timeout: Timeout<FiredTimer>,
	previous: readonly number[],
): readonly number[] {
	const candidates: number[] = [];
	let next = 0;
	for (const earlier of previous) {
		const last = Math.min(earlier + timeout.stepMax, calls.length - 1);
		for (next = Math.max(next, earlier + 1); next <= last; next++) {
			const { sentIndex, answeredIndex } = calls[next] as SentCall;
			if (sentIndex > timeout.sentBeforeIndex) return candidates;
			if (answeredIndex === null || answeredIndex > timeout.timer.index) candidates.push(next);
		}
	}
	return candidates;
}

/**
 * @param calls those of one start of a node, in log order
 * @returns the position of the call for each timeout that only one call can have had
 */
export function matchTimeouts<Timer extends FiredTimer>(
	calls: readonly SentCall[],
	fired: readonly Timer[],
): ReadonlyMap<Timer, number> {
	const steps: (Timeout<Timer> & { readonly candidates: readonly number[] })[] = [];
	for (const timeout of listTimeouts(fired)) {
		const candidates = findCandidates(calls, timeout, steps.at(-1)?.candidates ?? [-1]);
		if (candidates.length === 0 || candidates.length > candidatesMax) break;
		steps.push({ ...timeout, candidates });
	}
	const matches = new Map<Timer, number>();
	let isPossible = (_position: number): boolean => true;
	for (const { timer, stepMax, candidates } of steps.toReversed()) {
		const possible = candidates.filter(isPossible);
		if (possible.length === 1) matches.set(timer, possible[0] as number);
		isPossible = (position) => possible.some((later) => later > position && later - position <= stepMax);
	}
	return matches;
}
