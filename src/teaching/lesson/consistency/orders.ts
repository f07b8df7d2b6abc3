/**
 * Decides by exhaustive search which orders of a small history a consistency model allows. An order is a list of
 * indices into the history's operations. Pure.
 *
 * @source Herlihy and Wing, Linearizability (1990); Lamport, How to Make a Multiprocessor Computer That Correctly
 * Executes Multiprocess Programs (1979); Ahamad and others, Causal Memory (1995)
 */
import { required } from "../../../shared/errors.ts";
import {
	type ConsistencyModel,
	clientsOf,
	consistencyModels,
	type HistoryProblem,
	initialValue,
	type Operation,
} from "./history-block.ts";

export type Order = readonly number[];

export type OrderMistake =
	/** The model requires `predecessor` before `operation`. */
	| { readonly kind: "tooEarly"; readonly operation: number; readonly predecessor: number }
	/** In this order, the read would return `value`. */
	| { readonly kind: "wrongRead"; readonly operation: number; readonly value: number };

export const operationAt = ({ operations }: HistoryProblem, index: number): Operation =>
	required(operations[index], "an operation of the history");

/** The operations that an order contains. A client's causal order leaves out the reads of other clients. */
export function orderedOperations({ model, client, operations }: HistoryProblem): readonly number[] {
	return operations.flatMap((each, index) =>
		model !== "causal" || each.kind === "write" || each.client === client ? [index] : [],
	);
}

function directlyPrecedes(model: ConsistencyModel, [first, second]: readonly [Operation, Operation]): boolean {
	if (first.end <= second.start && (model === "linearizable" || first.client === second.client)) return true;
	const isSameValue = first.variable === second.variable && first.value === second.value;
	return model === "causal" && first.kind === "write" && second.kind === "read" && isSameValue;
}

/** Maps each operation of an order to those that must precede it, also by way of reads that the order leaves out. */
function findPredecessors(problem: HistoryProblem): ReadonlyMap<number, readonly number[]> {
	const { model, operations } = problem;
	const ordered = orderedOperations(problem);
	const predecessorsOf = (index: number): readonly number[] => {
		const found = new Set<Operation>();
		const visit = (later: Operation): void => {
			for (const earlier of operations) {
				if (found.has(earlier) || !directlyPrecedes(model, [earlier, later])) continue;
				found.add(earlier);
				visit(earlier);
			}
		};
		visit(operationAt(problem, index));
		return ordered.filter((other) => found.has(operationAt(problem, other)));
	};
	return new Map(ordered.map((index) => [index, predecessorsOf(index)]));
}

function findWrongRead(problem: HistoryProblem, order: Order): OrderMistake | undefined {
	const values = new Map<string, number>();
	for (const index of order) {
		const { kind, variable, value } = operationAt(problem, index);
		const current = values.get(variable) ?? initialValue;
		if (kind === "write") values.set(variable, value);
		else if (value !== current) return { kind: "wrongRead", operation: index, value: current };
	}
	return undefined;
}

export function isCompleteOrder(problem: HistoryProblem, order: Order): boolean {
	const ordered = orderedOperations(problem);
	return order.length === ordered.length && ordered.every((index) => order.includes(index));
}

/** The first violation of the model's ordering rule, or else the first wrong read. The order must be complete. */
export function findMistake(problem: HistoryProblem, order: Order): OrderMistake | undefined {
	const predecessors = findPredecessors(problem);
	for (const [position, operation] of order.entries()) {
		const missing = predecessors.get(operation)?.filter((other) => order.indexOf(other) >= position) ?? [];
		// An operation precedes itself in a causal cycle, but another one of the cycle is the better explanation.
		const predecessor = missing.find((other) => other !== operation) ?? missing[0];
		if (predecessor !== undefined) return { kind: "tooEarly", operation, predecessor };
	}
	return findWrongRead(problem, order);
}

/** Yields every order that obeys the model's ordering rule, whatever its reads return. */
export function allowedOrders(problem: HistoryProblem): Generator<Order> {
	const predecessors = findPredecessors(problem);
	function* extend(prefix: Order): Generator<Order> {
		if (prefix.length === predecessors.size) yield prefix;
		for (const [index, earlier] of predecessors)
			if (!prefix.includes(index) && earlier.every((other) => prefix.includes(other)))
				yield* extend([...prefix, index]);
	}
	return extend([]);
}

/** An allowed order that explains all its reads, if there is one. */
export function findValidOrder(problem: HistoryProblem): Order | undefined {
	for (const order of allowedOrders(problem)) if (findWrongRead(problem, order) === undefined) return order;
	return undefined;
}

/** Causal consistency needs an order for each client; the other models need a single one. */
export function findStrongestModel(operations: readonly Operation[]): ConsistencyModel | undefined {
	return consistencyModels.find((model) =>
		model === "causal"
			? clientsOf(operations).every((client) => findValidOrder({ model, client, operations }) !== undefined)
			: findValidOrder({ model, operations }) !== undefined,
	);
}
