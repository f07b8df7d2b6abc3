/**
 * Computes vector clocks for the visible events. One event happened before another exactly if its clock is less or
 * equal in every entry; if neither did, they are concurrent. Events outside the visible range are ignored, so the
 * clocks start at one within it. Pure.
 * @source Fidge (1988), Mattern (1989)
 */
import { required } from "../../shared/errors.ts";

export interface OrderedEvent {
	readonly index: number;
	readonly node: number;
}

/** A message, from its send event to its delivery event. */
export interface MessageEdge {
	readonly sentIndex: number;
	readonly endIndex: number;
}

/**
 * @param events in log order
 * @returns the clock of each event by event index, with one entry per node
 */
export function vectorClocks(
	events: readonly OrderedEvent[],
	edges: readonly MessageEdge[],
	nodeCount: number,
): ReadonlyMap<number, Uint32Array> {
	const sendIndexByDelivery = new Map(
		edges.flatMap(({ sentIndex, endIndex }) => (endIndex < 0 ? [] : [[endIndex, sentIndex] as const])),
	);
	const clocks = new Map<number, Uint32Array>();
	const latestClockByNode: (Uint32Array | undefined)[] = [];
	for (const { index, node } of events) {
		if (node < 0 || node >= nodeCount) continue;
		const clock = latestClockByNode[node]?.slice() ?? new Uint32Array(nodeCount);
		const sendIndex = sendIndexByDelivery.get(index);
		const senderClock = sendIndex === undefined ? undefined : clocks.get(sendIndex);
		if (senderClock !== undefined)
			for (let i = 0; i < nodeCount; i++)
				clock[i] = Math.max(required(clock[i], "a clock entry"), required(senderClock[i], "a clock entry"));
		clock[node] = required(clock[node], "a clock entry") + 1;
		latestClockByNode[node] = clock;
		clocks.set(index, clock);
	}
	return clocks;
}

/** The number of events in the causal past, including the event itself. Grows along every causal path. */
export function vectorSum(clock: Uint32Array): number {
	return clock.reduce((sum, count) => sum + count, 0);
}

/** Formats the entries of the given nodes, such as `(1 3 2)`. */
export function vectorClockText(clock: Uint32Array, shownNodes: readonly number[]): string {
	return `(${shownNodes.map((node) => clock[node] ?? 0).join(" ")})`;
}
