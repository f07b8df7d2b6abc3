/** Finds the transactions that began after another had ended: those of its session, or those of all clients. Pure. */
import type { DependencyGraph, Reason, Sequence } from "./graph.ts";
import type { Place, Transaction } from "./key-history.ts";
import type { Ordering } from "./models.ts";

type TimeOrdering = Exclude<Ordering, "none">;

export const timeOrderingsUpTo = (ordering: Ordering): readonly TimeOrdering[] =>
	(({ none: [], process: ["process"], realtime: ["process", "realtime"] }) as const)[ordering];

interface Timeline {
	readonly places: readonly Place[];
	readonly sequence: Sequence;
}

export class TimeOrder {
	readonly #graph: DependencyGraph;
	readonly #transactions: readonly Transaction[];
	readonly #ordering: TimeOrdering;
	readonly #timelines = new Map<string, Timeline>();

	/** @param places the possible targets of dependencies, in the order of the history */
	constructor(
		graph: DependencyGraph,
		transactions: readonly Transaction[],
		ordering: TimeOrdering,
		places: readonly Place[],
	) {
		this.#graph = graph;
		this.#transactions = transactions;
		this.#ordering = ordering;
		const groups = new Map<string, Place[]>();
		for (const place of places) {
			const name = this.#timelineName(place);
			const group = groups.get(name) ?? [];
			group.push(place);
			groups.set(name, group);
		}
		for (const [name, group] of groups)
			this.#timelines.set(name, { places: group, sequence: graph.addSequence(group) });
	}

	/** Lets `from` precede the places whose transactions began after that of `ended` was acknowledged. */
	linkToLater(reason: Reason, { from, ended }: { readonly from: Place; readonly ended: Place }): void {
		const { outcome, answeredUs } = this.#transactionAt(ended);
		const timeline = this.#timelines.get(this.#timelineName(ended));
		// A transaction with unknown outcome may take effect at any later time.
		if (outcome !== "committed" || answeredUs === null || timeline === undefined) return;
		let low = 0;
		let high = timeline.places.length;
		while (low < high) {
			const middle = (low + high) >>> 1;
			const place = timeline.places[middle] as Place;
			const { calledUs } = this.#transactionAt(place);
			// At equal times, only one client's own order is certain.
			const isLater = calledUs > answeredUs || (calledUs === answeredUs && this.#ordering === "process");
			if (isLater && place.transaction > ended.transaction) high = middle;
			else low = middle + 1;
		}
		this.#graph.link(reason, from, timeline.sequence, low);
	}

	#transactionAt({ transaction }: Place): Transaction {
		return this.#transactions[transaction] as Transaction;
	}

	/** A session is one client with one server, because Maelstrom's clients never change their server. */
	#timelineName(place: Place): string {
		const { client, server } = this.#transactionAt(place);
		return this.#ordering === "process" ? `${client} ${server}` : "";
	}
}
