/** The dependencies as docs/reference/transactions.md defines them, pair by pair, and all their cycles by brute force. */
import type { Element } from "../../../src/os/maelstrom/fact-names.ts";
import type { Transaction } from "../../../src/os/maelstrom/transactions/key-history.ts";
import type { ModelRule } from "../../../src/os/maelstrom/transactions/models.ts";
import type { DependencyKind } from "../../../src/shared/check/anomaly.ts";
import { asValues, precedes, type SmallHistory } from "./executions.ts";

type Values = readonly Element[];

const readsOf = ({ steps, outcome }: Transaction, key: number): readonly Values[] =>
	outcome === "committed"
		? steps.filter((step) => step[0] === "r" && step[1] === key).map((step) => asValues(step[2]))
		: [];

const writesOf = ({ steps }: Transaction, key: number): Values =>
	steps.filter((step) => step[0] !== "r" && step[1] === key).flatMap((step) => asValues(step[2]));

/** What the transaction found in the key, if it read the key before it wrote it. */
const foundIn = (transaction: Transaction, key: number): Values | undefined =>
	transaction.steps.find((step) => step[1] === key)?.[0] === "r" ? readsOf(transaction, key)[0] : undefined;

const hasRead = (reader: Transaction, writer: Transaction, key: number): boolean =>
	readsOf(reader, key).some((read) => writesOf(writer, key).some((value) => read.includes(value)));

export class NaiveGraph {
	readonly #history: SmallHistory;
	readonly #rule: ModelRule;
	readonly #keys: readonly number[];
	readonly #committed: readonly Transaction[];

	constructor(history: SmallHistory, rule: ModelRule) {
		const { transactions } = history;
		this.#history = history;
		this.#rule = rule;
		this.#keys = [...new Set(transactions.flatMap(({ steps }) => steps.map(([, key]) => key)))];
		const isRead = (writer: Transaction): boolean =>
			transactions.some((reader) => this.#keys.some((key) => hasRead(reader, writer, key)));
		this.#committed = transactions.filter(
			(one) => one.outcome === "committed" || (rule.isolation !== "uncommitted" && isRead(one)),
		);
	}

	has(kind: DependencyKind, [from, to]: readonly [Transaction, Transaction], key: number | null): boolean {
		const { isolation, ordering } = this.#rule;
		if (!this.#committed.includes(from) || !this.#committed.includes(to) || from === to) return false;
		if (kind === "process") return ordering !== "none" && precedes(from, to, "process");
		if (kind === "realtime") return ordering === "realtime" && precedes(from, to, "realtime");
		if (key === null) return false;
		if (kind === "ww") return this.#history.datatype === "list" && this.#appendsBefore(from, to, key);
		if (kind === "wr") return isolation !== "uncommitted" && hasRead(to, from, key);
		return (isolation === "snapshot" || isolation === "serial") && this.#misses(from, to, key);
	}

	#appendsBefore(from: Transaction, to: Transaction, key: number): boolean {
		const reads = this.#committed.flatMap((reader) => readsOf(reader, key));
		const isBefore = (read: Values, first: Element, second: Element): boolean =>
			read.includes(first) &&
			(read.includes(second) ? read.indexOf(first) < read.indexOf(second) : this.#rule.isolation !== "uncommitted");
		return reads.some((read) =>
			writesOf(from, key).some((first) => writesOf(to, key).some((second) => isBefore(read, first, second))),
		);
	}

	#misses(reader: Transaction, writer: Transaction, key: number): boolean {
		const found = foundIn(reader, key);
		if (found === undefined || writesOf(writer, key).length === 0) return false;
		if (this.#history.datatype === "list") return writesOf(writer, key).some((value) => !found.includes(value));
		const sourceOf = (values: Values | undefined): Transaction | undefined =>
			this.#committed.find((one) => writesOf(one, key).some((value) => values?.includes(value)));
		const source = sourceOf(found);
		if (source === undefined || precedes(source, writer, this.#rule.ordering)) return true;
		const ancestors: Transaction[] = [];
		for (let one = sourceOf(foundIn(writer, key)); one !== undefined; one = sourceOf(foundIn(one, key))) {
			// Writes that replace each other in a circle have no order.
			if (ancestors.includes(one)) return false;
			ancestors.push(one);
		}
		return ancestors.includes(source);
	}

	/** The number of transactions in the smallest cycle that the model forbids, or infinity. */
	smallestCycleLength(): number {
		const connects = (kind: DependencyKind, pair: readonly [Transaction, Transaction]): boolean =>
			this.#keys.some((key) => this.has(kind, pair, key));
		const kindOf = (pair: readonly [Transaction, Transaction]): DependencyKind | undefined =>
			(["ww", "wr", "process", "realtime", "rw"] as const).find((kind) => connects(kind, pair));
		const all = this.#committed;
		const kinds = all.map((from) => all.map((to) => kindOf([from, to])));
		const smallestFrom = (path: readonly number[]): number => {
			const cycle = path.map((from, position) => kinds[from]?.[path[(position + 1) % path.length] as number]);
			if (!cycle.includes(undefined) && !(this.#rule.isolation === "snapshot" && hasAdjacentMisses(cycle)))
				return path.length;
			const successors = [...all.keys()].filter((next) => !path.includes(next) && kinds[path.at(-1) as number]?.[next]);
			return Math.min(...successors.map((next) => smallestFrom([...path, next])));
		};
		return Math.min(...all.map((_, start) => smallestFrom([start])));
	}
}

export const hasAdjacentMisses = (kinds: readonly (DependencyKind | undefined)[]): boolean =>
	kinds.some((kind, position) => kind === "rw" && kinds[(position + 1) % kinds.length] === "rw");
