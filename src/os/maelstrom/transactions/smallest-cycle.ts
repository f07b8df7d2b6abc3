/**
 * Finds the forbidden cycle with the fewest transactions. Whether there is one takes linear time to decide. Only the
 * search for a smaller one has a budget. Pure.
 */
import { assert } from "../../../shared/errors.ts";
import { findComponents } from "./components.ts";
import type { Dependency, DependencyGraph, Edge } from "./graph.ts";
import type { Place } from "./key-history.ts";
import { isolationLevels, type ModelRule, orderings } from "./models.ts";
import { RuleGraph } from "./rule-graph.ts";

export interface Cycle {
	/** Each edge leads to the transaction of the next, and the last to that of the first. */
	readonly edges: readonly Edge[];
	/** False if the budget ended the search for a smaller cycle. */
	readonly isSmallest: boolean;
}

const cycleLengthMin = 2;

/** The default budget: the dependencies and cells that the search may visit, for each class of cycles. */
const searchStepsMax = 5_000_000;

/** The transaction nodes in components with two or more transactions, the latest first. */
function nodesOnCycles(view: RuleGraph, components: Int32Array): readonly number[] {
	const nodes = Array.from({ length: view.rootCount }, (_, node) => view.rootCount - 1 - node);
	const members = new Int32Array(view.nodeCount + 1).fill(-1);
	const cyclic = new Set<number>();
	for (const node of nodes) {
		const component = components[node] as number;
		if (members[component] === -1) members[component] = view.transactionOf(node);
		else if (members[component] !== view.transactionOf(node)) cyclic.add(component);
	}
	return nodes.filter((node) => cyclic.has(components[node] as number));
}

/** For each cell, the earliest transaction from there to the end of its sequence. */
function earliestTransactions({ cells, hasNext }: DependencyGraph): Int32Array {
	const earliest = new Int32Array(cells.length);
	for (let cell = cells.length - 1; cell >= 0; cell--) {
		const { transaction } = cells[cell] as Place;
		earliest[cell] = hasNext[cell] === true ? Math.min(transaction, earliest[cell + 1] as number) : transaction;
	}
	return earliest;
}

/** A transaction node that a search has reached, with its path. */
interface Visit {
	readonly node: number;
	readonly length: number;
	readonly arrival: { readonly parent: Visit; readonly dependency: Dependency; readonly to: Place } | null;
}

function pathTo(last: Visit): readonly Edge[] {
	const edges: Edge[] = [];
	for (let { arrival } = last; arrival !== null; arrival = arrival.parent.arrival)
		edges.push({ reason: arrival.dependency.reason, from: arrival.dependency.from, to: arrival.to });
	return edges.reverse();
}

/** A walk may pass a transaction in both states. The part between the two visits is then a forbidden cycle itself. */
function simpleCycleIn(walk: readonly Edge[]): readonly Edge[] {
	const departures = new Map<number, number>();
	for (const [position, { from }] of walk.entries()) {
		const earlier = departures.get(from.transaction);
		if (earlier !== undefined) return walk.slice(earlier, position);
		departures.set(from.transaction, position);
	}
	return walk;
}

/**
 * Searches breadth first from each transaction for the cycles in which it is the latest. Most dependencies point
 * forward in time, so such a search seldom gets far.
 */
class CycleSearch {
	readonly #view: RuleGraph;
	readonly #components: Int32Array;
	readonly #earliest: Int32Array;
	/** For each node, the start of the last search that reached it. */
	readonly #visitedFrom: Int32Array;
	readonly starts: readonly number[];
	stepCount = 0;

	constructor(view: RuleGraph, earliest: Int32Array) {
		this.#view = view;
		this.#components = findComponents(view);
		this.#earliest = earliest;
		this.#visitedFrom = new Int32Array(view.nodeCount).fill(-1);
		this.starts = nodesOnCycles(view, this.#components);
	}

	/** The shortest cycle through `start` and earlier transactions, if it has at most `lengthMax` edges. */
	from(start: number, lengthMax: number): readonly Edge[] | null {
		const queue: Visit[] = [{ node: start, length: 0, arrival: null }];
		for (const visit of queue) {
			if (visit.length >= lengthMax) break;
			for (const dependency of this.#view.dependenciesOf(visit.node)) {
				this.stepCount++;
				const closing = this.#scan(start, visit, dependency, queue);
				if (closing !== null) return simpleCycleIn(pathTo(closing));
			}
		}
		return null;
	}

	/** Enqueues the new targets of a dependency. @returns the visit that closes the cycle, if any */
	#scan(start: number, parent: Visit, dependency: Dependency, queue: Visit[]): Visit | null {
		const view = this.#view;
		const latest = view.transactionOf(start);
		const component = this.#components[start];
		for (let cell = view.follow(parent.node, dependency); cell >= 0; cell = view.nextCell(cell)) {
			if (this.#components[cell] !== component || this.#visitedFrom[cell] === start) break;
			if ((this.#earliest[view.cellOf(cell)] as number) > latest) break;
			this.stepCount++;
			// The start skips its own cells, which must stay open for the edge that closes the cycle.
			if (parent.arrival !== null) this.#visitedFrom[cell] = start;
			const node = view.targetOf(cell);
			const to = view.placeOf(cell);
			if (to.transaction === dependency.from.transaction || this.#visitedFrom[node] === start) continue;
			if (node !== start && (to.transaction >= latest || this.#components[node] !== component)) continue;
			const visit: Visit = { node, length: parent.length + 1, arrival: { parent, dependency, to } };
			if (node === start) return visit;
			this.#visitedFrom[node] = start;
			queue.push(visit);
		}
		return null;
	}
}

/** The rules that `rule` implies, from the one with the gravest cycles to `rule` itself. */
function impliedRules({ isolation, ordering }: ModelRule): readonly ModelRule[] {
	const levels = isolationLevels.slice(0, isolationLevels.indexOf(isolation) + 1);
	return orderings
		.slice(0, orderings.indexOf(ordering) + 1)
		.flatMap((weaker) => levels.map((level) => ({ isolation: level, ordering: weaker })));
}

/**
 * Among cycles of one length, prefers one that needs no order in time, and then one that a weaker level forbids.
 * @returns null if the graph has no cycle that the rule forbids
 */
export function findSmallestCycle(graph: DependencyGraph, rule: ModelRule, stepsMax = searchStepsMax): Cycle | null {
	const earliest = earliestTransactions(graph);
	if (new CycleSearch(new RuleGraph(graph, rule), earliest).starts.length === 0) return null;
	let best: readonly Edge[] | null = null;
	let isSmallest = true;
	for (const implied of impliedRules(rule)) {
		const search = new CycleSearch(new RuleGraph(graph, implied), earliest);
		for (const start of search.starts) {
			if (best !== null && search.stepCount > stepsMax) {
				isSmallest = false;
				break;
			}
			best = search.from(start, best === null ? Number.POSITIVE_INFINITY : best.length - 1) ?? best;
			if (best?.length === cycleLengthMin) return { edges: best, isSmallest: true };
		}
	}
	assert(best !== null, "a component with two transactions has a cycle");
	return { edges: best, isSmallest };
}
