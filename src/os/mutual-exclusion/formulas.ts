/** Number of messages for an entry according to the papers. Pure. */
import type { MutexAlgorithm } from "./fact-names.ts";
import { quorumOf } from "./quorums.ts";

export interface EntryCost {
	/** The formula from the paper. */
	readonly formula: string;
	/** Minimum number for an entry. */
	readonly least: number;
	/** Maximum number for an entry, or for Maekawa the maximum mean of many entries; null: no limit. */
	readonly most: number | null;
}

/**
 * - central: request, grant, release; none for the coordinator itself.
 * - token ring: hops of the token since the last entry; no limit while no member wants to enter.
 * - Ricart and Agrawala (1981), section 4: exactly 2(N-1).
 * - Maekawa (1985), section 5: from 3 for each other member of the quorum, to 5 sqrt(N).
 */
export function entryCost(algorithm: MutexAlgorithm, members: number): EntryCost {
	switch (algorithm) {
		case "central":
			return { formula: "3", least: 0, most: 3 };
		case "token-ring":
			return { formula: "1 to infinity", least: 0, most: null };
		case "ricart-agrawala":
			return { formula: "2(N-1)", least: 2 * (members - 1), most: 2 * (members - 1) };
		case "maekawa": {
			const quorum = quorumOf(0, members).length;
			// A quorum in a square has more than sqrt(N) members; then the maximum is five for each of them.
			return {
				formula: "3 sqrt(N) to 5 sqrt(N)",
				least: 3 * (smallestQuorum(members) - 1),
				most: 5 * Math.max(quorum - 1, Math.sqrt(members)),
			};
		}
	}
}

function smallestQuorum(members: number): number {
	let least = members;
	for (let member = 0; member < members; member++) least = Math.min(least, quorumOf(member, members).length);
	return least;
}
