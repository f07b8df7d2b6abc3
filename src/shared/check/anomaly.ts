/**
 * A few transactions, and the dependencies between them, that show why a consistency check failed. Invariants produce
 * it; the window, the report and the command line draw it. Pure.
 */

/** A key, a register's value or an element of a list. */
export type Scalar = number | string;

export interface MicroOperation {
	readonly kind: "read" | "write" | "append";
	readonly key: Scalar;
	/** Null for a read that found nothing. Absent for a read whose result is not known, because no reply has it. */
	readonly value?: Scalar | readonly Scalar[] | null;
}

export const transactionOutcomes = ["committed", "aborted", "unknown"] as const;

export interface AnomalyTransaction {
	/** Its name in the sentences: `T1`. */
	readonly name: string;
	readonly client: string;
	readonly server: string;
	readonly calledUs: number;
	/** Null if there was no answer. */
	readonly answeredUs: number | null;
	/** What the client was told. */
	readonly outcome: (typeof transactionOutcomes)[number];
	/** All of them, in order. */
	readonly operations: readonly MicroOperation[];
}

/** Indexes into `Anomaly.transactions` and that transaction's `operations`. */
export interface AnomalyPlace {
	readonly transaction: number;
	/** Null for the transaction as a whole. */
	readonly operation: number | null;
}

/** Write-write, write-read and read-write dependencies (Adya), one client's order, and the order in real time. */
export const dependencyKinds = ["ww", "wr", "rw", "process", "realtime"] as const;
export type DependencyKind = (typeof dependencyKinds)[number];

/** `from` must come before `to`. They are in different transactions. */
export interface AnomalyEdge {
	readonly kind: DependencyKind;
	/** Null for `process` and `realtime`, as are the operations of both ends. */
	readonly key: Scalar | null;
	readonly from: AnomalyPlace;
	readonly to: AnomalyPlace;
	/** The reason, as a full sentence. */
	readonly sentence: string;
}

export interface Anomaly {
	/** The name in the literature: `G-single`. */
	readonly name: string;
	/** The name in plain words: `read skew`. */
	readonly title: string;
	/** In the order of the cycle, if there is one. */
	readonly transactions: readonly AnomalyTransaction[];
	/**
	 * In a cycle, edge `i` leads from transaction `i` to the next, and the last one back to the first. Other anomalies
	 * have any edges or none: an aborted read has one `wr` edge.
	 */
	readonly edges: readonly AnomalyEdge[];
	/** Operations that are part of the evidence although no edge ends at them, such as two reads that disagree. */
	readonly marked: readonly AnomalyPlace[];
	/** Why this cannot be, in full sentences that follow those of the edges. */
	readonly conclusion: string;
}
