/** Number of messages of an election according to the papers. Pure. */
import type { ElectionAlgorithm } from "./election.ts";

/** 1 + 1/2 + ... + 1/n */
export function harmonic(n: number): number {
	let sum = 0;
	for (let k = 1; k <= n; k++) sum += 1 / k;
	return sum;
}

/**
 * The highest of `members` has crashed and the lowest detects it: each member asks all higher ones, all available
 * higher ones answer, and the highest available one informs the lower ones:
 *
 *     n(n-1)/2 + (n-1)(n-2)/2 + (n-2) = n^2 - n - 1
 *
 * @source Garcia-Molina (1982); the worst case is O(n^2)
 */
export function bullyWorstCase(members: number): number {
	return members * members - members - 1;
}

/** All members are available and start at once: each one asks all higher ones, and all of them answer. */
export function bullyMost(members: number): number {
	return members * (members - 1) + (members - 1);
}

/**
 * Messages until the largest identity has passed the whole ring, if all members start at once: the mean over all orders
 * of the ring.
 */
export function ringMean(members: number): number {
	return members * harmonic(members);
}

/** The same, if identities decrease along the ring: each message travels as far as possible. */
export function ringWorstCase(members: number): number {
	return (members * (members + 1)) / 2;
}

/** The same, if identities increase along the ring: all except the largest are discarded at once. */
export function ringBest(members: number): number {
	return 2 * members - 1;
}

/**
 * Expected number, including announcements: for bully if the lowest member detects that the highest has crashed, for
 * the ring the mean.
 */
export function roundExpected(algorithm: ElectionAlgorithm, members: number): number {
	return algorithm === "bully" ? bullyWorstCase(members) : ringMean(members) + members;
}

/** Maximum number of messages of a round, including announcements. */
export function roundMost(algorithm: ElectionAlgorithm, members: number): number {
	return algorithm === "bully" ? bullyMost(members) : ringWorstCase(members) + members;
}
