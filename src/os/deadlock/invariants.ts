/**
 * The invariants of deadlock detection. They compute from facts who holds and who waits for which resource, and search
 * for cycles themselves. Pure folds.
 */
import type { Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { isFact } from "../../shared/fact.ts";
import { formatCount } from "../../shared/units.ts";
import { probesPerRing } from "./edge-chasing.ts";
import { deadlockFound, resourceHeld, resourceWanted } from "./fact-names.ts";

class Edges {
	readonly #holders = new Map<number, number>();
	readonly #wants = new Map<number, number>();

	learn(fact: Fact): void {
		if (isFact(fact, resourceHeld)) {
			const { resource, holder } = fact.value;
			if (holder === null) this.#holders.delete(resource);
			else this.#holders.set(resource, holder);
		} else if (isFact(fact, resourceWanted)) {
			const { member, resource } = fact.value;
			if (resource === null) this.#wants.delete(member);
			else this.#wants.set(member, resource);
		}
	}

	/** Whether a member waits for a resource that another one holds. */
	get hasEdge(): boolean {
		return [...this.#wants].some(([member, resource]) => (this.#holders.get(resource) ?? member) !== member);
	}

	get waiting(): readonly number[] {
		return [...this.#wants.keys()];
	}

	/** Length of the cycle of waiting members that contains this one; 0: there is none. A grant in transit is no edge. */
	ringThrough(member: number): number {
		let at = member;
		for (let length = 1; length <= this.#wants.size; length++) {
			const resource = this.#wants.get(at);
			const holder = resource === undefined ? undefined : this.#holders.get(resource);
			if (holder === undefined || holder === at) return 0;
			if (holder === member) return length;
			at = holder;
		}
		return 0;
	}
}

class NoneImagined implements InvariantFold {
	readonly #edges = new Edges();
	#hasAnyWaited = false;

	undecided(): string | null {
		return this.#hasAnyWaited ? null : "no node waited for another one";
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, deadlockFound)) {
			this.#edges.learn(fact);
			this.#hasAnyWaited ||= this.#edges.hasEdge;
			return null;
		}
		const { member } = fact.value;
		return this.#edges.ringThrough(member) > 0
			? null
			: `${fact.node} reported a deadlock, but it is in no cycle of waiting nodes`;
	}
}

class NoneLeft implements InvariantFold {
	readonly #edges = new Edges();

	onFact(fact: Fact): null {
		this.#edges.learn(fact);
		return null;
	}

	end(): string | null {
		const member = this.#edges.waiting.find((candidate) => this.#edges.ringThrough(candidate) > 0);
		return member === undefined
			? null
			: `${this.#edges.ringThrough(member)} members still wait for each other, one of them is member ${member + 1}`;
	}
}

class ProbesMatchFormula implements InvariantFold {
	readonly #edges = new Edges();
	#isAnyFound = false;

	onFact(fact: Fact): string | null {
		if (!isFact(fact, deadlockFound)) {
			this.#edges.learn(fact);
			return null;
		}
		const { member, hops } = fact.value;
		const length = this.#edges.ringThrough(member);
		this.#isAnyFound ||= length > 0;
		if (length === 0 || hops === probesPerRing(length)) return null;
		return `a cycle of ${length} members was found with ${formatCount(hops, "probe")}, expected ${probesPerRing(length)}`;
	}

	undecided(): string | null {
		return this.#isAnyFound ? null : "no deadlock was found";
	}
}

export const deadlockInvariants: readonly Invariant[] = [
	{
		name: "deadlock.noneImagined",
		shows: "A node reports a deadlock only if it is in one (Chandy, Misra, Haas 1983, property P2).",
		facts: [resourceHeld, resourceWanted, deadlockFound],
		start: () => new NoneImagined(),
	},
	{
		name: "deadlock.noneLeft",
		shows: "No deadlock remains at the end of the run (Chandy, Misra, Haas 1983, property P1).",
		facts: [resourceHeld, resourceWanted],
		isAboutEnd: true,
		start: () => new NoneLeft(),
	},
	{
		name: "deadlock.probesAsInTheBook",
		shows: "The probe that finds a cycle has passed each of its edges once.",
		facts: [resourceHeld, resourceWanted, deadlockFound],
		start: () => new ProbesMatchFormula(),
	},
];
