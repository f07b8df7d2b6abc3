/**
 * An acceptor of Paxos Commit, for one transaction. For each participant there is one instance of Paxos, which decides
 * whether the participant is prepared. All instances share their ballots. Pure: rules and state, no network and no
 * disk.
 *
 * @source Gray and Lamport, Consensus on Transaction Commit (ACM TODS 31, 2006), section 4
 */
import type { BodyShape } from "../../shared/plan/body-shape.ts";

export type Value = "prepared" | "aborted";

/** `participant` is its position among the participants. */
export interface Accepted {
	readonly participant: number;
	readonly ballot: number;
	readonly value: Value;
}

export class Acceptor {
	/** Lower ballots are refused. Ballot 0 belongs to the participants. */
	#promised = 0;
	readonly #accepted = new Map<number, Accepted>();

	get promised(): number {
		return this.#promised;
	}

	/** In the order of the participants. */
	get accepted(): readonly Accepted[] {
		return [...this.#accepted.values()].sort((a, b) => a.participant - b.participant);
	}

	/**
	 * Phase 1: the leader of this ballot asks the acceptor to refuse all lower ones. A ballot is promised only once, so a
	 * leader cannot lead the same ballot again after a crash.
	 * @returns whether it is promised
	 */
	promise(ballot: number): boolean {
		if (ballot <= this.#promised) return false;
		this.#promised = ballot;
		return true;
	}

	/** Phase 2. @returns whether it is accepted */
	accept({ participant, ballot, value }: Accepted): boolean {
		if (ballot < this.#promised) return false;
		this.#promised = ballot;
		this.#accepted.set(participant, { participant, ballot, value });
		return true;
	}

	/** Restores the state from the log; later records replace earlier ones. */
	restore(promised: number, accepted: readonly Accepted[]): void {
		this.#promised = Math.max(this.#promised, promised);
		for (const one of accepted) this.#accepted.set(one.participant, one);
	}
}

/**
 * What a leader must propose for a participant, from what a majority of acceptors has accepted: the value of the
 * highest ballot, because it may have been chosen. If there is none, "aborted", because "prepared" cannot have been
 * chosen.
 */
export function proposalFor(participant: number, reports: readonly (readonly Accepted[])[]): Value {
	let highest: Accepted | null = null;
	for (const report of reports)
		for (const accepted of report)
			if (accepted.participant === participant && accepted.ballot > (highest?.ballot ?? -1)) highest = accepted;
	return highest?.value ?? "aborted";
}

// --- decoding messages, which can contain anything

const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

export function encodeAccepted(accepted: readonly Accepted[]): readonly (readonly [number, number, boolean])[] {
	return accepted.map(({ participant, ballot, value }) => [participant, ballot, value === "prepared"] as const);
}

/** The meaning of the items in a message. */
export const acceptedShape = { each: { parts: ["participant", "ballot", "isPrepared"] } } satisfies BodyShape;

/** Leaves out everything that is not a valid acceptance for one of the participants. */
export function decodeAccepted(value: unknown, participants: number): readonly Accepted[] {
	if (!Array.isArray(value)) return [];
	return value.slice(0, participants).flatMap((item): Accepted[] => {
		if (!Array.isArray(item)) return [];
		const [participant, ballot, isPrepared] = item as unknown[];
		if (!isCount(participant) || participant >= participants || !isCount(ballot) || typeof isPrepared !== "boolean")
			return [];
		return [{ participant, ballot, value: isPrepared ? "prepared" : "aborted" }];
	});
}
