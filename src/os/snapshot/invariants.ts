/** The invariants of snapshots, checked with the facts of all members. Pure folds. */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { pluraliseUngrouped } from "../../shared/plural.ts";
import { markersPerSnapshot } from "./chandy-lamport.ts";
import { partFinished, snapshotBegun } from "./fact-names.ts";

type Part = FactValue<typeof partFinished>;

interface Sum {
	parts: number;
	money: number;
	markers: number;
}

/** Adds up the parts of each snapshot and checks the sum when all parts are known. */
class CompleteSnapshots implements InvariantFold {
	readonly #open = new Map<number, Sum>();
	#isAnyComplete = false;
	readonly #judge: (sum: Sum, part: Part) => string | null;

	constructor(judge: (sum: Sum, part: Part) => string | null) {
		this.#judge = judge;
	}

	onFact(fact: Fact): string | null {
		// A restarted first branch uses its numbers again, and the earlier parts belong to another snapshot.
		if (isFact(fact, snapshotBegun)) this.#open.delete(fact.value.snapshot);
		if (!isFact(fact, partFinished)) return null;
		const part = fact.value;
		const sum = this.#open.get(part.snapshot) ?? { parts: 0, money: 0, markers: 0 };
		sum.parts++;
		sum.money += part.balance + part.underway;
		sum.markers += part.markersSent;
		this.#open.set(part.snapshot, sum);
		if (sum.parts < part.members) return null;
		this.#open.delete(part.snapshot);
		this.#isAnyComplete = true;
		return this.#judge(sum, part);
	}

	undecided(): string | null {
		return this.#isAnyComplete ? null : "no snapshot was finished";
	}
}

class AllFinish implements InvariantFold {
	readonly #missing = new Map<number, number>();
	/** The unfinished snapshots whose numbers a restarted first branch has used again. */
	readonly #abandoned = new Set<number>();

	get #unfinished(): readonly number[] {
		return [...new Set([...this.#missing.keys(), ...this.#abandoned])];
	}

	onFact(fact: Fact): null {
		if (isFact(fact, snapshotBegun)) {
			if (this.#missing.has(fact.value.snapshot)) this.#abandoned.add(fact.value.snapshot);
			this.#missing.set(fact.value.snapshot, fact.value.members);
		}
		if (!isFact(fact, partFinished)) return null;
		const { snapshot } = fact.value;
		const left = (this.#missing.get(snapshot) ?? 0) - 1;
		if (left <= 0) this.#missing.delete(snapshot);
		else this.#missing.set(snapshot, left);
		return null;
	}

	affectedCount(): number {
		return this.#unfinished.length;
	}

	end(): string | null {
		const unfinished = this.#unfinished;
		if (unfinished.length === 0) return null;
		const names = unfinished.join(", ");
		return unfinished.length === 1 ? `snapshot ${names} was not finished` : `snapshots ${names} were not finished`;
	}
}

export const snapshotInvariants: readonly Invariant[] = [
	{
		name: "snapshot.totalConstant",
		shows:
			"Every snapshot shows the correct total: it is a state that the system could have been in (Chandy and Lamport 1985, theorem 1).",
		version: 2,
		facts: [snapshotBegun, partFinished],
		start: () =>
			new CompleteSnapshots(({ money }, { snapshot, total }) =>
				money === total ? null : `snapshot ${snapshot} shows ${money}, expected ${total}`,
			),
	},
	{
		name: "snapshot.allFinish",
		shows: "Every snapshot that is started is finished.",
		version: 2,
		facts: [snapshotBegun, partFinished],
		isAboutEnd: true,
		start: () => new AllFinish(),
	},
	{
		name: "snapshot.markersAsInTheBook",
		shows: "A snapshot needs one marker on each channel: N(N-1).",
		facts: [partFinished],
		start: () =>
			new CompleteSnapshots(({ markers }, { snapshot, members }) =>
				markers === markersPerSnapshot(members)
					? null
					: `snapshot ${snapshot} needed ${pluraliseUngrouped(markers, "marker")}, expected ${markersPerSnapshot(members)}`,
			),
	},
];
