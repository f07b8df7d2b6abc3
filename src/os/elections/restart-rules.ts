/**
 * The rules that keep a round to one winner when members restart. Both papers assume that a member is either up or down
 * for a whole election. Pure.
 */

/** More rounds than a run ever uses without a jump to another block. */
const roundsPerBlock = 1_000_000;
/** A member's blocks are distinct for this many disks in a row. */
const disksMax = 16;

/**
 * A restarted member has missed messages, so a lower one may have found it silent and be about to win the current
 * round. It stays out of all rounds until it has asked the others, and then starts a higher one. At the first start, no
 * member has missed anything.
 */
export function joinsRoundsWhileAsking(incarnation: number): boolean {
	return incarnation === 1;
}

export interface Restart {
	readonly me: number;
	readonly members: number;
	/** Starts at 1 and increases whenever the member loses its stored rounds. */
	readonly disk: number;
	/** The highest round on the member's disk or in any answer. */
	readonly highestRound: number;
	/** The highest round of a member that has finished its own start; null if none answered. */
	readonly witnessedRound: number | null;
}

/**
 * The round after which a restarted member continues if it cannot see all disks. A member that has stayed up knows
 * every round won in its block. Without such a witness, a member that is down may have won any later round, so the
 * restarted one jumps to a block that only it can open.
 */
export function roundToContinueFrom({ me, members, disk, highestRound, witnessedRound }: Restart): number {
	const highestBlock = Math.floor(highestRound / roundsPerBlock);
	if (witnessedRound !== null && Math.floor(witnessedRound / roundsPerBlock) === highestBlock) return highestRound;
	const stride = disksMax * members;
	const firstBlock = me + members * ((disk - 1) % disksMax);
	return (firstBlock + stride * (Math.floor((highestBlock - firstBlock) / stride) + 1)) * roundsPerBlock;
}
