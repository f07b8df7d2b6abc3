/** The guarantees of membership, checked with what members publish about each other. Pure. */
import type { ClusterView, Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { opinionChanged } from "./fact-names.ts";

type StatedOpinion = FactValue<typeof opinionChanged>;

/** Whether `a` is newer than `b`, and both are from the same start of the member. */
function isLaterWord(a: StatedOpinion, b: StatedOpinion): boolean {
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

class SuspectsSpeakForThemselves implements InvariantFold {
	readonly #stated = new Map<string, StatedOpinion>();
	#isAnySuspected = false;

	undecided(): string | null {
		return this.#isAnySuspected ? null : "no member was suspected";
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, opinionChanged)) return null;
		const { node, value: stated } = fact;
		const id = `${node} ${stated.key}`;
		const before = this.#stated.get(id);
		this.#stated.set(id, stated);
		this.#isAnySuspected ||= stated.state !== "alive";
		// Life 0 is assumed after a start: the member no longer knows its earlier opinion.
		if (
			before === undefined ||
			before.state === "alive" ||
			stated.state !== "alive" ||
			stated.life !== before.life ||
			stated.life === 0
		)
			return null;
		return isLaterWord(stated, before)
			? null
			: `${node} no longer considers ${stated.key} ${before.state}, without a message from ${stated.key}`;
	}
}

class Agreement implements InvariantFold {
	readonly #last = new Map<string, Map<string, StatedOpinion>>();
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
		const { node, value: stated } = fact;
		const opinions = this.#last.get(node) ?? new Map<string, StatedOpinion>();
		this.#last.set(node, opinions.set(stated.key, stated));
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
		start: () => new SuspectsSpeakForThemselves(),
	},
	{
		name: "membership.agreement",
		shows: "At the end of the run, all running members agree which members are alive.",
		facts: [opinionChanged],
		isAboutEnd: true,
		start: (cluster) => new Agreement(cluster),
	},
];
