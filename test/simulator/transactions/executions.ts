/**
 * Decides by brute force whether a small history satisfies a model: it tries every outcome of the unknown transactions
 * and every order of commits, and runs them on a database. It knows nothing of dependencies or cycles.
 */
import type { Element } from "../../../src/os/maelstrom/fact-names.ts";
import type { IndexedHistory, Transaction } from "../../../src/os/maelstrom/transactions/key-history.ts";
import type { ModelRule, Ordering } from "../../../src/os/maelstrom/transactions/models.ts";

export type SmallHistory = Pick<IndexedHistory, "datatype" | "transactions">;
type Values = readonly Element[];
type State = ReadonlyMap<number, Values>;

export const asValues = (value: Element | Values | null): Values => (value === null ? [] : [value].flat());

/** Whether the model's order in time puts `first` before `second`. */
export function precedes(first: Transaction, second: Transaction, ordering: Ordering): boolean {
	if (ordering === "none" || first.outcome !== "committed" || first.answeredUs === null) return false;
	const isSameSession = first.client === second.client && first.server === second.server;
	if (isSameSession && first.answeredUs <= second.calledUs) return true;
	return ordering === "realtime" && first.answeredUs < second.calledUs;
}

/** The state before each step of the transaction, and then the state after the last. */
function run(start: State, { steps }: Transaction): readonly State[] {
	const states = [start];
	for (const [kind, key, value] of steps) {
		const state = new Map(states.at(-1));
		if (kind === "w") state.set(key, asValues(value));
		if (kind === "append") state.set(key, [...(state.get(key) ?? []), ...asValues(value)]);
		states.push(state);
	}
	return states;
}

/** Whether each read returned what one of its candidate states holds. */
function readsMatch({ steps, outcome }: Transaction, candidates: (step: number) => readonly State[]): boolean {
	return steps.every(
		([kind, key, value], step) =>
			kind !== "r" ||
			outcome !== "committed" ||
			candidates(step).some((state) => String(state.get(key) ?? []) === String(asValues(value))),
	);
}

const writtenKeys = ({ steps }: Transaction): number[] => steps.flatMap(([kind, key]) => (kind === "r" ? [] : [key]));

/** `states[i]` is the database after the first `i` transactions of `order`. */
function canCommit(
	next: Transaction,
	order: readonly Transaction[],
	states: readonly State[],
	rule: ModelRule,
): boolean {
	const readsFrom = (start: State): boolean => {
		const own = run(start, next);
		return readsMatch(next, (step) => own.slice(step, step + 1));
	};
	const latest = states.at(-1) as State;
	if (rule.isolation === "serial") return readsFrom(latest);
	if (rule.isolation === "committed") {
		const own = run(latest, next);
		return readsMatch(next, (step) => [...states, ...own.slice(0, step + 1)]);
	}
	const mayOverlap = (other: Transaction): boolean =>
		!precedes(other, next, rule.ordering) && !writtenKeys(other).some((key) => writtenKeys(next).includes(key));
	return states.some((snapshot, position) => order.slice(position).every(mayOverlap) && readsFrom(snapshot));
}

/** With dirty reads, a read may have any of the writes, but it lists those of committed transactions in their order. */
function dirtyReadsMatch({ transactions }: SmallHistory, order: readonly Transaction[]): boolean {
	const reads = order.flatMap(({ steps }) => steps.filter(([kind]) => kind === "r"));
	return reads.every(([, key, result]) => {
		const values = asValues(result);
		const writers = values.map((value) =>
			transactions.find(({ steps }) => steps.some((step) => step[0] !== "r" && step[1] === key && step[2] === value)),
		);
		if (writers.includes(undefined) || new Set(values).size < values.length) return false;
		const positions = writers.map((writer) => order.indexOf(writer as Transaction)).filter((position) => position >= 0);
		return String(positions) === String(positions.toSorted((a, b) => a - b));
	});
}

export function hasExecution(history: SmallHistory, rule: ModelRule): boolean {
	const isDirty = rule.isolation === "uncommitted";
	function canFinish(order: readonly Transaction[], states: readonly State[], rest: readonly Transaction[]): boolean {
		if (rest.every(({ outcome }) => outcome === "unknown")) return !isDirty || dirtyReadsMatch(history, order);
		return rest.some((next) => {
			if (rest.some((other) => other !== next && precedes(other, next, rule.ordering))) return false;
			if (!isDirty && !canCommit(next, order, states, rule)) return false;
			const state = run(states.at(-1) as State, next).at(-1) as State;
			const others = rest.filter((other) => other !== next);
			return canFinish([...order, next], [...states, state], others);
		});
	}
	const candidates = history.transactions.filter(
		({ outcome }) => outcome === "committed" || (outcome === "unknown" && !isDirty),
	);
	return canFinish([], [new Map()], candidates);
}
