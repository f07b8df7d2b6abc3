/**
 * An excerpt of clients' calls that shows why a check failed. Invariants produce it; the window and the report draw it.
 * Pure.
 */

export interface HistoryCall {
	/** The node that made the call. */
	readonly client: string;
	/** The request and its answer in a few words: `read x`. */
	readonly label: string;
	readonly calledUs: number;
	/** Null if there was no answer. */
	readonly answeredUs: number | null;
	readonly isConflicting: boolean;
}

export interface CallHistory {
	/** The key that all calls use. */
	readonly key: string;
	/** The period to show. Calls may extend beyond it. */
	readonly fromUs: number;
	readonly toUs: number;
	/** In order of `calledUs`; at most `historyCallsMax`. */
	readonly calls: readonly HistoryCall[];
	/** Number of calls in the period that are left out. */
	readonly omittedCount: number;
}

export const historyCallsMax = 60;
