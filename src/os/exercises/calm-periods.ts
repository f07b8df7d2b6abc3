/** Decides from the true faults when a majority must make progress, and says why. Pure. */
import type { FaultState } from "../../core/node-api.ts";
import { joinWithAnd } from "../../shared/command/wording.ts";
import { formatNearestMs } from "../../shared/time-text.ts";

export const noFaults: FaultState = {
	changedUs: 0,
	messageFaultUs: 0,
	stopped: new Map(),
	separates: () => false,
	filterBetween: () => 0,
	off: new Set(),
	hasOtherFaults: false,
};

export interface CalmPeriod {
	readonly sinceUs: number;
	/** A majority of the nodes. They run, and reach each other, the client and no other running node. */
	readonly working: readonly string[];
	/**
	 * A clause about the period. Only its names and times vary: a search takes other words for another failure, and would
	 * blame a fault that only changes the words.
	 */
	readonly text: string;
}

interface Demand {
	readonly client: string;
	readonly nodes: readonly string[];
	/** When the client asked. */
	readonly askedUs: number;
	/** How long the nodes get to recover from a change. */
	readonly recoveryUs: number;
}

function findMajority(faults: FaultState, { client, nodes }: Demand): readonly string[] | undefined {
	const running = nodes.filter((node) => !faults.stopped.has(node) && !faults.off.has(node));
	const reachedBy = (node: string): readonly string[] => running.filter((other) => !faults.separates(node, other));
	// A node that bridges two sides can keep a correct election from settling.
	const isClosed = (group: readonly string[]): boolean =>
		group.every((node) => reachedBy(node).join() === group.join() && !faults.separates(client, node));
	return running.map(reachedBy).find((group) => group.length > nodes.length / 2 && isClosed(group));
}

/**
 * @param faults as of the end of the request, so that a fault during the request excuses it
 * @returns null if a correct program may fail this request
 */
export function findCalmPeriod(faults: FaultState, demand: Demand): CalmPeriod | null {
	const sinceUs = Math.max(faults.changedUs, faults.messageFaultUs);
	if (faults.hasOtherFaults || demand.askedUs < sinceUs + demand.recoveryUs) return null;
	const working = findMajority(faults, demand);
	if (working === undefined) return null;
	const since = sinceUs === 0 ? "0 s" : formatNearestMs(sinceUs);
	const text = `${joinWithAnd(working)} were running and connected, and no fault had begun or ended since ${since}`;
	return { sinceUs, working, text };
}
