/** Where the requests of a run go, and where they wait. Plain data that is derived from the log. Pure. */

/** `timeout`: unanswered when its sender stopped waiting. */
export const flowFailures = ["lost", "error", "timeout"] as const;
export type FlowFailure = (typeof flowFailures)[number];

/** Far more than a drawing can show. */
export const flowsMax = 4_096;

/** The requests from one node to another, whatever switches lie between them. */
export interface Flow {
	readonly from: number;
	readonly to: number;
	/** Sent in the last second. It can be 0 while the flow `isFailing`. */
	readonly count: number;
	/** Those that ended well, and badly, in the last second. */
	readonly servedCount: number;
	readonly failedCount: number;
	/** The log does not tell which calls of its sender timed out, so the outcomes are a guess. */
	readonly isUncertain?: true | undefined;
	/** Most requests fail. If no more are sent, it stays so for three seconds, or until a repair. */
	readonly isFailing: boolean;
	/** The most common kind of failure; present if it `isFailing`. */
	readonly failure?: FlowFailure | undefined;
}

/** The requests that a node has received and not yet finished. */
export interface Backlog {
	readonly node: number;
	readonly length: number;
	/** Those whose sender is known to have stopped waiting. */
	readonly abandonedCount: number;
	readonly oldestWaitUs: number;
}

export interface Traffic {
	readonly flows: readonly Flow[];
	/** Only those that are not empty. They include the requests that are being worked on. */
	readonly backlogs: readonly Backlog[];
}
