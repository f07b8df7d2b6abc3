/**
 * The dependency graph of transactions. One step often precedes many others, such as all later appends to a list, so a
 * dependency leads to a whole suffix of a shared sequence. That keeps the graph linear in the size of the history,
 * although it holds every transitive edge that could shorten a cycle. Pure.
 */
import type { DependencyKind } from "../../../shared/check/anomaly.ts";
import type { Place } from "./key-history.ts";
import type { Ordering } from "./models.ts";

/** The range of a sequence in `DependencyGraph.cells`, without `end`. */
export interface Sequence {
	readonly start: number;
	readonly end: number;
}

export interface Reason {
	readonly kind: DependencyKind;
	/** The dependency holds only in models that keep this order in time. */
	readonly ordering: Ordering;
}

/** `from` precedes the cells from `cell` to the end of their sequence, except those of its own transaction. */
export interface Dependency {
	readonly reason: Reason;
	readonly from: Place;
	readonly cell: number;
}

/** A dependency between two transactions. */
export interface Edge {
	readonly reason: Reason;
	readonly from: Place;
	readonly to: Place;
}

export const writeWrite: Reason = { kind: "ww", ordering: "none" };
export const writeRead: Reason = { kind: "wr", ordering: "none" };
export const readWrite: Reason = { kind: "rw", ordering: "none" };

export class DependencyGraph {
	/** All sequences, one after the other. */
	readonly cells: Place[] = [];
	/** For each cell, whether its sequence goes on. */
	readonly hasNext: boolean[] = [];
	/** By the transaction that they lead from. */
	readonly dependencies: readonly Dependency[][];

	constructor(transactionCount: number) {
		this.dependencies = Array.from({ length: transactionCount }, () => []);
	}

	addSequence(places: readonly Place[]): Sequence {
		const start = this.cells.length;
		for (const place of places) {
			this.cells.push(place);
			this.hasNext.push(this.cells.length < start + places.length);
		}
		return { start, end: this.cells.length };
	}

	/** Lets `from` precede the places of the sequence from `position` on, if there are any. */
	link(reason: Reason, from: Place, { start, end }: Sequence, position = 0): void {
		if (start + position < end) this.dependencies[from.transaction]?.push({ reason, from, cell: start + position });
	}
}
