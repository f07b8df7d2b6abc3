/** Resource counts of the lab service. Tests use them to show that calls leak nothing. */

export interface ResourceUsage {
	/** Transient resources: back at their baseline once the windows have disconnected and their calls have settled. */
	readonly transient: {
		readonly windows: number;
		readonly watched: number;
		readonly calls: number;
		/** Requests pending on reader threads and runs. */
		readonly pendingRequests: number;
		readonly uploads: number;
		readonly runningJobs: number;
		/** Live runs. They outlive their window until a call stops them. */
		readonly live: number;
	};
	/** Retained across windows, each up to a limit. `lruSize` counts the entries of the run limit's LRU list. */
	readonly retained: {
		readonly runs: number;
		readonly lruSize: number;
		readonly jobs: number;
		readonly files: number;
		readonly fileBytes: number;
	};
}
