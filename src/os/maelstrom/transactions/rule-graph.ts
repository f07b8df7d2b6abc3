/**
 * A view of the dependency graph whose cycles are exactly those that one rule forbids. Its nodes are the transactions
 * and the cells. Snapshot isolation allows a cycle in which two read-write dependencies follow each other, so there
 * each node has a second state, "reached by a read-write dependency", from which no other one leads. Pure.
 *
 * @source Cerone and Gotsman, Analysing Snapshot Isolation (2016), theorem 9
 */
import { endOfEdges, type ImplicitGraph, skippedEdge } from "./components.ts";
import type { Dependency, DependencyGraph } from "./graph.ts";
import type { Place } from "./key-history.ts";
import { forbidsMissedWrites, type ModelRule } from "./models.ts";

export class RuleGraph implements ImplicitGraph {
	readonly graph: DependencyGraph;
	readonly nodeCount: number;
	/** The nodes below this number are transactions. */
	readonly rootCount: number;
	readonly #rule: ModelRule;
	/** 1 if the lowest bit of a node is its state, and otherwise 0. */
	readonly #stateBits: number;

	constructor(graph: DependencyGraph, rule: ModelRule) {
		this.graph = graph;
		this.#rule = rule;
		this.#stateBits = rule.isolation === "snapshot" ? 1 : 0;
		this.rootCount = graph.dependencies.length << this.#stateBits;
		this.nodeCount = this.rootCount + (graph.cells.length << this.#stateBits);
	}

	transactionOf(transactionNode: number): number {
		return transactionNode >> this.#stateBits;
	}

	cellOf(cellNode: number): number {
		return (cellNode - this.rootCount) >> this.#stateBits;
	}

	placeOf(cellNode: number): Place {
		return this.graph.cells[this.cellOf(cellNode)] as Place;
	}

	dependenciesOf(transactionNode: number): readonly Dependency[] {
		return this.graph.dependencies[this.transactionOf(transactionNode)] as readonly Dependency[];
	}

	/** The node of the dependency's first cell, or `skippedEdge` if the rule ignores the dependency here. */
	follow(transactionNode: number, { reason: { kind, ordering }, cell }: Dependency): number {
		const rule = this.#rule;
		if (ordering !== "none" && ordering !== rule.ordering && rule.ordering !== "realtime") return skippedEdge;
		if (kind === "wr" && rule.isolation === "uncommitted") return skippedEdge;
		const cellNode = this.rootCount + (cell << this.#stateBits);
		if (kind !== "rw") return cellNode;
		const isSecondInRow = (transactionNode & this.#stateBits) === 1;
		return isSecondInRow || !forbidsMissedWrites(rule) ? skippedEdge : cellNode | this.#stateBits;
	}

	/** The node of the cell's transaction. */
	targetOf(cellNode: number): number {
		return (this.placeOf(cellNode).transaction << this.#stateBits) | (cellNode & this.#stateBits);
	}

	/** The node of the next cell in the sequence, or `endOfEdges`. */
	nextCell(cellNode: number): number {
		return this.graph.hasNext[this.cellOf(cellNode)] === true ? cellNode + (1 << this.#stateBits) : endOfEdges;
	}

	successor(node: number, index: number): number {
		if (node >= this.rootCount) {
			if (index === 0) return this.targetOf(node);
			return index === 1 ? this.nextCell(node) : endOfEdges;
		}
		const dependency = this.dependenciesOf(node)[index];
		return dependency === undefined ? endOfEdges : this.follow(node, dependency);
	}
}
