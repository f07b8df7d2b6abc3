/** The guarantees of membership, checked with what members publish about each other. Pure. */
import type { ClusterView, Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { opinionChanged } from "./fact-names.ts";

type PublishedOpinion = FactValue<typeof opinionChanged>;

/** Whether `a` is newer than `b`, and both are from the same start of the member. */
function hasNewerIncarnation(a: PublishedOpinion, b: PublishedOpinion): boolean {
	return a.life === b.life && a.incarnation > b.incarnation;
}

function noFalseDeath(cluster: ClusterView): InvariantFold {
	return {
		onNodeEvent: () => null,
		onFact(fact: Fact): string | null {
			if (!isFact(fact, opinionChanged) || fact.value.state !== "dead") return null;
			const { key, life } = fact.value;
			// An opinion about an earlier start is correct: that one has crashed. Life 0: it has never been heard from.
			if (cluster.bootOf(key)?.incarnation !== Math.max(1, life)) return null;
			return `${fact.node} considered ${key} dead, but ${key} had not crashed`;
		},
	};
}

class OnlySelfRefutation implements InvariantFold {
	readonly #opinions = new Map<string, PublishedOpinion>();
	#isAnySuspected = false;

	undecided(): string | null {
		return this.#isAnySuspected ? null : "no member was suspected";
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, opinionChanged)) return null;
		const { node, value: opinion } = fact;
		const id = `${node} ${opinion.key}`;
		const before = this.#opinions.get(id);
		this.#opinions.set(id, opinion);
		this.#isAnySuspected ||= opinion.state !== "alive";
		// Life 0 is assumed after a start: the member no longer knows its earlier opinion.
		if (
			before === undefined ||
			before.state === "alive" ||
			opinion.state !== "alive" ||
			opinion.life !== before.life ||
			opinion.life === 0
		)
			return null;
		return hasNewerIncarnation(opinion, before)
			? null
			: `${node} no longer considers ${opinion.key} ${before.state}, without a message from ${opinion.key}`;
	}
}

class Agreement implements InvariantFold {
	readonly #last = new Map<string, Map<string, PublishedOpinion>>();
	readonly #cluster: ClusterView;

	constructor(cluster: ClusterView) {
		this.#cluster = cluster;
	}

	onNodeEvent(): null {
		return null;
	}

	undecided(): string | null {
		return this.#running().length > 1 ? null : "fewer than 2 members are running";
	}

	#running(): readonly string[] {
		return [...this.#last.keys()].filter((member) => this.#cluster.bootOf(member) !== null);
	}

	onFact(fact: Fact): null {
		if (!isFact(fact, opinionChanged)) return null;
		const { node, value: opinion } = fact;
		const opinions = this.#last.get(node) ?? new Map<string, PublishedOpinion>();
		this.#last.set(node, opinions.set(opinion.key, opinion));
		return null;
	}

	end(): string | null {
		const voters = this.#running();
		for (const key of this.#last.keys()) {
			// A member has no opinion about itself, and so counts itself as alive.
			const states = voters.map((by) => ({ by, state: this.#last.get(by)?.get(key)?.state ?? "alive" }));
			const [first] = states;
			const other = states.find(({ state }) => state !== first?.state);
			if (first !== undefined && other !== undefined)
				return `at the end ${first.by} considers ${key} ${first.state}, and ${other.by} considers it ${other.state}`;
		}
		return null;
	}
}

export const membershipInvariants: readonly Invariant[] = [
	{
		name: "membership.noFalseDeath",
		shows: "No live member is considered dead (accuracy; Chandra and Toueg 1996).",
		facts: [opinionChanged],
		start: noFalseDeath,
	},
	{
		name: "membership.ownWord",
		shows:
			"A member that is suspected or dead is considered alive again only after a newer message from itself (SWIM 2002, 4.2).",
		facts: [opinionChanged],
		start: () => new OnlySelfRefutation(),
	},
	{
		name: "membership.agreement",
		shows: "At the end of the run, all running members agree which members are alive.",
		facts: [opinionChanged],
		isAboutEnd: true,
		start: (cluster) => new Agreement(cluster),
	},
];
