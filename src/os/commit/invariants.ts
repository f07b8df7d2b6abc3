/** The guarantees of atomic commit, checked with the facts that members publish. Pure. */
import type { ClusterView, Fact, Invariant, InvariantFold } from "../../core/node-api.ts";
import { type FactValue, isFact } from "../../shared/fact.ts";
import { WithUnpublishedFacts } from "../common/journal/unpublished-facts.ts";
import { transactionDecided, transactionVoted } from "./fact-names.ts";
import { isDecided, logFolder, type Outcome, type ParticipantState } from "./protocol.ts";

class Atomic implements InvariantFold {
	readonly #outcomes = new Map<number, { readonly outcome: Outcome; readonly node: string }>();
	#hasCompared = false;

	undecided(): string | null {
		return this.#hasCompared ? null : "no transaction was decided by two nodes";
	}

	onFact(fact: Fact): string | null {
		if (!isFact(fact, transactionDecided)) return null;
		const { node } = fact;
		const { transaction, outcome } = fact.value;
		const known = this.#outcomes.get(transaction) ?? { outcome, node };
		this.#outcomes.set(transaction, known);
		this.#hasCompared ||= known.node !== node;
		return known.outcome === outcome
			? null
			: `transaction ${transaction}: ${known.node} decided ${known.outcome}, ${node} decided ${outcome}`;
	}
}

/** After a restart, a participant publishes its decisions again, but the coordinator only sends them. */
function startAtomic(cluster: ClusterView): InvariantFold {
	const coordinator = cluster.nodesWith("commit")[0]?.name;
	return new WithUnpublishedFacts(new Atomic(), {
		folder: logFolder,
		factOf(node, record) {
			const [transaction, outcome] = record as readonly [number, ParticipantState];
			if (node !== coordinator || !isDecided(outcome)) return null;
			return { node, name: transactionDecided, value: { key: String(transaction), transaction, outcome } };
		},
		idOf: ({ node, value }) => `${node} ${(value as FactValue<typeof transactionDecided>).transaction}`,
	});
}

class NoCommitAgainstAVote implements InvariantFold {
	readonly #participants: readonly string[];
	/** By transaction and participant. A no stands, even if the participant votes again. */
	readonly #votes = new Map<string, boolean>();
	#isAnyJudged = false;

	constructor(cluster: ClusterView) {
		// The first member is the coordinator.
		this.#participants = cluster
			.nodesWith("commit")
			.slice(1)
			.map(({ name }) => name);
	}

	undecided(): string | null {
		return this.#isAnyJudged ? null : "no transaction was decided after a vote";
	}

	onFact(fact: Fact): string | null {
		if (isFact(fact, transactionVoted)) {
			const id = `${fact.value.transaction} ${fact.node}`;
			this.#votes.set(id, fact.value.yes && this.#votes.get(id) !== false);
		}
		if (!isFact(fact, transactionDecided)) return null;
		const { transaction, outcome } = fact.value;
		const voteOf = (participant: string): boolean | undefined => this.#votes.get(`${transaction} ${participant}`);
		this.#isAnyJudged ||= this.#participants.some((participant) => voteOf(participant) !== undefined);
		if (outcome === "abort") return null;
		const refuser = this.#participants.find((participant) => voteOf(participant) === false);
		if (refuser !== undefined) return `transaction ${transaction} was committed although ${refuser} voted no`;
		const silent = this.#participants.find((participant) => voteOf(participant) === undefined);
		return silent === undefined ? null : `transaction ${transaction} was committed although ${silent} had not voted`;
	}
}

class AllDecide implements InvariantFold {
	readonly #open = new Set<string>();
	#isAnyYes = false;

	undecided(): string | null {
		return this.#isAnyYes ? null : "no participant voted yes";
	}

	onFact(fact: Fact): null {
		const idOf = (transaction: number): string => `transaction ${transaction} at ${fact.node}`;
		if (isFact(fact, transactionVoted) && fact.value.yes) {
			this.#isAnyYes = true;
			this.#open.add(idOf(fact.value.transaction));
		}
		if (isFact(fact, transactionDecided)) this.#open.delete(idOf(fact.value.transaction));
		return null;
	}

	end(): string | null {
		return this.#open.size === 0 ? null : `not decided: ${[...this.#open].slice(0, 3).join(", ")}`;
	}
}

export const commitInvariants: readonly Invariant[] = [
	{
		name: "commit.atomic",
		shows: "All nodes decide the same outcome for a transaction (Bernstein, Hadzilacos, Goodman 1987, AC1).",
		version: 2,
		facts: [transactionDecided],
		start: startAtomic,
	},
	{
		name: "commit.votesCount",
		shows: "A transaction is committed only if all participants voted yes (AC3).",
		facts: [transactionVoted, transactionDecided],
		start: (cluster) => new NoCommitAgainstAVote(cluster),
	},
	{
		name: "commit.allDecide",
		shows: "Every participant that voted yes learns the decision before the run ends (AC5).",
		facts: [transactionVoted, transactionDecided],
		isAboutEnd: true,
		start: () => new AllDecide(),
	},
];
